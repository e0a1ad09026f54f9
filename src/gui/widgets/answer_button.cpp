#include "gui/widgets/answer_button.h"

#include "gui/widgets/reader_name.h"
#include "gui/widgets/set_up.h"

#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLabel>

namespace flotilla {

AnswerButton::AnswerButton(const QString &words, bool isShort, QWidget *parent)
    : QPushButton(parent), m_label(new QLabel(this))
{
    setObjectName(QStringLiteral("answerButton"));
    setCheckable(true);
    // A click must not take the keyboard focus, for example from the drawing of the cluster.
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    setUpPlainLabel(m_label, "answerLabel");
    setWords(words);
    m_label->setAlignment(isShort ? Qt::AlignCenter : Qt::AlignLeading | Qt::AlignVCenter);
    m_label->setAttribute(Qt::WA_TransparentForMouseEvents);
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins(isShort ? 2 : 10, 6, isShort ? 2 : 10, 6);
    row->addWidget(m_label);
}

void AnswerButton::setWords(const QString &words)
{
    setReaderName(this, words);
    m_label->setText(words);
}

QSize AnswerButton::sizeHint() const
{
    return layout()->sizeHint();
}

QSize AnswerButton::minimumSizeHint() const
{
    return layout()->minimumSize();
}

void AnswerButton::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QPushButton::keyPressEvent(event);
}

} // namespace flotilla
