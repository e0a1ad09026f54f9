#include "gui/panels/events/feed_panel.h"

#include "gui/base/words.h"
#include "gui/input/key_router.h"
#include "gui/panels/events/feed_filter.h"
#include "gui/panels/events/feed_model.h"
#include "gui/panels/events/story_model.h"
#include "gui/panels/events/story_view.h"
#include "gui/panels/events/up_next_panel.h"
#include "gui/widgets/empty_note.h"
#include "gui/widgets/row_copier.h"
#include "gui/widgets/row_delegate.h"
#include "ui_feed_panel.h"

#include <QEvent>
#include <QHeaderView>
#include <QLocale>
#include <QMenu>
#include <QScrollBar>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// When, in which term, who, what.
Row describeEvent(const QModelIndex &index)
{
    using enum RowPart::Ink;
    const auto kind = static_cast<FeedKind>(index.data(FeedModel::KindRole).toInt());
    const bool isFault = kind == FeedKind::Fault;
    Row row{{{index.data(FeedModel::AtRole).toString(), Quiet, false, 3.2},
             {{}, Plain, false, 2.1, 100, Term{index.data(FeedModel::TermRole).toULongLong()}},
             {index.data(FeedModel::SubjectRole).toString(),
              isFault                 ? Alarm
              : kind == FeedKind::Act ? Accent
                                      : Plain,
              true, 2.2, 8.4},
             {index.data(FeedModel::TextRole).toString(), isFault ? Alarm : Plain}}};
    row.isFaint = index.data(FeedModel::AheadRole).toBool();
    return row;
}

} // namespace

FeedPanel::FeedPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent)
    : Panel(link, selection, commands, parent), m_ui(std::make_unique<Ui::FeedPanel>()),
      m_model(new FeedModel(this)), m_filter(new FeedFilter(this)),
      m_delegate(new RowDelegate(RowDelegate::Lines::Wrapped, describeEvent, this)),
      m_upNext(new UpNextPanel(link, selection, commands, this)),
      m_story(new StoryModel(m_model, this)), m_storyView(new StoryView(m_story, this))
{
    m_ui->setupUi(this);
    m_ui->column->insertWidget(0, m_upNext);
    m_filter->setSourceModel(m_model);
    QTableView *list = m_ui->feedView;
    list->setModel(m_filter);
    list->setItemDelegate(m_delegate);
    list->viewport()->installEventFilter(this);
    auto *empty = new EmptyNote(list, {});
    connect(m_model, &QAbstractItemModel::rowsInserted, empty,
            [empty] { empty->setText(tr("No event matches this filter.")); });
    connect(m_model, &QAbstractItemModel::modelReset, empty, [this, empty] {
        if (m_model->rowCount() == 0)
            empty->clear();
    });
    connect(this->commands()[CommandId::Everything], &QAction::toggled, m_model,
            &FeedModel::setShowsEverything);
    // Who has scrolled down reads; what is read must not run away when lines are added above it.
    connect(m_filter, &QAbstractItemModel::rowsInserted, this,
            [list](const QModelIndex &, int first, int last) {
                QScrollBar *bar = list->verticalScrollBar();
                if (bar->value() > 0) {
                    const int added = (last - first + 1) * list->rowHeight(first);
                    bar->setMaximum(bar->maximum() + added);
                    bar->setValue(bar->value() + added);
                }
            });
    connect(list, &QTableView::clicked, this, &FeedPanel::goTo);
    connect(list, &QTableView::activated, this, &FeedPanel::goTo);
    list->setSelectionMode(QAbstractItemView::ExtendedSelection);
    new RowCopier(list, {FeedModel::AtRole, FeedModel::SubjectRole, FeedModel::WholeTextRole});
    list->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(list, &QWidget::customContextMenuRequested, this, &FeedPanel::showMenu);
    connect(this, &Panel::resized, this, &FeedPanel::fitUpNext);
    connect(this, &Panel::resized, this, &FeedPanel::showCount);
    setUpStory();
    connectFilters();
    showList();
}

void FeedPanel::setUpStory()
{
    m_ui->column->insertWidget(1, m_storyView, 1);
    setTabOrder(m_ui->feedView, m_storyView);
    m_storyView->viewport()->installEventFilter(this);
    auto *empty = new EmptyNote(m_storyView, {});
    const auto explainEmpty = [this, empty] {
        empty->setText(m_story->told() == 0 || m_story->isSearching()
                           ? QString()
                           : tr("No step has this text."));
    };
    explainEmpty();
    connect(m_story, &StoryModel::changed, empty, explainEmpty);
    connect(m_story, &StoryModel::changed, this, &FeedPanel::showCount);
    connect(&session(), &SessionLink::textsChanged, this, &FeedPanel::showStory);
    connect(m_storyView, &StoryView::chosen, this, [this](const StoryRow &row) {
        if (row.kind == StoryRow::Kind::Bookmark)
            return Q_EMIT session().pointRequested({row.moment, row.at});
        if (!row.isStep())
            return goToEvent({row.who, row.at, row.seq});
        selection().choose({}); // "Why?" follows the step again
        Q_EMIT stepRequested(row.step);
    });
    connect(m_ui->everyBox, &QCheckBox::toggled, this, &FeedPanel::showList);
    connect(commands()[CommandId::Everything], &QAction::toggled, this, [this](bool isOn) {
        if (isOn && isVisible())
            m_ui->everyBox->setChecked(true);
    });
}

void FeedPanel::beginFinding()
{
    if (!m_ui->textEdit->isVisible())
        return;
    m_ui->textEdit->setFocus(Qt::ShortcutFocusReason);
    m_ui->textEdit->selectAll();
}

bool FeedPanel::listsEvents() const
{
    return m_ui->everyBox->isChecked();
}

void FeedPanel::showList()
{
    m_storyView->setVisible(!listsEvents());
    for (QWidget *part : std::initializer_list<QWidget *>{m_ui->feedView, m_ui->eventFilters})
        part->setVisible(listsEvents());
    m_story->setText(listsEvents() ? QString() : m_ui->textEdit->text());
    fitUpNext();
    showStory();
    showCount();
}

/// In the history, the steps up to the present stay in the list, unless they answer a question.
void FeedPanel::showStory()
{
    if (!isVisible() || listsEvents() || !shown().view)
        return;
    const bool listsLater = shown().past && !m_hidesOutcome;
    m_story->show(shown(),
                  std::max(shown().news.steps, listsLater ? session().live().news.steps : 0));
}

void FeedPanel::showEvent(QShowEvent *event)
{
    Panel::showEvent(event);
    showStory();
}

void FeedPanel::setHidesOutcome(bool hides)
{
    if (std::exchange(m_hidesOutcome, hides) == hides)
        return;
    m_story->setHidesReasons(hides);
    fitUpNext();
    showStory();
}

KeyClaim FeedPanel::claimOf(const QKeyEvent &key, const KeyContext &context) const
{
    const int plain = plainKeyOf(key);
    if (context.focus == m_ui->textEdit && plain == Qt::Key_Escape)
        return KeyClaim::Leave;
    // A click on a row goes to its time, and the user goes on from there with the keys of time.
    const bool isInList = context.focus == m_ui->feedView || context.focus == m_storyView;
    return isInList && !context.isFocusByKeyboard && (plain == Qt::Key_End || isLeftOrRight(plain))
               ? KeyClaim::Yield
               : KeyClaim::Usual;
}

/// Only the rows in sight are measured, just before they are painted: there may be thousands.
bool FeedPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::MouseButtonPress)
        commands().keys()->endFocusByKeyboard();
    if (event->type() == QEvent::Paint && watched == m_ui->feedView->viewport()) {
        QTableView *list = m_ui->feedView;
        for (int row = std::max(list->rowAt(0), 0);
             row < m_filter->rowCount() && list->rowViewportPosition(row) < list->height(); ++row)
            list->setRowHeight(row,
                               m_delegate->heightOf(m_filter->index(row, 0), list->columnWidth(0)));
    }
    return Panel::eventFilter(watched, event);
}

/// Before the first event, the card of the start has that room.
void FeedPanel::fitUpNext()
{
    const bool isScheduled = shown().can.clock != Capabilities::Clock::Wall;
    const bool isWanted = listsEvents() && !m_hidesOutcome && m_model->rowCount() > 0;
    m_upNext->fit(isScheduled && isWanted ? height() / 3 : 0);
}

/// Looks nowhere else: only takes up the line.
void FeedPanel::showMenu(QPoint at)
{
    const QModelIndex index = m_ui->feedView->indexAt(at);
    if (!index.isValid())
        return;
    const FeedLine line = m_model->line(m_filter->mapToSource(index).row());
    selection().takeUp(EventHit{line.who, line.at, line.seq});
    auto *menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    commands().fill(menu, {CommandId::Why});
    menu->addSeparator();
    menu->addActions(m_ui->feedView->actions());
    menu->addAction(commands()[CommandId::Everything]);
    menu->popup(m_ui->feedView->viewport()->mapToGlobal(at));
}

FeedPanel::~FeedPanel() = default;

void FeedPanel::connectFilters()
{
    connect(m_ui->textEdit, &QLineEdit::textChanged, m_filter, &FeedFilter::setText);
    connect(m_ui->textEdit, &QLineEdit::textChanged, m_story,
            [this](const QString &text) { m_story->setText(listsEvents() ? QString() : text); });
    connect(m_ui->groupBox, &QComboBox::currentIndexChanged, m_filter, [this](int place) {
        m_filter->setGroup(static_cast<FeedFilter::Group>(std::max(place, 0)));
    });
    connect(m_ui->whoBox, &QComboBox::currentIndexChanged, m_filter, [this](int place) {
        m_filter->setWho(place <= 0 ? std::nullopt
                                    : std::optional(NodeId{static_cast<std::uint8_t>(
                                        m_ui->whoBox->itemData(place).toInt())}));
    });
    connect(m_ui->clearButton, &QPushButton::clicked, this, [this] {
        showAll();
        (listsEvents() ? m_ui->feedView : m_storyView)->setFocus();
    });
    connect(m_filter, &QAbstractItemModel::rowsInserted, this, &FeedPanel::showCount);
    connect(m_filter, &QAbstractItemModel::rowsRemoved, this, &FeedPanel::showCount);
    connect(m_filter, &QAbstractItemModel::modelReset, this, &FeedPanel::showCount);
    connect(m_ui->textEdit, &QLineEdit::textChanged, this, &FeedPanel::showCount);
    for (QComboBox *box : {m_ui->groupBox, m_ui->whoBox})
        connect(box, &QComboBox::currentIndexChanged, this, &FeedPanel::showCount);
}

void FeedPanel::showAll()
{
    m_ui->textEdit->clear();
    m_ui->groupBox->setCurrentIndex(0);
    m_ui->whoBox->setCurrentIndex(0);
}

void FeedPanel::beginRun()
{
    m_model->clear();
    m_story->clear();
}

void FeedPanel::showSnapshot(const Snapshot &snapshot)
{
    if (snapshot.view)
        showEndpoints(*snapshot.view);
    m_model->append(snapshot.feed);
    if (listsEvents() && m_upNext->isHidden() == (m_model->rowCount() > 0))
        fitUpNext();
    const auto seen = snapshot.past ? std::optional(snapshot.past->seq) : std::nullopt;
    if (std::exchange(m_seen, seen) == seen)
        return;
    m_model->setSeenUntil(seen);
    m_ui->feedView->viewport()->update();
    const int row = seen ? m_model->rowUpTo(*seen) : m_model->rowCount() > 0 ? 0 : -1;
    if (row < 0)
        return;
    // After a jump, the rows below it are the events that led there.
    const QModelIndex line = m_filter->mapFromSource(m_model->index(row));
    const bool isInView =
        m_ui->feedView->viewport()->rect().intersects(m_ui->feedView->visualRect(line));
    m_ui->feedView->scrollTo(line, seen && isInView ? QTableView::EnsureVisible
                                                    : QTableView::PositionAtTop);
}

/// Who is chosen stays chosen, as long as there is one of that name.
void FeedPanel::showEndpoints(const ClusterView &view)
{
    const Names names = namesNow(view);
    if (std::exchange(m_names, names) == names)
        return;
    const QString chosen = m_ui->whoBox->currentText();
    m_ui->whoBox->clear();
    m_ui->whoBox->addItem(tr("All"));
    for (const ServerView &server : view.servers)
        m_ui->whoBox->addItem(QString::fromStdString(server.name), server.id.value);
    for (const ClientView &client : view.clients)
        m_ui->whoBox->addItem(QString::fromStdString(client.name), client.id.value);
    m_ui->whoBox->setCurrentIndex(std::max(m_ui->whoBox->findText(chosen), 0));
}

void FeedPanel::showCount()
{
    const bool filters = listsEvents() ? m_filter->isOn() : m_story->hasText();
    // On a short phone, the filters would leave no room for the list.
    const bool hasRoom = height() >= 3 * m_ui->textEdit->sizeHint().height() || listsEvents()
                         || m_ui->textEdit->hasFocus();
    m_ui->filterBar->setVisible(filters
                                || (hasRoom && (m_model->rowCount() > 0 || m_story->told() > 0)));
    m_ui->countLabel->setVisible(filters);
    m_ui->clearButton->setVisible(filters);
    const QLocale locale;
    const bool isFull = std::cmp_greater_equal(m_model->rowCount(), FeedModel::kMaxLines);
    if (listsEvents())
        m_ui->countLabel->setText(
            (isFull ? tr("%1 of the last %2 lines") : tr("%1 of %2 lines"))
                .arg(locale.toString(m_filter->rowCount()), locale.toString(m_model->rowCount())));
    else if (const QString found = locale.toString(qulonglong{m_story->listed()}); filters)
        m_ui->countLabel->setText(
            m_story->isSearching()
                ? tr("Searching: %1 so far").arg(found)
                : tr("%1 of %2 steps").arg(found, locale.toString(qulonglong{m_story->told()})));
}

void FeedPanel::goTo(const QModelIndex &line)
{
    if (m_ui->feedView->selectionModel()->selectedRows().size() > 1)
        return; // they are selected to be copied
    const FeedLine chosen = m_model->line(m_filter->mapToSource(line).row());
    goToEvent({chosen.who, chosen.at, chosen.seq});
}

void FeedPanel::goToEvent(const EventHit &event)
{
    if (event.server.isServer() || event.server.isClient())
        selection().choose(event.server);
    selection().takeUp(event);
    Q_EMIT session().lookRequested(event.at, event.seq);
}

void FeedPanel::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    m_upNext->setTheme(theme);
    m_storyView->setTheme(theme);
    m_storyView->setMinimumHeight(fontMetrics().height()); // The start card needs the rest.
    fitUpNext();
    QHeaderView *rows = m_ui->feedView->verticalHeader();
    rows->setMinimumSectionSize(1);
    rows->setDefaultSectionSize(static_cast<int>(theme.readingSize() * 2.2));
    m_ui->feedView->viewport()->update();
}

} // namespace flotilla
