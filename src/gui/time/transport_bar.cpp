#include "gui/time/transport_bar.h"

#include "explain/telling/step_clock.h"
#include "gui/actions/sending.h"
#include "gui/base/selection.h"
#include "gui/base/words.h"
#include "gui/input/commands.h"
#include "gui/input/key_texts.h"
#include "gui/input/typing.h"
#include "gui/widgets/glyphs.h"
#include "model/command_label.h"
#include "ui_transport_bar.h"

#include <QAction>
#include <QKeyEvent>

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace flotilla {

namespace {

/// The clock has room for it from the beginning, so that nothing moves as time grows.
constexpr Instant kLatestUsual{999'999'999};
/// Of the field for commands with its button, in sizes of type; other parts give way to keep it.
constexpr int kLeastField = 13;
constexpr int kSendPadding = 24;  ///< in pixels, where there is room
constexpr int kFieldFrame = 12;   ///< in pixels, above and below its text together
constexpr int kFieldPadding = 26; ///< in pixels, with its frame

/// Each is an action, which is stored before the next one.
constexpr qsizetype kMostPastedLines = 1000;

/// Steps have no constant speed, so theirs is compared with the normal pace.
QString paceWords(double speed, bool playsSteps)
{
    const double pace = speed / kNormalSpeed;
    if (playsSteps)
        return qFuzzyCompare(pace, 1) ? TransportBar::tr("normal")
               : pace < 1             ? TransportBar::tr("%1 × slower").arg(1 / pace, 0, 'g', 3)
                                      : TransportBar::tr("%1 × faster").arg(pace, 0, 'g', 3);
    if (std::isinf(speed))
        return speedWords(speed);
    return speed == 1 ? TransportBar::tr("real time")
                      : TransportBar::tr("%1 real time").arg(speedWords(speed));
}

} // namespace

TransportBar::TransportBar(QWidget *parent)
    : QWidget(parent), m_ui(std::make_unique<Ui::TransportBar>())
{
    m_ui->setupUi(this);
    m_ui->submitButton->setToolTip(withKeys(m_ui->submitButton->toolTip()));
    m_ui->clockLabel->setText(clockText({}));
    connect(m_ui->speedSlider, &SpeedSlider::speedChosen, this, &TransportBar::speedChosen);
    connect(m_ui->submitEdit, &QLineEdit::returnPressed, this, &TransportBar::submit);
    connect(m_ui->submitButton, &QToolButton::clicked, this, &TransportBar::submit);
    for (const QToolButton *button : {m_ui->playButton, m_ui->stepBackButton, m_ui->stepButton})
        connect(button, &QToolButton::clicked, this, [this, button] {
            if (!button->hasFocus()) // else it was pressed by a key
                Q_EMIT left();
        });
}

TransportBar::~TransportBar() = default;

bool TransportBar::eventFilter(QObject *watched, QEvent *event)
{
    const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
    if (auto *button = qobject_cast<QToolButton *>(watched)) {
        if (event->type() == QEvent::MouseButtonRelease && button->isDown()
            && static_cast<QMouseEvent *>(event)->modifiers() == Qt::ShiftModifier) {
            button->setDown(false); // so its own command is not triggered
            (*m_commands)[button == m_ui->stepButton ? CommandId::Step : CommandId::StepBack]
                ->trigger();
            Q_EMIT left();
        }
    } else if (event->type() == QEvent::Resize && m_session->shown().view) {
        showPrompt();
    } else if (key == Qt::Key_Escape) {
        m_typing->finish({});
        m_server.reset();
        showPrompt();
        Q_EMIT left();
        return true;
    }
    return QWidget::eventFilter(watched, event);
}

void TransportBar::follow(SessionLink *session, const Commands *commands,
                          const Selection *selection)
{
    m_session = session;
    m_commands = commands;
    m_typing = new Typing(m_ui->submitEdit, commands->keys());
    m_ui->submitEdit->installEventFilter(this);
    connect(m_ui->submitEdit, &QLineEdit::inputRejected, this, [this] {
        Q_EMIT m_session->inputRefused(
            tr("The field takes %1 characters, so the end of the text is missing.")
                .arg(m_ui->submitEdit->maxLength()));
    });
    m_ui->stepButton->installEventFilter(this);
    m_ui->stepBackButton->installEventFilter(this);
    m_ui->playButton->setDefaultAction((*commands)[CommandId::PlayPause]);
    m_ui->stepButton->setDefaultAction((*commands)[CommandId::NextStep]);
    m_ui->stepBackButton->setDefaultAction((*commands)[CommandId::PreviousStep]);
    SpeedSlider *slider = m_ui->speedSlider;
    commands->when(CommandId::Slower, this, [slider] { slider->setValue(slider->value() - 1); });
    commands->when(CommandId::Faster, this, [slider] { slider->setValue(slider->value() + 1); });
    commands->when(CommandId::SubmitCommand, this, [this] { focusSubmit(std::nullopt); });
    connect(this, &TransportBar::speedChosen, session, &SessionLink::speedRequested);
    connect(session, &SessionLink::aboutToSwitch, this, [this](const Snapshot &, bool isOtherRun) {
        if (isOtherRun)
            m_server = m_client = std::nullopt;
    });
    connect(session, &SessionLink::frameChanged, this, &TransportBar::showClock);
    connect(session, &SessionLink::textsChanged, this, &TransportBar::show);
    connect(selection, &Selection::changed, this, [this, selection] {
        if (const auto *id = std::get_if<NodeId>(&selection->chosen()); id && id->isClient()) {
            m_client = *id;
            showPrompt();
        }
    });
}

void TransportBar::fitButtons(const QStringList &playWords)
{
    m_playWords = playWords;
    // When all parts have their new type.
    QMetaObject::invokeMethod(this, &TransportBar::arrange, Qt::QueuedConnection);
}

void TransportBar::resizeEvent(QResizeEvent *)
{
    arrange();
}

/// Every part gets a fixed size, so that none moves when a text changes. Where room is short, parts give way
/// until play, step, the clock, the field and Send are left.
void TransportBar::arrange()
{
    ensurePolished();
    const int em = fontInfo().pixelSize();
    const QFontMetrics metrics = m_ui->playButton->fontMetrics();
    const int height = std::max({em * 5 / 2, m_ui->submitButton->minimumSizeHint().height(),
                                 m_ui->submitEdit->fontMetrics().height() + kFieldFrame});
    int play = 0;
    for (const QString &word : std::as_const(m_playWords))
        play = std::max(play, metrics.horizontalAdvance(word) + em * 4);
    const int step = metrics.horizontalAdvance(m_ui->stepButton->text()) + em * 4;
    int pace = 0;
    for (const double speed : {0.001, 1.0, 100.0, std::numeric_limits<double>::infinity()})
        pace = std::max(pace, fontMetrics().horizontalAdvance(paceWords(speed, false)) + 2);
    DigitsLabel *clock = m_ui->clockLabel;
    const int usualDigits = clock->widthOf(clockText(kLatestUsual));
    const int digits = std::max(clock->widthOf(clock->text()), usualDigits);
    clock->setContentsMargins(0, 0, em / 2, 0);
    clock->setFixedSize(digits + em / 2, height);
    const int gap = layout()->spacing();
    // The layout has no geometry after a part was resized. Further digits take the field's room.
    int spare = rect().marginsRemoved(layout()->contentsMargins()).width();
    spare -= 2 * height + usualDigits + em / 2 + 3 * gap;
    // In a presentation the field has larger type, and matters more than the words of the buttons.
    const int typed = m_ui->submitEdit->fontInfo().pixelSize();
    const int field = (typed > em ? typed * 4 / 3 : em) * kLeastField;
    spare -= field;
    const auto fits = [&spare](int needed) { return (spare -= needed) >= 0; };
    m_ui->stepBackButton->setIconSize(glyphSize(*m_ui->stepBackButton));
    m_ui->stepBackButton->setFixedSize(height, height);
    m_ui->stepBackButton->setVisible(spare + field / 2 >= height + gap);
    spare -= height + gap;
    const bool isFieldShort = spare < 0;
    m_ui->speedSlider->setVisible(fits(em * 8 + gap));
    const bool hasWords = fits(play + step - 2 * height);
    m_ui->speedSlider->setFixedWidth(em * (hasWords ? 8 : 7));
    for (const auto &[button, full] :
         {std::pair(m_ui->playButton, play), {m_ui->stepButton, step}}) {
        button->setIconSize(glyphSize(*button));
        button->setToolButtonStyle(hasWords ? Qt::ToolButtonTextBesideIcon
                                            : Qt::ToolButtonIconOnly);
        button->setFixedSize(hasWords ? full : height, height);
    }
    m_ui->speedLabel->setFixedSize(pace, height);
    m_ui->speedLabel->setVisible(fits(pace + gap));
    m_ui->submitButton->setText(isFieldShort ? QStringLiteral("↵") : tr("Send"));
    const int send = m_ui->submitButton->sizeHint().width();
    m_ui->submitButton->setFixedSize(fits(send + kSendPadding + gap) ? send + kSendPadding : send,
                                     height);
    m_ui->submitEdit->setFixedHeight(height);
}

void TransportBar::showClock(const Snapshot &snapshot)
{
    if (!snapshot.view)
        return;
    DigitsLabel *clock = m_ui->clockLabel;
    clock->setText(clockText(snapshot.view->now));
    if (clock->widthOf(clock->text()) > clock->contentsRect().width())
        arrange();
}

void TransportBar::show(const Snapshot &snapshot)
{
    if (!snapshot.view)
        return;
    m_ui->clockLabel->setToolTip(snapshot.can.repeats ? tr("virtual time") : tr("time"));
    m_ui->speedSlider->setEnabled(snapshot.can.clock != Capabilities::Clock::Wall);
    m_ui->speedSlider->setSpeed(snapshot.speed);
    m_ui->speedLabel->setText(paceWords(snapshot.speed, snapshot.playsSteps()));
    m_ui->speedLabel->setToolTip(
        snapshot.playsSteps() ? tr("Compared with the normal pace, at which each step can be read")
                              : tr("The run's time, compared with the clock on the wall"));
    showPrompt();
}

void TransportBar::focusSubmit(std::optional<NodeId> server)
{
    m_server = server;
    showPrompt();
    m_ui->submitEdit->setFocus(Qt::ShortcutFocusReason);
}

void TransportBar::submit()
{
    m_typing->commitComposedWord();
    const QStringList lines = m_typing->commands();
    if (!takesCommands(m_session->shown()))
        return;
    if (lines.isEmpty()) {
        m_ui->submitEdit->clear(); // Spaces alone would keep the keys of time in the field.
        return m_ui->submitEdit->setFocus(Qt::OtherFocusReason);
    }
    if (lines.size() > kMostPastedLines)
        return Q_EMIT m_session->inputRefused(
            tr("Nothing was sent: these are %1 commands, and at most %2 can be sent at once.")
                .arg(lines.size())
                .arg(kMostPastedLines));
    std::vector<Action> actions;
    for (const QString &line : lines) {
        const std::string command = typedCommand(line.toStdString());
        if (command.size() > kMaxCommandBytes)
            return Q_EMIT m_session->inputRefused(
                tr("Nothing was sent: a command has %1 bytes, and may have %2. Shorten it.")
                    .arg(command.size())
                    .arg(kMaxCommandBytes));
        const auto sending = sendingActions(m_session->shown(), command, m_server, m_client);
        // Only the first command may have to add the client.
        actions.insert(actions.end(), actions.empty() ? sending.begin() : sending.end() - 1,
                       sending.end());
    }
    m_typing->finish(lines);
    m_server.reset();
    m_session->actAll(actions);
    showPrompt();
    Q_EMIT left();
}

void TransportBar::showPrompt()
{
    const bool takes = takesCommands(m_session->shown());
    // A field that is disabled loses the focus, and a space in the rest of the text would be Play.
    m_ui->submitEdit->setEnabled(takes || m_ui->submitEdit->hasFocus());
    m_ui->submitButton->setEnabled(takes);
    if (!takes)
        return m_ui->submitEdit->setPlaceholderText(tr("This run takes no commands"));
    const ClusterView &view = *m_session->shown().view;
    const bool warns = m_session->shown().warnsOfBranch;
    QString prompt = warns ? tr("Sending here starts a branch") : tr("Send a command, such as x=1");
    const QLineEdit *edit = m_ui->submitEdit;
    if (edit->fontMetrics().horizontalAdvance(prompt) + kFieldPadding > edit->width())
        prompt = warns ? tr("Starts a branch") : tr("Try x=1");
    if (m_server && view.server(*m_server))
        prompt = tr("Send a command to %1").arg(nameOf(view, *m_server));
    const ClientView *client = sendingClient(m_session->shown(), m_client);
    m_ui->submitEdit->setPlaceholderText(client != nullptr && view.clients.size() > 1
                                             ? tr("%1: %2").arg(nameOf(view, client->id), prompt)
                                             : prompt);
}

} // namespace flotilla
