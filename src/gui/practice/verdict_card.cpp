#include "gui/practice/verdict_card.h"

#include "gui/widgets/speech.h"
#include "ui_verdict_card.h"

#include <QScrollArea>
#include <QScrollBar>
#include <QStyle>
#include <QTimer>

#include <algorithm>

namespace flotilla {

VerdictCard::VerdictCard(QWidget *parent)
    : QFrame(parent), m_ui(std::make_unique<Ui::VerdictCard>())
{
    m_ui->setupUi(this);
    makeTabStop(m_ui->verdictTitle);
    connect(m_ui->watchButton, &QPushButton::clicked, this, &VerdictCard::buttonClicked);
    hide();
}

VerdictCard::~VerdictCard() = default;

QWidget *VerdictCard::button() const
{
    return m_ui->watchButton;
}

QWidget *VerdictCard::titleLabel() const
{
    return m_ui->verdictTitle;
}

void VerdictCard::showVerdict(const Content &content)
{
    const QString tone = content.tone == Tone::Right   ? QStringLiteral("right")
                         : content.tone == Tone::Wrong ? QStringLiteral("wrong")
                                                       : QStringLiteral("note");
    for (QWidget *toned : std::initializer_list<QWidget *>{this, m_ui->verdictTitle}) {
        toned->setProperty("tone", tone);
        style()->unpolish(toned);
        style()->polish(toned);
    }
    m_ui->verdictTitle->setText(content.title);
    m_ui->verdictReason->setText(content.reason);
    m_ui->verdictReason->setVisible(!content.reason.isEmpty());
    m_ui->watchButton->setText(QString(content.buttonText).replace(u'&', QStringLiteral("&&")));
    m_ui->watchButton->setVisible(!content.buttonText.isEmpty());
    m_ui->verdictNudge->setText(content.footnote);
    m_ui->verdictNudge->setVisible(!content.footnote.isEmpty());
    show();
    m_ui->verdictTitle->setAccessibleName(
        spokenTogether({content.title, content.reason, content.footnote}));
    announce(this, m_ui->verdictTitle->accessibleName());
    // Wait before scrolling, because the parent layouts need a few passes of the event loop to make
    // room for the card.
    constexpr int kLayoutMillis = 40;
    QTimer::singleShot(kLayoutMillis, this, &VerdictCard::scrollIntoView);
}

/// Scrolls the enclosing QScrollArea so that the card is visible. If the card is taller than the
/// viewport, its title stays visible.
void VerdictCard::scrollIntoView()
{
    for (QWidget *above = parentWidget(); above != nullptr && isVisible();
         above = above->parentWidget()) {
        if (const auto *area = qobject_cast<QScrollArea *>(above)) {
            QScrollBar *bar = area->verticalScrollBar();
            const int top = mapTo(area->widget(), QPoint()).y();
            const int lowest = top + height() + 5 - area->viewport()->height();
            bar->setValue(std::min(std::max(bar->value(), lowest), top - 6));
            return;
        }
    }
}

} // namespace flotilla
