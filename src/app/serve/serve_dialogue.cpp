#include "app/serve/serve_dialogue.h"

#include "model/story/run_story.h"
#include "model/text/plain_text.h"
#include "model/working_leader.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Enough for several elections, and for a client to try each of seven crashed servers.
constexpr Duration kLongestWait = Duration::seconds(5);
/// A program in slow motion gets its answer after so many seconds of real time at the latest.
constexpr qint64 kLongestRealWait = 10;
constexpr Duration kHurriedSlice = Duration::millis(5);

/// Returns after how many milliseconds a line counts as a reaction, and not as the rest of a script.
/// In slow motion, people watch for the moment to act.
qint64 reactionMillis(double speed)
{
    return speed < 1 ? 50 : 1000;
}

/// Returns the first client that is not another program. It is added only now, so that its name is
/// free for those who add their own.
Result<NodeId> ownClientOf(Session &session)
{
    const Engine &engine = *session.backend()->engine();
    for (const ClientView &client : engine.clients())
        if (!engine.isOutside(client.id))
            return client.id;
    std::string name = "C1";
    for (int number = 2; engine.names().find(name); ++number)
        name = "C" + std::to_string(number);
    const auto added =
        session.execute({0, {}, line::Do{act::AddClient{name, {}, false, kUsualClient}}});
    return added ? Result<NodeId>(*engine.names().find(name)) : added.error();
}

/// True for an empty line and a comment.
bool asksNothing(const InputLine &line)
{
    const QByteArray text = line.text.trimmed();
    return line.flaw == InputLine::Flaw::None
           && (text.isEmpty() || (text.startsWith('#') && text.isValidUtf8()));
}

bool isRead(const CommandPtr &command)
{
    const auto call = command ? callIn(command->text) : std::nullopt;
    return call && call->kind == Call::Kind::Get;
}

/// Returns the index up to which a leader will commit without a further command.
Index committableIndexOf(const ServerView &leader)
{
    const Log &log = leader.log;
    const Index last = log.lastIndex();
    return log.has(last) && log.at(last).term == leader.status.currentTerm
               ? last
               : leader.status.commitIndex;
}

} // namespace

ServeDialogue::ServeDialogue(Session &session, Drive &drive, ServeStreams &streams,
                             std::function<bool()> isInterrupted)
    : m_session(session), m_drive(drive), m_streams(streams),
      m_isInterrupted(std::move(isInterrupted)), m_advice(streams)
{
}

void ServeDialogue::begin(double speed, bool waits)
{
    m_waits = waits;
    m_speed = speed;
    m_session.setSpeed(speed);
    m_session.play();
    m_sinceLine.start();
}

void ServeDialogue::take(const InputBatch &batch)
{
    m_input.add(batch.bytes);
    if (batch.isLast)
        m_input.end();
    takeLines(batch);
    m_hasOutlivedInput = batch.isLast && !m_drive.ended() && !m_isInterrupted();
}

void ServeDialogue::takeLines(const InputBatch &batch)
{
    const bool isPasted = m_isFollowed || !m_sinceLine.hasExpired(reactionMillis(m_speed));
    std::optional<InputLine> next = m_input.next();
    for (; next && !isPasted && asksNothing(*next); next = m_input.next())
        (void)m_drive.textOf(*next);                            // it is counted, and ends no wait
    const bool isEnd = batch.isLast && m_streams.isForPerson(); // a program's cluster runs on
    if (!next && !isEnd)
        return;

    m_isPasted = isPasted;
    look();
    if (m_isPasted)
        hurry();
    stopWaiting();
    while (next && !m_drive.ended()) {
        if (m_isInterrupted())
            return m_streams.tellProblem("interrupted; the remaining lines were not carried out");
        const InputLine line = *std::exchange(next, m_input.next());
        m_isFollowed = batch.isFollowed || next.has_value();
        const auto text = m_drive.textOf(line);
        m_lineNumber = m_drive.lineNumber();
        const std::string fault = batch.isUnedited ? faultOfUnedited(line.text.toStdString()) : "";
        if (!fault.empty())
            answer(m_drive.reply("not carried out: " + fault), false);
        else if (!text)
            answer(m_drive.reply(text.error().message), false);
        else
            carryOut(*text);
        if (m_isFollowed)
            hurry();
        m_isPasted = true;
    }
    if (isEnd && !m_drive.ended()) {
        stopWaiting();
        quit();
    }
    m_sinceLine.start();
}

void ServeDialogue::carryOut(const QString &line)
{
    std::visit(Overload{
                   [this](const ServeLine::Send &message) { send(message); },
                   [this](const ServeLine::Show &what) { show(what); },
                   [this](const ServeLine::Play &lines) { play(lines); },
                   [this](const ServeLine::Quit &word) {
                       quit();
                       answer(word.isScenarioLine ? m_drive.reply() : m_drive.replyWith({}), true);
                   },
                   [this](const ServeLine::Pace &pace) {
                       m_speed = pace.speed;
                       m_session.setSpeed(m_speed);
                       answer(m_drive.reply(), false);
                   },
                   [this](const Error &error) { answer(m_drive.reply(error.message), false); },
               },
               readServeLine(line, engine().names(), m_drive).what);
}

void ServeDialogue::send(const ServeLine::Send &message)
{
    const auto client = message.client ? Result<NodeId>(*message.client) : ownClientOf(m_session);
    if (!client)
        return answer(m_drive.reply(client.error().message), false);
    const ClientView before = engine().clients()[client->clientPlace()];
    const auto sent =
        m_session.execute({0, {}, line::Do{act::Submit{*client, message.command, {}}}});
    if (!sent)
        return answer(m_drive.reply(sent.error().message), false);
    if (!message.isLiteral)
        m_advice.noteMessage(message.command, *client, engine().names());
    PrintedLines behind;
    if (!before.status.done())
        behind.push_back(unansweredWords(before) + ", so this message waits.");
    if (!m_waits) {
        const auto unanswered = [](std::string &out) { JsonWriter(out).field("answered", false); };
        return answer(m_drive.replyWith(behind, unanswered), true);
    }
    m_senders[*client].answersDue = before.status.answered + before.status.unanswered() + 1;
    wait([this, id = *client] { return isAnswered(id); },
         [this, id = *client](const std::string &why) { answerSend(id, why); });
    if (m_wait && !m_isFollowed && m_streams.isForPerson())
        m_streams.tell(behind);
}

void ServeDialogue::answerSend(NodeId client, const std::string &why)
{
    const Sender &sender = m_senders[client];
    const bool hasAnswer = isAnswered(client);
    PrintedLines lines;
    if (!hasAnswer && (!why.empty() || !m_streams.isForPerson()))
        lines.push_back(unansweredWords(engine().clients()[client.clientPlace()])
                        + ", and keeps trying." + (why.empty() ? "" : " ") + why);
    const auto writeAnswer = [&](std::string &out) {
        JsonWriter(out).field("answered", hasAnswer);
        if (hasAnswer)
            appendAnswer(out, sender.lastAnswer, sender.lastRow);
    };
    const bool hasStory = !m_session.backend()->timeline().isEmpty();
    const std::string &value = sender.lastAnswer.value;
    if (hasAnswer && m_streams.isForPerson() && isRead(sender.lastAnswer.command)
        && (!hasStory
            || shortenedText(plainText(value), SentenceRoom::kTerminal) != plainText(value)))
        lines.push_back("The whole value is " + wholeValue(value));
    answer(m_drive.replyWith(lines, writeAnswer), hasStory || !hasAnswer);
}

void ServeDialogue::show(const ServeLine::Show &what)
{
    const auto print = [this, what](const std::string &why) {
        auto lines = shownLines(what, *m_session.backend());
        if (!lines)
            return answer(m_drive.reply(lines.error().message), false);
        if (!why.empty() && why != obstacleWords(engine())) // `status` says that itself
            lines->push_back("The cluster is not at rest. " + why);
        answer(m_drive.replyWith(*lines), false);
    };
    if (what == ServeLine::Show::Help || !m_isPasted)
        return print({});
    // What the lines before have begun is to end. Other programs may go on sending.
    const auto isAtRest = [this, due = std::optional<Index>()]() mutable {
        const ServerView *leader = connectedLeader();
        if (leader == nullptr || !areAllAnswered())
            return false;
        due = std::min(due.value_or(committableIndexOf(*leader)), committableIndexOf(*leader));
        const auto lags = [&](NodeId id) {
            return engine().servers()[id.value].status.commitIndex < *due;
        };
        return (contactsOf(leader->id, engine().servers(), engine().links())
                & leader->members.members())
            .where(lags)
            .empty();
    };
    wait(isAtRest, print);
    hurry();
}

void ServeDialogue::play(const ServeLine::Play &lines)
{
    const auto playAll = [this, lines](const std::string &why) {
        const auto steps = [this] { return m_session.backend()->timeline().story().stepCount(); };
        const std::size_t before = steps();
        if (!why.empty() && why != obstacleWords(engine()))
            m_streams.tellProblem("no leader was elected. " + why);
        std::string json;
        for (const QString &line : lines.texts) {
            json = m_drive.answerText(line, m_isInterrupted);
            if (m_drive.hasRefused())
                break;
        }
        if (!json.empty())
            answer(json, steps() > before);
        if (lines.dependsOnTime && m_drive.hasRefused() && m_drive.exitCode() == 0
            && !m_isInterrupted())
            m_advice.noteMissedTime(m_lineNumber);
    };
    if (lines.needs == ServeLine::Needs::Nothing)
        return playAll({});
    const auto hasLeader = [this, needs = lines.needs] {
        return needs == ServeLine::Needs::ConnectedLeader ? connectedLeader()
                                                          : leaderAmong(engine().servers());
    };
    wait(hasLeader, playAll);
    if (m_wait && m_speed < 1 && !m_isFollowed && m_streams.isForPerson())
        m_streams.tell({"This line waits for the election of a leader."});
}

void ServeDialogue::quit()
{
    // The messages that stay unanswered are named when the servers have stopped.
    wait([this] { return areAllAnswered(); }, [](const std::string &) {});
    hurry();
    (void)m_drive.finish();
}

void ServeDialogue::answer(const std::string &json, bool isEvident)
{
    // The story of a paste has to come before the next line, and before this answer.
    m_streams.tellStory(*m_session.backend(),
                        m_streams.isForPerson() && (m_isFollowed || !isEvident));
    m_streams.answer(json, isEvident);
    if (m_drive.hasRefused())
        m_advice.noteFailure(m_lineNumber);
}

void ServeDialogue::wait(std::function<bool()> isMet, AfterWait then)
{
    if (!m_waits)
        return then({});
    m_wait = Wait{std::move(isMet), std::move(then), engine().now()};
    m_wait->lasted.start();
    look();
}

void ServeDialogue::look()
{
    if (!m_wait) {
        if (std::exchange(m_hasOutlivedInput, false))
            m_advice.tellEndOfInput();
        return;
    }
    if (m_wait->isMet())
        endWait({});
    else if (const std::string obstacle = obstacleWords(engine()); !obstacle.empty())
        endWait(obstacle);
    else if (engine().now() >= m_wait->since + kLongestWait)
        endWait("The wait has ended after " + std::to_string(kLongestWait.micros / 1'000'000)
                + " s of virtual time.");
    else if ((m_isFollowed || !m_streams.isForPerson())
             && m_wait->lasted.hasExpired(kLongestRealWait * 1000))
        endWait("The wait has ended after " + std::to_string(kLongestRealWait) + " s.");
}

void ServeDialogue::hurry()
{
    Backend &backend = *m_session.backend();
    while (m_wait) {
        backend.maintain();
        if (m_isInterrupted())
            endWait({});
        else if (const auto ran = backend.run(engine().now() + kHurriedSlice); !ran)
            endWait("Time has stopped: " + ran.error().message);
        look();
    }
}

void ServeDialogue::stopWaiting()
{
    if (m_wait)
        endWait({});
}

void ServeDialogue::endWait(const std::string &why)
{
    if (engine().now() > m_wait->since)
        m_advice.noteWait();
    const AfterWait then = std::move(m_wait->then);
    m_wait.reset();
    then(why);
}

bool ServeDialogue::isAnswered(NodeId client) const
{
    return engine().clients()[client.clientPlace()].status.answered
           >= m_senders.at(client).answersDue;
}

bool ServeDialogue::areAllAnswered() const
{
    return std::ranges::all_of(m_senders,
                               [this](const auto &one) { return isAnswered(one.first); });
}

const ServerView *ServeDialogue::connectedLeader() const
{
    return connectedLeaderAmong(engine().servers(), engine().links(), engine().options());
}

void ServeDialogue::take(const Event &event, const Names &names)
{
    if (const auto *answer = std::get_if<what::Return>(&event.body)) {
        if (const auto sender = m_senders.find(event.node); sender != m_senders.end())
            sender->second.lastAnswer = *answer;
    } else if (const auto *row = std::get_if<what::Ledger>(&event.body)) {
        for (auto &[client, sender] : m_senders)
            if (row->entry.fromClient() && row->entry.command->client == names.of(client))
                sender.lastRow = *row;
    }
}

} // namespace flotilla
