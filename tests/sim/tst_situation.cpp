#include "sim/situation/random_situation.h"
#include "sim/situation_referee.h"

#include <QTest>

#include <string>
#include <vector>

using namespace flotilla;
using namespace flotilla::situation;

namespace {

/// Each log has one digit for the term of each entry.
Situation withLogs(const std::vector<std::string> &logs)
{
    Situation made;
    for (const std::string &log : logs) {
        made.rows.push_back({"S" + numeral(made.rows.size() + 1)});
        for (const char term : log)
            made.rows.back().log.push_back({static_cast<std::uint32_t>(term - '0')});
    }
    return made;
}

/// Returns the first letter of the fate of each entry of a server.
QString fatesOf(const Verdicts &verdicts, std::size_t server)
{
    QString letters;
    const situation::Row &row = verdicts.situation.rows[server];
    for (std::uint32_t index = 1; index <= row.length(); ++index)
        letters += QLatin1Char(*fateName(verdicts.find({index, row.termAt(index)})->fate));
    return letters;
}

QString flawOf(const Situation &logs)
{
    return QString::fromStdString(judge(logs)->flaw.text);
}

} // namespace

/// The solver of situations. With FLOTILLA_ALL_SITUATIONS set, the comparison takes no samples and
/// has one more term, which takes minutes.
class TestSituation : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void agreesWithAPlainSearch_data()
    {
        QTest::addColumn<bool>("hasCommits");
        QTest::newRow("terms, votes and leaders") << false;
        QTest::newRow("commit indexes too") << true;
    }

    void agreesWithAPlainSearch()
    {
        QFETCH(const bool, hasCommits);
        const bool isAll = qEnvironmentVariableIsSet("FLOTILLA_ALL_SITUATIONS");
        const plain_raft::Bounds bounds{3, isAll ? '\3' : '\2', hasCommits && !isAll ? 1U : 2U,
                                        hasCommits};
        const auto states = plain_raft::reachable(bounds);
        for (const bool terms : {false, true})
            for (const bool votes : {false, true}) {
                const auto result = referee::compare(states, bounds, {terms, votes, hasCommits},
                                                     isAll || !votes ? 1 : 11, isAll ? 1 : 9);
                QVERIFY2(result.faults.empty(),
                         result.faults.empty() ? "" : result.faults[0].c_str());
                QVERIFY(result.played > 20 && result.impossible > 20);
                QVERIFY(result.otherCommitIndex * 5 < result.played);
            }
    }

    void findsTheFatesThatAPlainSearchFinds()
    {
        for (std::uint64_t seed = 0; seed < 40; seed += 2) {
            const Verdicts verdicts = *judge(randomSituation(seed, 4 + seed / 2 % 2, 6, 2));
            QCOMPARE(referee::faultOfFates(verdicts, 0), std::string());
        }
    }

    void playsLargeHistories()
    {
        for (std::uint64_t seed = 0; seed < 20; seed += 2) {
            const Verdicts verdicts = *judge(randomSituation(seed, 9, 12, 20));
            QVERIFY(verdicts.reachability.history);
            QCOMPARE(referee::differenceAfterHistory(verdicts), std::string());
        }
    }

    void decidesFigure7()
    {
        Situation logs = withLogs({"1114455666", "111445566", "1114", "11144556666", "111445566677",
                                   "1114444", "11122233333"});
        logs.rows[0].term = 8;
        logs.rows[0].leads = true;
        const Verdicts verdicts = *judge(logs);
        QCOMPARE(referee::differenceAfterHistory(verdicts), std::string());
        QCOMPARE(namesOf(logs, verdicts.electable), std::string("S1, S2, S4 and S5"));
        QCOMPARE(fatesOf(verdicts, 4), u"sssssssssooo");
        QCOMPARE(fatesOf(verdicts, 6), u"sssdddddddd");
    }

    void decidesFigure8()
    {
        QCOMPARE(fatesOf(*judge(withLogs({"12", "12", "1", "1", "1"})), 0), u"so");
        QCOMPARE(fatesOf(*judge(withLogs({"12", "12", "1", "1", "13"})), 4), u"so");
        QCOMPARE(fatesOf(*judge(withLogs({"124", "12", "12", "1", "13"})), 0), u"soo");
        const Verdicts overwritten = *judge(withLogs({"13", "13", "13", "13", "13"}));
        QCOMPARE(fatesOf(overwritten, 0), u"ss");
        const Verdicts committed = *judge(withLogs({"124", "124", "124", "1", "13"}));
        QCOMPARE(fatesOf(committed, 0) + fatesOf(committed, 4), u"ssssd");
    }

    /// Entry 1 is on a majority, and on every server that can win now.
    void losesAnEntryByShortenedLogs()
    {
        const Verdicts verdicts = *judge(withLogs({"", "114", "136", "136", "222"}));
        const JudgedEntry &entry = *verdicts.find({1, 1});
        QCOMPARE(entry.fate, EntryFate::Open);
        for (const ServerView &server : demonstrateEntryFate(verdicts, entry, false).finalServers)
            QCOMPARE(server.log.termAt({1}).value, 2U);
    }

    void namesTheElectionThatNobodyCanHaveWon()
    {
        QVERIFY(flawOf(withLogs({"13", "24", "1", "11"})).contains(u"election of term 2"));
        Situation logs = withLogs({"1", "1", "1"});
        logs.rows[0].leads = true;
        logs.rows[0].term = 2;
        logs.rows[1].term = logs.rows[2].term = 1;
        QVERIFY(flawOf(logs).contains(u"S1 cannot have won the election of term 2"));
        QVERIFY(flawOf(logs).contains(u"has not reached S2 and S3"));
    }

    void blamesACommitIndexWithoutAMajority()
    {
        Situation logs = withLogs({"11", "1", "1"});
        logs.rows[0].commitIndex = 2;
        QVERIFY(flawOf(logs).contains(u"only 1 of 3 servers"));
    }

    void countsCrashedServersForFatesOnly()
    {
        Situation logs = withLogs({"12", "1", "13"});
        logs.rows[0].isCrashed = true;
        const Verdicts verdicts = *judge(logs);
        QCOMPARE(namesOf(logs, verdicts.electable), std::string("S3"));
        QCOMPARE(fatesOf(verdicts, 0), u"so");
    }

    void guessesNothingWithoutBudget()
    {
        const Verdicts verdicts =
            *judge(withLogs({"", "114", "136", "136", "222"}), SearchBudget(0));
        QVERIFY(!verdicts.reachability.isPossible.has_value() && verdicts.ranOutOfBudget);
        QCOMPARE(verdicts.find({1, 1})->fate, EntryFate::Undecided);
    }

    void refusesWhatIsBeyondTheLimits()
    {
        QVERIFY(!judge(withLogs({std::string(kMostJudgedLogEntries + 1, '1')})));
        Situation logs = withLogs({""});
        for (std::uint32_t term = 1; term <= kMostTreeLogs; ++term)
            logs.rows[0].log.push_back({term});
        QVERIFY(!judge(logs));
        logs.rows[0].log.pop_back();
        QCOMPARE(fatesOf(*judge(logs), 0), QString(kMostTreeLogs - 1, u's'));
    }
};

QTEST_GUILESS_MAIN(TestSituation)
#include "tst_situation.moc"
