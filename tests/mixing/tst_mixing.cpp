#include "formats/scenario/parser.h"
#include "mixing/trial.h"

#include <QDir>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace flotilla;
using namespace flotilla::mixing;

/// Random runs that mix everything the scenario language has. README.md says how to run other
/// seeds.
class TestMixing : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void runsAreRight_data() { addSeeds(QStringLiteral("1..600")); }
    void runsAreRight() { trySeed(Focus::None); }

    /// Slow disks, and power failures in the middle of saves, snapshots and changes of members.
    void runsWithDisksAreRight_data() { addSeeds(QStringLiteral("1..130")); }
    void runsWithDisksAreRight() { trySeed(Focus::Disks); }

    /// Many of these runs violate a property. The monitor, a second checker and `check` agree on it.
    void runsWithHazardsAreJudgedRight_data()
    {
        addSeeds(QStringLiteral("1..250"));
        // These have rare combinations of snapshots, unsaved logs and made-up messages.
        if (!qEnvironmentVariableIsSet("FLOTILLA_SEEDS"))
            for (const quint64 seed : {410U, 448U, 601U, 882U, 912U, 2609U, 4751U, 5581U, 6919U,
                                       8686U, 16681U, 17446U, 19239U, 19243U, 19409U})
                QTest::addRow("seed %llu", seed) << seed << false;
    }
    void runsWithHazardsAreJudgedRight() { trySeed(Focus::Hazards); }

    /// Checks that nothing above has passed for lack of cases.
    void theRunsPutEveryCheckToWork()
    {
        if (qEnvironmentVariableIsSet("FLOTILLA_SEEDS"))
            return;
        QCOMPARE_GE(m_clientsAwaited, 200);
        QCOMPARE_GE(m_filesCompared, 10U);
        for (const char *property :
             {"Election Safety", "Log Matching", "Leader Completeness", "State Machine Safety"})
            QVERIFY2(m_violations[property] >= 10, property);
    }

    /// The words of the syntax begin with a small letter; capitals stand for values.
    void usesEveryCommandAndOption()
    {
        static const QRegularExpression syntax(QStringLiteral("^  \\S.*$"),
                                               QRegularExpression::MultilineOption);
        static const QRegularExpression word(
            QStringLiteral("(?<![\\w.\"])[a-z][A-Za-z]+\\b(?!\\.)"));
        QStringList wanted = Parser::optionNames();
        for (const QRegularExpressionMatch &form : syntax.globalMatch(Parser::help()))
            for (const QRegularExpressionMatch &found : word.globalMatch(form.captured()))
                wanted << found.captured();
        for (const char *ofPuzzles : {"goal", "moves", "terms", "entries", "late", "par"})
            m_words << QLatin1StringView(ofPuzzles); // a level is no run; tst_puzzles has them
        QVERIFY(wanted.contains(QStringLiteral("oneway")));
        // A seed does not determine the runs of these engines; tst_backends has them.
        m_words << QStringLiteral("etcd") << QStringLiteral("file");
        wanted.removeIf([this](const QString &each) { return m_words.contains(each); });
        QCOMPARE(wanted.join(u' '), QString());
    }

    void cleanupTestCase() const
    {
        qInfo("%d seeds had to keep every guarantee; %llu files were compared after a failure",
              m_safeSeeds, m_filesCompared);
        qInfo("%d clients had to get an answer while faults lasted", m_clientsAwaited);
        for (const auto &[property, seeds] : m_violations)
            qInfo("%d seeds violated %s", seeds, property.c_str());
    }

private:
    static void addSeeds(const QString &usual)
    {
        QTest::addColumn<quint64>("seed");
        QTest::addColumn<bool>("withServers");
        const QStringList range =
            qEnvironmentVariable("FLOTILLA_SEEDS", usual).split(QStringLiteral(".."));
        bool isGiven = false;
        const int given = qEnvironmentVariableIntValue("FLOTILLA_REAL_EVERY", &isGiven);
        const auto every = static_cast<quint64>(isGiven ? given : 13);
        for (quint64 seed = range.first().toULongLong(); seed <= range.last().toULongLong(); ++seed)
            QTest::addRow("seed %llu", seed) << seed << (every > 0 && seed % every == 0);
    }
    void trySeed(Focus focus)
    {
        QFETCH(const quint64, seed);
        QFETCH(const bool, withServers);
        const Trial trial = tryMix(seed, withServers, focus);
        m_safeSeeds += trial.isSafe ? 1 : 0;
        m_clientsAwaited += trial.clientsAwaited;
        m_filesCompared += trial.filesCompared;
        for (const std::string &property : trial.violated)
            ++m_violations[property];
        static const QRegularExpression separator(QStringLiteral("[\\s=]+"));
        for (const QString &word : QString::fromStdString(trial.scenario).split(separator))
            m_words.insert(word);
        QFile file(QDir::temp().filePath(QStringLiteral("mixed-%1.flotilla").arg(seed)));
        if (!trial.fault.empty() && file.open(QIODevice::WriteOnly))
            file.write(trial.scenario.c_str());
        QFile trace(QDir::temp().filePath(QStringLiteral("mixed-%1.ndjson").arg(seed)));
        if (!trial.fault.empty() && trace.open(QIODevice::WriteOnly))
            trace.write(trial.trace.c_str());
        QVERIFY2(trial.fault.empty(),
                 (trial.fault + " (" + file.fileName().toStdString() + ")").c_str());
    }

    int m_safeSeeds = 0;
    int m_clientsAwaited = 0;
    quint64 m_filesCompared = 0;
    std::map<std::string, int> m_violations;
    QSet<QString> m_words; ///< of all scenarios so far
};

QTEST_MAIN(TestMixing)
#include "tst_mixing.moc"
