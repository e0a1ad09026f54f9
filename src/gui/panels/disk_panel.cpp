#include "gui/panels/disk_panel.h"

#include "gui/base/words.h"
#include "gui/panels/disk_delegate.h"
#include "gui/panels/disk_file.h"
#include "gui/panels/disk_table.h"
#include "gui/widgets/empty_note.h"
#include "gui/widgets/plain_tip.h"
#include "gui/widgets/row_copier.h"
#include "servers/data_folder/run_directory.h"
#include "session/branch_title.h"
#include "ui_disk_panel.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QDir>
#include <QEvent>
#include <QFileInfo>
#include <QGuiApplication>
#include <QHash>
#include <QMenu>
#include <QScrollBar>
#include <QUrl>

#include <algorithm>
#include <chrono>
#include <utility>

namespace flotilla {

namespace {

using namespace std::chrono_literals;

constexpr std::chrono::milliseconds kBetweenReadings = 250ms;
/// A file that could not be read is tried again.
constexpr std::chrono::milliseconds kBetweenTries = 1s;
/// Someone's lock that is gone by then is not worth a word.
constexpr int kBusyTries = 3;

/// A name is cut at so many times the size of type.
constexpr qreal kWidestColumn = 14;
/// So many times the size of type is high enough for all lines around the table.
constexpr qreal kSpacious = 19;

/// The least widths of columns in the size of type, by what the file calls them; numbers are shown whole,
/// and the command gets its room before the columns behind it.
qreal usualWidth(const QString &column)
{
    static const QHash<QStringView, qreal> widths{
        {u"log_index", 5.6}, {u"term", 3.8},         {u"command", 6.5}, {u"client", 4.2},
        {u"leader", 4.4},    {u"committed_at", 7.6}, {u"op", 2.8},      {u"leader_term", 6.8},
    };
    return widths.value(column, 6.0);
}

/// command and client, as the files have them.
QVariantList commandFields(const Entry &entry)
{
    if (!entry.command)
        return {QByteArray(), QString()};
    return {QByteArray::fromStdString(entry.command->text),
            QString::fromStdString(entry.command->client)};
}

QVariant opOf(const Entry &entry)
{
    return QVariant::fromValue(qulonglong(entry.command ? entry.command->op : 0));
}

} // namespace

DiskPanel::DiskPanel(SessionLink *link, Selection *selection, Commands *commands, QWidget *parent)
    : Panel(link, selection, commands, parent), m_ui(std::make_unique<Ui::DiskPanel>()),
      m_table(new DiskTable(this))
{
    m_ui->setupUi(this);
    m_ui->pathLabel->setElideMode(Qt::ElideMiddle);
    m_ui->diskView->setModel(m_table);
    m_delegate = new DiskDelegate(m_ui->diskView);
    m_ui->diskView->setItemDelegate(m_delegate);
    m_ui->diskView->verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    m_ui->diskView->viewport()->installEventFilter(this);
    m_note = new EmptyNote(m_ui->diskView, QString());
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &DiskPanel::read);
    connect(m_ui->fileBox, &QComboBox::activated, this, &DiskPanel::choose);
    connect(m_table, &QAbstractItemModel::modelReset, this, &DiskPanel::fitColumns);
    connect(m_table, &QAbstractItemModel::dataChanged, this, &DiskPanel::showRest);
    connect(m_table, &QAbstractItemModel::rowsRemoved, this, &DiskPanel::showRest);
    connect(m_ui->diskView->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &DiskPanel::showRest);
    // What is looked at stays in its place while rows are added above it.
    connect(m_table, &QAbstractItemModel::rowsInserted, this,
            [this](const QModelIndex &, int first, int last) {
                QScrollBar *bar = m_ui->diskView->verticalScrollBar();
                if (bar->value() > 0)
                    bar->setValue(bar->value()
                                  + (last - first + 1)
                                        * m_ui->diskView->verticalHeader()->defaultSectionSize());
                fitColumns(); // the numbers have grown
            });
    m_ui->diskView->setContextMenuPolicy(Qt::ActionsContextMenu);
    auto *copier = new RowCopier(m_ui->diskView);
    copier->setHeading([this] { return m_table->columns().join(u'\t'); });
    m_ui->pathButton->setMenu(new QMenu(m_ui->pathButton));
    m_ui->pathButton->menu()->addActions({m_ui->openFolder, m_ui->copyPath});
    connect(m_ui->copyPath, &QAction::triggered, this,
            [this] { QGuiApplication::clipboard()->setText(m_ui->pathLabel->text()); });
    // Where there is little room it goes to the rows; the path is then in the chooser's tooltip.
    connect(this, &Panel::resized, this,
            [this] { m_ui->pathLabel->setVisible(m_hasFiles && height() > m_em * kSpacious); });
    connect(m_ui->openFolder, &QAction::triggered, this, &DiskPanel::openFolder);
    beginRun();
}

DiskPanel::~DiskPanel() = default;

void DiskPanel::beginRun()
{
    m_view.reset();
    m_timeline = {};
    m_past.reset();
    m_files.clear();
    m_read.reset();
    m_again.stop();
    m_busyTries = 0;
    m_table->clear();
    m_note->setText(tr("No run is open, so there are no files."));
    m_ui->fileBox->clear();
    m_ui->stateLabel->clear();
    m_ui->parentLabel->hide();
    m_ui->pathLabel->clear();
    m_ui->head->setEnabled(false);
}

void DiskPanel::showSnapshot(const Snapshot &snapshot)
{
    m_hasFiles = snapshot.can.files;
    if (!snapshot.view || (m_hasFiles && snapshot.ledgerFile.isEmpty())) {
        beginRun();
        if (snapshot.view && !snapshot.can.repeats)
            m_note->setText(tr("The servers of this run have no SQLite files."));
        return;
    }
    m_view = snapshot.view;
    m_timeline = snapshot.timeline;
    m_past = snapshot.past;
    m_ledgerRows = snapshot.ledgerRows;
    m_real = snapshot.real;
    showFiles(snapshot);
    showRowsOfParent();
    if (signNow() != m_read)
        readSoon();
}

/// The ledger, then the servers; what is chosen stays chosen.
void DiskPanel::showFiles(const Snapshot &snapshot)
{
    QStringList files{m_hasFiles ? snapshot.ledgerFile : RunDirectory::ledgerName()};
    QStringList words{RunDirectory::ledgerName()};
    const Names names = namesNow(*snapshot.view);
    for (const ServerView &server : snapshot.view->servers) {
        files << RunDirectory(snapshot.dataFolder).serverFile(names, server.id);
        words << QString::fromStdString(server.name);
    }
    if (files == m_files)
        return;
    m_files = files;
    const int chosen = std::max(m_ui->fileBox->currentIndex(), 0);
    m_ui->fileBox->clear();
    m_ui->fileBox->addItems(words);
    m_ui->fileBox->setCurrentIndex(std::min(chosen, m_ui->fileBox->count() - 1));
    m_ui->head->setEnabled(true);
    m_ui->pathButton->setVisible(m_hasFiles);
    m_ui->pathLabel->setVisible(m_hasFiles && height() > m_em * kSpacious);
    choose();
}

void DiskPanel::showLedger()
{
    if (m_files.isEmpty())
        return;
    m_ui->fileBox->setCurrentIndex(0);
    choose();
}

void DiskPanel::choose()
{
    const QString &file = m_files[m_ui->fileBox->currentIndex()];
    const QString path = m_hasFiles ? QDir::toNativeSeparators(file) : QFileInfo(file).fileName();
    m_ui->pathLabel->setText(path);
    m_ui->pathLabel->setToolTip(plainTip(path));
    m_ui->fileBox->setToolTip(plainTip(tr("Choose a file: the committed entries, or the data that "
                                          "a server keeps after a crash\n%1")
                                           .arg(path)));
    m_ui->diskView->setAccessibleName(
        tr("Rows of %1, newest first").arg(QFileInfo(path).fileName()));
    m_table->clear();
    m_again.stop();
    m_busyTries = 0;
    showRowsOfParent();
    read();
}

void DiskPanel::showRowsOfParent()
{
    const std::size_t rows = chosenServer() < 0 ? shown().behind.rows : 0;
    m_ui->parentLabel->setVisible(rows > 0);
    if (rows == 0)
        return;
    const QString parent = briefBranchTitle(*shown().branches->parent());
    m_ui->parentLabel->setText(
        rows == 1 ? tr("The branch “%1” has 1 row that this file lacks.").arg(parent)
                  : tr("The branch “%1” has %2 rows that this file lacks.")
                        .arg(parent, QString::number(rows)));
}

void DiskPanel::openFolder()
{
    const QString folder = QFileInfo(m_ui->pathLabel->text()).absolutePath();
    if (!QDesktopServices::openUrl(QUrl::fromLocalFile(folder)))
        Q_EMIT session().inputRefused(
            tr("No file manager could be started for the folder %1. Copy its path and "
               "open it yourself.")
                .arg(QDir::toNativeSeparators(folder)));
}

int DiskPanel::chosenServer() const
{
    return m_ui->fileBox->currentIndex() - 1;
}

DiskPanel::Sign DiskPanel::signNow() const
{
    Sign sign;
    sign.real = m_real;
    if (m_past)
        sign.past = m_past->number;
    if (chosenServer() < 0) {
        sign.rows = m_ledgerRows;
        return sign;
    }
    const ServerView &server = m_view->servers[static_cast<std::size_t>(chosenServer())];
    sign.term = server.status.currentTerm;
    sign.votedFor = server.status.votedFor;
    sign.lastIndex = server.status.lastLogIndex;
    sign.lastTerm = server.status.lastLogTerm;
    sign.up = server.up;
    return sign;
}

void DiskPanel::readSoon()
{
    if (m_again.isActive())
        return;
    if (m_since.hasExpired(kBetweenReadings.count()))
        read();
    else
        m_again.start(kBetweenReadings);
}

void DiskPanel::read()
{
    m_read.reset();
    if (!m_view || !isVisible())
        return;
    m_since.start();
    showRest();
    if (m_past || !m_hasFiles)
        return showRecorded();
    const bool isLedger = chosenServer() < 0;
    const QString &file = m_files[m_ui->fileBox->currentIndex()];
    DiskFile look(file);
    const QString state = stateWords(look);
    m_table->read(look, file, isLedger ? QStringLiteral("commits") : QStringLiteral("log"));
    if (!look.problem().isEmpty())
        return showProblem(look);
    m_read = signNow();
    m_busyTries = 0;
    m_ui->stateLabel->setText(state);
    m_ui->stateLabel->setToolTip(plainTip(state));
    m_note->setText(
        isLedger ? tr("No entry is committed yet. Leaders write committed entries to this file.")
                 : tr("The log of %1 is empty. A server writes each entry to this file before it "
                      "replies.")
                       .arg(m_ui->fileBox->currentText()));
}

void DiskPanel::showRecorded()
{
    m_read = signNow();
    m_note->setText(m_hasFiles ? tr("At that time the file was still empty.")
                               : tr("There are no rows yet."));
    if (chosenServer() < 0)
        showRecordedLedger(m_past ? m_past->ledgerRows : static_cast<std::uint32_t>(m_ledgerRows));
    else
        showRecordedServer(m_view->servers[static_cast<std::size_t>(chosenServer())]);
    m_ui->stateLabel->setToolTip(plainTip(
        m_hasFiles ? tr("The files have the current data only. These rows come from the recording "
                        "of the time that you are viewing.")
                   : tr("Simulated servers have no files. The file of a real server would have "
                        "these rows.")));
}

void DiskPanel::showRecordedLedger(std::uint32_t rows)
{
    m_ui->stateLabel->setText(m_hasFiles ? tr("from the recording, not from the file")
                                         : tr("simulated, not in a file"));
    constexpr std::uint32_t kNone = ~std::uint32_t{0};
    std::vector<std::uint32_t> places; ///< of the rows, by index
    for (std::uint32_t place = 0; place < rows; ++place) {
        const std::uint32_t index = m_timeline.ledgerIndex(place).value;
        if (places.size() <= index)
            places.resize(index + 1, kNone);
        places[index] = place;
    }
    const auto first = std::find_if(places.begin(), places.end(),
                                    [](std::uint32_t place) { return place != kNone; });
    const auto firstIndex = std::max<qint64>(1, first - places.begin());
    const auto lastIndex = static_cast<qint64>(places.size()) - 1;
    const QStringList columns{
        QStringLiteral("log_index"), QStringLiteral("term"),        QStringLiteral("command"),
        QStringLiteral("client"),    QStringLiteral("leader"),      QStringLiteral("committed_at"),
        QStringLiteral("op"),        QStringLiteral("leader_term"),
    };
    const auto rowOf = [timeline = m_timeline,
                        places = std::move(places)](qint64 index) -> QVariantList {
        const std::uint32_t place = places[static_cast<std::size_t>(index)];
        if (place == kNone)
            return {};
        const LedgerRow row = timeline.ledgerRow(place);
        return QVariantList{index, QVariant::fromValue(qulonglong(row.entry.term.value))}
               + commandFields(row.entry)
               + QVariantList{QString::fromStdString(row.leader),
                              QVariant::fromValue(qlonglong(row.committedAt.micros)),
                              opOf(row.entry),
                              QVariant::fromValue(qulonglong(row.leaderTerm.value))};
    };
    m_table->show(columns, firstIndex, std::max<qint64>(0, lastIndex), rowOf);
}

void DiskPanel::showRecordedServer(const ServerView &server)
{
    const auto &votedFor = server.status.votedFor;
    m_ui->stateLabel->setText(
        (m_hasFiles ? tr("currentTerm %1 · votedFor %2 · from the recording, not from the file")
                    : tr("currentTerm %1 · votedFor %2 · simulated, not in a file"))
            .arg(server.status.currentTerm.value)
            .arg(votedFor ? QString::fromStdString(m_timeline.names().of(*votedFor)) : tr("none")));
    const QStringList columns{QStringLiteral("log_index"), QStringLiteral("term"),
                              QStringLiteral("command"), QStringLiteral("client"),
                              QStringLiteral("op")};
    const auto rowOf = [log = server.log](qint64 index) -> QVariantList {
        const Index at{static_cast<std::uint32_t>(index)};
        if (!log.has(at))
            return {};
        const Entry &entry = log.at(at);
        return QVariantList{index, QVariant::fromValue(qulonglong(entry.term.value))}
               + commandFields(entry) + QVariantList{opOf(entry)};
    };
    m_table->show(columns, server.log.firstIndex().value,
                  static_cast<qint64>(server.log.lastIndex().value), rowOf);
}

QString DiskPanel::stateWords(DiskFile &look) const
{
    const QString version = look.value(QStringLiteral("PRAGMA user_version")).toString();
    if (chosenServer() < 0)
        return tr("table commits, read from the file");
    const QVariantList state =
        look.rows(QStringLiteral("SELECT current_term, voted_for FROM state WHERE id = 1"))
            .value(0);
    const QString votedFor = state.value(1).toString();
    return tr("currentTerm %1 · votedFor %2 · schema %3")
        .arg(state.value(0).toString(), votedFor.isEmpty() ? tr("none") : votedFor, version);
}

/// In place of the rows; where someone holds the file for a moment, they stay.
void DiskPanel::showProblem(const DiskFile &look)
{
    const bool again = look.isBusy() && ++m_busyTries < kBusyTries;
    m_again.start(again ? kBetweenReadings : kBetweenTries);
    if (again)
        return;
    m_table->clear();
    m_ui->stateLabel->setText(tr("✗ cannot be read"));
    m_ui->stateLabel->setToolTip(plainTip(look.problem()));
    m_note->setText(look.problem());
}

void DiskPanel::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    m_em = theme.readingSize();
    m_ui->diskView->verticalHeader()->setDefaultSectionSize(static_cast<int>(m_em * 1.9));
    fitColumns();
}

bool DiskPanel::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        fitColumns();
    else if (event->type() == QEvent::Paint)
        fitRows();
    return Panel::eventFilter(watched, event);
}

/// Only the rows in sight are measured, just before they are painted: there may be a million.
void DiskPanel::fitRows()
{
    const auto command = static_cast<int>(m_table->columns().indexOf(QStringLiteral("command")));
    QTableView *view = m_ui->diskView;
    for (int row = std::max(view->rowAt(0), 0); command >= 0 && row < m_table->rowCount()
                                                && view->rowViewportPosition(row) < view->height();
         ++row)
        view->setRowHeight(row, m_delegate->heightOf(m_table->index(row, command)));
}

int DiskPanel::commandWidth(int column) const
{
    constexpr int kMostMeasured = 50;
    int width = 0;
    for (int row = 0; row < std::min(m_table->rowCount(), kMostMeasured); ++row)
        width = std::max(width, m_delegate->widthOf(m_table->index(row, column)));
    return width;
}

void DiskPanel::fitColumns()
{
    const QStringList &columns = m_table->columns();
    const auto command = static_cast<int>(columns.indexOf(QStringLiteral("command")));
    const QAbstractItemView *view = m_ui->diskView;
    int rest = view->viewport()->width();
    bool isFull = false;
    for (int column = 0; column < columns.size(); ++column) {
        const int needed = column == command ? std::min(commandWidth(command), rest)
                                             : std::min(view->sizeHintForColumn(column),
                                                        static_cast<int>(kWidestColumn * m_em));
        const int width = std::max(static_cast<int>(usualWidth(columns[column]) * m_em), needed);
        m_ui->diskView->setColumnWidth(column, width);
        isFull = isFull || (column > command && width > rest);
        m_ui->diskView->setColumnHidden(column, isFull);
        rest -= isFull ? 0 : width;
    }
    if (command >= 0 && rest > 0)
        m_ui->diskView->setColumnWidth(command, m_ui->diskView->columnWidth(command) + rest);
    showRest();
}

/// A low panel gives the rows the room of the lines that only say the usual.
void DiskPanel::showRest()
{
    const bool isSpacious = height() > m_em * kSpacious;
    m_ui->stateLabel->setVisible(isSpacious || chosenServer() >= 0 || m_past || !m_hasFiles);
    const int row = std::max(m_ui->diskView->currentIndex().row(), 0);
    const auto field = [&](int column) { return m_table->index(row, column).data().toString(); };
    QStringList fields;
    for (int column = 0; column < m_table->columns().size(); ++column)
        if (m_ui->diskView->isColumnHidden(column) && !field(column).isEmpty())
            fields << m_table->columns()[column] + QChar::Nbsp + u'=' + QChar::Nbsp + field(column);
    m_ui->restLabel->setText(
        fields.isEmpty() ? QString() : tr("Row %1 also has %2").arg(field(0), fields.join(u", ")));
    m_ui->restLabel->setVisible(!fields.isEmpty()
                                && (isSpacious || m_ui->diskView->currentIndex().isValid()));
}

} // namespace flotilla
