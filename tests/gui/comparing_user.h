#pragma once

#include "gui/panels/branches_model.h"
#include "gui/story_teller.h"
#include "gui/window/side_panel.h"

#include <QTreeView>

namespace flotilla::test {

/// S3 is the first leader of this run.
inline constexpr const char *kOneCrash = "cluster 5 seed=12\nclient C1\nat 1s\ncrash S3\n"
                                         "at 1500ms\ncall C1 put x 1\nat 2s\n";
inline constexpr int kComparisonMillis = 120'000;

inline Action switching(std::optional<bool> OptionsChange::*option, bool isOn)
{
    OptionsChange change;
    change.*option = isOn;
    return act::Set{{}, change};
}

/// A user who starts branches, and compares them with their parents.
class ComparingUser : public StoryTeller {
public:
    /// Plays `scenario` to its end, goes back to `millis`, and starts a branch with `change`.
    void branchOff(const QByteArray &scenario, int millis, const Action &change)
    {
        openText(scenario);
        window().side().choose(CommandId::ShowBranches);
        window().cursor().lookAt(Instant{} + Duration::millis(millis));
        act(change);
    }
    /// Compares the current branch with its parent, and waits for all runs.
    void compare()
    {
        command(CommandId::CompareBranch);
        QTRY_VERIFY_WITH_TIMEOUT(textOf("comparisonTitle").startsWith(u"1,000 runs each"),
                                 kComparisonMillis);
    }
    [[nodiscard]] QString verdict() const { return textOf("comparisonVerdict"); }
    /// Opens another run, and then the folder of the present one.
    void reopen()
    {
        const QString folder = live().dataFolder;
        for (const char *other : {"cluster 3\n", "cluster 5\n"}) // The last run stays in memory.
            openText(other);
        QVERIFY(window().opener().openStored(folder));
        QVERIFY(awaits([&] { return live().dataFolder == folder; }));
        window().side().choose(CommandId::ShowBranches);
    }
    [[nodiscard]] QTreeView *tree()
    {
        return window().findChild<QTreeView *>(QStringLiteral("branchesTree"));
    }
    [[nodiscard]] QModelIndex row(int id)
    {
        return qobject_cast<BranchesModel *>(tree()->model())->indexOf(id);
    }
    [[nodiscard]] QString title() { return row(2).data().toString(); }
};

} // namespace flotilla::test
