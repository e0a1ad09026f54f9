#include "gui/panels/lesson/lesson_panel.h"

#include "explain/action_line.h"
#include "gui/base/words.h"
#include "gui/files/lesson_shelf.h"
#include "gui/files/run_loader.h"
#include "gui/input/key_bindings.h"
#include "gui/panels/lesson/named_entries.h"
#include "gui/panels/lesson/prediction_box.h"
#include "gui/panels/lesson/predictions.h"
#include "gui/panels/luck_view.h"
#include "gui/search/article.h"
#include "gui/widgets/answer_button.h"
#include "gui/widgets/plain_tip.h"
#include "gui/widgets/speech.h"
#include "ui_lesson_panel.h"

#include <QKeyEvent>
#include <QRegularExpression>
#include <QScrollBar>
#include <QStyle>

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

namespace flotilla {

namespace {

/// Returns the panel that a word of `look` names. The logs and the clients are on the stage.
std::optional<CommandId> panelNamed(const QString &look)
{
    if (look == u"ledger")
        return CommandId::ShowDisk;
    if (look == u"safety" || look == u"rules" || look.startsWith(u"rule."))
        return CommandId::ShowRules;
    return std::nullopt;
}

/// Returns plain text as paragraphs with space between their lines. Web addresses become links.
QString airyText(const QString &text)
{
    QString html;
    for (const QString &paragraph : text.toHtmlEscaped().split(QStringLiteral("\n\n")))
        html += QStringLiteral("<p style='line-height:120%; white-space:pre-wrap'>") + paragraph
                + QStringLiteral("</p>");
    static const QRegularExpression address(QStringLiteral("(https://[\\w./#%-]*[\\w/])"));
    html.replace(address, QStringLiteral("<a href='\\1'>\\1</a>"));
    // In large type, a long host name needs a place where its line can break.
    static const QRegularExpression longHost(QStringLiteral("(>https://\\w{20,}\\.)"));
    return html.replace(longHost, QStringLiteral("\\1&#8203;"));
}

/// Sets a property that the style sheet depends on.
void setLook(QWidget &widget, const char *property, bool isOn)
{
    if (widget.property(property).toBool() == isOn)
        return;
    widget.setProperty(property, isOn);
    widget.style()->polish(&widget);
}

std::optional<NodeId> endpointNamed(const ClusterView &view, const QString &name)
{
    return namesNow(view).find(name.toStdString());
}

/// "S1-S2"; names may hold dashes themselves.
std::optional<LinkHit> linkNamed(const ClusterView &view, const QString &name)
{
    for (qsizetype dash = name.indexOf(u'-'); dash >= 0; dash = name.indexOf(u'-', dash + 1)) {
        const auto from = endpointNamed(view, name.left(dash));
        const auto to = endpointNamed(view, name.mid(dash + 1));
        if (from && to)
            return LinkHit{*from, *to};
    }
    return std::nullopt;
}

/// Returns what a page points at. An open task adds the messages that it is about, as "message.TYPE".
QStringList looksOf(const LessonState::Page &page)
{
    QStringList looks = page.looks;
    for (const QString &answer : page.answers)
        if (const std::string type = ActionLine(answer.toStdString()).option("type");
            !type.empty() && !page.isDone)
            looks << QStringLiteral("message.") + QString::fromStdString(type);
    return looks;
}

} // namespace

LessonPanel::LessonPanel(SessionLink *link, Selection *selection, Commands *commands,
                         QWidget *parent)
    : Panel(link, selection, commands, parent), m_ui(std::make_unique<Ui::LessonPanel>())
{
    m_ui->setupUi(this);
    m_ui->textLabel->setOpenExternalLinks(true);
    m_help = new AnswerButton({}, true, m_ui->taskBox);
    m_help->setObjectName(QStringLiteral("helpButton"));
    m_help->setCheckable(false);
    commands->when(CommandId::LessonNext, this, [this] { isAside() ? comeBack() : goNext(); });
    commands->when(CommandId::LessonBack, this, [this] { isAside() ? comeBack() : goBack(); });
    m_luck = new LuckView(link, this);
    m_luck->hideVerdict();
    m_ui->pageColumn->insertWidget(m_ui->pageColumn->indexOf(m_ui->textLabel) + 1, m_luck);
    m_predictions = new Predictions(m_ui->pageColumn);
    connect((*commands)[CommandId::Present], &QAction::toggled, m_predictions->box(),
            &PredictionBox::setAllOrNone);
    makeTabStop(m_ui->textLabel);
    makeTabStop(m_ui->taskLabel);
    chainTabStops(m_predictions->tabStopsAround(m_ui->textLabel)
                  << m_ui->taskLabel << m_help << m_ui->lookButton << m_ui->nextButton
                  << m_ui->backButton << m_ui->allButton);
    commands->when(CommandId::LessonAnswer, this, [this] { m_predictions->focusNextAnswer(); });
    connect(m_predictions, &Predictions::answered, this, &LessonPanel::showPage);
    connect(m_predictions, &Predictions::judged, this, [this](int number, bool isRight) {
        Q_EMIT predicted(m_telling->file, number, isRight);
    });
    connect(m_predictions, &Predictions::revealed, this,
            [this](int number, std::optional<std::size_t> option) {
                Q_EMIT predictionRevealed(m_telling->file, number, option);
            });
    const auto nameNext = [this] {
        if (isOpen() && m_predictions->isWaiting())
            m_ui->nextButton->setText(nextWords());
    };
    connect(m_ui->pageArea->verticalScrollBar(), &QScrollBar::valueChanged, m_predictions,
            nameNext);
    connect(m_ui->pageArea->verticalScrollBar(), &QScrollBar::rangeChanged, m_predictions,
            nameNext);
    connect(m_ui->lookButton, &QPushButton::clicked, this,
            [this] { Q_EMIT panelRequested(m_lookedPanel); });
    m_ui->lookButton->hide();
    for (QPushButton *button : {m_ui->nextButton, m_ui->backButton, m_ui->lookButton})
        button->installEventFilter(this);
    m_ui->footColumn->insertWidget(0, m_ui->taskBox);
    commands->when(CommandId::LessonRestart, this, [this] { Q_EMIT pageRequested(1); });
    connect(m_ui->nextButton, &QPushButton::clicked, (*commands)[CommandId::LessonNext],
            &QAction::trigger);
    connect(m_ui->backButton, &QPushButton::clicked, (*commands)[CommandId::LessonBack],
            &QAction::trigger);
    connect(m_ui->allButton, &QToolButton::clicked, (*commands)[CommandId::Lessons],
            &QAction::trigger);
    connect(m_help, &QPushButton::clicked, this, [this] {
        if (m_telling->strayedAt)
            recover();
        else
            Q_EMIT session().helpRequested(false);
    });
    connect(m_ui->shelf, &LearnHome::lessonChosen, this, &LessonPanel::open);
    connect(link, &SessionLink::aboutToSwitch, this,
            [this](const Snapshot &, bool isOtherRun) { m_isOtherRun = isOtherRun; });
    showShelf();
    KeyBindings::follow(this, [this] { showPage(); });
}

LessonPanel::~LessonPanel() = default;

QWidget *LessonPanel::foot() const
{
    return m_ui->foot;
}

LearnHome *LessonPanel::home() const
{
    return m_ui->shelf;
}

bool LessonPanel::event(QEvent *event)
{
    if (event->type() == QEvent::Show)
        m_ui->lessonColumn->insertWidget(1, m_ui->taskBox);
    else if (event->type() == QEvent::Hide && !event->spontaneous())
        m_ui->footColumn->insertWidget(0, m_ui->taskBox);
    else
        return Panel::event(event);
    if (isOpen())
        showTask();
    if (isOpen() && event->type() == QEvent::Show && !event->spontaneous()) {
        m_led = {};
        leadFocus(false);
    }
    return Panel::event(event);
}

bool LessonPanel::eventFilter(QObject *watched, QEvent *event)
{
    // The first click of a double click can bring up a question, which the second must not skip.
    if (watched == m_ui->nextButton && event->type() == QEvent::MouseButtonDblClick
        && m_predictions->isWaiting())
        return true;
    auto *button = qobject_cast<QPushButton *>(watched);
    const auto *key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event) : nullptr;
    if (button == nullptr || key == nullptr || key->isAutoRepeat()
        || (key->key() != Qt::Key_Return && key->key() != Qt::Key_Enter))
        return Panel::eventFilter(watched, event);
    button->click();
    return true;
}

void LessonPanel::showShelf()
{
    m_ui->shelf->turnTo(LearnHome::Section::Lessons);
    m_ui->stack->setCurrentWidget(m_ui->shelf);
}

void LessonPanel::choose()
{
    showShelf();
    showPage();
    m_ui->shelf->setFocus(Qt::OtherFocusReason);
}

bool LessonPanel::isAside() const
{
    return m_telling && m_ui->stack->currentWidget() == m_ui->shelf;
}

void LessonPanel::comeBack()
{
    m_ui->stack->setCurrentWidget(m_ui->lesson);
    showPage();
}

void LessonPanel::recover()
{
    m_isRecovering = true;
    Q_EMIT pageRequested(m_telling->pages.size());
}

void LessonPanel::open(const QString &file)
{
    Q_EMIT lessonChosen(file, lessonPage(file));
}

void LessonPanel::setTheme(const Theme &theme)
{
    m_luck->setTheme(theme);
}

void LessonPanel::beginRun()
{
    m_cue.reset();
    if (m_isOtherRun)
        m_announced.clear();
    m_led = {};
    m_looks.clear();
    selection().light({});
}

void LessonPanel::showSnapshot(const Snapshot &snapshot)
{
    const bool isFirst = !m_cue;
    const Cue cue{snapshot.lesson, snapshot.branches, snapshot.playing,
                  snapshot.past,   snapshot.glidesTo, snapshot.headsFor};
    const bool isNews = std::exchange(m_cue, cue) != cue;
    const int branch = snapshot.branches ? snapshot.branches->current : 1;
    const bool isTold = snapshot.isLesson();
    const bool isTurned = isTold && m_telling != snapshot.lesson;
    const bool hasBegun = isTold && (isFirst || !m_telling); // its first page may come late
    const bool hasNewPage =
        hasBegun || (isTold && m_telling->pages.size() < snapshot.lesson->pages.size());
    if (isTold) {
        m_telling = snapshot.lesson;
        m_branch = branch;
    } else if (!snapshot.branches || branch == m_branch || !snapshot.branches->find(m_branch)) {
        m_telling.reset(); // another run, and no way back
    }
    if (isFirst && m_isOtherRun)
        m_hasOpenedAtEnd = isTold && m_telling->isOver && !m_isRecovering;
    if (isFirst && m_isOtherRun && !std::exchange(m_isRecovering, false)
        && (!snapshot.branches || snapshot.branches->all.size() <= 1))
        m_predictions->forget();
    if (isTurned) {
        m_turnedTo = m_telling->pages.size() - 1;
        // The pages of a trace are all there before they are read.
        if (snapshot.traceFile.isEmpty() && !m_hasOpenedAtEnd)
            keepProgress(*m_telling, !shown().can.isRealTime());
    }
    if (isTold && snapshot.headsFor)
        noteTurn(*snapshot.headsFor);
    if (hasBegun)
        m_ui->stack->setCurrentWidget(m_ui->lesson);
    if (isNews)
        showPage();
    if (hasNewPage)
        Q_EMIT turned();
}

void LessonPanel::showPage()
{
    const std::size_t page = isOpen() ? pageNow() : 0;
    const bool hadFocus = hasOwnFocus();
    const bool leadsBack = page > 0 || (isOpen() && isBetweenPages());
    m_ui->foot->setVisible(isOpen());
    showQuestion();
    const bool leadsOn =
        isAside() || (isOpen() && next() != Next::Nothing) || m_predictions->isWaiting();
    commands()[CommandId::LessonNext]->setEnabled(leadsOn);
    commands()[CommandId::LessonBack]->setEnabled(isAside() || leadsBack);
    commands()[CommandId::LessonRestart]->setEnabled(isOpen());
    if (!isOpen()) {
        if (m_ui->stack->currentWidget() == m_ui->lesson)
            showShelf();
        m_pageText.clear();
        return pointAt({});
    }
    m_ui->titleLabel->setText(lessonTitle(m_telling->title));
    // Below the stage, height is scarce, so show the title only on the first page.
    m_ui->titleLabel->setVisible(page == 0 || !isBelowStage());
    const bool holds = m_telling == shown().lesson && !isAstray();
    setLook(*m_ui->textLabel, "quiet", !holds || isBetweenPages());
    if (const QString text = lessonText(m_telling->pages[page].text);
        text != m_ui->textLabel->accessibleName()) {
        m_ui->textLabel->setAccessibleName(text);
        // A demonstration turns its pages itself, so the one before can still be read.
        QString html = airyText(text);
        if (holds && page > 0 && isDemonstration(shown()))
            html += QStringLiteral("<hr><small>%1</small>").arg(tr("The page before:"))
                    + airyText(m_telling->pages[page - 1].text);
        m_ui->textLabel->setText(html);
        m_ui->textLabel->setTextInteractionFlags(
            text.contains(u"https://") ? Qt::TextBrowserInteraction : Qt::TextSelectableByMouse);
        makeTabStop(m_ui->textLabel);
        m_ui->pageArea->verticalScrollBar()->setValue(0);
    }
    m_ui->placeLabel->setText(tr("%1 of %2").arg(page + 1).arg(m_telling->pageCount));
    m_ui->nextButton->setText(nextWords());
    m_ui->nextButton->setEnabled(leadsOn);
    m_ui->backButton->setEnabled(leadsBack);
    showTask();
    leadFocus(hadFocus);
    // The panel may be brought up first, and then it holds a task back until the question is answered.
    QMetaObject::invokeMethod(this, &LessonPanel::announcePage, Qt::QueuedConnection);
    m_pageText = holds ? m_telling->pages[page].text : QString();
    pointAt(holds ? looksOf(m_telling->pages[page]) : QStringList());
    const LessonState::Page &current = m_telling->pages[page];
    if (!current.looks.contains(u"luck") || !shown().can.repeats)
        m_luck->forget();
    else if (const auto wait =
                 holds ? waitForLeader(shown().timeline, current.moment) : std::nullopt)
        m_luck->ask(*wait);
}

void LessonPanel::announcePage()
{
    if (!isOpen() || isAside() || (isBetweenPages() && !isAstray()))
        return;
    const std::size_t page = pageNow();
    QStringList parts = m_predictions->wordsAround(
        spokenTogether({page == 0 ? m_ui->titleLabel->text() : QString(),
                        tr("Page %1 of %2").arg(page + 1).arg(m_telling->pageCount),
                        m_ui->textLabel->accessibleName()}));
    if (!m_ui->taskBox->isHidden())
        parts << spokenTogether({m_ui->taskCaption->text(), m_ui->taskLabel->text()});
    for (const QString &part : std::as_const(parts))
        if (!m_announced.contains(part))
            announce(m_ui->foot, part);
    m_announced = parts;
}

bool LessonPanel::hasMoreBelow() const
{
    const QScrollBar *bar = m_ui->pageArea->verticalScrollBar();
    return m_predictions->box()->withholdsAnswers()
           || bar->maximum() - bar->value() > 2 * m_ui->textLabel->fontMetrics().height();
}

void LessonPanel::showQuestion()
{
    const std::size_t page = isOpen() ? pageNow() : 0;
    // The pages about a trace are all there from the beginning.
    const bool mayAnswer =
        isOpen() && m_telling == shown().lesson && m_telling->trouble.isEmpty()
        && (!shown().traceFile.isEmpty()
            || (page + 1 == m_telling->pages.size() && !shown().playing
                && !m_telling->isTaskUnderWay
                && (m_telling->waits != LessonState::Waits::No || m_telling->isOver)));
    const bool holds = isOpen() && m_telling == shown().lesson && !isAstray();
    m_predictions->show(holds ? m_telling : nullptr, page, mayAnswer);
    commands()[CommandId::LessonAnswer]->setEnabled(!isAside() && m_predictions->open());
    setLook(*m_ui->nextButton, "skips", !isAside() && m_predictions->isWaiting());
    Q_EMIT stageTaskChanged();
}

QString LessonPanel::openQuestion() const
{
    const LessonState::Question *question = m_predictions->open();
    if (!question || !shown().view || shown().playing)
        return {};
    const bool isThen =
        shown().can.isRealTime() ? !shown().past : shown().view->now == question->at;
    return isThen ? lessonText(question->text) : QString();
}

std::optional<CanvasTask> LessonPanel::stageTask() const
{
    return isAside() ? std::nullopt : m_predictions->stageTask();
}

bool LessonPanel::answerWith(const Hit &what)
{
    const auto task = stageTask();
    if (task && !task->pressWords(what).isEmpty()) {
        const NodeId server = std::get<NodeId>(what);
        announce(m_ui->foot, tr("Chosen: %1").arg(nameOf(*shown().view, server)));
        m_predictions->answer(server.value);
    }
    return task.has_value();
}

/// What the page asks for, or what keeps the lesson from going on.
void LessonPanel::showTask()
{
    const LessonState::Page &page = m_telling->pages[pageNow()];
    const Next leads = next();
    QString caption = page.isDone              ? tr("✓ Done")
                      : leads == Next::Nothing ? tr("Your turn")
                                               : tr("Task");
    QString words = lessonText(page.task);
    if (leads == Next::Return) {
        caption = tr("Another branch is open");
        words = tr("This branch is not part of the lesson. The lesson is kept where you left it.");
    } else if (isAstray() && m_telling->isOver && m_telling->trouble.isEmpty()) {
        caption = tr("Free play");
        words = tr("The lesson is finished, and the run is yours.");
    } else if (isAstray()) {
        caption = tr("The run has left the lesson");
        words = m_telling->difference.isEmpty()
                    ? tr("This page was written for another state of the servers.")
                    : m_telling->difference;
    } else if (leads == Next::Restart) {
        caption = tr("The run no longer fits the lesson");
        words = tr("Your last action led to a different result than this lesson expects. Undo it, "
                   "or begin again.");
    } else if (words.isEmpty() && pageNow() == 0 && (leads == Next::GoOn || leads == Next::Turn)
               && isAnswerFile(m_telling->file)) {
        caption = tr("See it happen");
        words = tr("Press Next, and watch the servers.");
    }
    m_ui->taskCaption->setText(caption);
    m_ui->taskLabel->setText(words);
    m_ui->taskLabel->setToolTip(leads == Next::Restart ? plainTip(m_telling->trouble) : QString());
    m_ui->taskBox->setVisible(!words.isEmpty() && !(isVisible() && m_predictions->isWaiting()));
    const bool offersPage = isAstray() && leads != Next::Recover && leads != Next::Return;
    QStringList steps;
    for (const QString &answer : page.answers)
        steps << actionWords(answer);
    const QString task = steps.join(tr(", then "));
    m_help->setWords(offersPage                         ? tr("Back to the page")
                     : task.isEmpty() || isBelowStage() ? tr("Show me")
                                                        : task.front().toUpper() + task.mid(1));
    if (isBelowStage()) // the page needs every row there
        m_ui->taskGrid->addWidget(m_help, 0, 1);
    else
        m_ui->taskGrid->addWidget(m_help, 2, 0, 1, 2);
    m_help->setVisible(leads == Next::Nothing || offersPage);
}

Argument LessonPanel::argumentFor(const QString &look) const
{
    const Index at{look.section(u'.', 1, 1).toUInt()};
    if (const Term term{look.section(u'.', 2).toUInt()}; term != Term{}) {
        Argument copies;
        for (const ServerView &server : shown().view->servers)
            if (server.log.has(at) && server.log.termAt(at) == term)
                copies.cells.push_back({server.id, at});
        return copies;
    }
    const Timeline &timeline = shown().timeline;
    const ServerView *leader = shown().view->leader();
    if (leader == nullptr || timeline.isEmpty())
        return {};
    const std::uint64_t moment = shown().moment();
    if (look == u"votes")
        return argumentOfLeader(timeline, moment, leader->id);
    return argumentOfLookAt(timeline, moment, at);
}

std::vector<Index> LessonPanel::namedEntries(const ClusterView &view) const
{
    return m_pageText.isEmpty() ? std::vector<Index>() : entriesNamedBy(m_pageText, m_looks, view);
}

void LessonPanel::pointAt(const QStringList &looks)
{
    const bool isStill = !shown().playing && !shown().glidesTo && !(isOpen() && isBetweenPages());
    if (!shown().view || (m_looks == looks && (looks.isEmpty() || m_showsArgument == isStill)))
        return;
    m_looks = looks;
    m_showsArgument = isStill;
    Lit lit;
    std::optional<CommandId> panel;
    for (const QString &look : looks) {
        if (const auto endpoint = endpointNamed(*shown().view, look))
            lit.endpoints.push_back(*endpoint);
        else if (const auto link = linkNamed(*shown().view, look))
            lit.link = *link;
        else if (look == u"ledger")
            lit.endpoints.emplace_back(); // the row of leader_logs.db
        else if (look == u"votes" || look.startsWith(u"entry."))
            lit.argument = isStill || look.count(u'.') > 1 ? argumentFor(look) : Argument{};
        else if (look == u"clients")
            std::ranges::transform(shown().view->clients, std::back_inserter(lit.endpoints),
                                   &ClientView::id);
        else if (look == u"safety")
            lit.safety = true;
        else if (look == u"log")
            lit.logs = true;
        else if (look.startsWith(u"rule."))
            lit.rule = ruleNamed(look.mid(5).toStdString());
        if (!panel)
            panel = panelNamed(look);
    }
    for (const MessageView &flying : shown().view->inFlight)
        if (looks.contains(QStringLiteral("message.")
                           + QLatin1StringView(typeName(*flying.message))))
            lit.messages.push_back(flying.id);
    selection().light(lit);
    m_lookedPanel = panel.value_or(CommandId::ShowLessons);
    const QAction *show = commands()[m_lookedPanel];
    m_ui->lookButton->setText(tr("Open “%1”").arg(Commands::nameOf(show)));
    m_ui->lookButton->setVisible(panel && show->isVisible());
}

} // namespace flotilla
