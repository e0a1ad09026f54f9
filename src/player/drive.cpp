#include "player/drive.h"

#include "player/runner.h"
#include "text/json_writer.h"
#include "trace/trace_writer.h"

#include <QStringDecoder>

#include <algorithm>

namespace flotilla {

std::string Drive::answer(const QByteArray &bytes)
{
    const QByteArray text = m_input.decode(bytes);
    if (m_input.isUtf8())
        return answerLine(text);
    // The byte of LF stands in other characters of UTF-16 too: its lines end elsewhere.
    m_rest += text;
    std::string answers;
    for (qsizetype end = m_rest.indexOf('\n'); end >= 0; end = m_rest.indexOf('\n')) {
        const std::string one = answerLine(m_rest.first(end));
        m_rest.remove(0, end + 1);
        answers += (answers.empty() || one.empty() ? "" : "\n") + one;
    }
    return answers;
}

std::string Drive::answerLine(QByteArrayView raw)
{
    ++m_number;
    if (raw.endsWith('\n'))
        raw.chop(1);
    if (raw.endsWith('\r'))
        raw.chop(1);
    const std::string where = "stdin:" + std::to_string(m_number) + ":1: ";
    if (raw.size() > kMaxDriveLine)
        return refuse({where + "the line is too long: a line has at most "
                           + std::to_string(kMaxDriveLine) + " bytes",
                       Fault::BadInput});
    QStringDecoder decoder(QStringDecoder::Utf8, QStringDecoder::Flag::Stateless);
    const QString text = decoder.decode(raw);
    if (decoder.hasError())
        return refuse({where + "this line is not UTF-8; send UTF-8", Fault::BadInput});

    if (m_engine)
        m_parser.setNames(m_engine->names()); // others may have added some
    const Names before = m_parser.names();
    const auto statement = read(text);
    if (!statement)
        return refuse(statement.error());
    if (!*statement)
        return {};
    const std::string answered = play(**statement);
    const bool isCreation =
        m_engine && m_parser.names() != before && m_parser.names() != m_engine->names();
    if (isCreation)
        m_parser.setNames(before); // it was refused: there is no such endpoint
    return answered;
}

/// As in a file (parseScript), `cluster 3` means three servers, unless a line uses that name before the run
/// begins: `cluster 3 voters=3`.
Result<std::optional<Statement>> Drive::read(const QString &text)
{
    auto statement = m_parser.read(text, m_number);
    if (m_engine || statement) {
        if (!m_engine)
            m_setUp << text;
        return statement;
    }
    if (!m_parser.hasDoubtfulName())
        return statement;
    Parser literal(QStringLiteral("stdin"), Naming::AsWritten);
    std::vector<Statement> waiting;
    for (const QString &line : m_setUp)
        if (auto again = literal.read(line, 0); again && *again)
            if (std::holds_alternative<line::Do>((**again).what))
                waiting.push_back(*std::move(*again));
    auto asWritten = literal.read(text, m_number);
    if (!asWritten || !literal.usesDoubtfulName())
        return statement;
    m_parser = std::move(literal);
    m_waiting = std::move(waiting);
    return asWritten;
}

Result<Done> Drive::begin(const QString &setUpLine)
{
    const auto statement = read(setUpLine);
    if (!statement)
        return statement.error();
    m_parser.endSetUp();
    return start();
}

std::string Drive::play(const Statement &statement)
{
    if (std::holds_alternative<line::End>(statement.what)) {
        const std::string refused = finish();
        return refused.empty() ? done() : refused;
    }
    if (!m_engine && !m_parser.hasBegun()) {
        if (std::holds_alternative<line::Do>(statement.what))
            m_waiting.push_back(statement);
        return done();
    }
    if (const auto started = start(); !started)
        return refuse(started.error());
    m_player->begin(statement);
    std::uint64_t turns = kAllTurns;
    if (const auto played = m_player->go(Instant::never(), turns); !played)
        return refuse(played.error());
    std::string more;
    if (const auto *asked = std::get_if<line::Query>(&statement.what)) {
        const ServerView *leader = asked->leader ? findLeader(*m_engine, *asked->leader) : nullptr;
        if (asked->leader && !leader)
            return refuse({"there is no leader; write \"run until leader\" first"});
        more = query(leader ? std::optional(leader->id) : asked->server);
    }
    if (const auto &index = m_player->result().index)
        more += ",\"index\":" + std::to_string(index->value);
    if (const auto &term = m_player->result().term)
        more += ",\"term\":" + std::to_string(term->value);
    return done(more);
}

Result<Done> Drive::start()
{
    if (!m_engine) {
        if (m_broken)
            return Error{"there is no run, because it could not be started", Fault::Environment};
        auto made = m_makeEngine(m_parser.setup(), m_parser.hasPresets());
        if (!made) {
            m_broken = true;
            return made.error();
        }
        m_engine = std::move(*made);
        m_player = std::make_unique<Player>(*m_engine);
    }
    const std::vector<Statement> waiting = std::exchange(m_waiting, {});
    for (const Statement &statement : waiting) {
        m_player->begin(statement);
        std::uint64_t turns = kAllTurns;
        if (const auto played = m_player->go(Instant::never(), turns); !played)
            return played.error();
    }
    return Done{};
}

std::string Drive::finish()
{
    const std::string last =
        m_rest.isEmpty() ? std::string() : answerLine(std::exchange(m_rest, {}));
    if (std::exchange(m_ended, true) || m_engine || !m_parser.names().servers.size())
        return last;
    const auto started = start();
    if (started)
        return last;
    return (last.empty() ? "" : last + "\n") + refuse(started.error());
}

int Drive::exitCode() const
{
    if (m_engine && !m_engine->violations().empty())
        return flotilla::exitCode(Ending::Violated);
    return m_broken ? flotilla::exitCode(Ending::Broken) : 0;
}

std::string Drive::newViolations()
{
    std::string text;
    if (!m_engine)
        return text;
    const auto &violations = m_engine->violations();
    for (; m_violationsSeen < violations.size(); ++m_violationsSeen)
        text +=
            (text.empty() ? "" : "; ") + violationText(violations[m_violationsSeen]).toStdString();
    return text;
}

std::string Drive::refuse(const Error &error)
{
    if (error.fault == Fault::Environment)
        m_broken = true;
    const std::string unsafe = newViolations();
    std::string out = "{\"ok\":false,\"t\":";
    JsonWriter(out).value(m_engine ? m_engine->now().micros : 0);
    out += ",\"error\":";
    JsonWriter(out).value(unsafe.empty() ? error.message : error.message + "; " + unsafe);
    return out + "}";
}

std::string Drive::done(const std::string &more)
{
    const std::string unsafe = newViolations();
    std::string out = unsafe.empty() ? "{\"ok\":true,\"t\":" : "{\"ok\":false,\"t\":";
    JsonWriter(out).value(m_engine ? m_engine->now().micros : 0);
    if (!unsafe.empty()) {
        out += ",\"error\":";
        JsonWriter(out).value(unsafe);
    }
    return out + more + "}";
}

std::string Drive::query(std::optional<NodeId> wanted) const
{
    const Names &names = m_engine->names();
    std::string out = ",\"nodes\":{";
    bool first = true;
    for (const ServerView &server : m_engine->servers()) {
        if (wanted && *wanted != server.id)
            continue;
        out += std::exchange(first, false) ? "" : ",";
        JsonWriter(out).value(server.name);
        out += server.up ? ":{\"up\":true,\"st\":" : ":{\"up\":false,\"st\":";
        appendStatus(out, server.status, names);
        out += ",\"log\":[";
        const Index begin = server.log.firstIndex();
        for (Index at = begin; server.log.has(at); at = at.next()) {
            out += at > begin ? "," : "";
            appendEntry(out, server.log.at(at), names);
        }
        out += "],\"applied\":[";
        for (Index at = begin; server.up && at <= server.status.lastApplied && server.log.has(at);
             at = at.next()) {
            out += at > begin ? ",{\"index\":" : "{\"index\":";
            JsonWriter(out).value(at.value);
            out += ",\"value\":";
            JsonWriter(out).value(server.log.at(at).value());
            out += "}";
        }
        out += "]}";
    }
    out += "},\"sent\":";
    JsonWriter(out).value(m_engine->sentCount());
    out += ",\"inflight\":[";
    first = true;
    for (const MessageView &message : m_engine->inFlight()) {
        out += std::exchange(first, false) ? "" : ",";
        appendMessage(out, message.id, *message.message, names);
    }
    return out + "]";
}

} // namespace flotilla
