#include "gui/dialogs/cheat_sheet.h"

#include "gui/base/keyboard.h"
#include "gui/input/commands.h"

#include <QAction>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QScreen>
#include <QScrollArea>
#include <QVBoxLayout>

#include <algorithm>
#include <vector>

namespace flotilla {

namespace {

/// A column is at least so wide, in sizes of type.
constexpr int kColumn = 26;
constexpr int kMostColumns = 4;

/// "Ctrl+Shift+C" as one cap for each key.
QWidget *capsOf(const QStringList &keys)
{
    auto *caps = new QWidget;
    auto *row = new QHBoxLayout(caps);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(3);
    row->addStretch(1);
    for (const QString &key : keys) {
        auto *cap = new QLabel(key);
        cap->setObjectName(QStringLiteral("keyCap"));
        cap->setTextFormat(Qt::PlainText);
        cap->setAlignment(Qt::AlignCenter);
        row->addWidget(cap);
    }
    return caps;
}

/// How many columns of so many lines it takes to hold groups of these heights, in their order.
int columnsFor(const std::vector<int> &groups, int lines)
{
    int columns = 1;
    int placed = 0;
    for (const int group : groups) {
        if (placed > 0 && placed + group > lines) {
            ++columns;
            placed = 0;
        }
        placed += group;
    }
    return columns;
}

} // namespace

CheatSheet::CheatSheet(const Commands &commands, QWidget *window) : QWidget(window, Qt::Tool)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("cheatSheet"));
    setWindowTitle(tr("Keys"));
    auto *scroll = new QScrollArea(this);
    scroll->setAccessibleName(tr("All keys"));
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setWidgetResizable(true);
    auto *sheet = new QWidget;
    sheet->setAutoFillBackground(true);

    const int em = fontInfo().pixelSize();
    const int columns =
        std::clamp((screen()->availableSize().width() - 4 * em) / (em * kColumn), 1, kMostColumns);
    const QList<Group> groups = groupsOf(commands);
    std::vector<int> heights;
    for (const Group &group : groups)
        heights.push_back(static_cast<int>(group.lines.size()) + 2); // with its title and a gap
    int lines = *std::max_element(heights.begin(), heights.end());
    while (columnsFor(heights, lines) > columns)
        ++lines;
    auto *row = new QHBoxLayout(sheet);
    row->setContentsMargins(em * 3 / 2, em, em * 3 / 2, em * 3 / 2);
    row->setSpacing(em * 5 / 2);
    QVBoxLayout *column = nullptr;
    int placed = lines;
    for (qsizetype i = 0; i < groups.size(); ++i) {
        const int height = heights[static_cast<std::size_t>(i)];
        if (placed + height > lines) {
            column = new QVBoxLayout;
            column->setAlignment(Qt::AlignTop);
            column->setSpacing(em);
            row->addLayout(column, 1);
            placed = 0;
        }
        column->addWidget(widgetOf(groups[i]));
        placed += height;
    }
    scroll->setWidget(sheet);
    auto *whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(scroll);

    // As large as the sheet, where the screen has that much room.
    ensurePolished();
    const QSize room = screen()->availableSize() - QSize(40, 80);
    const QSize wanted = sheet->sizeHint() + QSize(24, 4); // and a scroll bar
    resize(wanted.boundedTo(room));
    for (QLabel *name : sheet->findChildren<QLabel *>(QStringLiteral("keyName")))
        name->setWordWrap(wanted.width() > room.width());
    move(screen()->availableGeometry().center() - rect().center());
}

QList<CheatSheet::Group> CheatSheet::groupsOf(const Commands &commands)
{
    QList<Group> groups;
    for (const ListedCommand &command : commands.listed()) {
        const QStringList keys = keyCaps(command.action->shortcut());
        if (keys.isEmpty())
            continue;
        auto group = std::ranges::find(groups, command.menu, &Group::title);
        if (group == groups.end())
            group = groups.insert(group, {command.menu, {}});
        group->lines.append({Commands::nameOf(command.action), keys});
    }
    groups.append({tr("Commands of clients"),
                   {{tr("Send the typed text"), keyCaps(Qt::Key_Return)},
                    {tr("Recall earlier commands"), {QStringLiteral("↑ ↓")}}}});
    groups.append({tr("On the stage, after Tab"),
                   {{tr("Choose a server or client"), keyCaps(Qt::Key_Tab)},
                    {tr("Move to the nearest one"), {QStringLiteral("← ↑ ↓ →")}},
                    {tr("Choose a message"), keyCaps(Qt::Key_PageUp) + keyCaps(Qt::Key_PageDown)},
                    {tr("Choose a link"),
                     keyCaps(QKeyCombination(Qt::ControlModifier, Qt::Key_Left)) + keyCaps(Qt::Key_Right)},
                    {tr("Crash, cut or deliver the selection"), keyCaps(Qt::Key_Return)},
                    {tr("All actions for the selection"), keyCaps(Qt::Key_Menu)},
                    {tr("Clear the selection"), keyCaps(Qt::Key_Escape)}}});
    return groups;
}

QWidget *CheatSheet::widgetOf(const Group &group)
{
    auto *widget = new QWidget;
    auto *grid = new QGridLayout(widget);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setVerticalSpacing(4);
    grid->setColumnStretch(0, 1);
    auto *title = new QLabel(group.title);
    title->setObjectName(QStringLiteral("groupTitle"));
    grid->addWidget(title, 0, 0, 1, 2);
    int row = 1;
    for (const Line &line : group.lines) {
        auto *name = new QLabel(line.name);
        name->setObjectName(QStringLiteral("keyName"));
        name->setTextFormat(Qt::PlainText);
        grid->addWidget(name, row, 0);
        grid->addWidget(capsOf(line.keys), row++, 1, Qt::AlignVCenter);
    }
    return widget;
}

void CheatSheet::keyPressEvent(QKeyEvent *event)
{
    if (event->matches(QKeySequence::Cancel) || event->matches(QKeySequence::Close))
        close();
    else
        QWidget::keyPressEvent(event);
}

} // namespace flotilla
