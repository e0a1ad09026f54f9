#include "session/player/found_run.h"

#include "explain/violation_words.h"
#include "formats/scenario/recording.h"
#include "sim/pure_engine.h"

namespace flotilla {

namespace {

/// What the cluster fails to do once all is mended, as lines that fail then.
std::string restLines(const explore::Finding &finding, const Engine &engine)
{
    const RunSetup &setup = finding.story.setup;
    const Duration patience = explore::patience(setup);
    const std::string &property = finding.violation.property;
    std::string lines = "run until leader within " + durationText(patience) + '\n';
    if (property == explore::kNoLeader)
        return lines;
    const Instant leaderBy = finding.story.end + patience;
    lines += "at " + numeral(leaderBy.micros) + "us\n";
    if (property == explore::kNoStay) {
        PureEngine later(setup);
        (void)later.start();
        (void)replayTo(later, engine.recording(), engine.place());
        (void)later.run(leaderBy);
        const Term term = highestTermOf(later.servers());
        lines += "run " + durationText(patience) + '\n';
        for (const ServerView &server : later.servers())
            lines += "expect " + server.name + " currentTerm=" + numeral(term) + '\n';
        return lines;
    }
    lines += "run " + durationText(explore::patienceForAnswers(setup, engine.servers())) + '\n';
    for (const ClientView &client : engine.clients())
        lines += "expect client " + client.name + " done\n";
    return lines;
}

/// How long the cluster has behind a story until it is clear that it does not come to rest.
Duration restOf(const explore::Finding &finding, const Engine &engine)
{
    if (!finding.story.rests)
        return {};
    const Duration patience = explore::patience(finding.story.setup);
    const std::string &property = finding.violation.property;
    if (property == explore::kNoLeader)
        return patience;
    if (property == explore::kNoStay)
        return patience * 2;
    return patience + explore::patienceForAnswers(finding.story.setup, engine.servers());
}

} // namespace

FoundRun foundRunOf(const explore::Finding &finding)
{
    const explore::Story &story = finding.story;
    PureEngine engine = story.from ? PureEngine(*story.from) : PureEngine(story.setup);
    const RunPlace before = engine.place();
    explore::enact(story, engine);
    const Instant end = story.end + restOf(finding, engine);
    FoundRun found{scriptOfActions(engine, before, end), end};
    found.script.setup = story.setup;
    return found;
}

Script scriptOfActions(const Engine &engine, const RunPlace &from, Instant end)
{
    Script script;
    const auto add = [&all = script.statements](const QString &text, auto what) {
        all.push_back({static_cast<int>(all.size()) + 1, text, std::move(what)});
    };
    for (std::size_t i = from.actions; i < engine.recording().size(); ++i) {
        const RecordedAction &done = engine.recording()[i];
        // An `at` line for the current time would handle a resumed server's missed events.
        if (done.at > (i == from.actions ? from.at : engine.recording()[i - 1].at))
            add({}, line::At{done.at});
        const std::uint64_t handled = i == from.actions && done.at == from.at ? from.turnsFirst : 0;
        if (done.turnsFirst > handled)
            add({}, line::Step{done.turnsFirst - handled});
        add(QString::fromStdString(actionText(done.action, engine.names())),
            line::Do{done.action, {}});
    }
    add({}, line::At{end});
    return script;
}

QString scenarioOf(const explore::Finding &finding, const QString &repeat)
{
    const explore::Story &story = finding.story;
    PureEngine engine(story.setup);
    explore::enact(story, engine);
    const std::string end =
        story.rests ? restLines(finding, engine) : "at " + numeral(story.end.micros) + "us\n";
    return QStringLiteral("# %1: %2\n# Found by: %3\ntitle %4\n")
               .arg(QString::fromStdString(finding.violation.property),
                    QString::fromStdString(violationSentence(finding.violation)), repeat,
                    QString::fromStdString(quoted(finding.violation.property + " is violated")))
           + recordingOf(story.setup, engine) + QString::fromStdString(end);
}

} // namespace flotilla
