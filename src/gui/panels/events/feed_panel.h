#pragma once

#include "gui/base/key_claims.h"
#include "gui/panels/panel.h"

#include <memory>
#include <optional>

namespace flotilla {

namespace Ui {
class FeedPanel;
}

class RowDelegate;
class FeedFilter;
class FeedModel;
class StoryModel;
class StoryView;
class UpNextPanel;

/// The story so far: the captions of its steps, oldest first. "Every event" lists the single events
/// in their place, newest on top, with filters and the next events above them. A click goes to a
/// step or an event.
class FeedPanel : public Panel, public KeyClaimant {
    Q_OBJECT

public:
    FeedPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);
    ~FeedPanel() override;

    /// Gives the field Find the focus, if it is shown.
    void beginFinding();
    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;
    [[nodiscard]] bool gathers() const override { return true; }
    /// Filters nothing out any more.
    void showAll();
    /// Hides what could answer the open question of a lesson.
    void setHidesOutcome(bool hides);
    [[nodiscard]] KeyClaim claimOf(const QKeyEvent &key, const KeyContext &context) const override;

Q_SIGNALS:
    /// Emitted when the user wants to see a step of the story. number: from 0.
    void stepRequested(quint64 number);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void setUpStory();
    void showStory();
    void showList();
    [[nodiscard]] bool listsEvents() const;
    void connectFilters();
    /// Whom lines can be of.
    void showEndpoints(const ClusterView &view);
    void showCount();
    void fitUpNext();
    void goTo(const QModelIndex &line);
    void goToEvent(const EventHit &event);
    void showMenu(QPoint at);

    std::unique_ptr<Ui::FeedPanel> m_ui;
    FeedModel *m_model;
    FeedFilter *m_filter;
    RowDelegate *m_delegate;
    UpNextPanel *m_upNext;
    StoryModel *m_story;
    StoryView *m_storyView;
    bool m_hidesOutcome = false;
    std::optional<std::uint64_t> m_seen; ///< none: the present is shown
    Names m_names;                       ///< that can be chosen among
};

} // namespace flotilla
