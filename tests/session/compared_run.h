#pragma once

#include "formats/scenario/parser.h"
#include "formats/scenario/recording.h"
#include "session/branch_comparison.h"
#include "session/watched.h"

namespace flotilla::test {

/// S3 is the first leader of this run.
inline constexpr const char *kComparedCluster = "cluster 5 seed=12\nclient C1\n";

inline RunRecord recordOfLines(const QByteArray &lines)
{
    const auto script = parseScript(QStringLiteral("t"), lines);
    if (!script)
        qFatal("%s", script.error().message.c_str());
    return *recordOf(*script);
}

/// A session on simulated servers, which begins at the end of the parent's scenario.
struct ComparedRun : Watched {
    QByteArray setUp;

    explicit ComparedRun(const QByteArray &parentLines, QByteArray setUpLines = kComparedCluster)
        : setUp(std::move(setUpLines))
    {
        RunSource source{RecordedRun{recordOfLines(setUp + parentLines)}};
        source.options.simulated = true;
        session.open(source);
    }
    [[nodiscard]] const Engine &engine() const { return *session.backend()->engine(); }

    /// Starts a branch at 500 ms with the actions of `lines`.
    void branchWith(const QByteArray &lines)
    {
        const Instant at{500'000};
        const Recording actions = recordOfLines(setUp + "at 500ms\n" + lines).actions;
        session.branchAt({engine().timeline().lastUpTo(at), at}, actions[0].action);
        for (std::size_t i = 1; i < actions.size(); ++i)
            session.act(actions[i].action);
    }
    void repeat() { session.repeatLaterActions({engine().timeline().end() - 1, engine().now()}); }

    [[nodiscard]] BranchComparisonPtr comparison()
    {
        BranchComparisonPtr prepared;
        const QObject context;
        QObject::connect(&session, &Session::comparisonPrepared, &context,
                         [&](const BranchComparisonPtr &one) { prepared = one; });
        session.prepareComparison(last.branches->current);
        return prepared;
    }
};

inline BranchTrials
trialsOf(const BranchComparison &comparison, BranchComparison::Side side, std::size_t count,
         std::size_t first = 0,
         BranchComparison::Timeout timeout = BranchComparison::Timeout::OfClients)
{
    BranchTrials trials;
    comparison.play(side, timeout, first, count, trials);
    return trials;
}

} // namespace flotilla::test
