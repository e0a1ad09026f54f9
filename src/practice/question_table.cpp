#include "practice/question_table.h"

#include "model/command_label.h"

#include <QCoreApplication>

namespace flotilla::practice {

namespace {

QString serverStateText(const ServerView &server)
{
    if (!server.up)
        return QCoreApplication::translate("Question", "crashed");
    if (server.status.role == Role::Leader)
        return QCoreApplication::translate("Question", "leader");
    return server.status.role == Role::Follower
               ? QCoreApplication::translate("Question", "follower")
               : QCoreApplication::translate("Question", "candidate");
}

} // namespace

QStringList electionTimeoutTexts(const Question &question)
{
    QStringList timeouts;
    for (const ServerView &server : question.view.servers)
        if (question.shown.timers)
            timeouts << (server.up ? QCoreApplication::translate("Question", "%1 ms")
                                         .arg((server.timer.due - server.timer.set).micros / 1000)
                                   : QString());
    return timeouts;
}

QuestionTable questionTableOf(const Question &question)
{
    QStringList heading{QString(), QString(), QStringLiteral("currentTerm")};
    if (question.shown.commits)
        heading << QStringLiteral("commitIndex");
    const QStringList timeouts = electionTimeoutTexts(question);
    if (question.shown.timers)
        heading << QCoreApplication::translate("Question", "timeout");
    QuestionTable table{{heading}, heading.size()};
    for (const ServerView &server : question.view.servers) {
        QStringList row{QString::fromStdString(server.name), serverStateText(server),
                        QString::fromStdString(server.termText())};
        if (question.shown.commits)
            row << QString::number(server.status.commitIndex.value);
        if (question.shown.timers)
            row << timeouts[server.id.value];
        for (Index at{1}; server.log.has(at); at = at.next()) {
            const Entry &entry = server.log.at(at);
            row << QString::number(entry.term.value);
            if (question.shown.commands)
                row.back() +=
                    QStringLiteral(": ") + QString::fromStdString(commandLabel(entry.value()));
            if (table.rows.front().size() < row.size())
                table.rows.front() << QStringLiteral("#%1").arg(at.value);
        }
        table.rows << row;
    }
    return table;
}

} // namespace flotilla::practice
