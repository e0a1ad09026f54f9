#include "session/player/staged_run.h"

#include "formats/scenario/recording.h"

#include <cstddef>
#include <string>
#include <utility>

namespace flotilla {

QString scenarioOf(const search::StagedRun &run, const QString &title)
{
    const Names names = run.setup.names();
    std::string text = beginningOf(run.setup);
    text.replace(0, text.find('\n'), "title " + quoted(title.toStdString()));
    for (const Action &action : run.openingActions)
        text += actionText(action, names) + '\n';
    Instant now;
    const auto runTo = [&](Instant at) {
        if (at > now)
            text += "run " + durationText(at - std::exchange(now, at)) + '\n';
    };
    for (std::size_t i = 0; i < run.moves.size(); ++i) {
        const search::StagedMove &move = run.moves[i];
        text += "\n# " + numeral(i + 1) + ". " + moveText(move.move, names) + "\nbookmark "
                + quoted(move.sentence) + '\n';
        for (const search::StagedAction &step : move.actions) {
            runTo(step.at);
            text += actionText(step.action, names) + '\n';
        }
        runTo(search::beginOfMove(i + 1));
    }
    return QString::fromStdString(text);
}

QString lessonOf(const search::StagedRun &run, const QString &title, const QString &firstPage,
                 const QString &lastPage)
{
    const Names names = run.setup.names();
    const Instant end = run.violations.empty() ? run.end() : run.violations.front().at;
    std::string text = beginningOf(run.setup);
    const auto at = [&text](Instant time) { text += "at " + std::to_string(time.micros) + "us\n"; };
    for (const Action &action : run.openingActions)
        text += actionText(action, names) + '\n';
    text += "title " + quoted(title.toStdString()) + "\nspeed 1/30\n";
    std::string page = firstPage.toStdString();
    for (std::size_t i = 0; i < run.moves.size() && search::beginOfMove(i) <= end; ++i) {
        at(search::beginOfMove(i));
        text += "say " + quoted(std::exchange(page, run.moves[i].sentence)) + '\n';
        for (const search::StagedAction &step : run.moves[i].actions) {
            if (step.at > end)
                break;
            at(step.at);
            text += actionText(step.action, names) + '\n';
        }
    }
    if (run.violations.empty())
        at(end);
    else
        text += "run until violation within 1s\n";
    const QString last = QString::fromStdString(page) + QStringLiteral("\n\n") + lastPage;
    return QString::fromStdString(text + "say " + quoted(last.trimmed().toStdString()) + '\n');
}

FoundRun foundRunOf(const search::StagedRun &run)
{
    const Names names = run.setup.names();
    FoundRun found{{}, run.end()};
    found.script.setup = run.setup;
    const auto add = [&](const std::string &text, auto what) {
        auto &all = found.script.statements;
        all.push_back(
            {static_cast<int>(all.size()) + 1, QString::fromStdString(text), std::move(what)});
    };
    for (const Action &action : run.openingActions)
        add(actionText(action, names), line::Do{action, {}});
    for (std::size_t i = 0; i < run.moves.size(); ++i) {
        add({}, line::Bookmark{QString::fromStdString(run.moves[i].sentence)});
        for (const search::StagedAction &step : run.moves[i].actions) {
            add({}, line::At{step.at});
            add(actionText(step.action, names), line::Do{step.action, {}});
        }
        add({}, line::At{search::beginOfMove(i + 1)});
    }
    return found;
}

} // namespace flotilla
