#pragma once

#include "gui/base/words.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/input/commands.h"
#include "gui/main_window.h"
#include "gui/time/branch_words.h"
#include "gui/widgets/message_bar.h"
#include "session/branch_title.h"

#include <QAbstractButton>
#include <QAction>
#include <QToolButton>

namespace flotilla::test {

/// Describes what a window shows and offers, in the lines of a transcript.
class WindowReport {
public:
    explicit WindowReport(MainWindow &window) : m_window(window), m_shown(window.shown()) {}

    [[nodiscard]] QStringList lines() const
    {
        QStringList all;
        if (m_shown.view)
            all << runLine() << serversLine() << timeLine() << stageLine();
        all << offersLine();
        for (const ShownBookmark &one : m_shown.bookmarks)
            all << QStringLiteral("bookmark: “%1” at %2%3")
                       .arg(one.mark.caption, clockText(one.mark.at),
                            one.place ? QString() : QStringLiteral(", only a flag"));
        for (const MessageBar *bar : m_window.findChildren<MessageBar *>())
            if (bar->isVisible())
                all << noticeLine(*bar);
        return all.replaceInStrings(QStringLiteral("\n"), QStringLiteral(" ⏎ "));
    }

    /// Returns the visible buttons of a notice, without the one that dismisses it.
    [[nodiscard]] static QList<QAbstractButton *> buttonsOf(const MessageBar &bar)
    {
        QList<QAbstractButton *> buttons = bar.findChildren<QAbstractButton *>();
        buttons.removeIf([](const QAbstractButton *button) {
            return !button->isVisible() || button->objectName() == u"closeButton";
        });
        return buttons;
    }
    /// Returns the whole name of a button, which a narrow notice may have shortened.
    [[nodiscard]] static QString nameOf(const QAbstractButton *button)
    {
        const auto *tool = qobject_cast<const QToolButton *>(button);
        return Commands::nameOf(tool != nullptr ? tool->defaultAction()->text() : button->text());
    }

private:
    [[nodiscard]] QString runLine() const
    {
        const Snapshot &live = m_window.session().live();
        const Branches &branches = *m_shown.branches;
        QString line = QStringLiteral("run: “%1”, %2, actions %3, hash %4")
                           .arg(m_window.opener().title(), live.dataFolder)
                           .arg(live.acts)
                           .arg(live.runHash % 0x1000000, 6, 16, QLatin1Char('0'));
        if (branches.all.size() > 1)
            line += QStringLiteral(", branch “%1” of %2")
                        .arg(branchTitle(*branches.find(branches.current)))
                        .arg(branches.all.size());
        return line;
    }

    [[nodiscard]] QString serversLine() const
    {
        QStringList servers;
        for (const ServerView &server : m_shown.view->servers)
            servers << QString::fromStdString(server.name + (server.leads() ? " leads" : "")
                                              + (server.up ? "" : " down")
                                              + (server.voter ? "" : " without vote"));
        return QStringLiteral("servers: %1; committed %2")
            .arg(servers.join(u", "))
            .arg(highestCommitOf(m_shown.view->servers).value);
    }

    [[nodiscard]] QString timeLine() const
    {
        const Snapshot &live = m_window.session().live();
        QString line =
            QStringLiteral("time: %1, moment %2, %3")
                .arg(clockText(m_shown.view->now))
                .arg(m_shown.moment())
                .arg(m_shown.past ? QStringLiteral("history up to ") + clockText(live.view->now)
                                  : QStringLiteral("live"));
        if (m_shown.isLesson())
            line += QStringLiteral(", page %1").arg(m_shown.lesson->pages.size());
        return line;
    }

    [[nodiscard]] QString stageLine() const
    {
        const auto *canvas = m_window.findChild<ClusterCanvas *>(QStringLiteral("canvas"));
        return QStringLiteral("stage: ") + QString::fromStdString(canvas->headline().title);
    }

    [[nodiscard]] QString offersLine() const
    {
        QStringList offers;
        for (const CommandId id : {CommandId::UndoAct, CommandId::RedoAct, CommandId::RepeatActions,
                                   CommandId::BackToParent, CommandId::PreviousRun})
            if (const QAction *command = m_window.commands()[id]; command->isEnabled())
                offers << Commands::nameOf(command);
        return QStringLiteral("offers: ")
               + (offers.isEmpty() ? QStringLiteral("nothing") : offers.join(u" | "));
    }

    [[nodiscard]] static QString noticeLine(const MessageBar &bar)
    {
        QString line =
            QLatin1StringView(bar.property("problem").toBool() ? "problem: " : "notice: ")
            + bar.text();
        for (const QAbstractButton *button : buttonsOf(bar))
            line += QStringLiteral(" [%1]").arg(nameOf(button));
        return bar.isFading() ? line + QStringLiteral(" (fades)") : line;
    }

    MainWindow &m_window;
    const Snapshot &m_shown;
};

} // namespace flotilla::test
