#pragma once

#include "core/result.h"
#include "formats/scenario/lexer.h"
#include "formats/scenario/script.h"
#include "model/message_fields.h"

#include <QByteArray>
#include <QSet>
#include <QString>
#include <QStringList>

#include <functional>
#include <limits>
#include <list>
#include <optional>
#include <string_view>
#include <vector>

namespace flotilla {

/// A scenario is at most so large; what is larger is refused unread.
inline constexpr qsizetype kMaxScenarioBytes = 4 * 1024 * 1024;
inline constexpr int kMaxScenarioLines = 100'000;
/// A server's term still has to be able to rise.
inline constexpr std::uint64_t kMostTerm = std::uint64_t{1} << 52;

enum class ScriptOrigin : std::uint8_t {
    Written,
    /// A file or a part of an assignment that an earlier version may have stored. Such a script
    /// must always replay the same way. So its options default to kUncorrectedDefaults,
    /// line::Do::mayBeIgnored is set on its actions, and parseScript() may use Naming::AsWritten.
    Stored,
};

/// How the words of the cluster line are taken: `cluster 3` means three servers, or one that is
/// called 3.
enum class Naming { AsMeant, AsWritten };

/// Reads the lines of a scenario one after another, and knows what has been named by then.
///
/// The set-up verbs go into setup() as long as the run has not begun: until then nothing has
/// happened, and what was said is only how it will begin. All other lines come out as statements.
///
/// A line is read as it stands; only one that is refused so is read again as its author meant it
/// (splitAsMeant). So no correction changes what a good line says.
class Parser {
public:
    /// Creates a parser for the script `fileName`. If the script has kOldRecordHeading above its
    /// `cluster` line, it is treated as ScriptOrigin::Stored, whatever `origin` says.
    explicit Parser(QString fileName, Naming naming = Naming::AsMeant,
                    ScriptOrigin origin = ScriptOrigin::Written);

    /// Returns the syntax and purpose of every command.
    [[nodiscard]] static QString help();
    [[nodiscard]] static QStringList commandNames();
    /// Returns the names of the options of `set`, the rules included.
    [[nodiscard]] static QStringList optionNames();

    /// One line: its statement, or nothing for a blank one. number: from 1.
    Result<std::optional<Statement>> read(const QString &text, int number);
    /// What is still missing when the last line has been read.
    [[nodiscard]] Result<Done> finish() const;

    /// How the run begins, by what has been read so far.
    [[nodiscard]] RunSetup setup() const;
    /// Fills in the fields of `script` that follow from the set-up lines read so far.
    void describeSetUpIn(Script &script) const;
    /// No set-up line can come any more.
    [[nodiscard]] bool hasBegun() const { return m_begun; }
    /// The run has begun without a line that says so: from now on, `set` is an action.
    void endSetUp() { m_begun = true; }
    [[nodiscard]] const Names &names() const { return m_names; }
    /// What follows `run until`, of a run whose servers and clients are known. An error tells what is
    /// wrong, and not where.
    [[nodiscard]] static Result<line::RunUntil> until(const QString &text, const Names &names);
    /// Reads a time as `at` does. Errors are as of until().
    [[nodiscard]] static Result<Instant> timeIn(const QString &text);
    /// Returns these names with further servers. Errors are as of until().
    [[nodiscard]] static Result<Names> withServers(const Names &names, const QStringList &servers);
    /// A server or client that was named has not come to be.
    void setNames(const Names &names) { m_names = names; }
    /// True if a word of the cluster line is a name only as written, and a later line uses it as one.
    [[nodiscard]] bool usesDoubtfulName() const { return m_usesDoubtfulName; }
    /// True if the script is ScriptOrigin::Stored, and its cluster line has such a word.
    [[nodiscard]] bool mayNeedLiteralNames() const
    {
        return m_origin == ScriptOrigin::Stored && !m_doubtfulNames.isEmpty();
    }

private:
    /// Numbers of the trace stay below 2^53, ids and indexes below 2^31.
    static constexpr std::uint32_t kMostIndex = (1U << 31) - 1;
    static constexpr std::uint64_t kMostOp = std::uint64_t{1} << 52; ///< of a client's command

    using Body = decltype(Statement::what);
    using Reading = std::optional<Body>;
    struct Verb {
        /// Always: also before `cluster`. Run: the line ends the set-up.
        enum class When { Always, SetUp, Run };
        const char *name;
        Reading (Parser::*read)();
        When when;
        const char *help;
        const char *syntax; ///< one line per form; a test compares the manual with it
    };
    struct Option {
        QString name;
        std::function<bool(const Word &)> read;
        bool flag = false; ///< a word of its own, without a value
    };
    [[nodiscard]] static const std::vector<Verb> &verbs();
    Reading readStatement();

    // parser_leader.cpp
    Reading readWords(const std::vector<Word> &words);
    std::optional<NodeId> leader(const Value &value);

    // parser.cpp: words
    std::nullopt_t complain(int column, const QString &text);
    bool refuse(int column, const QString &text); ///< the same; returns false
    /// Complains that the line ends without something.
    std::nullopt_t missing(const QString &what);
    [[nodiscard]] bool atEnd() const { return m_at >= m_words.size(); }
    [[nodiscard]] const Word &here() const { return m_words[m_at]; }
    [[nodiscard]] int columnHere() const;
    /// Returns the column of an option; that of the line if it is not given.
    [[nodiscard]] int columnOf(QStringView option) const;
    /// Takes the next word if it is this one.
    bool skip(QStringView plain);
    /// The next word, which the line has to have; what: how it is called.
    const Word *take(const QString &what);
    /// Returns the result of reader(value, more...) for that word.
    template <typename Read, typename... More>
    auto takeAs(const QString &what, Read reader, More... more)
    {
        const Word *word = take(what);
        return word ? (this->*reader)(valueOf(*word), more...) : std::nullopt;
    }
    std::optional<QString> takeText(const QString &what);
    bool expectEnd();
    /// True, with a complaint, if the next word continues a list, as in `log=1 1 2`.
    bool lacksCommas();
    bool readOptions(const QString &verb, const std::vector<Option> &options);
    /// Returns the reader of an option with one value. It stores the result of reader(value, more...).
    template <typename Place, typename Read, typename... More>
    auto into(Place &place, Read reader, More... more)
    {
        return [=, this, &place](const Word &option) {
            const Value *value = single(option);
            const auto found = value ? (this->*reader)(*value, more...) : std::nullopt;
            if (found)
                place = *found;
            return found.has_value();
        };
    }
    /// The same for an option with a list, which the reader gets as a whole.
    template <typename Place, typename Read>
    auto listInto(Place &place, Read reader)
    {
        return [this, reader, &place](const Word &option) {
            const auto found = (this->*reader)(option);
            if (found)
                place = *found;
            return found.has_value();
        };
    }
    [[nodiscard]] static Option flag(const QString &name, bool &isGiven);
    /// Reads the options of a line, and returns the action that they were stored in.
    template <typename What>
    Reading withOptions(const QString &verb, const What &action, const std::vector<Option> &options)
    {
        return readOptions(verb, options) ? Reading(line::Do{action}) : std::nullopt;
    }
    /// Returns the statement or the action if the line ends here.
    Reading ended(Body statement);
    Reading lastOfLine(Action action) { return ended(line::Do{std::move(action)}); }
    /// Returns the position of a value among the possible words, given as "a, b or c".
    std::optional<int> choice(const Value &value, const char *words);
    /// The same if the value may also be in quotes.
    std::optional<int> looseChoice(const Value &value, const char *words);
    /// The same for the next word of the line.
    std::optional<int> takeChoice(const char *words);

    // parser_values.cpp
    const Value *single(const Word &option);
    [[nodiscard]] static Value valueOf(const Word &plain);
    std::optional<std::uint64_t> number(const Value &value, std::uint64_t least,
                                        std::uint64_t most);
    std::optional<std::uint32_t> count(const Value &value, std::uint32_t least, std::uint32_t most);
    std::optional<Index> index(const Value &value);
    std::optional<Term> term(const Value &value);
    std::optional<std::vector<Term>> terms(const Word &option);
    /// `3.6`: of an entry.
    std::optional<std::pair<Term, Index>> termAndIndex(const Value &value);
    std::optional<Duration> duration(const Value &value);
    std::optional<Duration> timerDuration(const Value &value);
    bool fitsTimer(const Value &value, Duration time); ///< false, with a complaint, for 0
    std::optional<std::pair<Duration, Duration>> range(const Value &value);
    std::optional<double> share(const Value &value);
    std::optional<bool> onOff(const Value &value);
    std::optional<QString> text(const Value &value);
    std::optional<std::string> command(const Value &value, std::size_t most = kMaxCommandBytes);

    // parser_names.cpp
    /// The names that stand before the first option.
    std::optional<std::vector<NodeId>> takeServers();
    std::optional<NodeId> server(const Value &value);
    std::optional<NodeId> client(const Value &value);
    std::optional<NodeId> endpoint(const Value &value);
    std::optional<NodeId> named(const Value &value, const std::vector<NodeId> &candidates,
                                const QString &kind);
    std::optional<std::vector<NodeId>> serverList(const Word &option);
    std::optional<std::vector<NodeId>> serversOrNone(const Word &option);
    std::optional<std::vector<NodeId>> endpointList(const Word &option);
    /// True if a server or client has that name, or it is the leader's.
    [[nodiscard]] bool isEndpointName(const Value &value) const;
    bool addOnce(std::vector<NodeId> &servers, NodeId server, const Value &value);
    std::optional<NodeId> takeServer();
    std::optional<NodeId> takeEndpoint();
    std::optional<NodeId> takeClient();
    std::optional<std::string> takeCommand();
    /// A name that nobody has yet, in the form in which names are compared (NFKC).
    std::optional<std::string> freshName(const Value &value);

    // parser_cluster.cpp
    Reading readCluster();
    Reading readSet();
    bool readClusterNames(const std::vector<Option> &options);
    void readAsMeant(std::vector<Value> &given, const std::vector<Option> &options);
    static std::optional<QStringList> countedServers(const Value &word);
    std::vector<Option> raftOptions(OptionsChange &change);
    Option seedOption(std::optional<std::uint64_t> &seed);
    bool setOptions(const std::vector<NodeId> &servers, const OptionsChange &change);

    // parser_setup.cpp
    Reading readPreset();
    Reading readLedger();
    Reading readCreate();
    Reading readClient();
    std::optional<std::vector<Term>> risingTerms(const Word &option);
    bool readValues(const Word &word, std::vector<std::string> &values,
                    std::size_t mostBytes = kMaxCommandBytes);
    /// Whose command an entry is, and its number, as Command has them; without a client: a configuration's.
    using Sessions = std::vector<std::pair<std::string, std::uint64_t>>;
    bool readSessions(const Word &word, Sessions &sessions);
    std::optional<Configuration> members(const Value &value);
    /// What a log begins behind: `snapshot=2.16 holds="put x 1" answered=C1.3 answers="ok"`.
    struct SnapshotWords {
        std::optional<std::pair<Term, Index>> last;
        std::optional<std::uint64_t> logHash;
        std::vector<std::string> holds;
        Sessions answered;
        std::vector<std::string> answers;
        Configuration members;
        int column = 1; ///< of the first of these options
    };
    std::vector<Option> snapshotOptions(SnapshotWords &words);
    /// Nothing where a complaint was made, nullptr where the line has no snapshot.
    std::optional<SnapshotPtr> snapshotOf(const SnapshotWords &words);
    /// The entries of a log or of a message, as a line gives them.
    struct EntryWords {
        bool isLog = true; ///< else they are injected, and their terms may fall
        std::vector<Term> terms = {};
        std::optional<std::vector<std::string>> values = {};
        std::optional<Sessions> sessions = {};
    };
    std::vector<Option> entryOptions(EntryWords &words);
    std::optional<std::vector<Entry>> entriesOf(const EntryWords &words);
    bool needsSetUp(const QString &verb, int column);

    // parser_actions.cpp
    Reading readAdvance();
    Reading readTimers();
    Reading readReseed();
    Reading readNet();
    Reading readLink();
    Reading readHeal();
    Reading readPartition();
    Reading readDeliver();
    Reading readDrop();
    Reading readDup();
    Reading readDelay();
    Reading readInject();
    Reading readRestart();
    Reading readPropose();
    Reading readSubmit();
    Reading readCall();
    Reading readSubmission(const QString &verb, NodeId client, std::string text);
    Reading readSettle();
    Reading readTransfer();
    Reading readReconfig();
    Reading readLearner();
    template <typename What>
    Reading onOneServer()
    {
        const auto id = takeServer();
        return id && expectNoSecondServer() ? lastOfLine(What{*id}) : std::nullopt;
    }
    /// Returns false, with a complaint, if the next word names another server.
    bool expectNoSecondServer();
    std::vector<Option> matchOptions(Match &match, bool withMax);
    std::optional<std::string> matchValue(const Word &word, FieldKind kind);
    /// Returns false, with a complaint, if there is no such type of message.
    bool isMessageType(const QString &name, int column);
    std::vector<Option> traitOptions(TraitsChange &change);

    // parser_disk.cpp
    Reading readDisk();
    Reading readPowerFail();
    Reading readDamage();

    // parser_inject.cpp
    struct InjectWords;
    template <typename Message>
    void addFields(Message &message, std::vector<Option> &options, InjectWords &words);
    template <typename Field>
    bool readInto(const Word &option, Field &field);
    std::optional<Outcome> outcome(const Value &value);
    bool fitsSender(const QString &type, NodeId from, NodeId to);

    // parser_checks.cpp
    Reading readRun();
    Reading readMeasure();
    Reading readStep();
    Reading readAt();
    Reading readExpect();
    Reading readMark();
    Reading readQuery();

    // parser_lesson.cpp
    Reading readEngine();
    template <typename What>
    Reading withOneText()
    {
        const auto given = takeText(QStringLiteral("a text"));
        return given ? ended(What{*given}) : std::nullopt;
    }
    Reading readLook();
    Reading readBookmark();
    Reading readSpeed();
    Reading readTry();
    Reading readAnswer();
    Reading readEnd() { return ended(line::End{}); }

    // parser_puzzle.cpp
    Reading readGoal();
    Reading readMoves();

    // parser_ask.cpp
    Reading readAsk();
    bool readAskedOptions(line::Ask &ask);
    bool readAskedServer(line::Ask &ask);

    // parser_checks.cpp
    std::optional<line::RunUntil> readUntil();
    std::optional<Condition> readCondition();
    std::optional<Condition> readServerIs();
    std::optional<condition::Field> readField(const Word &word);
    std::optional<condition::Field> readComparison(const Word &word);
    std::optional<Condition> readViolated();
    std::optional<Condition> readRuleIs(const Word &word);
    std::optional<Condition> readMessages();
    std::optional<Condition> readClientIs();
    std::optional<Condition> readInFlight();
    std::optional<QString> fieldValue(const QString &field, const Word &word);

    /// Returns the values for the options that the script does not set.
    [[nodiscard]] DefaultOptions defaults() const
    {
        return m_origin == ScriptOrigin::Stored ? kUncorrectedDefaults : DefaultOptions();
    }

    QString m_fileName;
    ScriptOrigin m_origin;
    RunSetup m_setup;
    std::vector<act::Set> m_namedOptions; ///< See Script::namedOptions.
    Names m_names;
    bool m_hasRecordHeading = false;
    bool m_hasCluster = false;
    bool m_hasEngine = false;
    bool m_begun = false;
    bool m_hasCreated = false; ///< from then on the order of lines matters: they are all actions
    QSet<QString> m_preset;
    QSet<QString> m_marks;
    QSet<QString> m_measures;
    bool m_isTask = false; ///< the last line was a `try`, or an answer to it
    bool m_mayAsk = false; ///< a page has begun, and has no question yet

    Naming m_naming;
    QSet<QString> m_doubtfulNames;
    QSet<QString> m_counted; ///< those that stand for other servers
    bool m_usesDoubtfulName = false;

    // Of the line that is being read:
    std::vector<Word> m_words;
    std::size_t m_at = 0;
    bool m_isTidied = false;    ///< its words are what its author meant, not what stands there
    std::list<Value> m_numbers; ///< with a decimal comma
    std::optional<LeaderRef> m_leader; ///< it names the leader
    NodeId m_leads;                    ///< the server that is taken for it
    std::optional<Complaint> m_complaint;
};

/// "a word" as messages show it, cut where it is long.
[[nodiscard]] QString told(const QString &word);

/// Returns the error of a place in a file.
[[nodiscard]] Error errorAt(const QString &fileName, int line, int column, const QString &text);

struct ScenarioLimits {
    qsizetype bytes = kMaxScenarioBytes;
    int lines = kMaxScenarioLines;
};

/// Of a recorded run, which is as long as the run and holds all of its first state.
inline constexpr ScenarioLimits kRecordLimits{std::numeric_limits<qsizetype>::max(),
                                              std::numeric_limits<int>::max()};
/// The comment that is appended to a `bookmark` line if line::Bookmark::isHere is set.
inline constexpr QLatin1StringView kBookmarkHere(" # here");
/// The comment that is appended to a `create` line if act::CreateServer::isToBeAdded is set.
inline constexpr QLatin1StringView kServerToBeAdded(" # to be added");
/// Begins the comment in which `explore` names the command line that has found a run.
inline constexpr QLatin1StringView kFoundByExplore("# Found by: flotilla-cli explore");
/// The first line of a recorded run.
inline constexpr QLatin1StringView
    kRecordHeading("# A recorded run, format 2: playing it gives the same trace, byte for byte.");
/// The first line of the runs that versions up to 0.13.0 have recorded; see ScriptOrigin::Stored.
inline constexpr QLatin1StringView
    kOldRecordHeading("# A recorded run: playing it gives the same trace, byte for byte.");

/// Reads a whole file, and refuses it whole at the first thing that is wrong.
[[nodiscard]] Result<Script> parseScript(const QString &fileName, const QByteArray &bytes,
                                         const ScenarioLimits &limits = {},
                                         ScriptOrigin origin = ScriptOrigin::Written);
/// The same from a file on disk, or from the program's own (":/…").
[[nodiscard]] Result<Script> loadScript(const QString &fileName);

} // namespace flotilla
