#include "session/drive.h"

#include "explain/violation_words.h"
#include "formats/trace/trace_writer.h"
#include "model/text/json_writer.h"
#include "session/player/runner.h"
#include "sim/engine.h"

namespace flotilla {

std::string Drive::answer(const InputLine &line)
{
    const auto text = textOf(line);
    return text ? answerText(*text) : refuse(text.error());
}

Result<QString> Drive::textOf(const InputLine &line)
{
    m_number += 1 + line.skippedLineCount;
    if (line.flaw != InputLine::Flaw::None)
        return errorHere(line.flawWords());
    return QString::fromUtf8(line.text);
}

Error Drive::errorHere(const QString &text) const
{
    return errorAt(QStringLiteral("stdin"), m_number, 1, text);
}

Result<std::optional<Statement>> Drive::preview(const QString &text) const
{
    Parser parser = m_parser;
    parser.setNames(m_run->state().names);
    return parser.read(text, m_number);
}

std::string Drive::answerText(const QString &text, const std::function<bool()> &isInterrupted)
{
    if (m_run)
        m_parser.setNames(m_run->state().names); // others may have added some
    const Names before = m_parser.names();
    const auto statement = m_parser.read(text, m_number);
    if (!statement)
        return refuse(statement.error());
    if (!*statement)
        return {};
    std::string answered = play(**statement, isInterrupted);
    const bool isCreation =
        m_run && m_parser.names() != before && m_parser.names() != m_run->state().names;
    if (isCreation)
        m_parser.setNames(before); // it was refused: there is no such endpoint
    return answered;
}

Result<Done> Drive::begin(const QString &setUpLine)
{
    m_namesLeader = true;
    // The line may come from a stored run, whose server can have a name such as "3".
    m_parser = Parser(QStringLiteral("stdin"), Naming::AsWritten);
    const auto statement = m_parser.read(setUpLine, m_number);
    if (!statement)
        return statement.error();
    m_parser.endSetUp();
    return start();
}

std::string Drive::play(const Statement &statement, const std::function<bool()> &isInterrupted)
{
    if (statement.is<line::End>()) {
        const std::string refused = finish();
        return refused.empty() ? reply() : refused;
    }
    if (const auto *engine = statement.as<line::UseEngine>();
        engine && engine->name != kBuiltInEngine)
        return refuse({"drive plays on the built-in servers only; leave out this line, or put the "
                       "scenario into a file for flotilla-cli run"});
    if (!m_run && !m_parser.hasBegun()) {
        if (statement.is<line::Do>())
            m_waiting.push_back(statement);
        return reply();
    }
    if (const auto started = start(); !started)
        return refuse(started.error());
    const auto *action = m_namesLeader ? statement.as<line::Do>() : nullptr;
    const ServerView *meant =
        action && action->leader ? findLeader(m_run->state(), *action->leader) : nullptr;
    const std::string meantName = meant ? meant->name : std::string();
    const auto played = m_session.execute(statement, isInterrupted);
    if (!played)
        return refuse(played.error());
    const auto *asked = statement.as<line::Query>();
    const ServerView *leader =
        asked && asked->leader ? findLeader(m_run->state(), *asked->leader) : nullptr;
    if (asked && asked->leader && !leader)
        return refuse({"there is no leader; write \"run until leader\" first"});
    return reply(std::nullopt, [&](std::string &out) {
        if (asked)
            query(out, leader ? std::optional(leader->id) : asked->server);
        if (played->index)
            JsonWriter(out).field("index", played->index->value);
        if (played->term)
            JsonWriter(out).field("term", played->term->value);
        if (played->took)
            JsonWriter(out).field("tookUs", played->took->micros);
        if (!meantName.empty())
            JsonWriter(out).field("leader", meantName);
    });
}

Result<Done> Drive::start()
{
    if (!m_run) {
        if (m_broken)
            return Error{"there is no run, because it could not be started", Fault::Environment};
        Script setup;
        setup.fileName = QStringLiteral("stdin");
        m_parser.describeSetUpIn(setup);
        if (auto started = m_session.start(m_makeSource(setup)); !started) {
            m_broken = true;
            return started;
        }
        m_run = m_session.backend();
    }
    for (const Statement &statement : std::exchange(m_waiting, {}))
        if (const auto played = m_session.execute(statement); !played)
            return played.error();
    return Done{};
}

std::string Drive::finish()
{
    if (std::exchange(m_ended, true) || m_run || m_parser.names().servers.empty())
        return {};
    const auto started = start();
    return started ? std::string() : refuse(started.error());
}

int Drive::exitCode() const
{
    if (m_run && !m_run->state().violations.empty())
        return flotilla::exitCode(Ending::Violated);
    return m_broken ? flotilla::exitCode(Ending::Broken) : 0;
}

std::string Drive::newViolations()
{
    std::string text;
    if (!m_run)
        return text;
    const auto violations = m_run->state().violations;
    for (; m_violationsSeen < violations.size(); ++m_violationsSeen)
        text +=
            (text.empty() ? "" : "; ") + violationText(violations[m_violationsSeen]).toStdString();
    return text;
}

void Drive::writeNewGaps(JsonWriter &json)
{
    const auto gaps = m_run ? m_run->engine()->unchecked() : std::vector<Unchecked>();
    if (std::exchange(m_gapsSeen, gaps.size()) != gaps.size() || (m_ended && !gaps.empty()))
        writeUnchecked(json, gaps);
}

std::string Drive::refuse(const Error &error)
{
    m_broken = m_broken || error.fault == Fault::Environment;
    return reply(error.message);
}

std::string Drive::reply(std::optional<std::string> error,
                         const std::function<void(std::string &)> &writeMore)
{
    if (const std::string unsafe = newViolations(); !unsafe.empty())
        error = error ? *error + "; " + unsafe : unsafe;
    m_hasRefused = error.has_value();
    std::string out;
    JsonWriter json(out);
    json.object([&] {
        json.field("ok", !error).field("t", m_run ? m_run->state().now.micros : 0);
        if (error)
            json.field("error", *error);
        if (writeMore)
            writeMore(out);
        writeNewGaps(json);
    });
    return out;
}

std::string Drive::replyWith(const std::vector<std::string> &lines,
                             const std::function<void(std::string &)> &writeMore)
{
    return reply(std::nullopt, [&](std::string &out) {
        JsonWriter json(out);
        json.key("lines").array([&] {
            for (const std::string &line : lines)
                json.value(line);
        });
        if (writeMore)
            writeMore(out);
    });
}

void Drive::query(std::string &out, std::optional<NodeId> wanted) const
{
    const ClusterState state = m_run->state();
    JsonWriter json(out);
    const auto writeServer = [&](const ServerView &server) {
        const Log &log = server.log;
        json.field("up", server.up).key("st");
        appendStatus(out, server.status, state.names);
        json.key("log").array([&] {
            for (Index at = log.firstIndex(); log.has(at); at = at.next())
                appendEntry(out, log.at(at), state.names);
        });
        json.key("applied").array([&] {
            for (Index at = log.firstIndex();
                 server.up && at <= server.status.lastApplied && log.has(at); at = at.next())
                json.object(
                    [&] { json.field("index", at.value).field("value", log.at(at).value()); });
        });
    };
    json.key("nodes").object([&] {
        for (const ServerView &server : state.servers)
            if (!wanted || *wanted == server.id)
                json.key(server.name).object([&] { writeServer(server); });
    });
    json.field("sent", state.sentCount).key("inflight").array([&] {
        for (const MessageView &message : state.inFlight())
            appendMessage(out, message.id, *message.message, state.names);
    });
}

} // namespace flotilla
