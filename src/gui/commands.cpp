#include "gui/commands.h"

#include "gui/command_table.h"
#include "gui/focus_keys.h"

#include <QActionGroup>
#include <QMenu>
#include <QMenuBar>
#include <QRegularExpression>
#include <QSettings>

#include <algorithm>
#include <map>
#include <utility>

namespace flotilla {

namespace {

constexpr const char *kObstacle = "obstacle"; ///< a property of an action

/// Of "&Step", and of "单步(&S)", as it is written where letters are none of the language's own.
QString withoutMnemonic(QString text)
{
    static const QRegularExpression inBrackets(QStringLiteral("\\(&.\\)"));
    return text.remove(inBrackets).remove(u'&');
}

const CommandSpec *specOf(const QAction *action)
{
    for (const CommandSpec &spec : commandTable()) {
        if (action->objectName() == QLatin1StringView(spec.name))
            return &spec;
    }
    return nullptr;
}

QString settingsKey(const QAction *action)
{
    return QStringLiteral("shortcuts/") + action->objectName();
}

QList<QKeySequence> usualKeys(const CommandSpec &spec)
{
    return QKeySequence::listFromString(QLatin1StringView(spec.keys));
}

/// A window that is narrow needs the key beside the words in a tooltip too.
QString tipWithKeys(const QAction *action)
{
    const QString keys = action->shortcut().toString(QKeySequence::NativeText);
    return keys.isEmpty() ? action->statusTip()
                          : QStringLiteral("%1 (%2)").arg(action->statusTip(), keys);
}

} // namespace

Commands::Commands(QWidget *window) : QObject(window)
{
    m_actions.reserve(kCommands);
    for (const CommandSpec &spec : commandTable()) {
        auto *action = new QAction(saidInTable(spec.text), window);
        // Qt would leave "(S)" or "…" on a button.
        if (action->text().contains(QStringLiteral("(&")) || action->text().endsWith(u'…'))
            action->setIconText(nameOf(action));
        action->setObjectName(QLatin1StringView(spec.name));
        action->setStatusTip(saidInTable(spec.tip));
        action->setIconVisibleInMenu(false); // it is drawn for the ground of a button
        action->setCheckable(spec.checkable);
        action->setShortcuts(usualKeys(spec));
        action->setToolTip(tipWithKeys(action));
        window->addAction(action);
        m_actions.push_back(action);
    }
    (*this)[CommandId::Quit]->setMenuRole(QAction::QuitRole);
    (*this)[CommandId::About]->setMenuRole(QAction::AboutRole);
    (*this)[CommandId::Preferences]->setMenuRole(QAction::PreferencesRole);
    (*this)[CommandId::Step]->setAutoRepeat(true);
    new FocusKeys(window);
    for (const Menu menu : {Menu::Theme, Menu::Terms}) {
        auto *group = new QActionGroup(this);
        for (const CommandSpec &spec : commandTable()) {
            if (spec.menu == menu)
                group->addAction((*this)[spec.command]);
        }
    }
}

QString Commands::menuOf(const QAction *action) const
{
    const CommandSpec *spec = specOf(action);
    return spec ? withoutMnemonic(
               saidInTable(menuTable()[static_cast<std::size_t>(spec->menu)].title))
                : QString();
}

QString Commands::nameOf(const QAction *action)
{
    return withoutMnemonic(action->text()).remove(u'…');
}

void Commands::allow(CommandId command, const QString &obstacle)
{
    QAction *action = (*this)[command];
    action->setProperty(kObstacle, obstacle);
    action->setEnabled(obstacle.isEmpty());
}

QString Commands::whyNot(const QAction *action) const
{
    if (const QString obstacle = action->property(kObstacle).toString(); !obstacle.isEmpty())
        return obstacle;
    const CommandSpec *spec = specOf(action);
    const bool isInMenu = spec && spec->menu == Menu::Selection;
    if (isInMenu && spec->group == 2)
        return tr("select a message");
    if (isInMenu && spec->group == 3)
        return tr("select a link");
    const bool isForServer = isInMenu || action == (*this)[CommandId::RunToChosen]
                             || action == (*this)[CommandId::BackToChosen];
    return isForServer ? tr("select a server") : tr("not now");
}

QKeySequence Commands::usualShortcut(const QAction *action) const
{
    const CommandSpec *spec = specOf(action);
    return spec ? usualKeys(*spec).value(0) : QKeySequence();
}

QList<ListedCommand> Commands::listed() const
{
    QList<ListedCommand> all;
    for (QAction *action : m_actions)
        all.append({action, menuOf(action)});
    for (const QAction *title : m_bar->actions())
        for (const QAction *entry : title->menu()->actions())
            if (entry->menu() != nullptr && entry->isVisible())
                for (QAction *action : entry->menu()->actions())
                    all.append({action, nameOf(title) + QStringLiteral(" › ") + nameOf(entry)});
    all += m_offered;
    all.removeIf([](const ListedCommand &each) {
        return each.action->isSeparator() || !each.action->isVisible();
    });
    return all;
}

void Commands::fill(QMenuBar *bar)
{
    m_bar = bar;
    QMenu *menu = nullptr;
    const CommandSpec *before = nullptr;
    for (const CommandSpec &spec : commandTable()) {
        if (!isInMenuBar(spec.command))
            continue;
        const Menu within = menuTable()[static_cast<std::size_t>(spec.menu)].within;
        const MenuSpec &top = menuTable()[static_cast<std::size_t>(within)];
        if (menu == nullptr || menu->objectName() != QLatin1StringView(top.name)) {
            menu = bar->addMenu(saidInTable(top.title));
            menu->setObjectName(QLatin1StringView(top.name));
            menu->setToolTipsVisible(true);
        } else if (before->menu != spec.menu || before->group != spec.group) {
            menu->addSeparator();
        }
        menu->addAction((*this)[spec.command]);
        before = &spec;
    }
}

void Commands::fill(QMenu *menu, std::initializer_list<CommandId> commands) const
{
    int group = 0;
    for (const CommandId command : commands) {
        const CommandSpec &spec = commandTable()[static_cast<std::size_t>(command)];
        if (group != 0 && spec.group != group)
            menu->addSeparator();
        group = spec.group;
        menu->addAction((*this)[command]);
    }
}

void Commands::setShortcut(QAction *action, const QKeySequence &keys)
{
    QSettings settings;
    if (keys == usualShortcut(action))
        settings.remove(settingsKey(action));
    else
        settings.setValue(settingsKey(action), keys.toString(QKeySequence::PortableText));
    restoreShortcuts();
}

/// A key that the user gave to a command is no other command's, whatever it usually does.
void Commands::restoreShortcuts()
{
    const QSettings settings;
    std::map<const QAction *, QKeySequence> kept;
    for (const QAction *action : m_actions)
        if (const QVariant key = settings.value(settingsKey(action)); key.isValid())
            kept[action] = QKeySequence(key.toString(), QKeySequence::PortableText);
    const auto isTaken = [&kept](const QKeySequence &key) {
        return std::any_of(kept.begin(), kept.end(),
                           [&key](const auto &one) { return one.second == key; });
    };
    for (const CommandSpec &spec : commandTable()) {
        QAction *action = (*this)[spec.command];
        const auto own = kept.find(action);
        QList<QKeySequence> keys = own != kept.end() ? QList{own->second} : usualKeys(spec);
        if (own == kept.end())
            keys.removeIf(isTaken);
        if (keys == action->shortcuts())
            continue;
        action->setShortcuts(keys);
        action->setToolTip(tipWithKeys(action));
    }
}

} // namespace flotilla
