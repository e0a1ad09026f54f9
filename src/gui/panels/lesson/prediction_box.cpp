#include "gui/panels/lesson/prediction_box.h"

#include "gui/widgets/answer_button.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QStyle>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr int kShortAnswersPerRow = 5;

QLabel *addWrappedLabel(QLayout *to, const char *name)
{
    auto *label = new QLabel(to->parentWidget());
    setUpPlainLabel(label, name);
    to->addWidget(label);
    return label;
}

QScrollArea *scrollAreaAround(QWidget *part)
{
    while (qobject_cast<QScrollArea *>(part) == nullptr)
        part = part->parentWidget();
    return qobject_cast<QScrollArea *>(part);
}

} // namespace

PredictionBox::PredictionBox(QWidget *parent)
    : QFrame(parent), m_scrollArea(scrollAreaAround(parent)), m_answersBelowHint(new QLabel(this)),
      m_answerGrid(new QGridLayout)
{
    setObjectName(QStringLiteral("questionBox"));
    setAccessibleName(tr("Your prediction"));
    setFocusPolicy(Qt::TabFocus);
    auto *column = columnIn(this, {12, 8, 12, 12}, 4);
    addWrappedLabel(column, "questionCaption")->setText(accessibleName());
    m_questionLabel = addWrappedLabel(column, "questionLabel");
    m_answerGrid->setContentsMargins(0, 4, 0, 0);
    m_answerGrid->setSpacing(5);
    column->addLayout(m_answerGrid);
    setUpPlainLabel(m_answersBelowHint, "answersHint");
    m_answersBelowHint->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    m_answersBelowHint->setProperty("quiet", true);
    m_answersBelowHint->setText(tr("The answers follow below."));
    m_answersBelowHint->hide();
    connect(m_scrollArea->verticalScrollBar(), &QScrollBar::valueChanged, this,
            &PredictionBox::updateAnswerMasks);
    connect(m_scrollArea->verticalScrollBar(), &QScrollBar::rangeChanged, this,
            &PredictionBox::updateAnswerMasks);
    connect(m_scrollArea->verticalScrollBar(), &QScrollBar::actionTriggered, this,
            &PredictionBox::extendScrollToAnswers);
}

/// Extends a downward scroll so that all answers come into view at once. This applies while the
/// hint that replaces the answers is in view. Otherwise the mouse wheel would only reveal more of
/// the empty space below the hint. Dragging the scroll bar is not affected.
void PredictionBox::extendScrollToAnswers()
{
    QScrollBar *bar = m_scrollArea->verticalScrollBar();
    const int room = m_scrollArea->viewport()->height();
    const int wanted = bar->sliderPosition();
    if (withholdsAnswers() && !bar->isSliderDown() && wanted > bar->value()
        && y() + m_answersBelowHint->y() < bar->value() + room)
        bar->setSliderPosition(std::max(wanted, y() + height() - room));
}

void PredictionBox::setAllOrNone(bool isOn)
{
    m_hidesClippedAnswers = isOn;
    updateAnswerMasks();
}

bool PredictionBox::withholdsAnswers() const
{
    return !isHidden() && !m_answersBelowHint->isHidden();
}

bool PredictionBox::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Move || type == QEvent::Resize || type == QEvent::Show
        || type == QEvent::LayoutRequest)
        updateAnswerMasks();
    return QFrame::event(event);
}

bool PredictionBox::eventFilter(QObject *answer, QEvent *event)
{
    if (event->type() == QEvent::FocusIn && withholdsAnswers())
        m_scrollArea->ensureWidgetVisible(m_answerButtons.last());
    return QFrame::eventFilter(answer, event);
}

/// Replaces the answer buttons with the hint, or shows them again; see setAllOrNone(). The buttons
/// are masked instead of hidden, so that they keep their space, their tab stops and their text for
/// screen readers.
void PredictionBox::updateAnswerMasks()
{
    const QRect answers = m_answerGrid->geometry();
    const int room = m_scrollArea->viewport()->height();
    const int beyond = y() + answers.bottom() - m_scrollArea->verticalScrollBar()->value() - room;
    constexpr int kPadding = 3; // How many pixels of the last button may be cut off.
    const bool withholds =
        m_hidesClippedAnswers && beyond > kPadding && height() - answers.top() <= room;
    for (QAbstractButton *button : std::as_const(m_answerButtons))
        button->setMask(withholds ? QRegion(-1, -1, 1, 1) : QRegion());
    m_answersBelowHint->setGeometry(answers);
    m_answersBelowHint->setVisible(withholds);
}

void PredictionBox::setQuestion(const QString &question, const QStringList &options,
                                bool areOptionsShort)
{
    if (question == m_questionLabel->text() && options == m_answerTexts)
        return;
    m_questionLabel->setText(question);
    m_answerTexts = options;
    qDeleteAll(m_answerButtons);
    m_answerButtons.clear();
    const int perRow = areOptionsShort ? kShortAnswersPerRow : 1;
    QWidget *before = this;
    for (const QString &option : options) {
        const auto place = static_cast<int>(m_answerButtons.size());
        auto *button = new AnswerButton(option, areOptionsShort, this);
        button->setAccessibleDescription(question);
        connect(button, &QAbstractButton::clicked, this,
                [this, place] { Q_EMIT answered(static_cast<std::size_t>(place)); });
        button->installEventFilter(this);
        m_answerGrid->addWidget(button, place / perRow, place % perRow);
        m_answerButtons.append(button);
        setTabOrder(before, button);
        before = button;
    }
}

QString PredictionBox::screenReaderText() const
{
    return isHidden() ? QString()
                      : spokenTogether(QStringList{m_questionLabel->text()} + m_answerTexts);
}

KeyClaim PredictionBox::claimOf(const QKeyEvent &key, const KeyContext &context) const
{
    const int plain = plainKeyOf(key);
    if (context.focus != this)
        return KeyClaim::Usual;
    const bool turnsPage =
        context.isPresenting && isLeftOrRight(plain) && !context.isAssignedByUser;
    if (isEnterKey(plain) || turnsPage)
        return KeyClaim::Yield;
    return isArrowKey(plain) || (plain == Qt::Key_Space && context.isFocusByKeyboard)
               ? KeyClaim::Take
               : KeyClaim::Usual;
}

void PredictionBox::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key();
    const bool isArrow = key >= Qt::Key_Left && key <= Qt::Key_Down;
    if (hasFocus()
        && (isArrow || key == Qt::Key_Space || key == Qt::Key_Return || key == Qt::Key_Enter))
        focusNextAnswer();
    else
        QFrame::keyPressEvent(event);
}

void PredictionBox::setChosenOption(std::optional<std::size_t> option, bool mayChange)
{
    std::size_t place = 0;
    for (QAbstractButton *button : std::as_const(m_answerButtons)) {
        button->setChecked(option == place++);
        button->setEnabled(mayChange);
    }
}

void PredictionBox::focusNextAnswer()
{
    if (m_answerButtons.isEmpty())
        return;
    const qsizetype now =
        m_answerButtons.indexOf(qobject_cast<QAbstractButton *>(window()->focusWidget()));
    QAbstractButton *next = m_answerButtons[(now + 1) % m_answerButtons.size()];
    next->setFocus(Qt::TabFocusReason);
    m_scrollArea->ensureWidgetVisible(next);
}

PredictionVerdict::PredictionVerdict(QWidget *parent) : QFrame(parent)
{
    setObjectName(QStringLiteral("predictionVerdict"));
    auto *column = columnIn(this, {12, 8, 12, 8}, 3);
    m_questionLabel = addWrappedLabel(column, "predictionAsked");
    m_questionLabel->hide();
    m_verdictLabel = addWrappedLabel(column, "predictionCaption");
    m_reasonLabel = addWrappedLabel(column, "predictionReason");
    makeTabStop(m_verdictLabel);
}

QWidget *PredictionVerdict::tabStopWidget() const
{
    return m_verdictLabel;
}

QString PredictionVerdict::screenReaderText() const
{
    return isHidden() ? QString() : m_verdictLabel->accessibleName();
}

void PredictionVerdict::setQuestion(const QString &question)
{
    m_questionLabel->setText(question);
    m_questionLabel->setVisible(!question.isEmpty());
}

void PredictionVerdict::showResult(Tone tone, const QString &caption, const QString &reason)
{
    if (!isHidden() && caption == m_verdictLabel->text() && reason == m_reasonLabel->text())
        return;
    m_verdictLabel->setText(caption);
    m_reasonLabel->setText(reason);
    m_reasonLabel->setVisible(!reason.isEmpty());
    for (QWidget *part : {static_cast<QWidget *>(this), static_cast<QWidget *>(m_verdictLabel)}) {
        part->setProperty("tone", tone == Tone::Right   ? QStringLiteral("right")
                                  : tone == Tone::Wrong ? QStringLiteral("wrong")
                                                        : QString());
        style()->polish(part);
    }
    show();
    m_verdictLabel->setAccessibleName(spokenTogether({m_questionLabel->text(), caption, reason}));
}

} // namespace flotilla
