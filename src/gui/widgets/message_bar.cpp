#include "gui/widgets/message_bar.h"

#include "gui/widgets/speech.h"

#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QStyle>
#include <QTextBoundaryFinder>
#include <QToolButton>

#include <utility>

namespace flotilla {

namespace {

constexpr int kNoticeMillis = 4000;
constexpr int kMillisPerCharacter = 60;
constexpr QChar kZeroWidthSpace(0x200b);

QString withBreaksBetweenCharacters(const QString &word)
{
    QTextBoundaryFinder characters(QTextBoundaryFinder::Grapheme, word);
    QStringList parts;
    for (qsizetype done = 0; characters.toNextBoundary() > 0; done = characters.position())
        parts << word.sliced(done, characters.position() - done);
    return parts.join(kZeroWidthSpace);
}

/// Returns `text` with zero-width spaces in each long word, such as a path. A QLabel wraps only
/// between words, and would otherwise be wider than its place. A word breaks after its separators,
/// and a part that is still too long breaks anywhere.
QString withBreakableWords(const QString &text)
{
    constexpr qsizetype kLongWord = 20;
    static const QRegularExpression afterSeparator(QStringLiteral(R"((?<=[/\\_ ])|(?=\.\pL))"));
    QTextBoundaryFinder words(QTextBoundaryFinder::Line, text);
    QString result;
    for (qsizetype done = 0; words.toNextBoundary() > 0; done = words.position()) {
        const QString word = text.sliced(done, words.position() - done);
        QStringList parts = word.size() < kLongWord
                                ? QStringList{word}
                                : word.split(afterSeparator, Qt::SkipEmptyParts);
        for (QString &part : parts)
            if (part.size() >= kLongWord)
                part = withBreaksBetweenCharacters(part);
        result += parts.join(kZeroWidthSpace);
    }
    return result;
}

} // namespace

MessageBar::MessageBar(QWidget *parent)
    : QFrame(parent), m_text(new QLabel(this)), m_button(new QPushButton(this)),
      m_buttons(new QHBoxLayout)
{
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    makeTabStop(m_text);
    auto *dismiss = new QToolButton(this);
    dismiss->setText(QStringLiteral("✕"));
    dismiss->setObjectName(QStringLiteral("closeButton"));
    dismiss->setToolTip(tr("Dismiss"));
    dismiss->setAccessibleName(tr("Dismiss this message"));
    auto *grid = new QGridLayout(this);
    grid->setContentsMargins(12, 6, 6, 8);
    grid->setColumnStretch(0, 1);
    grid->addWidget(m_text, 0, 0);
    grid->addWidget(dismiss, 0, 1, Qt::AlignTop);
    grid->addLayout(m_buttons, 1, 0, 1, 2, Qt::AlignLeft);
    m_buttons->addWidget(m_button);
    connect(m_button, &QPushButton::clicked, this, &MessageBar::act);
    connect(dismiss, &QToolButton::clicked, this, &QWidget::hide);
    // A path that is copied from the notice must not contain the invisible spaces.
    QClipboard *clipboard = QGuiApplication::clipboard();
    connect(clipboard, &QClipboard::changed, this, [this, clipboard](QClipboard::Mode mode) {
        if (!m_text->selectedText().contains(kZeroWidthSpace))
            return;
        if (QString copied = clipboard->text(mode);
            copied.contains(kZeroWidthSpace) && m_text->text().contains(copied))
            clipboard->setText(copied.remove(kZeroWidthSpace), mode);
    });
    connect(&m_reading, &QTimer::timeout, this, [this] {
        if (underMouse() || isAncestorOf(window()->focusWidget()))
            return;
        m_reading.stop();
        hide();
    });
    hide();
}

void MessageBar::tell(Tone tone, const QString &text, const QString &actionText,
                      std::function<void()> action)
{
    if (isHidden() || text != m_plainText)
        announce(this, spokenTogether({text, actionText}));
    m_tone = tone;
    m_isOver = {};
    setProperty("problem", tone == Tone::Problem);
    style()->unpolish(this);
    style()->polish(this);
    reword(text);
    m_button->setText(actionText);
    m_button->setVisible(!actionText.isEmpty());
    m_action = std::move(action);
    offerAlso(nullptr);
    if (tone == Tone::Problem || m_action)
        m_reading.stop();
    else
        fade();
    show();
}

void MessageBar::fade()
{
    m_reading.start(kNoticeMillis + kMillisPerCharacter * static_cast<int>(text().size()));
}

void MessageBar::offerAlso(QAction *command, const QString &briefText)
{
    m_briefText = briefText;
    if (command && !m_second) {
        m_second = new QToolButton(this);
        m_second->setFocusPolicy(Qt::TabFocus);
        m_second->setMinimumWidth(1); // it must not widen the bar
        m_buttons->addWidget(m_second);
        setTabOrder(m_button, m_second);
    }
    if (std::exchange(m_command, command) != command && command)
        m_second->setDefaultAction(command);
    if (!m_second)
        return;
    if (!command)
        return m_second->hide();
    const QFontMetrics metrics = m_second->fontMetrics();
    const int padding = m_second->sizeHint().width() - metrics.horizontalAdvance(m_second->text());
    const int room = rect().marginsRemoved(layout()->contentsMargins()).width()
                     - m_button->sizeHint().width() - m_buttons->spacing() - padding;
    const bool isBrief =
        !briefText.isEmpty() && metrics.horizontalAdvance(command->iconText()) > room;
    m_second->setText(isBrief ? briefText : command->iconText());
    m_second->setVisible(metrics.horizontalAdvance(m_second->text()) <= room);
}

void MessageBar::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    offerAlso(m_command, m_briefText);
}

void MessageBar::reword(const QString &text)
{
    m_plainText = text;
    m_text->setText(withBreakableWords(text));
    m_text->setAccessibleName(text);
}

void MessageBar::endWhen(std::function<bool()> isOver)
{
    m_reading.stop();
    m_isOver = std::move(isOver);
}

void MessageBar::check()
{
    if (m_isOver && m_isOver()) {
        m_isOver = {};
        hide();
    }
}

void MessageBar::withdrawOffer()
{
    if (m_tone == Tone::Offer)
        hide();
}

QString MessageBar::text() const
{
    return m_plainText;
}

void MessageBar::act()
{
    hide();
    if (const auto action = std::exchange(m_action, {}))
        action();
}

} // namespace flotilla
