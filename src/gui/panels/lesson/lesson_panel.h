#pragma once

#include "gui/canvas/canvas_task.h"
#include "gui/panels/panel.h"

#include <QStringList>

#include <cstddef>
#include <memory>
#include <optional>
#include <tuple>
#include <utility>

namespace flotilla {

class AnswerButton;
class LearnHome;
class LuckView;
class Predictions;

namespace Ui {
class LessonPanel;
}

/// A lesson to read, beside the servers that it speaks of; or the list of all.
///
/// Which page is shown follows from the instant that is looked at. So to turn back is to look back, and
/// on the tape the text goes along.
class LessonPanel : public Panel {
    Q_OBJECT

public:
    LessonPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent);
    ~LessonPanel() override;

    void beginRun() override;
    void setTheme(const Theme &theme) override;
    void showSnapshot(const Snapshot &snapshot) override;
    /// Also unseen it keeps how far one has come.
    [[nodiscard]] bool gathers() const override { return true; }

    [[nodiscard]] bool isOpen() const { return m_telling != nullptr; }
    /// Returns the buttons that turn pages, which the window shows below whatever panel is open. The task is
    /// there too while this panel is hidden.
    [[nodiscard]] QWidget *foot() const;

    /// True if the focus is on the panel or on its foot.
    [[nodiscard]] bool hasOwnFocus() const;

    /// Returns the list of all lessons, questions and puzzles.
    [[nodiscard]] LearnHome *home() const;
    /// Shows the list of all, to choose one from.
    void choose();
    /// Lets the last page lead back to an exercise instead of the list. text: of the button; "" for the list.
    void setWayBack(const QString &text) { m_wayBack = text; }
    /// From where it was left.
    void open(const QString &file);

    /// Does the next thing for a presenter: scrolls, skips the question, does the task, or plays one
    /// step. It stays at the last page.
    void presentNext();
    /// Goes back by one step or page, but not before the first page.
    void presentPrevious();
    /// True if the lesson has something to present in that direction. False where the run has left it,
    /// and beyond its last page.
    [[nodiscard]] bool leadsOn(bool isForward) const;

    /// True if the page is about the circle alone.
    [[nodiscard]] bool showsCircleAlone() const { return m_looks.contains(u"circle"); }
    /// True if the page is about the terms of entries, so that they are drawn large.
    [[nodiscard]] bool showsTerms() const { return m_looks.contains(u"terms"); }
    /// Returns the entries that the page names.
    [[nodiscard]] std::vector<Index> namedEntries(const ClusterView &view) const;
    /// Returns the question that the reader is to answer at the time that is shown; "" if there is none.
    [[nodiscard]] QString openQuestion() const;
    /// Returns what the stage does while a click on a server answers that question.
    [[nodiscard]] std::optional<CanvasTask> stageTask() const;
    /// Takes a click on the stage as the answer. Returns false if the click has its usual meaning.
    bool answerWith(const Hit &what);
    /// Returns the number of the page that the reader sees, from 1; 0 if no lesson is open.
    [[nodiscard]] std::size_t shownPage() const { return isOpen() ? pageNow() + 1 : 0; }
    /// As shownPage(), but returns 0 too if the run has left the lesson, as in free play.
    [[nodiscard]] std::size_t followedPage() const
    {
        return isOpen() && !isAstray() ? shownPage() : 0;
    }

Q_SIGNALS:
    /// Emitted when a prediction has been judged, once per reading. number: of the question in its lesson, from 1.
    void predicted(const QString &file, int number, bool isRight);
    /// Emitted as Predictions::revealed().
    void predictionRevealed(const QString &file, int number, std::optional<std::size_t> option);
    /// Emitted when stageTask() may have changed.
    void stageTaskChanged();
    void lessonChosen(const QString &file, std::size_t fromPage);
    /// Emitted when the lesson is to start again, and play up to this page, from 1.
    void pageRequested(std::size_t page);
    void wayBackRequested();
    /// Emitted when the lesson has reached a new page.
    void turned();
    /// Emitted when the user asks for the panel that the page speaks of.
    void panelRequested(flotilla::CommandId name);

protected:
    bool event(QEvent *event) override;
    /// Lets Enter press the buttons of the lesson. Qt does that only in a dialog.
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    /// What the button that leads on does now.
    enum class Next {
        Nothing, ///< there is a task to be done first
        Turn,    ///< to the next page that has been told, by way of its scene
        GoOn,
        Skip,
        Return,
        Restart,
        Recover, ///< back to the page that the reader has led the run away from
        NextLesson,
        Shelf,
    };

    /// The page is shown again when one of these changes.
    using Cue = std::tuple<LessonStatePtr, BranchesPtr, bool, std::optional<Moment>,
                           std::optional<std::uint64_t>, std::optional<std::size_t>>;

    [[nodiscard]] std::size_t pageNow() const;
    [[nodiscard]] Next next() const;
    [[nodiscard]] QString nextWords() const;
    /// Whether the list stands before a lesson that is open; turning its pages brings that back first.
    [[nodiscard]] bool isAside() const;
    /// True if the page has to be scrolled to see its end, where the answers are.
    [[nodiscard]] bool hasMoreBelow() const;
    /// True if a presenter has yet to scroll to the end of the page.
    [[nodiscard]] bool hasRestToPresent() const;
    /// True if nothing happens between this page and the next one.
    [[nodiscard]] bool isNextAtOnce(std::size_t page) const;
    /// True if the time that is shown is not one that the page was written for.
    [[nodiscard]] bool isAstray() const;
    /// True if the run has moved on from the state that the page describes.
    [[nodiscard]] bool isBetweenPages() const;
    void comeBack();
    /// Plays the lesson again up to the page that the run has left.
    void recover();
    /// Returns false if the page's task, or its own verdict, has appeared and comes first.
    bool skipQuestion();
    void goNext();
    void goBack();
    void turnTo(std::size_t page);
    void noteTurn(std::size_t page);
    void showShelf();
    void showPage();
    /// Announces the parts of the page that are new, once the run has reached it.
    void announcePage();
    /// Gives the focus to the next thing to do, if that is new. hadFocus: before the page changed.
    void leadFocus(bool hadFocus);
    void showQuestion();
    void showTask();
    void pointAt(const QStringList &looks);
    [[nodiscard]] Argument argumentFor(const QString &look) const;

    std::unique_ptr<Ui::LessonPanel> m_ui;
    Predictions *m_predictions = nullptr;
    LuckView *m_luck = nullptr; ///< of a page with `look luck`
    LessonStatePtr m_telling;   ///< null: no lesson is open
    int m_branch = 1;           ///< that it is told on
    std::optional<Cue> m_cue;   ///< of the last frame; empty before the first one
    bool m_isOtherRun = true;   ///< than before the first frame, and not only another branch
    std::size_t m_turnedTo = 0; ///< of pages that were told at one moment, the one to be shown
    AnswerButton *m_help;       ///< does the task
    bool m_showsArgument = false;
    bool m_isRecovering = false; ///< the next run is the same lesson, so predictions stay
    /// True if the lesson was over when it opened, as after a link to its last page. It has not been
    /// read then.
    bool m_hasOpenedAtEnd = false;
    std::pair<std::size_t, const QWidget *> m_led = {}; ///< the page and widget of leadFocus()
    QString m_wayBack;
    QStringList m_announced; ///< the parts of the page, as of announcePage()
    QStringList m_looks;     ///< what is pointed at
    QString m_pageText; ///< as the file has it; "" unless the page is about the run that is shown
    CommandId m_lookedPanel = CommandId::ShowLessons; ///< the panel among them
};

} // namespace flotilla
