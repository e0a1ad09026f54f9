#pragma once

#include "explain/headline.h"
#include "gui/base/gesture.h"
#include "gui/base/key_claims.h"
#include "gui/base/selection.h"
#include "gui/canvas/canvas_camera.h"
#include "gui/canvas/canvas_strip.h"
#include "gui/canvas/canvas_task.h"
#include "model/real_parts.h"
#include "model/view.h"

#include <QElapsedTimer>
#include <QMenu>
#include <QPointer>
#include <QWidget>

#include <memory>
#include <optional>

namespace flotilla {

class CanvasAnnouncer;
class Commands;
struct Diagram;

/// The stage: the cluster as it is now, to look at and to act on: what the mouse is over and what keys choose go
/// into the window's selection; a click on a server, or Enter during keyboard navigation, activates it.
///
/// What is pointed at changes with the mouse alone: a message that is pointed at stays so while it
/// flies on, and what passes under a mouse at rest is not pointed at. Keys put the mouse aside until
/// it is moved again.
class ClusterCanvas : public QWidget, public KeyClaimant {
    Q_OBJECT

public:
    explicit ClusterCanvas(QWidget *parent = nullptr);

    /// Before anything else; they must outlive the canvas.
    void setSelection(Selection *selection);
    /// For the context menus and the zoom.
    void setCommands(const Commands *commands);
    void setTheme(const Theme &theme);
    /// Null: there is nothing to show yet.
    void setView(std::shared_ptr<const ClusterView> view);
    /// What is shown has passed: a frame around it says so.
    void setPast(bool isPast);
    /// Lets the foot say that acting here starts a branch.
    void setWarnsOfBranch(bool warns);
    /// Puts servers and clients where they were dragged to.
    void setWishes(const LayoutWishes &wishes);
    /// A trace is shown. No action on it is offered.
    void setReadOnly(bool isReadOnly);
    [[nodiscard]] bool isReadOnly() const { return m_isReadOnly; }
    /// Names the next event below the picture; "" while time runs.
    void setNext(const QString &words);
    [[nodiscard]] const QString &next() const { return m_nextWords; }
    /// Sets a hint that takes the place of the next event; "" for none.
    void setHint(const QString &words);
    [[nodiscard]] const QString &hint() const { return m_hint; }
    /// As in StageContent.
    void setPace(const QString &words);
    [[nodiscard]] const QString &pace() const { return m_pace; }
    /// Sets the words for the view; they need more of the run than the view has.
    void setHeadline(const Headline &headline);
    [[nodiscard]] const Headline &headline() const { return m_headline; }
    [[nodiscard]] CanvasAnnouncer *announcer() const { return m_announcer; }
    /// As in PaintOptions.
    void setHidesOutcome(bool hides);
    /// Sets the ports and the state of the files; they belong to the live view only.
    void setRealParts(const RealParts &real);
    /// Sets whether the run can supply the rows of leader_logs.db, from the file or by simulation.
    /// If it cannot, the file's name on the stage is not clickable.
    void setHasLedgerRows(bool hasRows) { m_hasLedgerRows = hasRows; }
    void setLogsShown(bool shown);
    /// Gives the room of the lines below the picture to the picture.
    void setPresenting(bool isPresenting);
    /// Gives the logs room before the circle.
    void setForLogs() { m_options.isForLogs = true; }
    /// As in LogColumns.
    void setNamedEntries(const std::vector<Index> &named);
    /// As in LogTable.
    void setTermColumns(std::uint32_t columns);
    /// Leaves so many pixels at the right of the foot to a button.
    void setAside(int width);
    void setTask(std::optional<CanvasTask> task);
    /// As in StageOptions.
    void setSwitchButton(QSize size);
    /// Shows the messages over time in place of the circle and the logs; nullptr ends that.
    void setDiagram(std::shared_ptr<const Diagram> diagram);
    [[nodiscard]] const Diagram *diagram() const { return m_diagram.get(); }
    /// Marks and describes a part of the diagram that the selection cannot hold, such as a past message.
    void pointInDiagram(std::optional<std::uint32_t> message, const QString &words);

    [[nodiscard]] const std::shared_ptr<const ClusterView> &view() const { return m_view; }
    [[nodiscard]] const Theme &theme() const { return m_theme; }
    [[nodiscard]] const Selection &selection() const { return *m_selection; }
    /// Null: it was given none.
    [[nodiscard]] const Commands *commands() const { return m_commands; }
    /// True while arrows select and Enter acts as a click. On the stage of a run, Tab begins that,
    /// and Esc, a click or another focus ends it.
    [[nodiscard]] bool isNavigated() const;
    /// The server that was chosen by keyboard or under the mouse.
    [[nodiscard]] std::optional<NodeId> chosenServer() const;
    /// Where a thing is drawn, in the widget's coordinates; empty where it is not in the picture.
    [[nodiscard]] QRectF rectOf(const Hit &what) const;
    [[nodiscard]] QRectF serverRect(NodeId server) const { return rectOf(server); }
    /// Returns the cell behind a server's last entry; empty if it is not in the picture.
    [[nodiscard]] QRectF freeCellOf(const ServerView &server) const;
    /// Returns where the name of leader_logs.db is drawn; empty if it is not, or is no file.
    [[nodiscard]] QRectF ledgerTitleRect() const;
    /// Returns a rectangle of the widget in the coordinates of stage().
    [[nodiscard]] QRectF onStage(const QRectF &rect) const
    {
        return m_camera.transform().inverted().mapRect(rect);
    }
    /// True if the picture is zoomed or moved.
    [[nodiscard]] bool isZoomed() const { return !m_camera.isAtRest(); }
    /// Returns the widget without the lines of text above and below the picture.
    [[nodiscard]] QRectF pictureRect() const;
    /// Returns the geometry without zoom.
    [[nodiscard]] const StageLayout &stage() const { return m_stage; }
    /// Returns the width of a server without zoom, in pixels.
    [[nodiscard]] double serverDiameter() const { return 2 * m_stage.circle.discRadius; }
    /// Returns what overlapped, was clipped or was too small in the last frame.
    [[nodiscard]] QStringList layoutFaults() const;
    /// What lies at that point of the widget.
    [[nodiscard]] Hit hitAt(QPointF point) const;
    /// What the user has moved, for pictures of the same.
    [[nodiscard]] const StageOptions &options() const { return m_options; }
    /// What is to be said of what is under the mouse or chosen.
    [[nodiscard]] QString inspection() const { return wordsOf(m_selection->current()); }
    /// Returns the status line and the hints to show below the stage. Call this only while a
    /// ClusterView is set.
    [[nodiscard]] StageFoot::Words footWords() const;
    [[nodiscard]] QString wordsOf(const Hit &what) const;
    /// Returns what a click on it does, such as "crash S3"; "" if it does nothing.
    [[nodiscard]] QString pressWordsOf(const Hit &what) const;
    /// True if it is part of the answer to the task.
    [[nodiscard]] bool isPicked(const Hit &what) const;
    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

    void chooseNothing() { m_selection->choose({}); }
    /// Chooses it as keys do: the mouse is put aside, and what lies out of sight is shown.
    void takeUp(const Hit &what);
    /// Does what a click or Enter does: it asks about an entry, and emits activated() otherwise.
    void activate(const Hit &what);
    /// What can be done to it, or, of nothing, to the cluster; at: on the screen.
    void openMenu(const Hit &what, QPoint at);
    void endSelectionWithMenu(const Hit &what);

public Q_SLOTS:
    void zoomIn();
    void zoomOut();
    /// No zoom, and everything back in its usual place.
    void zoomToFit();
    /// Calls zoomToFit() for the user, and emits endpointMoved() if dragged endpoints return.
    void showWholeCluster();

Q_SIGNALS:
    void activated(const flotilla::Hit &what);
    /// What was set last is on the screen.
    void viewPainted();
    /// Emitted when stage() may have changed.
    void laidOut();
    /// Emitted when the user has dragged a server or a client to another place.
    void endpointMoved();

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void mouseDoubleClickEvent(QMouseEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void leaveEvent(QEvent *event) override;
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;
    bool focusNextPrevChild(bool next) override;

private:
    /// A mouse button that is held down.
    struct Press {
        Qt::MouseButton button;
        QPointF at;
        Hit what;
        QPointF fromMiddle; ///< of a server or client, in the picture's coordinates
        bool mayDrag = true;
        bool drags = false;
        bool isSecond = false; ///< of a double click
        std::vector<std::pair<NodeId, QPointF>> movedBefore;
    };

    void markChanges(const ClusterView &next);
    void layOut();
    void lookAnew();
    [[nodiscard]] LogColumns columns() const;
    /// Returns the index of the entry that gets room because it is selected; 0 if there is none.
    [[nodiscard]] Index selectedIndex() const;
    /// True if an index is in a fold unless it is selected.
    [[nodiscard]] bool isFoldedAway(Index at) const;
    void scrollLogsTo(std::optional<Index> newest);
    void paintDragged(QPainter &painter) const;
    /// Schedules the painting of all that differs from the view before.
    void updateSince(const ClusterView &before);
    [[nodiscard]] QRect footRect() const;
    [[nodiscard]] PaintOptions paintOptions() const;
    /// Whether keys act on what is chosen, and show so.
    [[nodiscard]] bool isByKeyboard() const;

    // Mouse
    void pointAnew();
    void keepPointing();
    void updateCursor();
    void drag(QPointF to);
    void zoom(qreal factor, QPointF about);
    void follow(const Gesture &gesture);
    /// Towards older entries if positive. Fractions add up.
    void scrollLogsBy(qreal entries);

    // Keys
    [[nodiscard]] Hit walk(const QKeyEvent &event) const;
    bool letGo();
    void openMenuByKey();

    Theme m_theme;
    std::shared_ptr<const ClusterView> m_view;
    Changes m_changed;           ///< what changed a moment ago, or with the last step
    QElapsedTimer m_sinceChange; ///< on the wall
    StageLayout m_stage;
    std::shared_ptr<const Diagram> m_diagram;
    std::optional<std::uint32_t> m_pointedArrow;
    QString m_pointedWords; ///< as in pointInDiagram()
    StageOptions m_options{{}, true};
    std::optional<Index> m_anchor; ///< as in LogColumns
    std::vector<Index> m_named;    ///< likewise
    qreal m_scrolledPart = 0;      ///< of an entry, not scrolled yet
    GestureReader m_gestures;
    CanvasCamera m_camera;
    mutable StagePainter m_painter; ///< its caches change in const functions
    StageFoot m_foot;
    StageFoot::Words m_paintedFoot;
    std::vector<QRectF> m_paintedButtons; ///< as in PaintOptions
    bool m_unpainted = false; ///< a view was set that is not on the screen yet
    bool m_isPast = false;
    /// True once the user has used the command "One event". The hint about it is then omitted.
    bool m_knowsSingleEvents = false;
    bool m_warnsOfBranch = false;
    bool m_hidesOutcome = false;
    bool m_isReadOnly = false;
    std::optional<CanvasTask> m_task;
    Headline m_headline;
    RealParts m_real;
    bool m_hasLedgerRows = false;
    QString m_nextWords;
    QString m_hint;
    QString m_pace;
    int m_aside = 0;
    std::optional<QPointF> m_mouse;
    QPointF m_mouseAside;     ///< where the mouse was pointed anew, or put aside
    /// True while hovering is ignored, normally until the mouse moves. It is set when a key moves
    /// the selection, or when a click moves the log columns under the mouse.
    bool m_keysLead = false;
    bool m_isReached = false; ///< by Tab or by a screen reader
    std::optional<Press> m_press;
    bool m_isByFinger = false; ///< the last press; a finger is less exact than a mouse
    QPointer<QMenu> m_menu;
    Selection *m_selection = nullptr;
    const Commands *m_commands = nullptr;
    CanvasAnnouncer *m_announcer;
};

} // namespace flotilla
