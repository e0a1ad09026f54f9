#include "gui/panels/prediction_box.h"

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
    : QFrame(parent), m_page(scrollAreaAround(parent)), m_hint(new QLabel(this)),
      m_grid(new QGridLayout)
{
    setObjectName(QStringLiteral("questionBox"));
    setAccessibleName(tr("Your prediction"));
    setFocusPolicy(Qt::TabFocus);
    auto *column = columnIn(this, {12, 8, 12, 12}, 4);
    addWrappedLabel(column, "questionCaption")->setText(accessibleName());
    m_question = addWrappedLabel(column, "questionLabel");
    m_grid->setContentsMargins(0, 4, 0, 0);
    m_grid->setSpacing(5);
    column->addLayout(m_grid);
    setUpPlainLabel(m_hint, "answersHint");
    m_hint->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    m_hint->setProperty("quiet", true);
    m_hint->setText(tr("The answers follow below."));
    m_hint->hide();
    connect(m_page->verticalScrollBar(), &QScrollBar::valueChanged, this,
            &PredictionBox::fitAnswers);
    connect(m_page->verticalScrollBar(), &QScrollBar::rangeChanged, this,
            &PredictionBox::fitAnswers);
    connect(m_page->verticalScrollBar(), &QScrollBar::actionTriggered, this,
            &PredictionBox::scrollOnToAnswers);
}

/// A wheel would otherwise reveal only more of the empty room below the hint.
void PredictionBox::scrollOnToAnswers()
{
    QScrollBar *bar = m_page->verticalScrollBar();
    const int room = m_page->viewport()->height();
    const int wanted = bar->sliderPosition();
    if (withholdsAnswers() && !bar->isSliderDown() && wanted > bar->value()
        && y() + m_hint->y() < bar->value() + room)
        bar->setSliderPosition(std::max(wanted, y() + height() - room));
}

void PredictionBox::setAllOrNone(bool isOn)
{
    m_isAllOrNone = isOn;
    fitAnswers();
}

bool PredictionBox::withholdsAnswers() const
{
    return !isHidden() && !m_hint->isHidden();
}

bool PredictionBox::event(QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::Move || type == QEvent::Resize || type == QEvent::Show
        || type == QEvent::LayoutRequest)
        fitAnswers();
    return QFrame::event(event);
}

bool PredictionBox::eventFilter(QObject *answer, QEvent *event)
{
    if (event->type() == QEvent::FocusIn && withholdsAnswers())
        m_page->ensureWidgetVisible(m_buttons.last());
    return QFrame::eventFilter(answer, event);
}

/// A masked answer keeps its room, its tab stop and its words for a screen reader.
void PredictionBox::fitAnswers()
{
    const QRect answers = m_grid->geometry();
    const int room = m_page->viewport()->height();
    const int beyond = y() + answers.bottom() - m_page->verticalScrollBar()->value() - room;
    constexpr int kPadding = 3; // of a button
    const bool withholds = m_isAllOrNone && beyond > kPadding && height() - answers.top() <= room;
    for (QAbstractButton *button : std::as_const(m_buttons))
        button->setMask(withholds ? QRegion(-1, -1, 1, 1) : QRegion());
    m_hint->setGeometry(answers);
    m_hint->setVisible(withholds);
}

void PredictionBox::ask(const QString &question, const QStringList &options, bool areShort)
{
    if (question == m_question->text() && options == m_options)
        return;
    m_question->setText(question);
    m_options = options;
    qDeleteAll(m_buttons);
    m_buttons.clear();
    const int perRow = areShort ? kShortAnswersPerRow : 1;
    QWidget *before = this;
    for (const QString &option : options) {
        const auto place = static_cast<int>(m_buttons.size());
        auto *button = new AnswerButton(option, areShort, this);
        button->setAccessibleDescription(question);
        connect(button, &QAbstractButton::clicked, this,
                [this, place] { Q_EMIT answered(static_cast<std::size_t>(place)); });
        button->installEventFilter(this);
        m_grid->addWidget(button, place / perRow, place % perRow);
        m_buttons.append(button);
        setTabOrder(before, button);
        before = button;
    }
}

QString PredictionBox::words() const
{
    return isHidden() ? QString() : spokenTogether(QStringList{m_question->text()} + m_options);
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

void PredictionBox::showAnswer(std::optional<std::size_t> option, bool mayChange)
{
    std::size_t place = 0;
    for (QAbstractButton *button : std::as_const(m_buttons)) {
        button->setChecked(option == place++);
        button->setEnabled(mayChange);
    }
}

void PredictionBox::focusNextAnswer()
{
    if (m_buttons.isEmpty())
        return;
    const qsizetype now =
        m_buttons.indexOf(qobject_cast<QAbstractButton *>(window()->focusWidget()));
    QAbstractButton *next = m_buttons[(now + 1) % m_buttons.size()];
    next->setFocus(Qt::TabFocusReason);
    m_page->ensureWidgetVisible(next);
}

PredictionVerdict::PredictionVerdict(QWidget *parent) : QFrame(parent)
{
    setObjectName(QStringLiteral("predictionVerdict"));
    auto *column = columnIn(this, {12, 8, 12, 8}, 3);
    m_asked = addWrappedLabel(column, "predictionAsked");
    m_asked->hide();
    m_caption = addWrappedLabel(column, "predictionCaption");
    m_reason = addWrappedLabel(column, "predictionReason");
    makeTabStop(m_caption);
}

QWidget *PredictionVerdict::label() const
{
    return m_caption;
}

QString PredictionVerdict::words() const
{
    return isHidden() ? QString() : m_caption->accessibleName();
}

void PredictionVerdict::setQuestion(const QString &question)
{
    m_asked->setText(question);
    m_asked->setVisible(!question.isEmpty());
}

void PredictionVerdict::tell(Tone tone, const QString &caption, const QString &reason)
{
    if (!isHidden() && caption == m_caption->text() && reason == m_reason->text())
        return;
    m_caption->setText(caption);
    m_reason->setText(reason);
    m_reason->setVisible(!reason.isEmpty());
    for (QWidget *part : {static_cast<QWidget *>(this), static_cast<QWidget *>(m_caption)}) {
        part->setProperty("tone", tone == Tone::Right   ? QStringLiteral("right")
                                  : tone == Tone::Wrong ? QStringLiteral("wrong")
                                                        : QString());
        style()->polish(part);
    }
    show();
    m_caption->setAccessibleName(spokenTogether({m_asked->text(), caption, reason}));
}

} // namespace flotilla
