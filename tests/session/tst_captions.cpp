#include "explain/telling/step_checks.h"
#include "explain/telling/story_text.h"
#include "formats/scenario/parser.h"
#include "model/story/run_story.h"
#include "servers/real_run.h"
#include "session/player/runner.h"
#include "sim/pure_engine.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

#include <functional>
#include <map>
#include <set>
#include <type_traits>

using namespace flotilla;
using namespace flotilla::test;

namespace {

QDir goldenFolder()
{
    return {QStringLiteral(FLOTILLA_SOURCE_DIR "/tests/golden/story")};
}

QByteArray contentOf(const QString &name)
{
    QFile file(goldenFolder().filePath(name));
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll() : QByteArray();
}

struct GoldenStory {
    Timeline timeline;
    std::vector<StoryStep> steps;
    Telling how = {.isScriptYours = true};
};

GoldenStory playedStory(const QString &name)
{
    const auto script = parseScript(name, contentOf(name));
    mustWork(script);
    PureEngine engine(script->setup);
    engine.keepTimeline();
    mustWork(engine.start());
    (void)playScript(*script, engine); // some end with a violation
    GoldenStory story{engine.timeline(), {}};
    story.timeline.story().forEachStep([&](const StoryStep &step) { story.steps.push_back(step); });
    return story;
}

/// Returns the steps that no scenario has: those of the user's hand, a lesson, etcd and a watched cluster.
GoldenStory otherSteps(const Timeline &timeline)
{
    using namespace fact;
    const NodeId server = Names::serverId(0);
    const std::vector<std::pair<NodeId, FactBody>> facts{
        {{}, GenericAction{GenericAction::Kind::Other, "compact S1", true}},
        {{}, GenericAction{GenericAction::Kind::Drop, "drop all", false, 1}},
        {{}, GenericAction{GenericAction::Kind::Other, "dup", true, 1}},
        {{}, GenericAction{GenericAction::Kind::Other, "delay by=20ms", true, 2}},
        {server, Health{Health::Change::StopsReplying}},
        {server, Health{Health::Change::RepliesAgain}},
        {Names::clientId(0), Answered{{"x=1"}, Answered::Kind::Unconfirmed}}};
    GoldenStory story{timeline, {}, {}};
    for (const auto &[who, body] : facts)
        story.steps.push_back({{{0, {}, who, StoryFact::StepRole::OpensStep, body}}});
    return story;
}

std::string linesOf(const StepChecks &checks)
{
    constexpr std::array kSigns{"  yes   ", "  no    ", "  so    ", "        "};
    std::string text = checks.title + '\n';
    for (const StepChecks::Line &line : checks.lines)
        text += kSigns.at(static_cast<std::size_t>(line.kind)) + line.text
                + (line.values.empty() ? "" : " [" + line.values + ']') + '\n';
    return text;
}

/// Returns a text without its names, numbers and commands.
QString shapeOf(const std::string &text)
{
    static const QRegularExpression kParticulars(
        QStringLiteral(R"(\[.*\]|".*"|\w\+?=\w|\b[SCN]\d*\b|\d+|,| and|The same outcome.*\n|\s)"));
    return QString::fromStdString(text).remove(kParticulars);
}

using Texts = std::map<QString, std::string>;
using Edit = std::function<void(StoryStep &)>;

/// Returns the golden files. why.txt has each shape of an answer of "Why?" once.
Texts textsOf(const std::map<QString, GoldenStory> &stories, const Edit &edit = {})
{
    Texts texts;
    std::string &why = texts[QStringLiteral("why.txt")];
    std::set<QString> shapes;
    for (const auto &[name, story] : stories) {
        std::string &text = texts[name + QStringLiteral(".txt")];
        if (const std::string start = startConditionsLine(story.timeline); !start.empty())
            text = start + '\n';
        for (StoryStep step : story.steps) {
            if (edit)
                edit(step);
            const News news = newsOf(step, story.timeline, story.how);
            text += stepLine(step, news) + '\n';
            std::erase_if(step.facts, [](const StoryFact &one) { return !one.isCaptioned(); });
            const StepChecks checks = checksOf(step, story.timeline);
            const bool isCaption = checks.lines.size() == 1 && !why.empty()
                                   && (!news.detail.empty()
                                       || why.find(checks.lines.front().text) != std::string::npos);
            if (!isCaption && shapes.insert(shapeOf(linesOf(checks))).second)
                why += name.toStdString() + ": " + linesOf(checks);
        }
    }
    const Timeline &idle = stories.at(QStringLiteral("first-story")).timeline;
    why += linesOf(checksOfHeartbeats(*idle.at(idle.end() - 1).leader(), 0));
    const Timeline &waiting = stories.at(QStringLiteral("older-term-waits")).timeline;
    why += linesOf(
        checksOfOlderTermEntry(*waiting.at(Instant{} + Duration::millis(190)).leader(), 0, false));
    const Timeline &unaware = stories.at(QStringLiteral("older-term-committed")).timeline;
    why += linesOf(checksOfOlderTermEntry(*unaware.at(unaware.end() - 1).leader(), 0, true));
    return texts;
}

/// Calls visit("kind.key", value) for each key of a step that is true or false.
void forEachSwitch(StoryStep &step, const std::function<void(const std::string &, bool &)> &visit)
{
    const auto visitBody = [&]<typename Body>(Body &body) {
        Body::fields(body, [&]<typename Value>(const char *key, Value &value) {
            const bool isOfQuorum = std::string_view(key) == "halfSuffices";
            if constexpr (std::is_same_v<Value, bool>)
                visit(std::string(isOfQuorum ? "quorum" : Body::kName) + '.' + key, value);
        });
    };
    for (StoryFact &one : step.facts)
        std::visit(visitBody, one.body);
}

} // namespace

/// The captions and the "Why?" of the stories in tests/golden/story. FLOTILLA_RENEW_TEXTS=1 writes
/// them again; read them against the paper then.
class TestCaptions : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        for (const QFileInfo &file : goldenFolder().entryInfoList({QStringLiteral("*.flotilla")}))
            m_stories.emplace(file.completeBaseName(), playedStory(file.fileName()));
        m_stories.emplace(QStringLiteral("others"),
                          otherSteps(m_stories.at(QStringLiteral("first-story")).timeline));
    }

    void eachStoryHasItsText()
    {
        for (const auto &[name, text] : textsOf(m_stories)) {
            if (QFile file(goldenFolder().filePath(name));
                qEnvironmentVariableIsSet("FLOTILLA_RENEW_TEXTS")
                && file.open(QIODevice::WriteOnly))
                file.write(QByteArray::fromStdString(text));
            QCOMPARE(QString::fromStdString(text).split(u'\n'),
                     QString::fromUtf8(contentOf(name)).split(u'\n'));
        }
    }

    /// So a fault in the code that sets a key cannot pass.
    void eachInvertedKeyChangesAText()
    {
        // These choose no sentence. They decide which later facts are told, or how others count.
        const QStringList silent{
            QStringLiteral("answer._long"),       QStringLiteral("answer.more"),
            QStringLiteral("append.routine"),     QStringLiteral("commit._long"),
            QStringLiteral("commit.more"),        QStringLiteral("send.routine"),
            QStringLiteral("voteLost._voterDown")};
        std::set<std::string> keys;
        const Texts right = textsOf(m_stories, [&](StoryStep &step) {
            forEachSwitch(step, [&](const std::string &key, bool &) { keys.insert(key); });
        });
        QVERIFY(keys.size() > 25);
        QStringList unnoticed;
        for (const std::string &key : keys) {
            const Texts wrong = textsOf(m_stories, [&](StoryStep &step) {
                forEachSwitch(step, [&](const std::string &each, bool &value) {
                    value = value != (each == key);
                });
            });
            if (wrong == right)
                unnoticed << QString::fromStdString(key);
        }
        QCOMPARE(unnoticed, silent);
    }

private:
    std::map<QString, GoldenStory> m_stories;
};

QTEST_GUILESS_MAIN(TestCaptions)
#include "tst_captions.moc"
