#include "gui/exercise/practice_room.h"

#include "gui/exercise/exercise.h"
#include "gui/input/key_bindings.h"
#include "gui/input/key_texts.h"
#include "ui_practice_room.h"

#include <QKeyEvent>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

// Widths in em, that is, in multiples of the font's pixel size.
constexpr int kExerciseLeastWidthEm = 23;
constexpr int kExerciseMostWidthEm = 31;
constexpr int kExerciseAloneWidthEm = 46;
/// In a portrait window narrower than this, the exercise panel is placed below the stage.
constexpr int kSideBySideLeastWidthEm = 66;

/// The exercise panel's share of the height when it is below the stage.
constexpr int kExerciseHeightPercent = 42;

bool isUndoKey(const QKeyEvent &key)
{
    return KeyBindings().of(CommandId::UndoAct).contains(QKeySequence(key.keyCombination()));
}

/// True if `key` is reserved for the exercise, and so must not trigger a shortcut of the main
/// window. This applies to the undo shortcut. It also applies to keys pressed without Ctrl, Alt or
/// Meta, except for the function keys.
bool isKeyOfExercise(const QKeyEvent &key)
{
    const bool isFunctionKey = key.key() >= Qt::Key_F1 && key.key() <= Qt::Key_F35;
    const bool isPlain =
        (key.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) == 0;
    return (isPlain && !isFunctionKey) || isUndoKey(key);
}
} // namespace

PracticeRoom::PracticeRoom(QWidget *parent)
    : QWidget(parent), m_ui(std::make_unique<Ui::PracticeRoom>())
{
    m_ui->setupUi(this);
    canvas()->setAccessibleDescription(withKeys(canvas()->accessibleDescription()));
    // Ignore the size hints of the contents, so that this widget cannot enlarge the main window.
    layout()->setSizeConstraint(QLayout::SetNoConstraint);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    canvas()->setSelection(new Selection(this));
    canvas()->setForLogs();
    canvas()->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_ui->exerciseFrame->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    connect(m_ui->homeButton, &QPushButton::clicked, this, &PracticeRoom::goBack);
    connect(canvas(), &ClusterCanvas::activated, this,
            [this](const Hit &what) { m_exercise->handleStageClick(what); });
}

PracticeRoom::~PracticeRoom() = default;

ClusterCanvas *PracticeRoom::canvas() const
{
    return m_ui->practiceCanvas;
}

void PracticeRoom::startExercise(std::unique_ptr<Exercise> exercise)
{
    discardExercise();
    m_exercise = std::exchange(m_suspendedExercise, nullptr);
    discardExercise();
    // Reset the CanvasTask, because it may hold a callback into the old exercise.
    canvas()->setTask({});
    canvas()->setLogsShown(true);
    canvas()->chooseNothing();
    canvas()->zoomToFit();
    installExercise(std::move(exercise));
}

void PracticeRoom::startOnTopOfCurrent(std::unique_ptr<Exercise> exercise)
{
    m_suspendedExercise = m_exercise;
    m_suspendedExercise->endAnimation();
    m_suspendedExercise->hide();
    m_suspendedBreadcrumb = m_ui->trailLabel->text();
    m_ui->homeButton->setText(QStringLiteral("‹ ") + m_suspendedExercise->backButtonText());
    m_ui->homeButton->setToolTip({});
    installExercise(std::move(exercise));
}

void PracticeRoom::goBack()
{
    if (m_suspendedExercise == nullptr)
        return Q_EMIT exerciseListRequested();
    discardExercise();
    m_exercise = std::exchange(m_suspendedExercise, nullptr);
    m_ui->trailLabel->setText(m_suspendedBreadcrumb);
    setBackLeadsToAssignment(false);
    showExercise();
    setFocus(Qt::OtherFocusReason);
}

/// Removes the current exercise from the room. The exercise is deleted later, because one of its
/// own functions may still be on the call stack.
void PracticeRoom::discardExercise()
{
    if (m_exercise == nullptr)
        return;
    m_exercise->endAnimation();
    m_exercise->blockSignals(true);
    if (QWidget *stage = m_exercise->ownStageWidget())
        stage->setParent(nullptr);
    m_exercise->setParent(nullptr);
    m_exercise->deleteLater();
}

void PracticeRoom::installExercise(std::unique_ptr<Exercise> exercise)
{
    m_exercise = exercise.release();
    m_ui->exerciseColumn->addWidget(m_exercise);
    connect(m_exercise, &Exercise::breadcrumbChanged, m_ui->trailLabel, &QLabel::setText);
    connect(m_exercise, &Exercise::watchRequested, this, &PracticeRoom::watchRequested);
    if (QWidget *stage = m_exercise->ownStageWidget())
        m_ui->roomBody->insertWidget(0, stage);
    showExercise();
    m_exercise->begin();
}

void PracticeRoom::showExercise()
{
    canvas()->setVisible(m_exercise->usesSharedCanvas());
    setFocusProxy(m_exercise->usesSharedCanvas() ? static_cast<QWidget *>(canvas()) : m_exercise);
    m_exercise->setTheme(m_theme);
    updateLayout();
    m_exercise->show();
}

void PracticeRoom::setBackLeadsToAssignment(bool isInAssignment)
{
    m_ui->homeButton->setText(isInAssignment ? tr("‹ Assignment") : tr("‹ All practice"));
    m_ui->homeButton->setToolTip(isInAssignment
                                     ? tr("Return to the tasks of the assignment")
                                     : tr("Return to the list of lessons, questions and puzzles"));
}

void PracticeRoom::setTheme(const Theme &theme)
{
    m_theme = theme;
    canvas()->setTheme(theme);
    if (m_exercise != nullptr)
        m_exercise->setTheme(theme);
    updateLayout();
}

void PracticeRoom::updateLayout()
{
    const int em = fontInfo().pixelSize();
    const bool isBelow = width() < height() && width() < em * kSideBySideLeastWidthEm;
    const int beside = std::min(
        std::clamp(width() * 3 / 10, em * kExerciseLeastWidthEm, em * kExerciseMostWidthEm),
        width() / 2);
    const bool hasOwnStage = m_exercise != nullptr && m_exercise->ownStageWidget() != nullptr;
    const int margin = canvas()->isHidden() && !hasOwnStage
                           ? std::max(0, width() - em * kExerciseAloneWidthEm) / 2
                           : 0;
    m_ui->exerciseColumn->setContentsMargins(margin, 0, margin, 0);
    m_ui->roomBody->setDirection(isBelow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    m_ui->roomBody->setStretch(0, isBelow ? 100 - kExerciseHeightPercent : width() - beside);
    m_ui->roomBody->setStretch(m_ui->roomBody->count() - 1,
                               isBelow ? kExerciseHeightPercent : beside);
}

KeyClaim PracticeRoom::claimOf(const QKeyEvent &key, const KeyContext & /*context*/) const
{
    // A presentation would use these keys to step the run, which the room hides.
    return isLeftOrRight(plainKeyOf(key)) ? KeyClaim::Take : KeyClaim::Usual;
}

bool PracticeRoom::event(QEvent *event)
{
    if (event->type() == QEvent::Resize)
        updateLayout();
    if (event->type() == QEvent::ShortcutOverride
        && isKeyOfExercise(*static_cast<QKeyEvent *>(event))) {
        event->accept();
        return true;
    }
    return QWidget::event(event);
}

void PracticeRoom::keyPressEvent(QKeyEvent *event)
{
    auto *button = qobject_cast<QAbstractButton *>(focusWidget());
    const int key = event->key();
    if (isUndoKey(*event))
        m_exercise->undo();
    else if (key >= Qt::Key_1 && key <= Qt::Key_9)
        m_exercise->handleDigitKey(key - Qt::Key_0);
    else if ((key == Qt::Key_Return || key == Qt::Key_Enter) && button != nullptr)
        button->click();
    else
        QWidget::keyPressEvent(event);
}

} // namespace flotilla
