#pragma once

#include "gui/base/background_job.h"
#include "gui/exercise/exercise.h"
#include "practice/assignment.h"
#include "practice/puzzle_game.h"

#include <functional>
#include <memory>
#include <vector>

namespace flotilla {

namespace Ui {
class PuzzlePane;
}

/// The panel for playing one puzzle. It shows the goal and the possible moves, and offers undo and
/// hints.
class PuzzlePane : public Exercise {
    Q_OBJECT

public:
    /// Creates the pane. `finishButtonText` labels the button that appears once the puzzle is
    /// solved, and that emits finished().
    PuzzlePane(practice::Puzzle puzzle, const QString &finishButtonText, ClusterCanvas *canvas);
    ~PuzzlePane() override;

    void begin() override;
    /// Looks up the possible moves for the clicked server, log entry or message. A single move is
    /// played at once; several moves are offered in a menu.
    void handleStageClick(const Hit &what) override;
    void handleDigitKey(int number) override;
    void undo() override;
    [[nodiscard]] QString backButtonText() const override { return tr("Back to the puzzle"); }

    /// Sets the address of the web page that copied links lead to. With "", they lead to the
    /// desktop program.
    void setLinkBaseUrl(const QString &url) { m_linkBaseUrl = url; }
    /// Makes the puzzle a task of an assignment, with that assignment's rule for hints.
    /// `takenEarlier` is the number of hints that the student took in earlier attempts.
    void setAssignmentHintPolicy(practice::HintPolicy hints, int takenEarlier);

Q_SIGNALS:
    void solved(const std::vector<flotilla::search::Move> &moves);
    void hintTaken();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] std::vector<practice::PuzzleMove> movesForClickedItem(const Hit &what) const;
    void play(search::Move move);
    void showGameState();
    void showGoal();
    void showScore();
    void listPlayedMoves();
    void listPossibleMoves();
    void showSolved();
    void startHintSearch();
    void showHint(const practice::PuzzleHint &hint);
    void copyPuzzleLink();

    std::unique_ptr<Ui::PuzzlePane> m_ui;
    practice::PuzzleGame m_game;
    QString m_linkBaseUrl;
    bool m_isAssignmentTask = false;
    bool m_offersHints = true;
    QList<QWidget *> m_moveButtons;
    std::function<void()> m_onVerdictButtonClicked;
    BackgroundJob m_hintSearch;
};

} // namespace flotilla
