#include "gui/panels/why/why_panel.h"

#include "gui/base/keyboard.h"
#include "gui/base/words.h"
#include "gui/input/key_bindings.h"
#include "gui/panels/luck_view.h"
#include "gui/panels/why/advice_box.h"
#include "gui/panels/why/inspector_panel.h"
#include "gui/panels/why/why_delegate.h"
#include "gui/panels/why/why_model.h"
#include "gui/widgets/answer_button.h"
#include "gui/widgets/empty_note.h"
#include "gui/widgets/row_copier.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"

#include <QAction>
#include <QLabel>
#include <QListView>
#include <QPushButton>
#include <QScrollArea>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

QString spokenAnswer(const WhyAnswer &answer)
{
    QStringList texts{answer.title};
    for (const WhyLine &line : answer.lines)
        texts << line.text;
    return spokenTogether(texts);
}

} // namespace

WhyPanel::WhyPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent)
    : Panel(link, selection, commands, parent), m_causes(new QWidget(this)),
      m_title(new QLabel(this)), m_list(new QListView(this)), m_model(new WhyModel(this)),
      m_delegate(new WhyDelegate(this)), m_advice(new AdviceBox(link, this)),
      m_export(new QPushButton(tr("Export as animation"), this)),
      m_inspector(new InspectorPanel(link, selection, commands, this)),
      m_luckButton(new AnswerButton({}, true, this)), m_luckPage(new QWidget(this)),
      m_luckTitle(new QLabel(this)), m_luckMethod(new QLabel(this)),
      m_luck(new LuckView(link, this))
{
    auto *whole = columnIn(this);
    whole->addWidget(m_causes, 1);
    whole->addWidget(m_luckPage, 1);
    whole->addWidget(m_inspector);
    auto *column = columnIn(m_causes);
    setUpPlainLabel(m_title, "whyTitle");
    makeTabStop(m_title);
    m_title->hide();
    column->addWidget(m_title);
    column->addWidget(m_list, 1);
    column->addWidget(m_advice);
    m_export->setObjectName(QStringLiteral("exportStoryButton"));
    m_export->setToolTip(tr("Save these steps as a GIF that ends on the violation"));
    m_export->hide();
    auto *row = new QHBoxLayout;
    row->setContentsMargins(12, 0, 12, 6);
    row->addWidget(m_export);
    row->addWidget(m_luckButton);
    column->addLayout(row);
    connect(m_inspector, &InspectorPanel::unfolded, this, [this, whole](bool isOpen) {
        whole->setStretchFactor(m_inspector, isOpen ? 1 : 0);
        m_isInspecting = isOpen;
        m_hasStepped = false;
        if (isOpen)
            m_luckPage->hide();
        shareRoom();
    });
    connect(m_export, &QPushButton::clicked, this, [this] {
        if (m_answer.story)
            Q_EMIT filmRequested(m_answer.story->first, m_answer.story->second);
    });
    setUpList();
    setUpLuck();
    connect(this, &Panel::resized, this, &WhyPanel::shareRoom);
    connect(selection, &Selection::asked, this, &WhyPanel::ask);
    connect(selection, &Selection::changed, this, &WhyPanel::followSelection);
    for (const CommandId step : {CommandId::NextStep, CommandId::PreviousStep})
        commands->when(step, this, [this] {
            // What an entry still lacks is worth watching while the run goes on.
            if (!m_answer.story && (!m_answer.isOpen || std::holds_alternative<NodeId>(m_question)))
                m_question = {};
            m_hasStepped = true;
            if (isBelowStage())
                m_inspector->fold();
            shareRoom();
        });
}

/// A question ends with the selection.
void WhyPanel::followSelection()
{
    if (const auto *entry = std::get_if<EntryHit>(&selection().chosen());
        !std::holds_alternative<EntryHit>(m_question))
        watch(entry ? WhyHit(*entry) : WhyHit());
    // A deleted entry loses its selection, but the answer says where it went.
    if (shown().view && shown().moment() >= m_watchedAt
        && isBeyondItsLog(*shown().view, m_question))
        return;
    const bool hasSelection = selection().chosen() != Hit();
    if (!std::exchange(m_hadSelection, hasSelection) || hasSelection || followsStep()
        || m_answer.story)
        return;
    m_question = {};
    answer();
}

void WhyPanel::watch(const WhyHit &subject)
{
    if (std::exchange(m_watched, subject) != subject)
        m_watchedAt = shown().moment();
}

void WhyPanel::setUpList()
{
    setUpPanelList(m_list, "whyView", tr("Chain of causes: each line is followed by its cause"),
                   m_model, m_delegate);
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    auto *note = new EmptyNote(m_list, {});
    KeyBindings::follow(note, [note] {
        const QString key =
            isTouchInUse() ? QString() : keyText(KeyBindings().of(CommandId::Why).value(0));
        note->setText(tr("This panel explains each step. To ask about a server, message, client, "
                         "log entry or event, select it and choose “Why?” (%1).")
                          .arg(key.isEmpty() ? tr("in its context menu") : key));
    });
    m_list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    m_list->setContextMenuPolicy(Qt::ActionsContextMenu);
    auto *copier = new RowCopier(m_list, {WhyModel::CopyRole});
    copier->setHeading([this] { return titleOf(m_model->whole()); });
    connect(m_list, &QListView::clicked, this, &WhyPanel::goTo);
    connect(m_list, &QListView::activated, this, &WhyPanel::goTo);
}

void WhyPanel::setUpLuck()
{
    auto *area = new QScrollArea;
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setWidget(new QWidget);
    auto *content = new QVBoxLayout(area->widget());
    content->setSpacing(12);
    for (QLabel *label : {m_luckTitle, m_luckMethod}) {
        label->setWordWrap(true);
        content->addWidget(label);
    }
    content->addWidget(m_luck);
    content->addStretch();
    auto *longest = new QPushButton(tr("Watch the longest"));
    auto *close = new QPushButton(tr("Close"));
    auto *page = new QGridLayout(m_luckPage);
    page->setContentsMargins(4, 0, 4, 8);
    page->addWidget(area, 0, 0, 1, 2);
    page->addWidget(longest, 1, 0);
    page->addWidget(close, 1, 1);
    m_luckPage->hide();
    m_luckButton->hide();
    m_luckButton->setCheckable(false);
    m_luckButton->setObjectName(QStringLiteral("luckButton"));
    m_luckButton->setToolTip(tr("Play 1,000 other runs from the same cause, and compare"));
    m_luckTitle->setObjectName(QStringLiteral("luckTitle"));
    longest->setObjectName(QStringLiteral("longestButton"));
    const auto closeLuck = [this] {
        m_luckPage->hide();
        shareRoom();
    };
    connect(longest, &QPushButton::clicked, m_luck, &LuckView::playLongest);
    connect(close, &QPushButton::clicked, this, closeLuck);
    connect(&selection(), &Selection::asked, this, closeLuck);
    connect(&selection(), &Selection::changed, this, &WhyPanel::offerLuck);
    connect(m_luck, &LuckView::forgotten, this, closeLuck);
    connect(m_luckButton, &QPushButton::clicked, this, [this] { askLuck(*m_offered); });
    connect(&session(), &SessionLink::switched, m_luck, &LuckView::forgetUnlessIn);
    connect(&session(), &SessionLink::luckRequested, this, &WhyPanel::askLuck);
}

void WhyPanel::askLuck(const Wait &wait)
{
    m_luck->ask(wait);
    m_luckTitle->setText(luckQuestion(wait));
    m_luckMethod->setText(tr("1,000 other runs from the cause at %1 s on, each with other random "
                             "timeouts and delays. Click a bar to watch one of its runs.")
                              .arg(clockWords(wait.from)));
    m_luckPage->show();
    shareRoom();
}

/// The button is about the command of the client that is selected, and otherwise the leader.
void WhyPanel::offerLuck()
{
    const auto *who = std::get_if<NodeId>(&selection().chosen());
    const Timeline &timeline = shown().timeline;
    m_offered = !shown().can.repeats || timeline.isEmpty() ? std::nullopt
                : who && who->isClient() ? waitForAnswer(timeline, shown().moment(), *who)
                                         : waitForLeader(timeline, shown().moment());
    m_luckButton->setWords(m_offered ? luckQuestion(*m_offered) : QString());
    m_luckButton->setVisible(m_offered && !m_answer.story);
}

void WhyPanel::beginRun()
{
    m_question = {};
    m_watched = {};
    m_isAsked = false;
    m_violationsTold = 0;
    m_model->setSource({});
    show({});
}

void WhyPanel::ask(const WhyHit &question)
{
    m_question = question;
    watch(question);
    m_isAsked = true;
    m_acts = shown().acts;
    if (isBelowStage())
        m_inspector->fold();
    if (isVisible())
        answer();
}

void WhyPanel::showSnapshot(const Snapshot &snapshot)
{
    if (const std::size_t told = m_violationsTold; snapshot.violations.size() > told) {
        m_violationsTold = snapshot.violations.size();
        const Violation &first = snapshot.violations[told];
        m_luckPage->hide();
        if (!std::exchange(m_isAsked, true)) // the user's own question comes first
            m_question = EventHit{{}, first.at, first.seq};
    }
    // Whoever acts has read the answer about a server, and wants to know what happens next.
    if (std::exchange(m_acts, snapshot.acts) < snapshot.acts && !snapshot.past && !m_isAsked
        && !m_answer.isOpen && std::holds_alternative<NodeId>(m_question))
        m_question = {};
    if (snapshot.playing && !m_isAsked && !m_hadSelection && !m_answer.isOpen && !m_answer.story)
        m_question = {};
    // What is missing changes with each moment; how something came about does not.
    if (m_isAsked || followsStep()
        || (m_answer.isOpen && shown().moment() != m_answeredAt
            && (!snapshot.past || answerOfDeletedEntry(snapshot, m_question, m_watchedAt))))
        answer();
    m_advice->refresh();
    showTitle();
    offerLuck();
    if (litNow() != m_lit)
        light();
}

WhyPanel::Place WhyPanel::placeNow() const
{
    return {shown().moment(), shown().view ? shown().view->now : Instant{}, shown().news.steps};
}

/// The shapes of an answer are drawn only while time rests where it was asked for. Its servers and
/// messages stay lit while the user walks back along its causes.
Lit WhyPanel::litNow() const
{
    if (!shown().playing && placeNow() == m_askedPlace)
        return m_answer.lit;
    Lit chain = m_answer.lit;
    chain.argument = {};
    return m_answer.story || (shown().past && !shown().playing) ? chain : Lit{};
}

void WhyPanel::light()
{
    m_lit = litNow();
    selection().light(m_lit);
}

/// The question is about the moment at which it was asked.
QString WhyPanel::titleOf(const WhyAnswer &answer) const
{
    const bool isNow = answer.title.isEmpty() || shown().moment() == m_answeredAt;
    return isNow ? answer.title : tr("%1 (at %2 s)").arg(answer.title, clockWords(m_askedAt));
}

void WhyPanel::showTitle()
{
    m_title->setText(titleOf(m_answer));
    m_title->setVisible(!m_answer.title.isEmpty());
}

/// Until a question or a step, and below the stage, the inspector has the whole panel.
void WhyPanel::shareRoom()
{
    m_causes->setHidden(showsLuck() || (m_isInspecting && ((followsStep() && !m_hasStepped) || isBelowStage())));
    // Below the stage, the causes need its row.
    m_inspector->setHidden(showsLuck() || (!m_isInspecting && isBelowStage()));
}

void WhyPanel::answer()
{
    if (!shown().view)
        return;
    // A question about an entry is not about the one that replaces it, until it is asked again.
    const std::uint64_t heldAt = m_watchedAt;
    const bool isDeleted = answerOfDeletedEntry(shown(), m_question, heldAt).has_value();
    const Term term = termOfEntry(*shown().view, m_question);
    const Term before = std::exchange(m_entryTerm, term);
    if (!isDeleted && !m_isAsked && before != Term{} && term != before && !shown().past)
        m_question = {};
    if (m_question == m_watched)
        m_watchedAt = shown().moment();
    const bool isAsked = std::exchange(m_isAsked, false);
    if (isAsked)
        m_askedPlace = placeNow();
    m_answeredAt = shown().moment();
    m_askedAt = shown().view->now;
    auto source = [snapshot = shown(), question = m_question, isOfStep = followsStep(), heldAt] {
        if (auto deleted = answerOfDeletedEntry(snapshot, question, heldAt))
            return std::move(*deleted);
        return isOfStep ? answerOfStep(snapshot) : answerWhy(snapshot, question);
    };
    WhyAnswer found = source();
    m_model->setSource(std::move(source));
    if (!followsStep() || found.title != m_answer.title || found.lines != m_answer.lines)
        show(std::move(found));
    if (isAsked)
        announce(this, spokenAnswer(m_answer));
    offerLuck();
}

void WhyPanel::show(WhyAnswer answer)
{
    m_answer = std::move(answer);
    showTitle();
    m_model->show(m_answer.lines);
    shareRoom();
    m_export->setVisible(m_answer.story.has_value());
    light();
    m_advice->setGoal(m_answer.goal, m_answer.isImpossible);
}

void WhyPanel::goTo(const QModelIndex &index)
{
    const WhyLine line = m_model->line(index.row());
    const bool isCopied = m_list->selectionModel()->selectedRows().size() > 1;
    if (line.kind != WhyLine::Kind::Step || isCopied)
        return;
    m_hadSelection = false; // the question stays
    selection().choose(line.who == NodeId{} ? Hit() : Hit(line.who));
    Q_EMIT session().lookRequested(line.at, line.seq);
}

void WhyPanel::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    m_inspector->setTheme(theme);
    m_title->setFont(theme.font(theme.nameSize(), true));
    m_luckTitle->setFont(theme.font(theme.nameSize(), true));
    m_luck->setTheme(theme);
    m_advice->setTheme(theme);
    m_list->doItemsLayout();
}

/// The chain is lit as long as it can be read.
void WhyPanel::showEvent(QShowEvent *event)
{
    Panel::showEvent(event);
    light();
}

void WhyPanel::hideEvent(QHideEvent *event)
{
    Panel::hideEvent(event);
    selection().light({});
}

} // namespace flotilla
