#pragma once

#include "gui/base/gesture.h"
#include "gui/base/key_claims.h"
#include "picture/tape.h"
#include "session/snapshot.h"

#include <QWidget>

#include <optional>

namespace flotilla {

/// The timeline: drag anywhere to look at that time, turn the wheel or pinch to zoom, with Shift to scroll.
/// It shows the whole run until it is zoomed, and its scale never changes under the mouse.
class TapeView : public QWidget, public KeyClaimant {
    Q_OBJECT

public:
    explicit TapeView(QWidget *parent = nullptr);

    /// Another run has begun.
    void beginRun();
    void setTheme(const Theme &theme);
    /// seen: the instant that the window shows.
    void show(const Timeline &timeline, Instant seen, bool isPast);

    /// Where another branch leaves the current one. A fork marks that time.
    struct Parting {
        Instant at;
        QString title;
        int branch = 0;
    };
    void setPartings(QList<Parting> partings);
    /// Returns the branches whose fork is at the x coordinate of `point`, the nearest first.
    [[nodiscard]] QList<Parting> partingsAt(QPointF point) const;

    void setBookmarks(const ShownBookmarks &bookmarks);

    [[nodiscard]] const Tape &tape() const { return m_tape; }
    [[nodiscard]] Instant seen() const { return m_seen; }
    [[nodiscard]] bool isPast() const { return m_isPast; }
    [[nodiscard]] TapePlace place() const;
    /// True if a click is at the line of a time, or snaps to that time.
    [[nodiscard]] bool meansTime(QPointF point, Instant time) const;
    /// Returns the time that a click means: that of a sign or a bookmark, if one is there.
    [[nodiscard]] Instant timeAt(QPointF point) const;
    /// What there is to know of a point, in plain words.
    [[nodiscard]] QString wordsAt(QPointF point) const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

public Q_SLOTS:
    void zoomIn();
    void zoomOut();
    /// All of the run again.
    void zoomToFit();

Q_SIGNALS:
    void lookRequested(flotilla::Instant at);
    void pointRequested(const flotilla::BranchPoint &point);
    /// Emitted for a click on a fork, which asks to show the moment where `branch` parts.
    void partingRequested(int branch, flotilla::Instant at);
    /// With the keyboard: one event back (-1) or forth (1).
    void stepRequested(int by);

protected:
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void leaveEvent(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    bool event(QEvent *event) override;

private:
    struct Range {
        Instant from;
        Instant to;
    };
    /// All of the run, with room to grow.
    [[nodiscard]] Range whole() const;
    [[nodiscard]] TapeLook look() const;
    /// Schedules the painting of a strip, with the signs and rims that reach out of it.
    void updateBetween(qreal x, qreal otherX);
    void zoom(qreal factor, Instant about);
    void pan(qreal share);
    /// What is looked at comes into sight.
    void follow();
    void dragTo(qreal x);
    [[nodiscard]] const ShownBookmark *bookmarkAt(QPointF point) const;

    Tape m_tape;
    Theme m_theme;
    Instant m_seen;
    bool m_isPast = false;
    QList<Parting> m_partings;
    ShownBookmarks m_bookmarks;
    std::optional<Range> m_range; ///< none: the whole run
    std::optional<Range> m_held;  ///< while the mouse is here, what was the whole run as it came
    std::optional<Instant> m_pointed;
    bool m_drags = false;
    GestureReader m_gestures;
};

} // namespace flotilla
