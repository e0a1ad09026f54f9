#pragma once

#include "gui/base/selection.h"
#include "gui/input/commands.h"
#include "picture/theme.h"
#include "session/session_link.h"

#include <QWidget>

class QScrollArea;

namespace flotilla {

/// One of the views in the side panel, or a part of one. It subscribes to the shown run. Its requests go to the
/// session, the commands or the selection.
class Panel : public QWidget {
    Q_OBJECT

public:
    Panel(SessionLink *session, Selection *selection, Commands *commands, QWidget *parent);

    /// Another run has begun: forget the one before.
    virtual void beginRun() {}
    /// Called before the first frame of another branch, also after an Undo. A form overrides this,
    /// because its own change can start a branch while the user goes on typing in it.
    virtual void beginBranch() { beginRun(); }
    /// At most once a frame, and only while it can be seen. When it comes into sight it gets the
    /// last snapshot again, without its feed.
    virtual void showSnapshot(const Snapshot &snapshot) = 0;
    virtual void setTheme(const Theme &theme) { Q_UNUSED(theme) }
    /// Returns the area with the options that the command search offers; nullptr if there are none.
    [[nodiscard]] virtual QScrollArea *optionsArea() const { return nullptr; }
    /// It gets every snapshot, since it gathers what they bring.
    [[nodiscard]] virtual bool gathers() const { return false; }

Q_SIGNALS:
    void resized();

protected:
    void showEvent(QShowEvent *event) override;
    void resizeEvent(QResizeEvent * /*event*/) override { Q_EMIT resized(); }
    /// True on a phone, where the panel has room for only a few rows.
    [[nodiscard]] bool isBelowStage() const { return width() > window()->width() / 2; }
    [[nodiscard]] SessionLink &session() const { return *m_session; }
    [[nodiscard]] const Snapshot &shown() const { return m_session->shown(); }
    [[nodiscard]] Selection &selection() const { return *m_selection; }
    [[nodiscard]] const Commands &commands() const { return *m_commands; }

private:
    SessionLink *m_session;
    Selection *m_selection;
    Commands *m_commands;
};

} // namespace flotilla
