#include "gui/time/transport_bar.h"

#include "gui/widgets/glyphs.h"
#include "gui/words.h"
#include "ui_transport_bar.h"

#include <QAction>
#include <QFontDatabase>
#include <QInputDialog>
#include <QKeyEvent>
#include <QSignalBlocker>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// What an entry of the chooser stands for: a client, and the server that it is to ask, or 0xff.
constexpr int kClientRole = Qt::UserRole;
constexpr int kServerRole = Qt::UserRole + 1;
/// The clock has room for it from the beginning, so that nothing moves as time grows.
constexpr Instant kLatestUsual{999'999'999};

} // namespace

TransportBar::TransportBar(QWidget *parent)
    : QWidget(parent), m_ui(std::make_unique<Ui::TransportBar>())
{
    m_ui->setupUi(this);
    m_ui->clockLabel->setText(clockText({}));
    showSpeed(m_ui->speedSlider->speed(), m_ui->speedSlider->speed());
    connect(m_ui->speedSlider, &SpeedSlider::speedChosen, this,
            [this](double speed) { showSpeed(speed, speed); });
    connect(m_ui->speedSlider, &SpeedSlider::speedChosen, this, &TransportBar::speedChosen);
    connect(m_ui->submitEdit, &QLineEdit::returnPressed, this, &TransportBar::submit);
    connect(m_ui->submitButton, &QToolButton::clicked, this, &TransportBar::submit);
    m_ui->submitEdit->installEventFilter(this);
    for (QWidget *part : givingWay())
        part->hide(); // until there is room, or the window would be made for them
}

TransportBar::~TransportBar() = default;

bool TransportBar::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::KeyPress
        && static_cast<QKeyEvent *>(event)->key() == Qt::Key_Escape) {
        Q_EMIT left();
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

void TransportBar::setActions(QAction *playPause, QAction *step, QAction *follow,
                              QAction *partition)
{
    m_ui->partitionButton->setDefaultAction(partition);
    m_ui->playButton->setDefaultAction(playPause);
    m_ui->stepButton->setDefaultAction(step);
    // The action's words are too many for a button.
    const auto showFollowing = [this, follow] {
        const QSignalBlocker quiet(m_ui->followBox);
        m_ui->followBox->setChecked(follow->isChecked());
        m_ui->followBox->setEnabled(follow->isEnabled());
        m_ui->followBox->setToolTip(follow->toolTip());
    };
    connect(follow, &QAction::changed, this, showFollowing);
    connect(m_ui->followBox, &QCheckBox::clicked, follow, &QAction::trigger);
    showFollowing();
}

void TransportBar::fitButtons(const QStringList &playWords)
{
    for (QToolButton *button : {m_ui->playButton, m_ui->stepButton})
        button->setIconSize(glyphSize(*button));
    QAction *action = m_ui->playButton->defaultAction();
    const QString now = action->text();
    m_ui->playButton->ensurePolished();
    m_ui->playButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    int widest = 0;
    for (const QString &word : playWords) {
        action->setText(word);
        widest = std::max(widest, m_ui->playButton->sizeHint().width());
    }
    action->setText(now);
    m_playWidth = widest;
    showPlayWord(true);
    arrangeSoon();
}

void TransportBar::showClock(const Snapshot &snapshot)
{
    if (!snapshot.view)
        return;
    QLabel *clock = m_ui->clockLabel;
    const QString text = clockText(snapshot.view->now);
    clock->setText(text);
    const QFontMetrics metrics = clock->fontMetrics();
    const int widest = std::max(metrics.horizontalAdvance(text),
                                metrics.horizontalAdvance(clockText(kLatestUsual)));
    const QSize wanted(widest + metrics.horizontalAdvance(u'0'), metrics.height());
    // A fixed size: otherwise each new text would lay out the whole window again.
    if (wanted.width() > m_clockWidth || wanted.height() != clock->minimumHeight()) {
        m_clockWidth = wanted.width();
        clock->setFixedSize(wanted);
        arrangeSoon();
    }
}

void TransportBar::show(const Snapshot &snapshot)
{
    if (!snapshot.view)
        return;
    m_ui->stepButton->setAccessibleDescription(snapshot.nextEvent.isEmpty()
                                                   ? tr("No event is scheduled")
                                                   : tr("Next: %1").arg(snapshot.nextEvent));
    m_ui->clockCaption->setText(snapshot.can.repeats ? tr("virtual time") : tr("time"));
    m_ui->speedSlider->setEnabled(snapshot.can.clock != Capabilities::Clock::Wall);
    m_ui->speedSlider->setSpeed(snapshot.speed);
    showSpeed(snapshot.speed, snapshot.effectiveSpeed);
    showClients(*snapshot.view);
    showOutcome(*snapshot.view);
}

void TransportBar::nudgeSpeed(int notches)
{
    m_ui->speedSlider->setValue(m_ui->speedSlider->value() + notches);
}

void TransportBar::focusSubmit(std::optional<NodeId> server)
{
    const int place = server ? m_ui->viaBox->findData(int{server->value}, kServerRole) : 0;
    if (place >= 0)
        m_ui->viaBox->setCurrentIndex(place);
    if (m_ui->submitEdit->isVisible())
        m_ui->submitEdit->setFocus(Qt::ShortcutFocusReason);
    else
        askForCommand();
}

void TransportBar::askForCommand()
{
    auto *dialog = new QInputDialog(this);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Submit a command"));
    dialog->setLabelText(m_ui->submitEdit->placeholderText());
    connect(dialog, &QInputDialog::textValueSelected, this, [this](const QString &text) {
        m_ui->submitEdit->setText(text);
        submit();
    });
    dialog->open();
}

/// Where room is short, the first first: Enter sends, and the client that was chosen asks. On a phone, play, step
/// and the clock are left; the menus have the rest.
std::array<QWidget *, 9> TransportBar::givingWay() const
{
    return {m_ui->submitButton, m_ui->speedCaption, m_ui->partitionButton,
            m_ui->viaBox,       m_ui->submitEdit,   m_ui->outcomeLabel,
            m_ui->followBox,    m_ui->speedLabel,   m_ui->speedSlider};
}

void TransportBar::resizeEvent(QResizeEvent *)
{
    arrange();
}

/// When all parts have their new type and size.
void TransportBar::arrangeSoon()
{
    QMetaObject::invokeMethod(this, &TransportBar::arrange, Qt::QueuedConnection);
}

/// Returns the width that the visible parts need, in pixels.
int TransportBar::neededWidth()
{
    // A nested layout keeps its cached size when one of its widgets is hidden.
    for (QLayout *nested : layout()->findChildren<QLayout *>())
        nested->invalidate();
    layout()->invalidate();
    return layout()->totalMinimumSize().width();
}

void TransportBar::showPlayWord(bool isShown)
{
    m_ui->playButton->setToolButtonStyle(isShown ? Qt::ToolButtonTextBesideIcon
                                                 : Qt::ToolButtonIconOnly);
    m_ui->playButton->setMinimumWidth(isShown ? m_playWidth : 0);
}

/// Limits the clock to this many pixels. Its last digits are elided if they don't fit.
void TransportBar::limitClock(int width)
{
    if (m_clockWidth > 0)
        m_ui->clockLabel->setFixedWidth(std::min(m_clockWidth, width));
}

/// Shows the parts that there is room for, and sets how narrow the bar can get. That width depends on
/// the size of the type, but hardly on the font.
void TransportBar::arrange()
{
    // Each change lays out the toolbar again, and a toolbar that is too narrow resizes the bar with it.
    if (std::exchange(m_isArranging, true))
        return;
    const int em = fontInfo().pixelSize();
    m_ui->viaBox->setMinimumWidth(em * 6); // its list tells the whole
    m_ui->submitEdit->setMinimumWidth(em * 5);
    m_ui->stepButton->setToolButtonStyle(Qt::ToolButtonIconOnly);
    for (QWidget *part : givingWay())
        part->hide();
    const int shortestClock = em * 8;
    showPlayWord(false);
    limitClock(shortestClock);
    setMinimumWidth(neededWidth());
    showPlayWord(true);
    limitClock(m_clockWidth);
    m_ui->stepButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    for (QWidget *part : givingWay())
        part->show();
    for (QWidget *part : givingWay()) {
        if (neededWidth() <= width())
            break;
        part->hide();
        m_ui->stepButton->setToolButtonStyle(Qt::ToolButtonIconOnly); // with the first of them
    }
    if (neededWidth() > width()) {
        showPlayWord(false);
        limitClock(std::max(shortestClock, m_clockWidth + width() - neededWidth()));
    }
    m_isArranging = false;
}

void TransportBar::submit()
{
    const QString text = m_ui->submitEdit->text();
    if (text.isEmpty() || m_ui->viaBox->count() == 0)
        return;
    const int server = m_ui->viaBox->currentData(kServerRole).toInt();
    const NodeId client{static_cast<std::uint8_t>(m_ui->viaBox->currentData(kClientRole).toInt())};
    std::optional<NodeId> at;
    if (server >= 0)
        at = NodeId{static_cast<std::uint8_t>(server)};
    m_ui->submitEdit->clear();
    m_asked = true;
    m_ui->outcomeLabel->setText(tr("sent to the client"));
    Q_EMIT submitted(client, text, at);
}

void TransportBar::showSpeed(double chosen, double effective)
{
    m_ui->speedLabel->setText(speedWords(effective));
    m_ui->speedLabel->setToolTip(effective > chosen
                                     ? tr("Idle time passes faster: %1 instead of %2")
                                           .arg(speedWords(effective), speedWords(chosen))
                                     : QString());
}

/// Each client by itself; the first one also with every server that it can be made to ask.
void TransportBar::showClients(const ClusterView &view)
{
    QStringList words;
    for (const ClientView &client : view.clients)
        words << tr("via %1").arg(QString::fromStdString(client.name));
    if (!view.clients.empty()) {
        for (const ServerView &server : view.servers)
            words << tr("via %1 → %2")
                         .arg(QString::fromStdString(view.clients.front().name),
                              QString::fromStdString(server.name));
    }
    if (words == m_chooserWords && m_ui->submitEdit->isEnabled() != words.isEmpty())
        return;
    m_chooserWords = words;
    forgetOutcome();
    m_ui->viaBox->clear();
    const bool possible = !words.isEmpty();
    m_ui->submitEdit->setEnabled(possible);
    m_ui->viaBox->setEnabled(possible);
    m_ui->submitButton->setEnabled(possible);
    m_ui->submitEdit->setPlaceholderText(possible ? tr("Type a command, such as x=1")
                                                  : tr("no client in this run"));
    for (std::size_t i = 0; i < static_cast<std::size_t>(words.size()); ++i) {
        const bool itsChoice = i < view.clients.size();
        const NodeId client = itsChoice ? view.clients[i].id : view.clients.front().id;
        const int place = static_cast<int>(i);
        m_ui->viaBox->addItem(words[place]);
        m_ui->viaBox->setItemData(place, client.value, kClientRole);
        m_ui->viaBox->setItemData(
            place, itsChoice ? -1 : int{view.servers[i - view.clients.size()].id.value},
            kServerRole);
        m_ui->viaBox->setItemData(place,
                                  itsChoice ? tr("The client sends it to the leader that it knows")
                                            : tr("The client sends it to this server first"),
                                  Qt::ToolTipRole);
    }
}

void TransportBar::forgetOutcome()
{
    m_asked = false;
    m_ui->outcomeLabel->setText(tr("command"));
}

void TransportBar::showOutcome(const ClusterView &view)
{
    if (!m_asked)
        return;
    const int wanted = m_ui->viaBox->currentData(kClientRole).toInt();
    const auto client =
        std::find_if(view.clients.begin(), view.clients.end(),
                     [wanted](const ClientView &c) { return c.id.value == wanted; });
    if (client == view.clients.end())
        return;
    const QString words = outcomeWords(view, *client);
    m_ui->outcomeLabel->setText(
        words.isEmpty()
            ? tr("command") // it has asked for nothing at the instant that is shown
            : QStringLiteral("%1: %2").arg(QString::fromStdString(client->name), words));
}

} // namespace flotilla
