#include "app/cli/cli_run.h"

#include "app/cli/cli_puzzle.h"
#include "app/cli/cli_seeds.h"
#include "app/cli/cli_story.h"
#include "app/cli/cli_verb.h"
#include "app/serve/input.h"
#include "app/terminal.h"
#include "explain/violation_words.h"
#include "explain/words.h"
#include "formats/input/file_kind.h"
#include "formats/scenario/parser.h"
#include "model/story/run_story.h"
#include "model/text/plain_text.h"
#include "model/time_text.h"
#include "practice/puzzle.h"
#include "session/backend/trace_file.h"
#include "session/backend_list.h"
#include "session/drive.h"
#include "sim/situation/start_check.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTimer>

#include <cstdio>
#include <cstdlib>
#include <deque>

namespace flotilla {

namespace {

std::string timeText(Instant at)
{
    char text[40];
    std::snprintf(text, sizeof text, "%10s ms  ", inMillis(at, 3).c_str());
    return text;
}

/// Tells a run line by line, for people. A line about leader_logs.db waits until its row is
/// known to be written, and later lines wait behind it.
class Teller : public TraceSink {
public:
    void begin(const TraceHeader &header) override { m_words.begin(header); }
    void take(const Event &event, const Names &names) override
    {
        const SentenceRoom room(SentenceRoom::kTerminal);
        const auto line = m_words.describe(event, names);
        if (const auto *action = std::get_if<what::Act>(&event.body)) // as the scenario has it
            m_waiting.push_back({event.at, "you", action->text});
        else if (line && line->kind != FeedKind::Heartbeat)
            m_waiting.push_back({line->at, line->subject, line->text});
        if (const auto *row = std::get_if<what::Ledger>(&event.body); row && line)
            m_waiting.back().row = row->index;
        // A failed write ends the run with its scheduling window, which is at most so long.
        while (!m_waiting.empty()
               && (m_waiting.front().row == Index{}
                   || event.at - m_waiting.front().at > Duration::seconds(1)))
            tellFirst();
    }
    /// Tells all lines that wait. real: says which rows are missing, if a write has failed.
    void flush(const RealParts &real = {})
    {
        for (; !m_waiting.empty(); tellFirst())
            if (Line &line = m_waiting.front();
                real.files == RealParts::Files::Unwritable && !real.isInLedgerFile(line.row))
                line.text = "cannot write entry " + numeral(line.row) + " to leader_logs.db";
    }

private:
    struct Line {
        Instant at;
        std::string subject;
        std::string text;
        Index row = {};
    };

    void tellFirst()
    {
        const Line &line = m_waiting.front();
        say(stdout, timeText(line.at) + line.subject + " " + line.text);
        m_waiting.pop_front();
    }

    std::deque<Line> m_waiting;
    Words m_words;
};

/// Returns a text of a lesson with `{key:Return}` as `Return`.
std::string withPlainKeys(QString text)
{
    static const QRegularExpression key(QStringLiteral(R"(\{key:([A-Za-z0-9+]+)\})"));
    return text.replace(key, QStringLiteral("\\1")).toStdString();
}

/// Says what a scenario has to say.
void tellStatement(const Statement &statement)
{
    std::visit(Overload{
                   [](const line::Title &title) { say(stdout, "== " + title.text.toStdString()); },
                   [](const line::Say &words) { say(stdout, "-- " + withPlainKeys(words.text)); },
                   [](const line::Bookmark &mark) { say(stdout, "** " + mark.text.toStdString()); },
                   [](const line::Try &aim) { say(stdout, "?? " + withPlainKeys(aim.text)); },
                   [](const line::Ask &ask) { say(stdout, "?? " + ask.text.toStdString()); },
                   [](const auto &) {}, // for the window only
               },
               statement.what);
}

/// Adds what a scenario has to say to its story: bookmarks as headings, and texts as paragraphs.
void explainStatement(const Statement &statement, Backend &backend, StoryInserts &inserts)
{
    constexpr std::size_t kColumns = 80;
    const std::string text = std::visit<std::string>(
        Overload{
            [](const line::Title &title) { return "==== " + title.text.toStdString(); },
            [](const line::Bookmark &mark) { return "== " + mark.text.toStdString(); },
            [](const line::Say &words) { return withPlainKeys(words.text); },
            [](const line::Try &aim) { return withPlainKeys(aim.text); },
            [](const line::Ask &ask) { return ask.text.toStdString(); },
            [](const auto &) { return std::string(); },
        },
        statement.what);
    if (text.empty())
        return;
    PrintedLines &lines = inserts[backend.timeline().story().stepCount()];
    if (statement.is<line::Title, line::Bookmark>())
        lines.emplace_back();
    lines.emplace_back();
    for (const QString &part : QString::fromStdString(text).simplified().split(u' ')) {
        const std::string word = part.toStdString();
        if (!lines.back().empty() && lines.back().size() + word.size() >= kColumns)
            lines.emplace_back();
        lines.back() += (lines.back().empty() ? "" : " ") + word;
    }
}

void printCommits(const QString &ledgerFile)
{
    if (ledgerFile.isEmpty())
        return;
    const auto table = commitsTable(ledgerFile, "(no-op)");
    if (!table)
        return complain(table.error().message);
    say(stdout, "");
    for (const std::string &line : *table)
        say(stdout, line);
}

/// Says what a reader of the run would look for in vain: an answer, or leader_logs.db.
void tellLooseEnds(const Backend &backend, const ClusterOptions &options)
{
    const Engine *engine = backend.engine();
    const ClusterState state = backend.state();
    for (const ClientView &client : state.clients)
        if (client.status.open && !(engine && engine->isOutside(client.id)))
            complain("the scenario has ended, but " + unansweredWords(client)
                     + ". To wait for one, add: run until client " + client.name + " done");
    if (!engine || engine->ledger().size() == 0 || !options.dataFolder.isEmpty())
        return;
    complain(options.simulated
                 ? "leader_logs.db was only simulated. For the file, replace --engine pure by --data DIR"
                 : "leader_logs.db was in a temporary folder. To keep it, add --data DIR");
}

/// "84 events and 61 messages in 812.5 ms; 4 rows in the ledger".
std::string summary(const Backend &backend)
{
    const Engine &engine = *backend.engine();
    const bool isUnwritten = backend.realParts().files == RealParts::Files::Unwritable;
    return std::to_string(engine.turns()) + " events and " + std::to_string(engine.sentCount())
           + " messages in " + inMillis(engine.now(), 3) + " ms of virtual time; "
           + std::to_string(engine.ledger().size()) + " committed entries"
           + (isUnwritten ? ", not all of them" : "") + " in leader_logs.db";
}

void tellUnchecked(const std::vector<Unchecked> &gaps)
{
    std::fflush(stdout);
    for (const Unchecked &gap : gaps)
        complain(uncheckedWords(gap));
}

/// Returns 3 if a trace shows that a safety property was violated.
int checkRunTrace(const QString &file)
{
    const auto verdict = checkTraceFile(file);
    if (!verdict)
        return fail(verdict.error());
    for (const Proof &proof : verdict->proofs)
        complain(violationText(proof.violation).toStdString());
    tellUnchecked(verdict->unchecked);
    return verdict->proofs.empty() ? 0 : exitCode(Ending::Violated);
}

} // namespace

CliSession::CliSession(std::function<void(std::string_view)> tell)
{
    QObject::connect(&m_session, &Session::logged,
                     [this, take = std::move(tell)](const QString &line, bool isError) {
                         m_hadDiskError = m_hadDiskError || isError;
                         take(line.toStdString());
                     });
}

Result<Done> CliSession::addTrace(const QString &name, const QStringList &inputs,
                                  const QString &dataFolder)
{
    if (name.isEmpty())
        return Done{};
    if (auto distinct = checkOutputs({name}, inputs); !distinct)
        return distinct;
    if (isFileIn(name, dataFolder) && kindOfFile(name).kind != FileType::Trace)
        return wouldOverwrite(name);
    auto opened = TraceFile::open(name);
    if (!opened)
        return opened.error();
    m_session.addSink(m_traces.emplace_back(*std::move(opened))->sink());
    return Done{};
}

int CliSession::finish(int code)
{
    if (const Backend *backend = m_session.backend(); backend && backend->engine())
        tellUnchecked(backend->engine()->unchecked());
    if (Backend *backend = m_session.backend())
        m_session.post([backend] { backend->checkFiles(); });
    m_session.close();
    for (const auto &trace : m_traces)
        if (const auto closed = trace->close(); !closed) {
            const int environment = fail(closed.error());
            code = code == 0 ? environment : code;
        }
    return code;
}

namespace {

int playLoadedScript(const CliOptions &options, Script script)
{
    const auto unreachable =
        script.hasPresets ? situation::whyUnreachable(script.setup) : std::nullopt;
    const RunSource source = options.sourceFor(std::move(script));
    const auto backend = makeBackend(source);
    if (!backend)
        return fail(backend.error());
    const Capabilities can = (*backend)->can();
    if (can.clock == Capabilities::Clock::Finished && !options.traceFile.isEmpty())
        return fail({"the scenario reads a file, and has no events of its own; leave out --trace",
                     Fault::BadInput});

    catchInterruption(); // processes and files are to end in order
    // A run in real time is checked by its trace, whether that is kept or not.
    const bool isKept = !options.traceFile.isEmpty() && options.traceFile != u"-";
    std::optional<QTemporaryDir> folder;
    const QString checked = can.isRealTime() && !isKept
                                ? folder.emplace().filePath(QStringLiteral("run.ndjson"))
                                : QString();
    Teller teller;
    StoryInserts inserts;
    CliSession cli;
    Session &session = cli.session();
    const QStringList inputs{options.file,
                             options.settings.value(QStringLiteral("program")).toString()};
    for (const QString &name : {options.traceFile, checked})
        if (const auto added = cli.addTrace(name, inputs, options.cluster.dataFolder); !added)
            return fail(added.error());
    const bool tells = !options.quiet && !options.story && options.traceFile != u"-";
    if (tells) {
        session.addSink(&teller);
        session.setScriptListener([can, &teller](const Statement &statement) {
            teller.flush();
            tellStatement(statement);
            if (can.isRealTime()) // the output is read while the run happens
                std::fflush(stdout);
        });
        QObject::connect(&session, &Session::printed, [&teller](const QString &line) {
            teller.flush();
            say(stdout, line.toStdString());
        });
    }
    if (options.explains)
        session.setScriptListener([&](const Statement &statement) {
            if (Backend *playing = session.backend())
                explainStatement(statement, *playing, inserts);
        });
    QTimer looking;
    QObject::connect(&looking, &QTimer::timeout, [&session] {
        if (interruption() != 0)
            Q_EMIT session.failed(QStringLiteral("interrupted"));
    });
    if (can.isRealTime())
        looking.start(20);
    if (const auto started = session.start(source); !started)
        return fail(started.error());
    if (unreachable)
        complain("warning: " + situation::unreachableWarning(*unreachable));

    if (options.explains && session.backend()) {
        const PrintedLines parts = realPartsTable(*session.backend());
        inserts[0].insert(inserts[0].begin(), parts.begin(), parts.end());
    }
    const auto *plan = std::get_if<NewRun>(&source.run);
    const bool isLesson = plan && plan->script
                          && std::ranges::any_of(plan->script->statements, &Statement::is<line::Say>);
    const auto [ending, played] = session.finishScript();
    teller.flush(session.backend() ? session.backend()->realParts() : RealParts());
    if (Backend *told = session.backend(); told && options.story)
        printStory(told->timeline(), options.json,
                   {told->realParts().files == RealParts::Files::Unwritable, !isLesson}, inserts);
    if (options.explains && session.backend())
        printCommits(ledgerFileOf(*session.backend()));
    if (!played) {
        std::fflush(stdout);
        say(stderr, played.error().message);
    }
    if (unreachable && ending == Ending::Violated)
        say(stderr, situation::unreachableBlame());
    if (tells && can.repeats)
        say(stdout, summary(*session.backend()));
    if ((tells || options.story) && ending == Ending::Held
        && can.clock != Capabilities::Clock::Finished)
        tellLooseEnds(*session.backend(), options.cluster);
    const int code = cli.finish(
        exitCode(cli.hadDiskError() && ending != Ending::Violated ? Ending::Broken : ending));
    if (interruption() != 0 || !can.isRealTime() || code == exitCode(Ending::Broken))
        return code;
    const int verdict = checkRunTrace(isKept ? options.traceFile : checked);
    return verdict == 0 ? code : verdict;
}

} // namespace

int runScenario(const CliOptions &options)
{
    if (options.seeds)
        return runSeeds(*options.seeds);
    if (options.story && isTraceFile(options.file)) {
        if (options.seed || !options.traceFile.isEmpty() || !options.cluster.dataFolder.isEmpty())
            return fail(
                {"a trace or a recording is only read; leave out --seed, --trace and --data",
                 Fault::BadInput});
        const auto trace = loadTrace(options.file);
        if (!trace)
            return fail(trace.error());
        printStory(trace->timeline, options.json, {.isScriptYours = true});
        return trace->violations.empty() ? 0 : exitCode(Ending::Violated);
    }
    auto script = loadScript(options.file);
    if (!script)
        return fail(script.error());
    if (!practice::isPuzzle(*script))
        return playLoadedScript(options, *std::move(script));
    const auto solved = solvePuzzle(*script);
    if (!solved)
        return fail(solved.error());
    const int code = playLoadedScript(options, solved->solution);
    if (options.traceFile != u"-" && !options.json) {
        say(stdout, "shortest solution: par=" + std::to_string(solved->moves));
        say(stdout, "link: " + solved->link.toStdString());
    }
    return solved->endsInViolation && code == exitCode(Ending::Violated) ? 0 : code;
}

int runDrive(const CliOptions &options)
{
    catchInterruption(true);
    CliSession cli;
    if (const auto added =
            cli.addTrace(options.traceFile, {QStringLiteral("-")}, options.cluster.dataFolder);
        !added)
        return fail(added.error());
    Drive drive(cli.session(), [&](Script script) { return options.sourceFor(std::move(script)); });
    const auto tell = [](const std::string &answer) {
        if (answer.empty())
            return true;
        std::puts(answer.c_str());
        return std::fflush(stdout) == 0;
    };
    for (LineDecoder input(isTerminal(stdin)); !drive.ended();) {
        const std::optional<InputLine> line = awaitLine(input);
        if (!line)
            break;
        const std::string answer = drive.answer(*line);
        if (Backend *backend = cli.session().backend(); backend && backend->can().repeats)
            backend->setSpeed(0); // it is paused until the next line
        if (!tell(answer))
            break; // nobody listens any more
    }
    tell(drive.finish());
    return cli.finish(drive.exitCode());
}

} // namespace flotilla
