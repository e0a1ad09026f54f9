#pragma once

#include "formats/scenario/parser.h"
#include "practice/answer.h"
#include "session/backend/engine_backend.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QList>
#include <QRegularExpression>

#include <algorithm>
#include <bit>
#include <vector>

/// What the sentences of a question are checked against: plain numbers from its picture, and from
/// playing its run on the reference simulation. A server is its place, and a set of servers has a
/// bit for each.
namespace flotilla::test::scene {

struct Server {
    bool up = true;
    bool leads = false;
    int term = 0;
    int vote = -1;
    int commit = 0;
    int applied = 0;
    QList<int> log;

    [[nodiscard]] int length() const { return static_cast<int>(log.size()); }
    [[nodiscard]] int at(int index) const { return log.value(index - 1); }
    [[nodiscard]] int last() const { return at(length()); }
    [[nodiscard]] bool isBehind(const Server &other) const
    {
        return last() != other.last() ? last() < other.last() : length() < other.length();
    }
};

inline int sizeOf(int servers)
{
    return std::popcount(static_cast<unsigned>(servers));
}

inline bool isIn(int server, int servers)
{
    return (servers >> server & 1) != 0;
}

struct State {
    QList<Server> servers;

    State() = default;
    explicit State(const ClusterView &view)
    {
        for (const ServerView &shown : view.servers) {
            const Status &status = shown.status;
            Server server{shown.up,
                          shown.up && status.role == Role::Leader,
                          static_cast<int>(status.currentTerm.value),
                          status.votedFor ? status.votedFor->value : -1,
                          static_cast<int>(status.commitIndex.value),
                          static_cast<int>(status.lastApplied.value),
                          {}};
            for (Index at{1}; shown.log.has(at); at = at.next())
                server.log << static_cast<int>(shown.log.termAt(at).value);
            servers << server;
        }
    }

    [[nodiscard]] const Server &operator[](int server) const { return servers[server]; }
    [[nodiscard]] int size() const { return static_cast<int>(servers.size()); }
    [[nodiscard]] int all() const { return (1 << size()) - 1; }
    [[nodiscard]] bool isMajority(int set) const { return sizeOf(set) * 2 > size(); }
    template <typename Condition>
    [[nodiscard]] int where(const Condition &holds) const
    {
        int found = 0;
        for (int server = 0; server < size(); ++server)
            found |= holds(servers[server]) ? 1 << server : 0;
        return found;
    }
    [[nodiscard]] int up() const
    {
        return where([](const Server &server) { return server.up; });
    }
    [[nodiscard]] int leaders() const
    {
        return where([](const Server &server) { return server.leads; });
    }
    [[nodiscard]] int holders(int index, int term) const
    {
        return where([&](const Server &server) { return server.at(index) == term; });
    }
    [[nodiscard]] int voters(int candidate, int term) const
    {
        return where([&](const Server &one) { return one.vote == candidate && one.term == term; });
    }
    /// Returns the servers, crashed or not, whose logs let them vote for this one.
    [[nodiscard]] int supporters(int candidate) const
    {
        return where([&](const Server &voter) { return !servers[candidate].isBehind(voter); });
    }
    [[nodiscard]] int electable() const
    {
        int found = 0;
        for (int server = 0; server < size(); ++server)
            found |= isMajority(supporters(server)) ? 1 << server : 0;
        return found;
    }
    /// Returns the servers without an entry whose logs end in a later term than its own.
    [[nodiscard]] int bypassers(int index, int term) const
    {
        return where([&](const Server &one) { return one.at(index) != term && one.last() > term; });
    }
};

/// A scenario as its reader sees it.
class Reading : public TraceSink {
public:
    struct Page {
        QString text;
        ClusterView view;
    };
    struct Arrival {
        Message message;
        Verdict verdict;
        Instant at;
    };

    explicit Reading(const QString &scenario)
    {
        const auto script = parseScript(QStringLiteral("run"), scenario.toUtf8());
        if (!script)
            return;
        PureEngine engine(script->setup);
        engine.addSink(this);
        engine.keepTimeline();
        (void)engine.start();
        EngineBackend backend(engine);
        Runner reader(*script, backend, 1, [&](const Statement &statement) {
            if (const auto *say = std::get_if<line::Say>(&statement.what))
                pages.push_back({say->text, engine.view()});
        });
        for (std::uint64_t events = kAllEvents; !reader.ending();)
            (void)reader.advance(backend, Instant::never(), events);
        trouble = reader.lesson()->state()->trouble;
        timeline = engine.timeline();
        violations = engine.violations().size();
    }

    void begin(const TraceHeader & /*header*/) override {}
    void take(const Event &event, const Names & /*names*/) override
    {
        if (const auto *received = std::get_if<what::Receive>(&event.body))
            arrivals.push_back({*received->message, received->verdict, event.at});
    }

    /// Returns the state after the events of a millisecond, or before them.
    [[nodiscard]] State at(int millis, bool isBefore = false) const
    {
        return State(timeline.at(Instant{std::int64_t{millis} * 1000 - (isBefore ? 1 : 0)}));
    }
    /// Returns the servers that have answered a RequestVote of a server with one of the verdicts.
    [[nodiscard]] int answering(int candidate, std::initializer_list<Verdict> verdicts) const
    {
        int found = 0;
        for (const Arrival &one : arrivals)
            if (std::holds_alternative<RequestVote>(one.message.body)
                && one.message.from.value == candidate
                && std::ranges::contains(verdicts, one.verdict))
                found |= 1 << one.message.to.value;
        return found;
    }

    QString trouble = QStringLiteral("the scenario is refused");
    std::vector<Page> pages;
    std::vector<Arrival> arrivals;
    Timeline timeline;
    std::size_t violations = 0;
};

/// The place of a text: a question, an answer to it, and the run that the answer gets.
struct Scene {
    const practice::Question &question;
    const practice::Answer &chosen;
    const Reading &run;
    QJsonObject json;
    State asked;
    State now;   ///< on a page of the run; else as asked
    State next;  ///< on the page after that
    State first; ///< on the first page
    State end;
    // Set by the sentences before:
    int who = 0;
    int index = 0;
    int term = 0;
    int group = 0;

    [[nodiscard]] static int serverOf(const QJsonValue &name)
    {
        return name.toString().mid(1).toInt() - 1;
    }
    [[nodiscard]] int server(const char *field) const
    {
        return serverOf(json[QLatin1StringView(field)]);
    }
    [[nodiscard]] int set(const char *field) const
    {
        int found = 0;
        for (const auto name : json[QLatin1StringView(field)].toArray())
            found |= 1 << serverOf(name);
        return found;
    }
    [[nodiscard]] bool answerIs(const char *id) const
    {
        return json[u"answer"].toString() == QLatin1StringView(id);
    }
    /// Returns the picks of a part as a set.
    [[nodiscard]] static int picks(const practice::Answer &answer, std::size_t part = 0)
    {
        int found = 0;
        for (const unsigned pick : answer.parts[part])
            found |= 1 << pick;
        return found;
    }
    [[nodiscard]] int wrongParts() const
    {
        int found = 0;
        for (std::size_t part = 0; part < chosen.parts.size(); ++part)
            found |= chosen.parts[part] != question.right.parts[part] ? 1 << part : 0;
        return found;
    }
    /// Remembers the server that "it" means from here on.
    const Server &about(int server) { return now[who = server]; }
    /// Remembers an entry, and returns the servers that have it.
    int aboutEntry(int entryIndex, int entryTerm)
    {
        index = entryIndex;
        term = entryTerm;
        return holders();
    }
    [[nodiscard]] int holders() const { return now.holders(index, term); }

    // Of a question about a message:
    [[nodiscard]] const Message &message() const { return *question.view.inFlight.at(0).message; }
    [[nodiscard]] int messageTerm() const { return static_cast<int>(message().term.value); }
    [[nodiscard]] const Server &sender() const { return asked[message().from.value]; }
    [[nodiscard]] const Server &receiver() const { return asked[message().to.value]; }
    [[nodiscard]] const Server &afterwards() const { return end[message().to.value]; }
    [[nodiscard]] const AppendEntries &append() const
    {
        return std::get<AppendEntries>(message().body);
    }
    [[nodiscard]] int prev() const { return static_cast<int>(append().prevLogIndex.value); }
    [[nodiscard]] int prevTerm() const { return static_cast<int>(append().prevLogTerm.value); }
    [[nodiscard]] int leaderCommit() const { return static_cast<int>(append().leaderCommit.value); }
    [[nodiscard]] int lastNew() const { return prev() + static_cast<int>(append().entries.size()); }
    /// Returns the term of the message's entry with this index, or 0.
    [[nodiscard]] int carried(int at) const
    {
        const auto place = static_cast<std::size_t>(at - prev() - 1);
        return place < append().entries.size()
                   ? static_cast<int>(append().entries[place].term.value)
                   : 0;
    }
    /// Returns the first index at which the receiver has another term than the message, or 0.
    [[nodiscard]] int conflict() const
    {
        for (int at = prev() + 1; at <= std::min(lastNew(), receiver().length()); ++at)
            if (carried(at) != receiver().at(at))
                return at;
        return 0;
    }
    /// Returns index and term of the last entry that a RequestVote names.
    [[nodiscard]] std::pair<int, int> candidateEnd() const
    {
        const auto &request = std::get<RequestVote>(message().body);
        return {static_cast<int>(request.lastLogIndex.value),
                static_cast<int>(request.lastLogTerm.value)};
    }
};

/// The values in a sentence, in their order.
using Values = const QList<int> &;

/// A sentence and its check. In the text, # is a number, @ a server, & a list of servers, and * a
/// word or a list of numbers that the check does not get.
class Sentence {
public:
    using Holds = bool (*)(Scene &, Values);

    /// holds: nullptr for a rule, a question or an instruction, which states nothing of the case.
    Sentence(const char *text, Holds holds = nullptr)
        : m_text(QString::fromUtf8(text)), m_holds(holds),
          m_start(m_text.section(QRegularExpression(QStringLiteral("[#@&*]")), 0, 0))
    {
        m_pattern.setPattern(
            u'^'
            + QRegularExpression::escape(m_text)
                  .replace(QStringLiteral("\\#"), QStringLiteral("(\\d+)"))
                  .replace(QStringLiteral("\\@"), QStringLiteral("(S\\d)"))
                  .replace(QStringLiteral("\\&"), QStringLiteral("(S\\d(?:(?:, | and | )S\\d)*)"))
                  .replace(QStringLiteral("\\*"), QStringLiteral("\\w+(?: \\d+)*")));
    }

    [[nodiscard]] const QString &text() const { return m_text; }
    /// Cuts the sentence from the beginning of a text. Returns whether it is true; nothing if the
    /// text begins otherwise.
    [[nodiscard]] std::optional<bool> take(QString &text, Scene &scene) const
    {
        if (!text.startsWith(m_start))
            return std::nullopt;
        const QRegularExpressionMatch match = m_pattern.match(text);
        if (!match.hasMatch())
            return std::nullopt;
        QList<int> values;
        for (const QChar sign : m_text)
            if (QStringView(u"#@&").contains(sign))
                values << valueOf(sign, match.captured(static_cast<int>(values.size()) + 1));
        text = text.mid(match.capturedLength());
        return m_holds == nullptr || m_holds(scene, values);
    }

private:
    static int valueOf(QChar sign, const QString &word)
    {
        int set = 0;
        for (const QChar digit : word)
            set |= digit.digitValue() > 0 ? 1 << (digit.digitValue() - 1) : 0;
        return sign == u'#' ? word.toInt() : sign == u'@' ? Scene::serverOf(word) : set;
    }

    QString m_text;
    Holds m_holds;
    QString m_start; ///< up to the first value
    QRegularExpression m_pattern;
};

} // namespace flotilla::test::scene
