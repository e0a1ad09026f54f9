#pragma once

#include "gui/panels/panel.h"
#include "gui/panels/why/why_answer.h"

#include <tuple>

class QLabel;
class QListView;
class QModelIndex;
class QPushButton;

namespace flotilla {

class AdviceBox;
class AnswerButton;
class InspectorPanel;
class LuckView;
class WhyDelegate;
class WhyModel;

/// Why what was asked about is as it is: the chain of causes back across servers, each step a click
/// away; and what is missing for what has not come about, with the acts that would bring it about.
class WhyPanel : public Panel {
    Q_OBJECT

public:
    WhyPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);

    void beginRun() override;
    void showSnapshot(const Snapshot &snapshot) override;
    void setTheme(const Theme &theme) override;
    [[nodiscard]] bool showsLuck() const { return !m_luckPage->isHidden(); }

Q_SIGNALS:
    /// Emitted when the user wants the story of a violation as an animation.
    void filmRequested(flotilla::Instant from, flotilla::Instant to);

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    /// The moment, the time, and the number of steps that have been told.
    using Place = std::tuple<std::uint64_t, Instant, std::size_t>;

    void setUpList();
    void setUpLuck();
    void askLuck(const Wait &wait);
    void offerLuck();
    void ask(const WhyHit &question);
    void answer();
    [[nodiscard]] bool followsStep() const { return m_question == WhyHit(); }
    void followSelection();
    /// Begins to watch `subject` for its deletion, unless it is watched already.
    void watch(const WhyHit &subject);
    [[nodiscard]] QString titleOf(const WhyAnswer &answer) const;
    void showTitle();
    [[nodiscard]] Place placeNow() const;
    [[nodiscard]] Lit litNow() const;
    void light();
    void shareRoom();
    void show(WhyAnswer answer);
    void goTo(const QModelIndex &index);

    QWidget *m_causes; ///< all but the inspector
    QLabel *m_title;
    QListView *m_list;
    WhyModel *m_model;
    WhyDelegate *m_delegate;
    AdviceBox *m_advice;
    QPushButton *m_export;
    InspectorPanel *m_inspector;
    AnswerButton *m_luckButton;
    std::optional<Wait> m_offered; ///< by that button
    QWidget *m_luckPage;           ///< takes the place of all others
    QLabel *m_luckTitle;
    QLabel *m_luckMethod;
    LuckView *m_luck;

    WhyHit m_question;
    bool m_isAsked = false;         ///< and not answered yet
    std::uint64_t m_acts = 0;       ///< of the last snapshot
    std::uint64_t m_answeredAt = 0; ///< the moment that the answer is about
    Instant m_askedAt;              ///< and its time
    Term m_entryTerm;               ///< then, of the entry that the question is about
    std::size_t m_violationsTold = 0; ///< a new one is explained without a question
    WhyAnswer m_answer;
    Place m_askedPlace; ///< of the question, also if it has been answered again since
    Lit m_lit;          ///< by this panel
    /// The log entry that is asked about, or else selected.
    WhyHit m_watched;
    /// The moment at which m_watched was selected or last explained.
    std::uint64_t m_watchedAt = 0;
    bool m_hadSelection = false;
    bool m_hasStepped = false; ///< since the inspector was unfolded
    bool m_isInspecting = false;
};

} // namespace flotilla
