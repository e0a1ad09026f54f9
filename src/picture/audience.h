#pragma once

// What animations and slides have in common. Both show a run to people who have not acted in it.

#include "core/result.h"
#include "explain/telling/news.h"
#include "model/branch_point.h"
#include "model/violation.h"
#include "picture/cluster_painter.h"
#include "picture/stage/log_table.h"
#include "picture/theme.h"

#include <QString>

#include <functional>
#include <vector>

namespace flotilla {

inline constexpr Telling kAudienceTelling{.isForOthers = true};

struct ExportedBookmark {
    BranchPoint point;
    QString caption;
    Index entry = {}; ///< The entry whose majorities the stage shows; 0 for none.

    /// True if the bookmark is in the time range, or just outside it. The tolerance is needed
    /// because users type rounded times.
    [[nodiscard]] bool isWithin(Instant from, Instant to) const;
};

/// Receives the number of finished frames or pages and the number of all, before each is drawn.
/// Returns false to cancel the export.
using ExportProgress = std::function<bool(int done, int all)>;

/// Returns the error of an export that the user has cancelled.
[[nodiscard]] Error cancelledExport();
/// Returns the error of an export to the file `name`. `why` is a clause without a full stop.
[[nodiscard]] Error unwrittenExport(const QString &name, const QString &why);

/// Returns the cluster state at `point`.
[[nodiscard]] ClusterView viewAt(const Timeline &timeline, const BranchPoint &point);
/// Returns the caption for a picture that stands still at `point`.
[[nodiscard]] News stillNewsAt(const Timeline &timeline, const BranchPoint &point);
/// Returns the headline of `view`, which is a state after `moment`, with the texts of `news`.
/// Later `violations` are ignored.
[[nodiscard]] Headline headlineAt(const Timeline &timeline, std::uint64_t moment,
                                  const ClusterView &view, std::vector<Violation> violations,
                                  const News &news);
/// Returns `headline` with the majorities of `entry` after `moment`, as a bookmark keeps them.
/// Changes nothing if `entry` is 0, or if the headline reports a violation.
[[nodiscard]] Headline withLookAt(Headline headline, const Timeline &timeline, std::uint64_t moment,
                                  Index entry);
/// Returns the indexes whose cells the annotations of `headline` need, if withLookAt() has set them.
[[nodiscard]] std::vector<Index> entriesLookedAt(const Headline &headline);
/// Returns `headline` for the place at which the branch `name` begins. The old title moves to the
/// detail.
[[nodiscard]] Headline withOtherEnding(Headline headline, const QString &name);
/// Returns a time as the corner of a frame and the foot of a slide show it.
[[nodiscard]] QString exportedTime(Instant at);

/// Returns `marks` plus the marks that the logs of `view` have.
[[nodiscard]] PassingMarks withMarksOf(PassingMarks marks, const ClusterView &view);

/// Returns the number of columns in which `table` shows the text of a command.
[[nodiscard]] std::ptrdiff_t countShownCommands(const LogTable &table, const ClusterView &view);
/// Returns `theme` with text that is larger by a factor of up to `most`. The text grows only so far
/// that `countCommands`, the number of commands that the logs show, does not fall.
[[nodiscard]] Theme
enlargedForAudience(const Theme &theme, qreal most,
                    const std::function<std::ptrdiff_t(const Theme &)> &countCommands);

} // namespace flotilla
