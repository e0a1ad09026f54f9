#include "own_raft/printed_stacks.h"

#include "model/text/phrases.h"
#include "model/text/trace_lines.h"
#include "own_raft/evidence.h"
#include "own_raft/finding_words.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace flotilla {

namespace {

constexpr std::size_t kMostCallers = 3;

struct PrintedFrame {
    std::string_view function;
    std::string_view folder;
    std::string_view fileAndLine; ///< For example "raft.go:212".
};

struct PrintedGoroutine {
    std::string_view state;           ///< For example "chan send, 6 minutes".
    std::vector<PrintedFrame> frames; ///< The innermost frame comes first.
};

/// Parses the two lines that Go prints for a stack frame. `call` looks like
/// "6.5840/raft.(*Raft).Start(...)", and `source` like "\t/src/raft/raft.go:32 +0x27d".
PrintedFrame parsePrintedFrame(std::string_view call, std::string_view source)
{
    call = call.substr(0, call.rfind('('));
    const std::size_t receiver = call.rfind(").");
    const std::size_t name = source.rfind('/') + 1;
    return {call.substr(receiver == std::string_view::npos ? call.rfind('.') + 1 : receiver + 2),
            source.substr(0, name), source.substr(name, source.find(' ', name) - name)};
}

std::vector<PrintedGoroutine> parsePrintedGoroutines(std::string_view output)
{
    std::vector<PrintedGoroutine> all;
    std::string_view call;
    bool isInStack = false;
    while (!output.empty()) {
        const CutLine cut = firstLine(output);
        output.remove_prefix(cut.length);
        const std::string_view line = cut.line;
        const std::size_t state = line.find('[') + 1;
        if (line.starts_with("goroutine ") && line.ends_with("]:") && state > 0) {
            all.push_back({line.substr(state, line.size() - state - 2), {}});
            isInStack = true;
        } else if (line.empty() || line.starts_with("created by ")) {
            isInStack = false;
        } else if (isInStack && line.starts_with('\t')) {
            all.back().frames.push_back(parsePrintedFrame(call, line));
        }
        call = line;
    }
    return all;
}

void checkHungCall(Evidence &evidence, const PrintedGoroutine &goroutine)
{
    const std::string_view state = goroutine.state;
    const std::vector<PrintedFrame> &frames = goroutine.frames;
    const auto test = std::ranges::find_if(
        frames, [](const PrintedFrame &frame) { return frame.fileAndLine.contains("_test.go:"); });
    if (test == frames.end())
        return;
    const auto isRecorder = [](const PrintedFrame &frame) {
        return frame.fileAndLine.starts_with("flotilla.go:");
    };
    const auto own = std::find_if(frames.begin(), test, [&](const PrintedFrame &frame) {
        return frame.folder == test->folder && !isRecorder(frame);
    });
    // Skip the test framework of the MIT labs, which is in the same folder as the Raft code.
    if (own == test || own->fileAndLine.starts_with("config.go:")
        || own->fileAndLine.starts_with("test.go:"))
        return;
    const bool locks = (state.starts_with("sync.Mutex") || state.starts_with("semacquire"))
                       && std::any_of(frames.begin(), own, isRecorder);
    if (!locks && !state.starts_with("chan ") && !state.starts_with("select")
        && !state.starts_with("sync.") && !state.starts_with("semacquire"))
        return;
    // Go prints a goroutine's waiting time only if it is a minute or more. Waiting that long for a
    // lock, or to send on a channel, is certainly a bug. Waiting to receive may be intended.
    const bool isCertain = state.contains("minutes") && (locks || state.starts_with("chan send"));
    evidence.report(
        RuleId::CallHangs, evidence.recording.steps.size() - 1,
        phrase("Recording", "A call of the test at %1 has not returned: it waits in %2 (%3)")
            .arg(std::string(test->fileAndLine), std::string(own->function), std::string(state)),
        {.isCertain = isCertain,
         .place = SourceCodeLocation{std::string(own->fileAndLine), {}, std::string(own->function)},
         .fitsUsualCause = locks || state.starts_with("chan ")});
}

/// Reports where the program has crashed. `goroutine` is the first one in the output, because Go
/// prints the crashed goroutine first.
void checkCrash(Evidence &evidence, const PrintedGoroutine &goroutine)
{
    const auto own = std::ranges::find_if(goroutine.frames, [](const PrintedFrame &frame) {
        const auto isIn = [&](const char *folder) { return frame.folder.ends_with(folder); };
        return !frame.fileAndLine.starts_with("flotilla.go:") && !isIn("/runtime/")
               && !isIn("/sync/") && !isIn("/log/") && !isIn("/testing/") && !isIn("/reflect/")
               && !isIn("/math/rand/");
    });
    if (own == goroutine.frames.end())
        return;
    // The recording shows which server has crashed only if a deferred Unlock ran during the panic.
    std::size_t at = evidence.recording.steps.size() - 1;
    for (std::size_t each = 0; each < evidence.recording.steps.size(); ++each)
        at = evidence.step(each).hasPanicked ? each : at;
    std::vector<std::string> callers;
    for (auto caller = own + 1; caller != goroutine.frames.end() && callers.size() < kMostCallers;
         ++caller)
        if (caller->folder == own->folder && !caller->fileAndLine.starts_with("flotilla.go:"))
            callers.push_back(std::string(caller->function) + " ("
                              + std::string(caller->fileAndLine) + ')');
    FindingOptions extras{
        .place = SourceCodeLocation{
            std::string(own->fileAndLine), {}, std::string(own->function), joinedWords(callers)}};
    if (const RecordedStep &section = evidence.step(at);
        section.hasPanicked && section.callStep != RecordedStep::kNone)
        extras.details.push_back(evidence.sentRequestDetail(section.callStep));
    // A likely cause of "index out of range" is a server that has to apply entries that are not in
    // its log. Look for such a server.
    for (std::size_t each = 0;
         each < evidence.cluster.size() && evidence.hasFailedAndPrinted("out of range")
         && !evidence.step(at).hasPanicked;
         ++each) {
        const RecordedServer &server = evidence.cluster.at(each);
        const IndexRange lacking =
            server.commit > server.lastIndex()
                ? IndexRange{server.lastIndex() + 1, server.commit}
                : IndexRange{server.applied + 1, std::min(server.commit, server.snapshotIndex)};
        if (server.isUp && lacking.first <= lacking.last) {
            extras.server = static_cast<std::uint8_t>(each);
            extras.entries = lacking;
        }
    }
    evidence.report(RuleId::Crash, at,
                    phrase("Recording", "The program crashes in %1: %2")
                        .arg(std::string(own->function), evidence.complaint.line),
                    std::move(extras));
}

} // namespace

void checkPrintedStacks(Evidence &evidence)
{
    const std::vector<PrintedGoroutine> goroutines =
        parsePrintedGoroutines(evidence.recording.output);
    if (evidence.complaint.kind == TestComplaint::Kind::Crash && !goroutines.empty())
        checkCrash(evidence, goroutines.front());
    if ((!evidence.hasFailedAndPrinted("test timed out")
         && !evidence.hasFailedAndPrinted("SIGQUIT: "))
        || evidence.hasFinding(RuleId::LockHeld))
        return;
    for (const PrintedGoroutine &goroutine : goroutines)
        checkHungCall(evidence, goroutine);
}

} // namespace flotilla
