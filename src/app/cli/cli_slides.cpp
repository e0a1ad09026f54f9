#include "app/cli/cli_slides.h"

#include "app/terminal.h"
#include "formats/scenario/saved_branches.h"
#include "session/session.h"
#include "talk/run_deck.h"

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Opens `source` on simulated servers, and returns its first snapshot.
Result<Snapshot> firstSnapshotOf(RunSource source)
{
    source.options.simulated = true;
    Snapshot first;
    Session session;
    QObject::connect(&session, &Session::opened, [&first](const Snapshot &run) { first = run; });
    QObject::connect(&session, &Session::refused,
                     [](const QString &warning) { say(stderr, warning.toStdString()); });
    if (const auto started = session.start(source); !started)
        return started.error();
    return first;
}

void setToldBranches(Deck &deck, const Snapshot &run, std::vector<RunBookmark> bookmarks)
{
    std::ranges::stable_sort(bookmarks, {}, &RunBookmark::at);
    deck.branches = deckBranchesOf(run, bookmarks, toldBranchesOf(run, bookmarks));
}

} // namespace

Result<bool> takeBranchesOfFile(const std::shared_ptr<const Script> &script, Deck &deck)
{
    QStringList problems;
    if (canBePlayedWhole(*script)) {
        const auto run = firstSnapshotOf({PrePlayedScenario{script}});
        if (!run)
            return run.error();
        const ScriptPlayOutcome &lines = *run->playedLines;
        setToldBranches(deck, *run, {lines.bookmarks.begin(), lines.bookmarks.end()});
        for (const auto &[branch, why] : lines.lostBranches)
            problems << (branch.isEmpty()
                             ? why
                             : QStringLiteral("branch %1 is left out: %2").arg(branch, why));
        for (const ScriptPlayOutcome::Failure &failure : lines.failures)
            if (!failure.branch.isEmpty())
                problems << QStringLiteral("branch %1: line %2: %3")
                                .arg(failure.branch, QString::number(failure.line), failure.why);
    } else if (script->branches.size() > 1) {
        problems << unplayedBranchesWords(*script);
    }
    for (const QString &problem : std::as_const(problems))
        say(stderr, (script->fileName + QStringLiteral(": ") + problem).toStdString());
    return problems.isEmpty();
}

Result<bool> takeBranchesOfFolder(const RunDirectory &folder, std::optional<std::uint64_t> seed,
                                  Deck &deck)
{
    const auto past = folder.describe();
    deck.runFile = past ? past->title : QString();
    deck.wishes.moved = folder.view().moved;
    PastBranches branches = folder.readBranches();
    auto journal = folder.readJournal();
    if (!journal) {
        if (!branches.left.empty())
            say(stderr, "the other branches are left out: " + journal.error().message);
        return branches.left.empty();
    }
    journal->run.begun.seed = seed.value_or(journal->run.begun.seed);
    const auto run = firstSnapshotOf({RecordedRun{std::move(journal->run), std::move(branches)}});
    if (!run)
        return run.error();
    setToldBranches(deck, *run, folder.bookmarks());
    return true;
}

} // namespace flotilla
