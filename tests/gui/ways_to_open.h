#pragma once

#include "gui/input/commands.h"
#include "gui/main_window.h"

#include <QAction>
#include <QCoreApplication>
#include <QDropEvent>
#include <QFileDialog>
#include <QMimeData>
#include <QUrl>

/// The ways in which a user opens the folder of a stored run in the window.
namespace flotilla::test {

/// All but "resume" continue the record. "record" chooses run.flotilla in the menu.
inline QStringList waysToOpen()
{
    return QStringLiteral("flag argument ledger menu record drop resume").split(u' ');
}

/// Returns the command line of a way. Those that need an open window have an empty one.
inline MainWindow::Begin beginToOpen(const QString &way, const QString &folder)
{
    MainWindow::Begin begin;
    begin.resume = way == u"resume";
    if (way == u"flag" || begin.resume)
        begin.dataFolder = folder;
    else if (way == u"argument")
        begin.file = folder;
    else if (way == u"ledger")
        begin.file = RunDirectory(folder).ledgerFile();
    return begin;
}

inline void dropOnWindow(MainWindow &window, const QString &path)
{
    QMimeData mime;
    mime.setUrls({QUrl::fromLocalFile(path)});
    QT_IGNORE_DEPRECATIONS( // Qt 6.4 takes no QPointF
        QDragEnterEvent enter(QPoint(5, 5), Qt::CopyAction, &mime, Qt::LeftButton, {});)
    QCoreApplication::sendEvent(&window, &enter);
    QDropEvent drop({5, 5}, Qt::CopyAction, &mime, Qt::LeftButton, Qt::NoModifier);
    QCoreApplication::sendEvent(&window, &drop);
}

/// Does the part of a way that needs an open window.
inline void openInWindow(MainWindow &window, const QString &way, const QString &folder)
{
    if (way == u"drop")
        dropOnWindow(window, folder);
    if (way != u"menu" && way != u"record")
        return;
    window.commands()[CommandId::OpenFile]->trigger();
    auto *dialog = window.findChild<QFileDialog *>();
    const RunDirectory directory(folder);
    const QString file = way == u"menu" ? directory.ledgerFile() : directory.journalFile();
    const QString filter = dialog->nameFilters().constFirst().section(u'(', 1).chopped(1);
    if (QDir::match(filter, QFileInfo(file).fileName()))
        Q_EMIT dialog->fileSelected(file);
    dialog->close();
}

} // namespace flotilla::test
