#pragma once

#include <QObject>
#include <QPointer>

class QMainWindow;

namespace flotilla {

class CheatSheet;
class Commands;
class Manual;
class RunOpener;
class Selection;
class SessionLink;

/// The commands of the Help menu: search, keys, manual, About.
class HelpCommands : public QObject {
    Q_OBJECT

public:
    HelpCommands(const SessionLink *session, Commands *commands, Selection *selection,
                 RunOpener *opener, QMainWindow *window);

private:
    void switchSheet();
    void openManual(const QString &page, const QString &heading = {});

    Commands *m_commands;
    QMainWindow *m_window;
    QPointer<CheatSheet> m_sheet;
    QPointer<Manual> m_manual;
};

} // namespace flotilla
