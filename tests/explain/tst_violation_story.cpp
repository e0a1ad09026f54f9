#include "explain/headline.h"
#include "explain/story.h"
#include "formats/scenario/parser.h"
#include "session/player/runner.h"
#include "sim/recorded.h"

#include <QDir>
#include <QFile>
#include <QTest>

#include <algorithm>

using namespace flotilla;
using namespace flotilla::test;

namespace {

QDir goldenFolder()
{
    return {QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/golden")};
}

/// Plays a scenario of golden/story until it ends or a line fails.
std::unique_ptr<Recorded> playedStory(const QString &name)
{
    QFile file(goldenFolder().filePath(QStringLiteral("story/") + name));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("%s cannot be read", qPrintable(name));
    const auto script = parseScript(name, file.readAll());
    mustWork(script);
    auto run = std::make_unique<Recorded>(script->setup);
    (void)playScript(*script, *run);
    return run;
}

/// Returns the steps of the first violation, its headline, and what the stage draws.
std::string accountOf(const Engine &run)
{
    const Timeline timeline = run.timeline();
    const Names &names = timeline.names();
    const Violation &violation = run.violations().front();
    std::string text;
    for (const WhyStep &step : storyOf(timeline, violation).steps)
        text += "  " + step.text + '\n';
    const Headline headline = headlineOf(timeline.at(violation.at), {}, {violation}, &timeline);
    text += "  headline: " + headline.detail + '\n';
    for (const Argument::Group &group : headline.argument.groups)
        text += "  around " + names.of(group.servers, " ") + ": " + group.label + '\n';
    for (const Argument::Note &note : headline.argument.notes)
        text += "  at " + names.of(note.server) + ": " + note.text + '\n';
    if (!headline.argument.stressed.empty())
        text += "  in red: " + names.of(headline.argument.stressed, " ") + '\n';
    return text;
}

} // namespace

/// The account of a violation, and its drawing, in runs with a rule that is off.
class TestViolationStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void accountsAreAsKept()
    {
        QByteArray text;
        const QDir folder(goldenFolder().filePath(QStringLiteral("story")));
        for (const QString &name : folder.entryList({QStringLiteral("rule*.flotilla")}))
            if (const auto run = playedStory(name); !run->violations().empty())
                text += name.toUtf8() + '\n' + QByteArray::fromStdString(accountOf(*run)) + '\n';
        QFile golden(goldenFolder().filePath(QStringLiteral("why/violations.txt")));
        if (qEnvironmentVariableIsSet("FLOTILLA_RENEW_TEXTS")) {
            QVERIFY(golden.open(QIODevice::WriteOnly));
            golden.write(text);
            golden.close();
        }
        QVERIFY(golden.open(QIODevice::ReadOnly));
        QCOMPARE(QString::fromUtf8(text).split(u'\n'),
                 QString::fromUtf8(golden.readAll()).split(u'\n'));
    }

    /// S2 has voted for S1 in term 1, and S1 counts that in term 2.
    static void aVoteOfAnOlderTermIsNoSecondVote()
    {
        const auto run = playedStory(QStringLiteral("rule-ignore-stale.flotilla"));
        QVERIFY(!run->violations().empty());
        const Argument argument = argumentOfViolation(run->timeline(), run->violations().front());
        QCOMPARE(argument.groups.size(), std::size_t{2});
        QVERIFY(argument.groups.front().servers.contains(S2));
        QVERIFY(argument.groups.back().servers.contains(S2));
        QVERIFY(argument.stressed.empty());
        QVERIFY(argument.sentence.empty());
        QVERIFY(std::ranges::none_of(argument.notes,
                                     [](const Argument::Note &note) { return note.server == S2; }));
    }

    static void aSecondVoteIsRinged()
    {
        const auto run = playedStory(QStringLiteral("rule-one-vote.flotilla"));
        QVERIFY(!run->violations().empty());
        const Argument argument = argumentOfViolation(run->timeline(), run->violations().front());
        QVERIFY(argument.stressed == only(S1));
        QCOMPARE(QString::fromStdString(argument.sentence), u"S1 voted for both.");
    }
};

// CI also runs this test under the sanitizers.
QTEST_GUILESS_MAIN(TestViolationStory)
#include "tst_violation_story.moc"
