#include "gui/practice/puzzle_pane.h"

#include "explain/message_words.h"
#include "explain/violation_words.h"
#include "formats/input/run_link.h"
#include "gui/base/clipboard.h"
#include "gui/canvas/cluster_canvas.h"
#include "gui/input/key_bindings.h"
#include "gui/input/key_texts.h"
#include "gui/widgets/answer_button.h"
#include "gui/widgets/plain_tip.h"
#include "gui/widgets/speech.h"
#include "practice/progress.h"
#include "practice/puzzle_words.h"
#include "ui_puzzle_pane.h"

#include <QMenu>
#include <QPointer>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr int kPuzzleMoveMillis = 900;
constexpr std::uint32_t kMostReservedLogColumns = 6;

} // namespace

PuzzlePane::PuzzlePane(practice::Puzzle puzzle, const QString &finishButtonText,
                       ClusterCanvas *canvas)
    : Exercise(canvas), m_ui(std::make_unique<Ui::PuzzlePane>()), m_game(std::move(puzzle))
{
    m_ui->setupUi(this);
    makeTabStop(m_ui->exerciseText);
    KeyBindings::follow(this, [this, tip = m_ui->undoButton->toolTip()] {
        m_ui->undoButton->setToolTip(withKeys(tip));
    });
    m_ui->exerciseTitle->setText(m_game.puzzle().title);
    m_ui->exerciseText->setText(m_game.puzzle().text);
    m_ui->limitsLabel->setText(practice::moveLimitsWords(m_game.puzzle()));
    m_ui->limitsLabel->setHidden(m_ui->limitsLabel->text().isEmpty());
    m_ui->leadButton->setText(finishButtonText);
    auto *menu = new QMenu(this);
    menu->addAction(tr("Start again"), this, [this] {
        endAnimation();
        m_game.restart();
        showGameState();
    });
    menu->addAction(tr("Watch these moves as a run"), this,
                    [this] { Q_EMIT watchRequested(m_game.lesson()); });
    menu->addAction(tr("Copy a link to this puzzle"), this, &PuzzlePane::copyPuzzleLink);
    m_ui->puzzleMenuButton->setMenu(menu);
    connect(m_ui->undoButton, &QPushButton::clicked, this, &PuzzlePane::undo);
    connect(m_ui->hintButton, &QPushButton::clicked, this, &PuzzlePane::startHintSearch);
    connect(m_ui->leadButton, &QPushButton::clicked, this, &Exercise::finished);
    connect(m_ui->verdictCard, &VerdictCard::buttonClicked, this, [this] {
        // Call a copy, because the action may assign a new m_onVerdictButtonClicked.
        const std::function<void()> action = m_onVerdictButtonClicked;
        action();
    });
}

PuzzlePane::~PuzzlePane() = default;

void PuzzlePane::setAssignmentHintPolicy(practice::HintPolicy hints, int takenEarlier)
{
    m_isAssignmentTask = true;
    m_offersHints = hints != practice::HintPolicy::Off;
    if (hints == practice::HintPolicy::CostPoints)
        m_ui->hintButton->setText(tr("Hint (−1 point)"));
    while (m_game.hintsTaken() < takenEarlier)
        m_game.countHint();
}

void PuzzlePane::begin()
{
    Q_EMIT breadcrumbChanged(tr("Puzzle"));
    announce(this, spokenTogether(
                       {m_game.puzzle().title, m_game.puzzle().text, m_ui->limitsLabel->text()}));
    // Give the canvas a view first. The `pressWords` callback below reads that view.
    showGameState();
    CanvasTask task;
    task.prompt = tr("Click a server or a waiting message to make a move");
    task.pressWords = [pane = QPointer(this)](const Hit &what) {
        const auto moves =
            pane ? pane->movesForClickedItem(what) : std::vector<practice::PuzzleMove>();
        return moves.empty()       ? QString()
               : moves.size() == 1 ? moves.front().label
                                   : tr("choose a move");
    };
    task.hasLongTitle = true;
    task.hidesCommits = !practice::allowsMoveKind(m_game.puzzle(), search::MoveKind::Append);
    canvas().setTask(task);
    const std::uint32_t columns = practice::longestPossibleLog(m_game.puzzle());
    canvas().setLogsShown(columns > 0);
    canvas().setTermColumns(std::min(columns, kMostReservedLogColumns));
    canvas().setFocus(Qt::OtherFocusReason);
}

std::vector<practice::PuzzleMove> PuzzlePane::movesForClickedItem(const Hit &what) const
{
    std::optional<NodeId> server;
    std::optional<NodeId> peer;
    if (const auto *id = std::get_if<NodeId>(&what))
        server = *id;
    else if (const auto *entry = std::get_if<EntryHit>(&what))
        server = entry->server;
    for (const MessageView &waiting : canvas().view()->inFlight) {
        if (what == Hit(MessageHit{waiting.id})) {
            server = waiting.message->from;
            peer = waiting.message->to;
        }
    }
    std::vector<practice::PuzzleMove> moves = m_game.possibleMoves();
    std::erase_if(moves, [&](const practice::PuzzleMove &one) {
        return one.move.server != server || (peer && one.move.peer != peer);
    });
    return moves;
}

void PuzzlePane::handleStageClick(const Hit &what)
{
    endAnimation();
    const std::vector<practice::PuzzleMove> moves = movesForClickedItem(what);
    if (moves.size() == 1)
        return play(moves.front().move);
    if (moves.empty())
        return;
    auto *menu = new QMenu(this);
    menu->setObjectName(QStringLiteral("movesMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    for (const practice::PuzzleMove &one : moves)
        menu->addAction(one.label, this, [this, move = one.move] { play(move); })
            ->setToolTip(plainTip(one.sentence));
    menu->popup(canvas().mapToGlobal(canvas().rectOf(what).center().toPoint()));
}

void PuzzlePane::handleDigitKey(int number)
{
    handleStageClick(Names::serverId(static_cast<std::size_t>(number - 1)));
}

void PuzzlePane::play(search::Move move)
{
    endAnimation();
    if (!m_game.play(move))
        return;
    showGameState();
    animate([this](double share) { return m_game.viewDuringLastMove(share); }, kPuzzleMoveMillis,
            [this] { showOnStage(m_game.view()); });
    if (!m_game.isSolved())
        return;
    if (const QString &id = m_game.puzzle().id; !id.isEmpty())
        progress::improve(m_game.hintsTaken() > 0 ? progress::hintedBestMovesKey(id)
                                                  : progress::unhintedBestMovesKey(id),
                          static_cast<int>(m_game.moves().size()));
    Q_EMIT solved(m_game.moves());
}

void PuzzlePane::undo()
{
    endAnimation();
    if (m_game.undo())
        showGameState();
}

void PuzzlePane::showGameState()
{
    m_hintSearch.cancel();
    const auto &played = m_game.playedMoves();
    showOnStage(m_game.view());
    showGoal();
    showScore();
    listPlayedMoves();
    if (isAncestorOf(window()->focusWidget()) && !m_ui->undoButton->hasFocus())
        canvas().setFocus(Qt::OtherFocusReason);
    m_ui->undoButton->setEnabled(!played.empty());
    m_ui->hintButton->setVisible(m_offersHints && !m_game.isSolved());
    m_ui->leadButton->setVisible(m_game.isSolved());
    m_ui->verdictCard->hide();
    listPossibleMoves();
    if (m_game.isSolved())
        showSolved();
}

void PuzzlePane::showGoal()
{
    const auto &played = m_game.playedMoves();
    const bool isBroken = !m_game.violations().empty();
    QString detail =
        played.empty()
            ? tr("You are the network and the failures. Nothing happens without your move.")
            : played.back().sentence;
    if (isBroken)
        detail +=
            u' ' + QString::fromStdString(asSentence(violatedWords(m_game.violations().front())));
    setHeadline((m_game.isSolved() ? tr("Reached: %1") : tr("Goal: %1"))
                    .arg(practice::goalWords(m_game.puzzle())),
                detail, isBroken && m_game.isSolved());
}

void PuzzlePane::showScore()
{
    QString score = tr("Moves: %1").arg(m_game.moves().size());
    if (const std::optional<int> par = m_game.puzzle().par)
        score = tr("%1 · Par, the fewest possible: %2").arg(score).arg(*par);
    if (m_game.hintsTaken() > 0)
        score = tr("%1 · Hints: %2").arg(score).arg(m_game.hintsTaken());
    m_ui->scoreLabel->setText(score);
}

/// Fills the list of played moves and scrolls to the latest; an empty list is hidden. Its rows take
/// at most a quarter of the panel's height, or an eighth if the panel is short. The minimum is one
/// row.
void PuzzlePane::listPlayedMoves()
{
    QListWidget *list = m_ui->playedList;
    list->clear();
    for (const practice::PuzzleMove &one : m_game.playedMoves()) {
        auto *item = new QListWidgetItem(
            QStringLiteral("%1. %2").arg(list->count() + 1).arg(one.label), list);
        item->setToolTip(plainTip(one.sentence));
    }
    list->setVisible(list->count() > 0);
    if (list->count() == 0)
        return;
    const int row = std::max(1, list->sizeHintForRow(0));
    const int share = height() < row * 20 ? 8 : 4;
    list->setFixedHeight(row * std::clamp(height() / share / row, 1, list->count())
                         + 2 * list->frameWidth());
    list->scrollToBottom();
}

void PuzzlePane::resizeEvent(QResizeEvent *event)
{
    Exercise::resizeEvent(event);
    listPlayedMoves();
}

void PuzzlePane::listPossibleMoves()
{
    // Delete the old buttons later, because this code may be running in the click handler of one of
    // them.
    for (QWidget *button : std::exchange(m_moveButtons, {})) {
        button->hide();
        m_ui->movesColumn->removeWidget(button);
        button->deleteLater();
    }
    QWidget *before = m_ui->verdictCard->button();
    chainTabStops({&canvas(), m_ui->exerciseText, m_ui->verdictCard->titleLabel(), before});
    for (const practice::PuzzleMove &one : m_game.possibleMoves()) {
        auto *button = new AnswerButton(one.label, false, this);
        button->setCheckable(false);
        button->setToolTip(plainTip(one.sentence));
        button->setAccessibleDescription(one.sentence);
        connect(button, &QPushButton::clicked, this, [this, move = one.move] { play(move); });
        m_ui->movesColumn->addWidget(button);
        button->show();
        m_moveButtons << button;
    }
    for (QWidget *next : m_moveButtons
                             + QList<QWidget *>{m_ui->undoButton, m_ui->hintButton,
                                                m_ui->puzzleMenuButton, m_ui->leadButton})
        setTabOrder(std::exchange(before, next), next);
    m_ui->movesCaption->setVisible(!m_game.isSolved());
    m_ui->movesCaption->setText(m_moveButtons.isEmpty() ? tr("No move is left. Undo one.")
                                                        : tr("Your move"));
}

void PuzzlePane::showSolved()
{
    const auto moves = static_cast<int>(m_game.moves().size());
    const bool isBest = m_game.puzzle().par && moves <= *m_game.puzzle().par;
    m_onVerdictButtonClicked = [this] { Q_EMIT watchRequested(m_game.lesson()); };
    VerdictCard::Content content{VerdictCard::Tone::Right,
                                 isBest ? tr("Solved at par.") : tr("Solved."),
                                 m_game.puzzle().textWhenSolved, tr("Watch it as a run")};
    if (m_game.hintsTaken() > 0) {
        content.title = tr("Solved with hints.");
        if (!m_isAssignmentTask)
            content.footnote = tr("Open the puzzle again to solve it on your own.");
    } else if (!isBest && m_game.puzzle().par) {
        content.footnote = tr("There is a shorter solution.");
    }
    m_ui->verdictCard->showVerdict(content);
    m_ui->leadButton->setFocus(Qt::OtherFocusReason);
}

void PuzzlePane::startHintSearch()
{
    m_hintSearch.start(
        [puzzle = m_game.puzzle(),
         moves = m_game.moves()](const BackgroundJob::CancelFlag &isCancelled) {
            return practice::findHint(puzzle, moves, isCancelled);
        },
        [this](const practice::PuzzleHint &hint) { showHint(hint); });
    m_onVerdictButtonClicked = [this] { showGameState(); };
    m_ui->verdictCard->showVerdict(
        {VerdictCard::Tone::Note, tr("Searching all moves…"), {}, tr("Stop searching")});
}

void PuzzlePane::showHint(const practice::PuzzleHint &hint)
{
    using Kind = practice::PuzzleHint::Kind;
    VerdictCard::Content content;
    m_onVerdictButtonClicked = [this] { undo(); };
    if (hint.kind == Kind::Move || hint.kind == Kind::NoSolution) {
        m_game.countHint();
        Q_EMIT hintTaken();
    }
    showScore();
    if (hint.kind == Kind::Move) {
        content = {VerdictCard::Tone::Note, hint.move.label, hint.move.sentence,
                   tr("Play this move"),
                   tr("Moves to the goal from here: %1").arg(hint.movesToGoal)};
        m_onVerdictButtonClicked = [this, move = hint.move.move] { play(move); };
    } else if (hint.kind == Kind::NoSolution) {
        content.title = tr("No allowed moves lead from here to the goal.");
    } else {
        content.title = tr("The search has found no way within its memory.");
        content.reason = tr("No solution from here ends by move %1.").arg(hint.movesToGoal);
    }
    if (hint.kind != Kind::Move && !m_game.moves().empty())
        content.buttonText = tr("Undo the last move");
    m_ui->verdictCard->showVerdict(content);
    if (m_ui->hintButton->hasFocus() && !content.buttonText.isEmpty())
        m_ui->verdictCard->button()->setFocus(Qt::OtherFocusReason);
}

void PuzzlePane::copyPuzzleLink()
{
    const auto link = linkTo(LinkedRun{m_game.puzzle().source, {}}, m_linkBaseUrl);
    m_hintSearch.cancel();
    if (!link)
        return m_ui->verdictCard->showVerdict(
            {VerdictCard::Tone::Note, QString::fromStdString(link.error().message)});
    Clipboard::instance().copy(*link, this, [this] {
        m_ui->verdictCard->showVerdict(
            {VerdictCard::Tone::Note, tr("The link to this puzzle is copied.")});
    });
}

} // namespace flotilla
