#include "app/cli/cli_verbs.h"

#include "app/cli/cli_recordings.h"
#include "app/cli/cli_verb.h"
#include "app/terminal.h"
#include "explain/violation_words.h"
#include "model/time_text.h"
#include "session/backend/trace_file.h"

#include <QTextStream>

#include <algorithm>
#include <string>

namespace flotilla {

namespace {

constexpr const char *kHelp =
    "Usage: flotilla-cli check [--json] TRACE\n"
    "       flotilla-cli check [--together] [--json] RECORDING|FOLDER...\n"
    "Checks a trace in the format flotilla-trace/1, written by Flotilla or by another program.\n"
    "It checks the safety properties of Raft and that the client calls are linearizable.\n"
    "Each line of the trace that shows a violation is printed, and what could not be checked.\n\n"
    "Of recordings of your own Raft (see flotilla-cli recorder), it prints why a test failed, what\n"
    "endangers safety or costs progress, and how it ended, with the lines of your source. Hints and\n"
    "mistakes in the set-up do not change the exit code. FOLDER: all recordings in it.\n\n"
    "Options:\n"
    "  --together  The recordings are from the machines of one cluster.\n"
    "  --json      Print one JSON object per trace or test.\n\n"
    "Exit code: 0 no violation, 2 the file is not a trace, 3 violations found.\n";

std::string verdictJson(const std::string &file, const TraceVerdict &verdict)
{
    std::string out;
    JsonWriter json(out);
    json.object([&] {
        json.field("file", file).field("lines", verdict.lines).field("cutOff", verdict.isCutOff);
        json.key("violations").array([&] {
            for (const Proof &proof : verdict.proofs)
                json.object([&] {
                    json.field("line", proof.line).field("property", proof.violation.property);
                    json.field("text", violationSentence(proof.violation));
                });
        });
        writeUnchecked(json, verdict.unchecked);
    });
    return out;
}

} // namespace

int runCheck(const QStringList &arguments)
{
    if (asksForHelp(arguments)) {
        QTextStream(stdout) << kHelp;
        return 0;
    }
    RecordingsCheck check{arguments};
    check.isTogether = check.names.removeAll(QStringLiteral("--together")) > 0;
    check.isJson = check.names.removeAll(QStringLiteral("--json")) > 0;
    const auto isNoName = [](const QString &each) { return each.isEmpty() || each.startsWith(u'-'); };
    const bool areNames = !check.names.isEmpty() && std::ranges::none_of(check.names, isNoName);
    if (areNames && std::ranges::any_of(check.names, holdsRecordings))
        return checkRecordings(check);
    if (!areNames || check.names.size() != 1 || check.isTogether)
        return fail({"check needs the name of one trace, for example: flotilla-cli check "
                     "run.ndjson. --together and several names are for recordings of your own Raft",
                     Fault::BadInput});
    const QString &name = check.names.front();
    const auto checked = checkTraceFile(name);
    if (!checked)
        return fail(checked.error());
    const TraceVerdict &verdict = *checked;
    const std::string file = name.toStdString();
    const int code = verdict.proofs.empty() ? 0 : 3;
    if (check.isJson) {
        say(stdout, verdictJson(file, verdict));
        return code;
    }
    for (const auto &[line, text, violation] : verdict.proofs) {
        say(stdout, file + ':' + std::to_string(line) + ": " + violation.property + ": "
                        + violationSentence(violation));
        say(stdout, "    " + text);
    }
    for (const Unchecked &gap : verdict.unchecked)
        say(stdout, file + ": " + uncheckedWords(gap));
    if (verdict.isCutOff)
        say(stdout, file
                        + ": the last line is incomplete and was ignored; the trace was not "
                          "written completely");
    QTextStream out(stdout);
    if (verdict.proofs.size() == TraceVerdict::kMostProofs)
        out << "There can be more violations. Shown are the first " << TraceVerdict::kMostProofs
            << '\n';
    out << name << ": " << (verdict.proofs.empty() ? "no violations" : "violations found") << " in "
        << verdict.lines << " lines: " << verdict.servers << " servers, " << verdict.clients
        << " clients, " << verdict.operations << " replies, "
        << QString::fromStdString(inSeconds(Duration{verdict.end.micros})) << " s\n";
    return code;
}

} // namespace flotilla
