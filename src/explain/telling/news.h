#pragma once

#include "explain/headline.h"
#include "model/timeline.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace flotilla {

struct StoryStep;

/// A caption: what a step of a run did, and why, in the user's language. Both texts are plain text.
struct News {
    std::string title = {};         ///< "" if the headline is to tell the state
    std::string detail = {};        ///< may be empty
    std::size_t steps = 0;          ///< of the story, that have been told so far
    bool isStep = false;            ///< it is the caption of the last of them
    bool precedesViolation = false; ///< a violation of the same time has yet to be told
    bool isFastForward = false;     ///< it stands for several steps of a lesson
    bool isUndo = false;

    bool operator==(const News &) const = default;
};

/// What a caption depends on besides its run.
struct Telling {
    bool isLedgerBehind = false; ///< leader_logs.db could not be written, so no caption says it was
    bool isScriptYours = false;  ///< the reader has written the actions of the script
    bool isLesson = false; ///< or an exercise; it arranges timeouts, and explains older entries

    bool operator==(const Telling &) const = default;
};

[[nodiscard]] News newsOf(const StoryStep &step, const Timeline &timeline,
                          Telling captionOptions = {});
/// Returns the caption of the last step up to a moment, unless that is too long before a time.
[[nodiscard]] News newsAt(const Timeline &timeline, std::uint64_t moment, Instant now,
                          Telling captionOptions = {});
/// Returns a caption as a still picture has it, without the deeds that come after a moment.
[[nodiscard]] News newsSoFar(News news, const Timeline &timeline, std::uint64_t moment,
                             Telling captionOptions = {});
/// Returns news for a single event that is a part of no step, such as a heartbeat. They are empty
/// for all other moments.
[[nodiscard]] News newsOfRoutine(const Timeline &timeline, std::uint64_t moment);
/// Returns what Raft is for, as the first sentence of a new cluster.
[[nodiscard]] News introductoryNews();
/// Returns the caption under which a part of a lesson passes quickly. what: may be empty.
[[nodiscard]] News newsOfFastForward(const std::string &description);
/// Returns the caption of an action of the user. action: in the scenario language.
[[nodiscard]] News newsOfAction(const std::string &action);
/// Returns the caption of a command that waits behind its client's unanswered one.
[[nodiscard]] News newsOfQueuedCommand(const std::string &command, const std::string &client);
/// furtherCommands: that were sent with it, and are undone too.
[[nodiscard]] News newsOfUndo(const std::string &action, std::size_t furtherCommands = 0);

/// Returns the seconds that it takes to read two lines while watching the stage. known: the
/// messages in them, which people recognise by their beginning.
[[nodiscard]] double readingSeconds(const std::string &title, const std::string &detail,
                                    const std::vector<std::string> &knownTexts = {});
/// Returns the commands and values of a step, as its caption has them.
[[nodiscard]] std::vector<std::string> commandTextsOf(const StoryStep &step);

/// Returns the headline of a state with these news in place of its texts. A violation stays, once
/// its turn has come.
[[nodiscard]] Headline withNews(Headline headline, const News &news);

} // namespace flotilla
