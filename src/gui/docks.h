#pragma once

#include "gui/panel.h"
#include "session/snapshot.h"

#include <QList>
#include <QObject>

#include <array>

class QDockWidget;
class QMainWindow;

namespace flotilla {

class BranchesPanel;
class LessonPanel;

/// The panels in docks around the cluster: creates them, updates those that are visible, and closes them
/// in a small window so that the cluster keeps its size.
///
/// At the first start one narrow panel is open. The others open by menu, by key, or when a command or a
/// lesson needs them.
class Docks : public QObject {
    Q_OBJECT

public:
    /// Pixels. In a narrow window, this is the minimum width of each panel, whatever its font needs.
    static constexpr int kPhoneWidth = 360;

    Docks(QMainWindow *window, Selection *selection, Commands *commands);

    void setTheme(const Theme &theme);
    void beginRun();
    /// toBeRead: by all that can be seen; else only by the panels that gather what happens.
    void showSnapshot(const Snapshot &snapshot, bool toBeRead);
    [[nodiscard]] LessonPanel &lessons() const { return *m_lessons; }
    /// Brings them into sight and marks them, and no others; by their docks' names.
    void point(const QStringList &names);
    /// Closes and places all panels as at the first start.
    void resetLayout();
    [[nodiscard]] BranchesPanel &branches() const { return *m_branches; }
    /// Brings a panel into sight, by its dock's name ("inspectorDock").
    void raise(const QString &name);
    /// Closes the panels whose commands are hidden in this run. They open again with a run that has them.
    void closeUnavailable();
    /// Gives a panel that part of what it and the one beside, above or below it have.
    void share(const QString &name, Qt::Orientation with, double part);
    /// Into sight, with more room than the panels above or below it: there is something to read.
    void favour(const QString &name);
    /// Too little room for the docks beside the cluster, or for those below it: they are put away, and
    /// come back when there is.
    void setCramped(bool beside, bool below);
    /// On a phone, panels stand below the cluster, one at a time; else as they were before.
    void setNarrow(bool isNarrow);
    [[nodiscard]] bool isNarrow() const { return !m_wide.isEmpty(); }
    /// Returns what the user has chosen: which docks are open, and where they are.
    [[nodiscard]] QStringList places() const;
    /// Returns the names of the docks that are closed for want of room.
    [[nodiscard]] QStringList folded() const;
    /// Opens these docks; the next setCramped() closes them again if there is no room.
    void unfold(const QStringList &names);

Q_SIGNALS:
    void actionRequested(const flotilla::Action &action);
    void lookRequested(flotilla::Instant at, quint64 seq);
    void instantRequested(flotilla::Instant at);
    void branchRequested(quint64 moment, flotilla::Instant at, const flotilla::Action &action);
    void refused(const QString &message);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// The panels of a place are tabs of each other. Reading is at the right, Tools below it.
    enum class Place { Reading, Tools, Bottom, BottomRight };
    struct Docked {
        QDockWidget *dock;
        Panel *panel;
        Place place;
        QAction *toggle;
    };
    /// toggle: opens and closes the panel, and names it.
    void add(Panel *panel, const char *name, CommandId toggle, Place place);
    void connectToggle(QDockWidget *dock, QAction *toggle);
    void arrange();
    void widenReading();
    void feed(const Docked &docked);
    void fold(Qt::DockWidgetAreas areas, bool away);
    [[nodiscard]] double partOfText() const;

    QMainWindow *m_window;
    Commands *m_commands;
    BranchesPanel *m_branches;
    LessonPanel *m_lessons;
    QList<Docked> m_docked;
    std::array<QDockWidget *, 4> m_fronts{}; ///< by place
    QByteArray m_arranged;                   ///< the window's state at the first start
    QString m_favoured;                      ///< the dock that is never folded
    QList<QDockWidget *> m_folded;           ///< closed for want of room, not by the user
    QList<QDockWidget *> m_unavailable;      ///< closed for this run
    Snapshot m_snapshot;                     ///< the last one, without its feed
    bool m_crampedBeside = false;
    bool m_crampedBelow = false;
    QByteArray m_wide; ///< the window's state before it became narrow; empty: it is not
    bool m_pointsAtTool = false; ///< the lesson speaks of a panel below its text
};

} // namespace flotilla
