#include "gui/dialogs/command_palette.h"

#include "gui/base/keyboard.h"
#include "gui/dialogs/palette_delegate.h"
#include "gui/input/commands.h"
#include "gui/input/key_texts.h"
#include "gui/search/orders.h"
#include "gui/widgets/set_up.h"

#include <QApplication>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QListView>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollBar>
#include <QStandardItemModel>

#include <algorithm>
#include <initializer_list>
#include <utility>

namespace flotilla {

namespace {

constexpr int kMostRows = 9;
/// Its width, in sizes of type.
constexpr int kPaletteWidth = 54;

QString answerHtml(const Article &answer)
{
    static const QRegularExpression address(QStringLiteral("(https://[\\w./#%-]*[\\w/])"));
    return QStringLiteral("<p><b>%1</b></p><p style='line-height:120%; white-space:pre-wrap'>%2</p>")
        .arg(answer.title.toHtmlEscaped(),
             answer.summary.toHtmlEscaped().replace(address, QStringLiteral("<a href='\\1'>\\1</a>")));
}

} // namespace

CommandPalette::CommandPalette(const Commands *commands, Selection *selection, QWidget *window)
    : QFrame(window), m_commands(commands), m_selection(selection), m_line(new QLineEdit(this)),
      m_note(new QLabel(this)), m_list(new QListView(this)), m_answer(new QLabel(this)),
      m_show(new QPushButton(tr("Show me"), this)), m_model(new QStandardItemModel(this))
{
    setObjectName(QStringLiteral("commandPalette"));
    setProperty("holdsTime", true); // See UserChoiceWatcher.
    setAutoFillBackground(true);
    m_line->setObjectName(QStringLiteral("paletteLine"));
    m_line->setPlaceholderText(tr("Ask about Raft, or find a command"));
    m_line->setAccessibleName(m_line->placeholderText());
    m_line->setAccessibleDescription(withKeys(tr("Arrow keys choose a result, {key:Return} opens it")));
    m_line->installEventFilter(this);
    m_list->setObjectName(QStringLiteral("paletteList"));
    m_list->setAccessibleName(tr("Search results"));
    m_list->setModel(m_model);
    m_list->setItemDelegate(new PaletteDelegate(m_list));
    m_list->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_list->setFocusPolicy(Qt::NoFocus);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setUniformItemSizes(true);
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_note->setObjectName(QStringLiteral("paletteNote"));
    m_note->setWordWrap(true);
    m_answer->setObjectName(QStringLiteral("paletteAnswer"));
    m_answer->setTextFormat(Qt::RichText);
    m_answer->setAlignment(Qt::AlignTop);
    m_answer->setWordWrap(true);
    m_answer->setOpenExternalLinks(true);
    m_answer->setFocusPolicy(Qt::NoFocus);
    m_show->setObjectName(QStringLiteral("showButton"));
    m_show->setAccessibleName(m_show->text());
    m_show->setToolTip(tr("Open a run that shows this answer"));
    m_show->setFocusPolicy(Qt::NoFocus);
    auto *column = columnIn(this, {8, 8, 8, 8}, 6);
    column->addWidget(m_line);
    column->addWidget(m_note);
    column->addWidget(m_list, 1);
    column->addWidget(m_answer);
    column->addWidget(m_show, 0, Qt::AlignRight);
    connect(m_line, &QLineEdit::textEdited, this, &CommandPalette::filter);
    connect(m_line, &QLineEdit::returnPressed, this, [this] { run(m_list->currentIndex()); });
    connect(m_show, &QPushButton::clicked, this, [this] { run(m_list->currentIndex()); });
    connect(m_list, &QListView::clicked, this, [this](const QModelIndex &index) {
        if (m_answer->isHidden()) // an answer is read first
            run(index);
    });
    connect(m_list, &QListView::doubleClicked, this, &CommandPalette::run);
    connect(m_list->selectionModel(), &QItemSelectionModel::currentChanged, this,
            &CommandPalette::showAnswer);
    hide();
}

void CommandPalette::open(const QRect &over, const QStringList &serverNames)
{
    if (!isVisible())
        m_focusBefore = QApplication::focusWidget();
    m_over = over;
    m_serverNames = serverNames;
    if (!m_search)
        m_search.emplace();
    m_search->update(m_commands->listed());
    m_line->clear();
    filter({});
    show();
    raise();
    m_line->setFocus(Qt::ShortcutFocusReason);
}

void CommandPalette::filter(const QString &typed)
{
    if (!m_search)
        return;
    m_model->clear();
    m_found = rowsFor(typed);
    const bool isFound = !m_found.isEmpty();
    m_note->setText(
        isFound ? tr("Closest answers:")
                : tr("Nothing was found. Try other words, or choose from all questions and commands:"));
    m_note->setVisible(!isFound || (!typed.trimmed().isEmpty() && !m_found.front().isByName));
    m_list->setAccessibleDescription(m_note->isHidden() ? QString() : m_note->text());
    if (!isFound)
        m_found = m_search->find({});
    showFound();
    // Enter must not open something that was not asked for.
    m_list->setCurrentIndex(isFound ? m_model->index(0, 0) : QModelIndex());
    m_list->scrollToTop();
    showAnswer(m_list->currentIndex());
}

QList<SearchRow> CommandPalette::rowsFor(const QString &typed)
{
    if (const qsizetype named = serverNamedIn(typed, m_serverNames); named >= 0) {
        m_chosenBefore = m_chosenBefore.value_or(m_selection->chosen());
        m_selection->point({});
        m_selection->choose(Names::serverId(static_cast<std::size_t>(named)));
        if (QList<SearchRow> rows = m_search->find(typed, m_serverNames); rows.value(0).isOrdered)
            return rows;
    }
    restoreSelection();
    return m_search->find(typed);
}

void CommandPalette::restoreSelection()
{
    if (const auto before = std::exchange(m_chosenBefore, std::nullopt); before && m_selection)
        m_selection->choose(*before);
}

void CommandPalette::hideEvent(QHideEvent *)
{
    restoreSelection();
}

void CommandPalette::showFound()
{
    QList<QStandardItem *> items;
    for (const auto &[article, command, isByName, isOrdered] : m_found) {
        auto *item = new QStandardItem(article.title);
        QStringList said{article.title};
        if (QAction *action = command.action) {
            const QString keys = keyText(action->shortcut());
            const QString why = action->isEnabled() ? QString() : m_commands->whyNot(action);
            item->setData(keys, PaletteDelegate::kKeysRole);
            item->setData(why, PaletteDelegate::kWhyNotRole);
            item->setData(action->isCheckable() && action->isChecked(),
                          PaletteDelegate::kCheckedRole);
            item->setData(QVariant::fromValue(QPointer<QAction>(action)),
                          PaletteDelegate::kActionRole);
            item->setToolTip(action->statusTip());
            said << command.menu << keys << why;
        } else if (article.kind == Article::Kind::Answer) {
            said << tr("Answer") << article.summary;
        } else {
            said << tr("Manual › %1").arg(article.summary);
        }
        item->setData(said[1], PaletteDelegate::kMenuRole);
        item->setData(said.join(QStringLiteral(", ")), Qt::AccessibleTextRole);
        items.append(item);
    }
    m_model->appendColumn(items);
}

void CommandPalette::showAnswer(const QModelIndex &index)
{
    const Article article = m_found.value(index.row()).article;
    const bool isAnswer = article.kind == Article::Kind::Answer;
    m_answer->setText(isAnswer ? answerHtml(article) : QString());
    m_answer->setAccessibleName(article.summary);
    m_answer->setVisible(isAnswer);
    m_show->setVisible(isAnswer && article.hasRun);
    fit();
}

/// As high as what it has to show, within the room that it was given.
void CommandPalette::fit()
{
    const int em = fontInfo().pixelSize();
    const int rows = std::clamp(m_model->rowCount(), 1, kMostRows);
    const int row = std::max(m_list->sizeHintForRow(0), em * 2);
    const int width = std::min(em * kPaletteWidth, m_over.width() - 2 * em);
    const QMargins margins = layout()->contentsMargins();
    const int inner = width - margins.left() - margins.right() - 2 * frameWidth();
    int rest = margins.top() + margins.bottom() + 2 * frameWidth();
    for (const QWidget *part : std::initializer_list<const QWidget *>{m_line, m_note, m_answer, m_show})
        if (!part->isHidden())
            rest += layout()->spacing()
                    + (part->hasHeightForWidth() ? part->heightForWidth(inner)
                                                 : part->sizeHint().height());
    m_list->setMinimumHeight(row);
    const int height = std::min(rest + rows * row + 4, m_over.height() - em);
    setGeometry(m_over.center().x() - width / 2, m_over.top() + em / 2, width, height);
    layout()->activate();
    m_list->scrollTo(m_list->currentIndex());
}

void CommandPalette::run(const QModelIndex &index)
{
    const Article article = m_found.value(index.row()).article;
    const auto action = index.data(PaletteDelegate::kActionRole).value<QPointer<QAction>>();
    if (action && action->isEnabled()) {
        // Keep the selection when the palette hides, because the command must act on the server
        // that the query has selected.
        m_chosenBefore.reset();
        giveWay();
        action->trigger();
    } else if (article.kind == Article::Kind::Section) {
        giveWay();
        Q_EMIT sectionChosen(article.file, article.title);
    } else if (article.hasRun) {
        giveWay();
        Q_EMIT answerChosen(article.file);
    }
}

/// The focus goes back to where it came from, so that keys act there again.
void CommandPalette::giveWay()
{
    hide();
    if (m_focusBefore)
        m_focusBefore->setFocus(Qt::OtherFocusReason);
}

bool CommandPalette::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::FocusOut && isVisible()) {
        const Qt::FocusReason reason = static_cast<QFocusEvent *>(event)->reason();
        if (reason != Qt::PopupFocusReason && reason != Qt::ActiveWindowFocusReason)
            hide();
    }
    if (event->type() == QEvent::KeyPress) {
        auto *key = static_cast<QKeyEvent *>(event);
        switch (key->key()) {
        case Qt::Key_Escape:
            giveWay();
            return true;
        case Qt::Key_Tab:
        case Qt::Key_Backtab:
            return true; // Or the search would close, and the next words would become a command.
        case Qt::Key_Up:
        case Qt::Key_Down:
        case Qt::Key_PageUp:
        case Qt::Key_PageDown:
            QApplication::sendEvent(m_list, key);
            return true;
        default:
            break;
        }
    }
    return QFrame::eventFilter(watched, event);
}

} // namespace flotilla
