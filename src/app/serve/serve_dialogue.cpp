#include "app/serve/serve_dialogue.h"

#include "app/terminal.h"
#include "model/story/run_story.h"
#include "model/text/plain_text.h"
#include "model/working_leader.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// The limit, in virtual time, on how long an input line waits for the cluster. With the default
/// timeouts, it is enough for several elections, and for a client to try seven crashed servers.
constexpr Duration kLongestVirtualWait = Duration::seconds(5);
/// The limit, in real time, on how long an input line waits, so that a script still gets its answer
/// at a very low speed. In interactive mode, the limit applies only to a line that starts with more
/// input queued behind it.
constexpr qint64 kLongestRealWaitSeconds = 10;
constexpr Duration kFastForwardSlice = Duration::millis(5);

/// Returns the threshold that separates pasted lines from typed lines. A line that follows the
/// previous line within this time counts as part of a paste or script. The threshold is short in
/// slow motion, where a user may enter two lines in quick succession to act at an exact time.
qint64 pasteThresholdMillis(double speed)
{
    return speed < 1 ? 50 : 1000;
}

/// Returns the first client that Flotilla runs itself, as opposed to an external program. If there
/// is none, adds one under the first free name of C1, C2 and so on. The client is not added before
/// it is needed, so that users can still add a C1 of their own.
Result<NodeId> findOrAddOwnClient(Session &session)
{
    const Engine &engine = *session.backend()->engine();
    for (const ClientView &client : engine.clients())
        if (!engine.isOutside(client.id))
            return client.id;
    std::string name = "C1";
    for (int number = 2; engine.names().find(name); ++number)
        name = "C" + std::to_string(number);
    const auto added = session.execute({0, {}, line::Do{act::AddClient{name, {}, false}}});
    return added ? Result<NodeId>(*engine.names().find(name)) : added.error();
}

/// Returns the number of unanswered commands of all clients, except external clients.
std::size_t unansweredOwnCommands(const Engine &engine)
{
    std::size_t count = 0;
    for (const ClientView &client : engine.clients())
        count += engine.isOutside(client.id) ? 0 : client.status.unanswered();
    return count;
}

/// Returns true if `line` is blank or a comment, and has no encoding or length error.
bool isBlankOrCommentLine(const InputLine &line)
{
    const QByteArray text = line.text.trimmed();
    return line.flaw == InputLine::Flaw::None && (text.isEmpty() || text.startsWith('#'));
}

bool isGetCommand(const CommandPtr &command)
{
    const auto call = command ? callIn(command->text) : std::nullopt;
    return call && call->kind == Call::Kind::Get;
}

/// Returns the commit index that `leader` can reach with the entries that it has now. A leader
/// commits entries of earlier terms only along with an entry of its own term (§5.4.2).
Index committableIndexOf(const ServerView &leader)
{
    const Log &log = leader.log;
    const Index last = log.lastIndex();
    return log.has(last) && log.at(last).term == leader.status.currentTerm
               ? last
               : leader.status.commitIndex;
}

/// Returns true if `leader` can still commit an entry that no client waits for: a command of
/// `propose`, or a change of members.
bool hasUncommittedProposal(const ServerView &leader)
{
    for (Index index = committableIndexOf(leader); index > leader.status.commitIndex;
         index = index.previous())
        if (const Entry &entry = leader.log.at(index); entry.command && !entry.fromClient())
            return true;
    return false;
}

} // namespace

ServeDialogue::ServeDialogue(Session &session, Drive &drive, ServeStreams &streams,
                             std::function<bool()> isInterrupted)
    : m_session(session), m_drive(drive), m_streams(streams),
      m_isInterrupted(std::move(isInterrupted)), m_advice(streams), m_lineDecoder(isTerminal(stdin))
{
}

void ServeDialogue::begin(double speed)
{
    m_speed = speed;
    m_session.setSpeed(speed);
    m_session.play();
    m_sinceLastLine.start();
}

void ServeDialogue::take(const InputBatch &batch)
{
    m_lineDecoder.add(batch.bytes);
    if (batch.isEndOfInput)
        m_lineDecoder.end();
    handleBatchLines(batch);
    m_mustReportEndOfInput = batch.isEndOfInput && !m_drive.ended() && !m_isInterrupted();
}

void ServeDialogue::handleBatchLines(const InputBatch &batch)
{
    const bool isPasted =
        m_hasNextLineArrived || !m_sinceLastLine.hasExpired(pasteThresholdMillis(m_speed));
    std::optional<InputLine> next = m_lineDecoder.next();
    for (; next && !isPasted && isBlankOrCommentLine(*next); next = m_lineDecoder.next())
        // textOf() advances the line number. The blank or comment line is otherwise skipped, so
        // that it does not end the wait of an earlier line.
        (void)m_drive.textOf(*next);
    // The end of the input quits only in interactive mode; otherwise the cluster keeps running. A
    // NUL in piped input quits too, because the discarded rest of the input may contain `quit`.
    const bool isEnd = (batch.isEndOfInput && m_streams.isForPerson())
                       || (next && next->flaw == InputLine::Flaw::EndsInput);
    if (!next && !isEnd)
        return;

    m_isCurrentLinePasted = isPasted;
    look();
    if (m_isCurrentLinePasted)
        fastForwardWait();
    stopWaiting();
    while (next && !m_drive.ended()) {
        if (m_isInterrupted())
            return m_streams.tellProblem("interrupted; the remaining lines were not carried out");
        const InputLine line = *std::exchange(next, m_lineDecoder.next());
        m_hasNextLineArrived = batch.hasMoreInput || next.has_value();
        const auto text = m_drive.textOf(line);
        m_lineNumber = m_drive.lineNumber();
        const std::string fault =
            batch.isFromCanonicalTerminal ? faultOfUnedited(line.text.toStdString()) : "";
        if (!fault.empty())
            printAnswer(m_drive.reply("not carried out: " + fault), false);
        else if (!text)
            printAnswer(m_drive.reply(text.error().message), false);
        else
            executeLine(*text);
        if (m_hasNextLineArrived)
            fastForwardWait();
        m_isCurrentLinePasted = true;
    }
    if (isEnd && !m_drive.ended()) {
        stopWaiting();
        quit();
    }
    m_sinceLastLine.start();
}

void ServeDialogue::executeLine(const QString &line)
{
    std::visit(Overload{
                   [this](const ServeLine::Send &message) { executeSend(message); },
                   [this](const ServeLine::Show &what) { executeShow(what); },
                   [this](const ServeLine::ScenarioLines &lines) { executeScenarioLines(lines); },
                   [this](const ServeLine::Quit &word) {
                       quit();
                       printAnswer(word.isScenarioEndCommand ? m_drive.reply()
                                                             : m_drive.replyWith({}),
                                   true);
                   },
                   [this](const ServeLine::SetSpeed &pace) {
                       m_speed = pace.speed;
                       m_session.setSpeed(m_speed);
                       printAnswer(m_drive.reply(), false);
                   },
                   [this](const Error &error) { printAnswer(m_drive.reply(error.message), false); },
               },
               parseServeLine(line, engine().names(), m_drive).what);
}

void ServeDialogue::executeSend(const ServeLine::Send &message)
{
    const auto client =
        message.client ? Result<NodeId>(*message.client) : findOrAddOwnClient(m_session);
    if (!client)
        return printAnswer(m_drive.reply(client.error().message), false);
    const ClientView before = engine().clients()[client->clientPlace()];
    const auto sent =
        m_session.execute({0, {}, line::Do{act::Submit{*client, message.command, {}}}});
    if (!sent)
        return printAnswer(m_drive.reply(sent.error().message), false);
    if (!message.isQuotedOrKeyValueCall)
        m_advice.suggestSubmitIfNamesServer(message.command, *client, engine().names());
    PrintedLines behind;
    if (!before.status.done())
        behind.push_back(unansweredWords(before) + ", so this message waits.");
    m_sendingClients[*client].expectedAnswerCount =
        before.status.answered + before.status.unanswered() + 1;
    startWait([this, id = *client] { return isAnswered(id); },
              [this, id = *client](const std::string &why) { printSendAnswer(id, why); });
    if (m_wait && !m_hasNextLineArrived && m_streams.isForPerson())
        m_streams.tell(behind);
}

void ServeDialogue::printSendAnswer(NodeId client, const std::string &why)
{
    const SendingClientState &sender = m_sendingClients[client];
    const bool hasAnswer = isAnswered(client);
    PrintedLines lines;
    if (!hasAnswer && (!why.empty() || !m_streams.isForPerson()))
        lines.push_back(unansweredWords(engine().clients()[client.clientPlace()])
                        + ", and keeps trying." + (why.empty() ? "" : " ") + why);
    const auto writeAnswer = [&](std::string &out) {
        JsonWriter(out).field("answered", hasAnswer);
        if (hasAnswer)
            appendSendResultFields(out, sender.lastAnswer, sender.lastLedgerRow);
    };
    const bool hasStory = !m_session.backend()->timeline().isEmpty();
    const std::string &value = sender.lastAnswer.value;
    if (hasAnswer && m_streams.answersInWords() && isGetCommand(sender.lastAnswer.command)
        && (!hasStory
            || shortenedText(plainText(value), SentenceRoom::kTerminal) != plainText(value)))
        lines.push_back("The whole value is " + wholeValue(value));
    printAnswer(m_drive.replyWith(lines, writeAnswer), hasStory || !hasAnswer);
}

void ServeDialogue::executeShow(const ServeLine::Show &what)
{
    const auto print = [this, what](const std::string &why) {
        auto lines = showCommandOutput(what, *m_session.backend(), !m_streams.answersInWords());
        if (!lines)
            return printAnswer(m_drive.reply(lines.error().message), false);
        // Say why the wait was given up. Leave out the text of commitObstacleWords(), so that
        // `status` does not print it twice.
        if (!why.empty() && why != commitObstacleWords(engine()))
            lines->push_back("The cluster is not at rest. " + why);
        printAnswer(m_drive.replyWith(*lines), false);
    };
    if (what == ServeLine::Show::Help || !m_isCurrentLinePasted)
        return print({});
    // Wait until the earlier input lines have taken effect. The cluster must have answered each
    // `send`. The leader and the members that it can reach must have committed up to the index
    // `due`. `due` never rises, because external clients that keep sending commands would prolong
    // the wait.
    const auto isAtRest = [this, due = std::optional<Index>()]() mutable {
        const ServerView *leader = connectedLeader();
        if (leader == nullptr || !areAllClientsAnswered())
            return false;
        due = std::min(due.value_or(committableIndexOf(*leader)), committableIndexOf(*leader));
        const auto lags = [&](NodeId id) {
            return engine().servers()[id.value].status.commitIndex < *due;
        };
        return (reachableServersOf(leader->id, engine().servers(), engine().links())
                & leader->members.members())
            .where(lags)
            .empty();
    };
    startWait(isAtRest, print);
    fastForwardWait();
}

void ServeDialogue::executeScenarioLines(const ServeLine::ScenarioLines &lines)
{
    const auto playAll = [this, lines](const std::string &why) {
        const auto steps = [this] { return m_session.backend()->timeline().story().stepCount(); };
        const std::size_t before = steps();
        if (!why.empty() && why != commitObstacleWords(engine()))
            m_streams.tellProblem("no leader was elected. " + why);
        std::string json;
        for (const QString &line : lines.texts) {
            json = m_drive.answerText(line, m_isInterrupted);
            if (m_drive.hasRefused())
                break;
        }
        if (!json.empty())
            printAnswer(json, steps() > before);
    };
    if (lines.requiredLeader == ServeLine::RequiredLeader::Nothing)
        return playAll({});
    const auto hasLeader = [this, requiredLeader = lines.requiredLeader] {
        return requiredLeader == ServeLine::RequiredLeader::ConnectedLeader
                   ? connectedLeader()
                   : leaderAmong(engine().servers());
    };
    startWait(hasLeader, playAll);
    if (m_wait && m_speed < 1 && !m_hasNextLineArrived && m_streams.isForPerson())
        m_streams.tell({"This line waits for the election of a leader."});
}

void ServeDialogue::quit()
{
    m_isMemberChangeUnfinished = false;
    // Wait for the clients' unanswered commands. Start a new wait after each answer, so that the
    // time limit applies per command, and not to the whole queue. If a wait is given up, the
    // remaining commands are reported after the servers have stopped.
    for (std::size_t open = unansweredOwnCommands(engine()); open > 0;) {
        const auto hasProgressed = [this, open] { return unansweredOwnCommands(engine()) < open; };
        startWait(hasProgressed, [](const std::string &) {});
        fastForwardWait();
        open = hasProgressed() ? unansweredOwnCommands(engine()) : 0;
    }
    const auto hasCommittedProposals = [this] {
        const ServerView *leader = connectedLeader();
        return leader == nullptr || (!hasUncommittedProposal(*leader) && !leader->changesMembers);
    };
    startWait(hasCommittedProposals, [](const std::string &) {});
    fastForwardWait();
    if (const ServerView *leader = leaderAmong(engine().servers()); leader != nullptr)
        m_isMemberChangeUnfinished = m_isMemberChangeUnfinished || leader->changesMembers;
    (void)m_drive.finish();
}

void ServeDialogue::printAnswer(const std::string &json, bool isResultVisible)
{
    // Print the story's finished steps before this answer. Among sentences, add the open step
    // if another line follows at once, or if the user would not see the result otherwise.
    m_streams.tellStory(*m_session.backend(),
                        m_streams.answersInWords() && (m_hasNextLineArrived || !isResultVisible));
    m_streams.printAnswer(json, isResultVisible);
    if (m_drive.hasRefused())
        m_advice.noteFailedLine(m_lineNumber);
}

void ServeDialogue::startWait(std::function<bool()> isMet, WaitEndHandler onEnd)
{
    m_wait = Wait{std::move(isMet), std::move(onEnd), engine().now()};
    m_wait->realTimeTimer.start();
    look();
}

void ServeDialogue::look()
{
    if (!m_wait) {
        if (std::exchange(m_mustReportEndOfInput, false))
            m_advice.reportEndOfInput();
        return;
    }
    if (m_wait->isMet())
        endWait({});
    else if (const std::string obstacle = commitObstacleWords(engine()); !obstacle.empty())
        endWait(obstacle);
    else if (engine().now() >= m_wait->startedAt + kLongestVirtualWait)
        endWait("The wait has ended after " + std::to_string(kLongestVirtualWait.micros / 1'000'000)
                + " s of virtual time.");
    else if ((m_hasNextLineArrived || !m_streams.isForPerson())
             && m_wait->realTimeTimer.hasExpired(kLongestRealWaitSeconds * 1000))
        endWait("The wait has ended after " + std::to_string(kLongestRealWaitSeconds) + " s.");
}

void ServeDialogue::fastForwardWait()
{
    Backend &backend = *m_session.backend();
    while (m_wait) {
        backend.maintain();
        if (m_isInterrupted())
            endWait({});
        else if (const auto ran = backend.run(engine().now() + kFastForwardSlice); !ran)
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
    const WaitEndHandler onEnd = std::move(m_wait->onEnd);
    m_wait.reset();
    onEnd(why);
}

bool ServeDialogue::isAnswered(NodeId client) const
{
    return engine().clients()[client.clientPlace()].status.answered
           >= m_sendingClients.at(client).expectedAnswerCount;
}

bool ServeDialogue::areAllClientsAnswered() const
{
    return std::ranges::all_of(m_sendingClients,
                               [this](const auto &one) { return isAnswered(one.first); });
}

const ServerView *ServeDialogue::connectedLeader() const
{
    return connectedLeaderAmong(engine().servers(), engine().links(), engine().options());
}

void ServeDialogue::take(const Event &event, const Names &names)
{
    if (const auto *answer = std::get_if<what::Return>(&event.body)) {
        if (const auto sender = m_sendingClients.find(event.node); sender != m_sendingClients.end())
            sender->second.lastAnswer = *answer;
    } else if (const auto *row = std::get_if<what::Ledger>(&event.body)) {
        for (auto &[client, sender] : m_sendingClients)
            if (row->entry.fromClient() && row->entry.command->client == names.of(client))
                sender.lastLedgerRow = *row;
    } else if (std::holds_alternative<what::GiveUpChange>(event.body)) {
        m_isMemberChangeUnfinished = true;
    }
}

} // namespace flotilla
