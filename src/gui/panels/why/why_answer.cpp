#include "gui/panels/why/why_answer.h"

#include "explain/message_words.h"
#include "explain/story.h"
#include "explain/violation_words.h"
#include "gui/base/safety_words.h"
#include "gui/base/words.h"
#include "gui/panels/why/why_computer.h"
#include "model/committed.h"
#include "model/past.h"
#include "picture/stage/log_table.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla {

namespace {

struct WhyWords {
    Q_DECLARE_TR_FUNCTIONS(flotilla::WhyWords)
};

QString told(const std::string &text)
{
    return QString::fromStdString(text);
}

/// Puts an answer together.
class Answering {
public:
    explicit Answering(const Snapshot &snapshot)
        : m_timeline(snapshot.timeline), m_view(*snapshot.view), m_violations(snapshot.violations),
          m_moment(snapshot.moment())
    {
    }

    void answer(std::monostate) {}
    void answer(NodeId who)
    {
        if (who.isServer())
            server(who);
        else
            client(who);
    }
    void answer(const MessageHit &message) { letter(m_moment, message.id, m_view); }
    void answer(const EntryHit &entry);
    void answer(const EventHit &event);
    /// Returns false, and adds nothing, unless the entry of the moment `heldAt` has been deleted.
    bool deletion(const EntryHit &entry, std::uint64_t heldAt);
    [[nodiscard]] WhyAnswer finish() { return std::move(m_answer); }

private:
    void server(NodeId who);
    void client(NodeId who);
    void standing(std::uint64_t moment, const ServerView &server);
    void letter(std::uint64_t moment, std::uint32_t id, const ClusterView &sent);
    void because(std::uint64_t moment, const WhySubject &subject)
    {
        addSteps(explain(m_timeline, moment, subject).steps);
    }
    void addSteps(const std::vector<WhyStep> &steps);
    void addLine(WhyLine::Kind kind, const QString &text, const QString &section = {})
    {
        m_answer.lines.append({kind, text, section, {}, {}, 0, 0});
    }
    void cause(const EventHit &event);
    /// What is missing; false: it has come about.
    bool missing(const WhyNotSubject &subject, const QString &heading = {});
    [[nodiscard]] QString name(NodeId id) const { return nameOf(m_view, id); }

    const Timeline &m_timeline;
    const ClusterView &m_view;
    const std::vector<Violation> &m_violations;
    std::uint64_t m_moment;
    WhyAnswer m_answer;
};

void Answering::addSteps(const std::vector<WhyStep> &steps)
{
    for (const WhyStep &step : steps) {
        m_answer.lines.append({WhyLine::Kind::Step, told(step.text),
                               paperSectionWords(step.section), step.who, step.at, step.seq,
                               step.depth});
        Lit &lit = m_answer.lit;
        if (step.who != NodeId{} && std::ranges::count(lit.endpoints, step.who) == 0)
            lit.endpoints.push_back(step.who);
        lit.messages.insert(lit.messages.end(), step.messages.begin(), step.messages.end());
    }
    std::vector<std::uint32_t> &ids = m_answer.lit.messages;
    std::sort(ids.begin(), ids.end());
    ids.erase(std::unique(ids.begin(), ids.end()), ids.end());
}

bool Answering::missing(const WhyNotSubject &subject, const QString &heading)
{
    WhyNot not_ = whyNot(m_view, m_timeline.names(), subject, m_timeline.options(m_moment));
    if (not_.isSo)
        return false;
    if (!heading.isEmpty())
        addLine(WhyLine::Kind::Heading, heading);
    for (const Missing &one : not_.missing)
        addLine(WhyLine::Kind::Missing, told(one.text), paperSectionWords(one.section));
    m_answer.goal = not_.goal;
    m_answer.isImpossible = not_.isImpossible;
    m_answer.isOpen = true;
    return true;
}

void Answering::server(NodeId who)
{
    const ServerView *server = m_view.server(who);
    if (!server)
        return;
    standing(m_moment, *server);
    if (server->disk && server->disk->save) {
        addLine(WhyLine::Kind::Heading, WhyWords::tr("Why does %1 wait for its disk?").arg(name(who)));
        because(m_moment, why::Saving{who});
    }
    missing(why::Unelected{who}, WhyWords::tr("Why is %1 not the leader?").arg(name(who)));
}

void Answering::standing(std::uint64_t moment, const ServerView &server)
{
    const QString term = QString::number(server.status.currentTerm.value);
    const QString who = told(server.name);
    if (!server.up)
        m_answer.title = WhyWords::tr("Why is %1 down?").arg(who);
    else if (server.status.role == Role::Leader)
        m_answer.title = WhyWords::tr("Why is %1 the leader of term %2?").arg(who, term);
    else if (server.status.role == Role::Candidate)
        m_answer.title = WhyWords::tr("Why is %1 a candidate in term %2?").arg(who, term);
    else if (server.status.role == Role::PreCandidate)
        m_answer.title = WhyWords::tr("Why does %1 ask for votes in advance?").arg(who);
    else
        m_answer.title = WhyWords::tr("Why is %1 a follower in term %2?").arg(who, term);
    m_answer.lit.argument = argumentOfLeader(m_timeline, moment, server.id);
    because(moment, why::Standing{server.id});
}

void Answering::client(NodeId who)
{
    const ClientView *client = m_view.client(who);
    if (!client)
        return;
    if (client->status.op == 0) {
        m_answer.title = WhyWords::tr("%1 has not sent a command yet").arg(name(who));
        addLine(WhyLine::Kind::Missing,
                WhyWords::tr("Send a command first. Then this panel explains its progress."));
        m_answer.isOpen = true;
        return;
    }
    if (client->status.open) {
        m_answer.title = WhyWords::tr("Why has %1 no reply yet?").arg(name(who));
        missing(why::Waiting{who});
        addLine(WhyLine::Kind::Heading,
                WhyWords::tr("Why does it send the command to this server?"));
    } else {
        m_answer.title = WhyWords::tr("Why did %1 get this reply?").arg(name(who));
        if (const auto wait = explain(m_timeline, m_moment, why::WholeWait{who}).steps;
            !wait.empty()) {
            addLine(WhyLine::Kind::Heading, WhyWords::tr("Why did it take so long?"));
            addSteps(wait);
            addLine(WhyLine::Kind::Heading, WhyWords::tr("How did the last try succeed?"));
        }
    }
    because(m_moment, why::Client{who});
    if (!m_answer.lines.isEmpty() && m_answer.lines.last().kind == WhyLine::Kind::Heading)
        m_answer.lines.removeLast();
}

void Answering::letter(std::uint64_t moment, std::uint32_t id, const ClusterView &sent)
{
    if (const MessageView *message = sent.message(id))
        m_answer.title = WhyWords::tr("Why was this message sent? %1 to %2: %3")
                             .arg(name(message->message->from), name(message->message->to),
                                  told(messageWords(*message->message, m_timeline.names())));
    because(moment, why::Letter{id});
}

void Answering::answer(const EntryHit &entry)
{
    const ServerView *server = m_view.server(entry.server);
    const QString index = QString::number(entry.index.value);
    const auto row = m_view.history.ledger.row(entry.index);
    if (row && (!server || (server->log.has(entry.index) && server->log.at(entry.index) == row->entry))) {
        if (const auto steps = lossStoryOf(m_timeline, m_moment, entry.index); !steps.empty()) {
            m_answer.title = WhyWords::tr("Where did the committed entry %1 go?").arg(index);
            return addSteps(steps);
        }
    }
    if (!server) { // a row of leader_logs.db
        const auto knows = std::ranges::find_if(m_view.servers, [&](const ServerView &one) {
            return isCommitted(m_view, one, entry.index);
        });
        return knows == m_view.servers.end() ? void() : answer(EntryHit{knows->id, entry.index});
    }
    if (!isCommitted(m_view, *server, entry.index)) {
        m_answer.title =
            WhyWords::tr("Why is entry %1 of %2 not committed?").arg(index, name(entry.server));
        missing(why::Uncommitted{entry.server, entry.index});
        m_answer.lit.argument = argumentOfEntry(m_timeline, m_moment, entry.server, entry.index);
        return;
    }
    m_answer.title = WhyWords::tr("Why is entry %1 of %2 committed?").arg(index, name(entry.server));
    if (server->status.commitIndex < entry.index)
        addLine(WhyLine::Kind::Heading,
                WhyWords::tr("It is committed, but %1 does not know that: its commitIndex is %2.")
                    .arg(name(entry.server))
                    .arg(server->status.commitIndex.value));
    const auto commit = explain(m_timeline, m_moment, why::FirstCommit{entry.server, entry.index}).steps;
    addSteps(commit);
    const auto known = explain(m_timeline, m_moment, why::Commit{entry.server, entry.index}).steps;
    if (!commit.empty() && !known.empty() && known.front().moment != commit.front().moment) {
        addLine(WhyLine::Kind::Heading, WhyWords::tr("How does %1 know?").arg(name(entry.server)));
        addSteps({known.front()});
    }
    Argument &argument = m_answer.lit.argument;
    argument = argumentOfSafety(m_timeline, m_moment, entry.index);
    if (argument.isEmpty()) {
        argument = argumentOfEntry(m_timeline, m_moment, entry.server, entry.index);
        return;
    }
    const QList<WhyLine> chain = std::exchange(m_answer.lines, {});
    addLine(WhyLine::Kind::Heading, WhyWords::tr("Why is this entry safe?"));
    addLine(WhyLine::Kind::Missing, told(argument.sentence), QStringLiteral("§5.4.1"));
    addLine(WhyLine::Kind::Heading, WhyWords::tr("How was it committed?"));
    m_answer.lines += chain;
}

bool Answering::deletion(const EntryHit &entry, std::uint64_t heldAt)
{
    Past past(m_timeline);
    const Index index = entry.index;
    const ServerView *holder = past.server(heldAt, entry.server);
    if (holder == nullptr || !holder->log.has(index))
        return false;
    const Entry &old = holder->log.at(index);
    const auto entryIn = [&](const ClusterView &view) -> std::optional<Entry> {
        const Log &log = view.server(entry.server)->log;
        if (index < log.firstIndex()) // A snapshot stands for the committed entry.
            return committedEntry(view, index).value_or(old);
        return log.has(index) ? std::optional(log.at(index)) : std::nullopt;
    };
    const auto isKept = [&](const ClusterView &view) { return entryIn(view) == old; };
    const auto deleted = isKept(m_view) ? std::nullopt : past.until(heldAt, isKept);
    if (!deleted || *deleted > m_moment)
        return false;
    const QString who = name(entry.server);
    m_answer.title =
        WhyWords::tr("Why was entry %1 of %2 deleted?").arg(QString::number(index.value), who);
    addLine(WhyLine::Kind::Missing,
            WhyWords::tr("%1 no longer has %2 from term %3")
                .arg(who, told(entryNoun(old)), QString::number(old.term.value)));
    if (const auto successor = entryIn(m_view))
        addLine(WhyLine::Kind::Missing,
                WhyWords::tr("In its place is %1 from term %2")
                    .arg(told(entryNoun(*successor)), QString::number(successor->term.value)));
    if (m_timeline.traits().showsFields) {
        if (const std::uint32_t id = m_timeline.moment(*deleted).messageId; id != 0)
            because(*deleted, why::Letter{id});
        else if (!past.server(*deleted, entry.server)->up)
            because(*deleted, why::Standing{entry.server});
    }
    return true;
}

void Answering::answer(const EventHit &event)
{
    const auto violation = std::ranges::find(m_violations, event.seq, &Violation::seq);
    if (violation == m_violations.end())
        return cause(event);
    const ViolationStory story = storyOf(m_timeline, *violation);
    if (!story.summary.empty())
        addLine(WhyLine::Kind::Heading, told(story.summary));
    addSteps(story.steps);
    if (const auto first = std::ranges::find_if(
            story.steps, [](const WhyStep &step) { return step.who != NodeId{}; });
        first != story.steps.end())
        m_answer.story = {first->at, violation->at};
    if (story.steps.size() == 1) // it knows nothing that led there
        cause(event);
    m_answer.title = WhyWords::tr("%1 Why?").arg(told(asSentence(violatedWords(*violation))));
}

/// What most matters of an event: a commit, an election, else the message that was handled.
void Answering::cause(const EventHit &event)
{
    const std::uint64_t number = momentOfEvent(m_timeline, event.at, event.seq);
    const Moment moment = m_timeline.moment(number);
    if (number == m_timeline.first())
        return;
    const ClusterView before = m_timeline.at(number - 1);
    const ClusterView after = m_timeline.at(number);
    const ServerView *then = after.server(event.server);
    if (then && moment.marks.contains(Mark::Commit)) {
        const Index index = then->status.commitIndex;
        m_answer.title = WhyWords::tr("Why is entry %1 of %2 committed?")
                             .arg(QString::number(index.value), told(then->name));
        because(number, why::Commit{event.server, index});
        return;
    }
    if (then && moment.marks.touches(Mark::Leader | Mark::Election | Marks(Mark::Crash))) {
        standing(number, *then);
        return;
    }
    if (moment.messageId != 0)
        letter(number, moment.messageId, before);
    else if (then)
        standing(number, *then);
    else if (event.server.isClient())
        because(number, why::Client{event.server});
}

} // namespace

WhyAnswer answerWhy(const Snapshot &snapshot, const WhyHit &question)
{
    if (!snapshot.view || snapshot.timeline.isEmpty())
        return {};
    if (snapshot.diagnosis)
        return answerOfRecording(snapshot, question);
    Answering answering(snapshot);
    const bool isBlind = !snapshot.timeline.traits().showsMessages;
    if (!isBlind)
        std::visit([&](const auto &of) { answering.answer(of); }, question);
    WhyAnswer answer = answering.finish();
    if (answer.title.isEmpty())
        answer.title = WhyWords::tr("Why?");
    if (answer.lines.isEmpty())
        answer.lines.append(
            {WhyLine::Kind::Missing,
             isBlind ? WhyWords::tr("The cause is not known: a watched cluster shows no messages.")
                     : WhyWords::tr(
                         "No recorded event caused this. It was so when the recording began."),
             {},
             {},
             {},
             0,
             0});
    if (const auto *event = std::get_if<EventHit>(&question); event && !answer.story)
        answer.lines +=
            linesOnThisComputer(snapshot, momentOfEvent(snapshot.timeline, event->at, event->seq));
    return answer;
}

std::optional<WhyAnswer> answerOfDeletedEntry(const Snapshot &snapshot, const WhyHit &question,
                                              std::uint64_t heldAt)
{
    const auto *entry = std::get_if<EntryHit>(&question);
    if (!entry || heldAt < snapshot.timeline.first() || heldAt >= snapshot.moment())
        return std::nullopt;
    Answering answering(snapshot);
    return answering.deletion(*entry, heldAt) ? std::optional(answering.finish()) : std::nullopt;
}

Term termOfEntry(const ClusterView &view, const WhyHit &question)
{
    const auto *entry = std::get_if<EntryHit>(&question);
    const ServerView *holder = entry ? view.server(entry->server) : nullptr;
    return holder ? holder->log.termAt(entry->index) : Term{};
}

bool isBeyondItsLog(const ClusterView &view, const WhyHit &subject)
{
    const auto *entry = std::get_if<EntryHit>(&subject);
    const ServerView *holder = entry ? view.server(entry->server) : nullptr;
    return holder != nullptr && entry->index > holder->log.lastIndex();
}

} // namespace flotilla
