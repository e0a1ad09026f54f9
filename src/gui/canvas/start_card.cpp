#include "gui/canvas/start_card.h"

#include "gui/commands.h"
#include "gui/widgets/key_button.h"

#include <QLabel>
#include <QVBoxLayout>

namespace flotilla {

StartCard::StartCard(const Commands *commands, QWidget *parent) : QFrame(parent)
{
    setObjectName(QStringLiteral("startCard"));
    auto *title = new QLabel(tr("Watch Raft at work"), this);
    title->setObjectName(QStringLiteral("startTitle"));
    title->setWordWrap(true);
    auto *begin = new KeyButton(tr("Begin"), (*commands)[CommandId::PlayPause], this);
    begin->setObjectName(QStringLiteral("beginButton"));
    auto *learn = new QPushButton(tr("Learn Raft step by step"), this);
    learn->setObjectName(QStringLiteral("beginLessons"));
    learn->setAccessibleName(learn->text());
    learn->setToolTip(tr("Open the first lesson"));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(14, 4, 14, 4);
    column->setSpacing(8);
    column->addWidget(title);
    column->addWidget(begin);
    column->addWidget(learn);
    connect(learn, &QPushButton::clicked, this, &StartCard::lessonRequested);
    hide();
}

} // namespace flotilla
