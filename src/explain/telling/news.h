#pragma once

#include "explain/headline.h"
#include "model/timeline.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

struct StoryPlace;
struct StoryStep;

/// A caption: what happened in a step of a run and why, or a notice such as "Undone: …". Both texts
/// are plain text, in the user's language as far as a translation exists.
struct News {
    std::string title = {};  ///< Empty if the headline should describe the cluster state instead.
    std::string detail = {}; ///< The second line, usually the reason; may be empty.
    std::size_t steps = 0;   ///< The number of story steps that have been shown or skipped.
    /// True if this is the caption of step number `steps` - 1, and not a notice.
    bool isStep = false;
    /// True if this caption may replace the headline of a violation. This lets the user read the
    /// earlier steps of the violation's moment before the violation itself appears.
    bool precedesViolation = false;
    /// True if this caption stands for the part of a run that a lesson skips through.
    bool isFastForward = false;
    bool isUndo = false;
    /// True if `detail` says what to do with the mouse, which makes no sense in an exported picture.
    bool hasMouseHint = false;

    bool operator==(const News &) const = default;
};

/// The options that affect a caption's wording, apart from the run itself.
struct Telling {
    /// True if leader_logs.db may lack rows, for example because it is locked or cannot be written.
    /// Captions then do not claim that a commit is in that file.
    bool isLedgerBehind = false;
    /// True if the user counts as the author of the script. A caption then says "You drop …"
    /// instead of "The network drops …".
    bool isScriptYours = false;
    /// Selects the wording for a lesson, that is, a script with pages. Captions then omit that a
    /// timeout was forced. The caption of an election also omits why the new leader cannot commit
    /// an older term's entry, because the lesson explains that.
    bool isLesson = false;
    /// True if the captions are for people other than the user who acted in the run, as in an
    /// exported GIF. Captions then describe the user's actions without saying "You".
    bool isForOthers = false;

    bool operator==(const Telling &) const = default;
};

[[nodiscard]] News newsOf(const StoryStep &step, const Timeline &timeline,
                          Telling captionOptions = {});
/// Returns the caption of the last step that has begun by `moment`. The title is empty if there is
/// no such step, or if its caption has expired by the time `now`; see stepShownAt().
[[nodiscard]] News newsAt(const Timeline &timeline, std::uint64_t moment, Instant now,
                          Telling captionOptions = {});
/// Returns the caption of the step that stepShownAt() gives for `place`. The title is empty if
/// there is no such step.
[[nodiscard]] News newsAt(const Timeline &timeline, const StoryPlace &place,
                          Telling captionOptions = {});
/// Returns `news` for a view that is paused at `moment`: the caption leaves out the facts of its
/// step that happen later. Its title is empty if the step has not begun by then. A caption that
/// belongs to no step is returned unchanged.
[[nodiscard]] News newsSoFar(News news, const Timeline &timeline, std::uint64_t moment,
                             Telling captionOptions = {});
/// Returns a caption for a routine message, such as a heartbeat, that is sent, delivered or lost at
/// `moment`. Sending counts only if a timer has caused it. The caption is empty if no such message
/// is found, or if a step's caption already covers the moment.
[[nodiscard]] News newsOfRoutine(const Timeline &timeline, std::uint64_t moment);
/// Returns the first caption of a new cluster, which says what Raft is for.
[[nodiscard]] News introductoryNews();
/// Returns the caption that is shown while a lesson fast-forwards. `description` becomes the
/// detail; if it is empty, a default text is used.
[[nodiscard]] News newsOfFastForward(const std::string &description);
/// Returns the caption of a user's action. `action` is written in the scenario language.
[[nodiscard]] News newsOfAction(const std::string &action);
/// Returns the caption of a command that is queued because its client's previous command is
/// unanswered.
[[nodiscard]] News newsOfQueuedCommand(const std::string &command, const std::string &client);
/// Returns the caption for undoing `action`. `furtherCommands` is the number of other commands that
/// were sent together with it, and are undone too.
[[nodiscard]] News newsOfUndo(const std::string &action, std::size_t furtherCommands = 0);

/// Returns the seconds that it takes to read a caption while watching the stage. `knownTexts` are
/// the commands and values in the caption. Only the beginning of each counts, because readers
/// recognise a command without reading all of it.
[[nodiscard]] double readingSeconds(const std::string &title, const std::string &detail,
                                    const std::vector<std::string> &knownTexts = {});
/// Returns the commands and values in the facts of `step`. Long ones are shortened.
[[nodiscard]] std::vector<std::string> commandTextsOf(const StoryStep &step);

/// Returns `headline` with its texts replaced by those of `news`, unless `news` has no title. The
/// headline of a violation is kept, unless News::precedesViolation is set.
[[nodiscard]] Headline withNews(Headline headline, const News &news);
/// Returns `headline` with a bookmark's caption as its title. The old title moves to the detail.
[[nodiscard]] Headline withBookmark(Headline headline, std::string caption);

} // namespace flotilla
