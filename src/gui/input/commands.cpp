#include "gui/input/commands.h"

#include "gui/base/keyboard.h"
#include "gui/input/command_table.h"
#include "gui/input/key_bindings.h"
#include "gui/input/key_router.h"
#include "gui/input/key_texts.h"

#include <QActionGroup>
#include <QEvent>
#include <QMenu>
#include <QMenuBar>
#include <QRegularExpression>
#include <QToolButton>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

constexpr const char *kObstacle = "obstacle"; ///< a property of an action

/// Of "&Step", and of "单步(&S)", as it is written where letters are none of the language's own.
QString withoutMnemonic(QString text)
{
    static const QRegularExpression inBrackets(QStringLiteral("\\(&.\\)"));
    static const QRegularExpression marked(QStringLiteral("&(.)")); // && is an &
    return text.remove(inBrackets).replace(marked, QStringLiteral("\\1"));
}

const CommandSpec *specOf(const QAction *action)
{
    return commandNamed(action->objectName());
}

/// A window that is narrow needs the key beside the words in a tooltip too.
QString tipWithKeys(CommandId command, const QAction *action)
{
    const QString keys = keyText(action->shortcut());
    QString tip = keys.isEmpty() ? action->statusTip()
                                 : QStringLiteral("%1 (%2)").arg(action->statusTip(), keys);
    if (command == CommandId::NextStep)
        tip += u'\n' + withKeys(Commands::tr("{Step} or {key:Shift+}click plays only one event"));
    return tip;
}

/// True for the commands that change, play, save or export the run.
bool needsRun(const CommandSpec &spec)
{
    return spec.menu == Menu::Cluster || spec.menu == Menu::Selection || spec.menu == Menu::Time
           || spec.menu == Menu::History
           || (spec.command >= CommandId::SaveRun && spec.command <= CommandId::ExportFilm);
}

} // namespace

Commands::Commands(QWidget *window) : QObject(window), m_keys(new KeyRouter(window))
{
    m_actions.reserve(kCommands);
    for (const CommandSpec &spec : commandTable()) {
        auto *action = new QAction(saidInTable(spec.text), window);
        // Qt would leave "(S)" or "…" on a button.
        if (action->text().contains(QStringLiteral("(&")) || action->text().endsWith(u'…'))
            action->setIconText(nameOf(action));
        action->setObjectName(QLatin1StringView(spec.name));
        action->setStatusTip(withKeys(saidInTable(spec.tip)));
        action->setMenuRole(QAction::NoRole); // macOS would guess a role from the text
        action->setIconVisibleInMenu(false); // it is drawn for the ground of a button
        action->setCheckable(spec.checkable);
        action->setAutoRepeat(false);
        action->setShortcuts(KeyBindings::usual(spec.command));
        action->setToolTip(tipWithKeys(spec.command, action));
        window->addAction(action);
        m_actions.push_back(action);
        if (needsRun(spec)) { // a group disables it, whatever its own part sets meanwhile
            auto *group = new QActionGroup(this);
            group->setExclusive(false);
            group->addAction(action);
            m_ofRun.append({spec.command, group});
        }
    }
    (*this)[CommandId::Quit]->setMenuRole(QAction::QuitRole);
    (*this)[CommandId::About]->setMenuRole(QAction::AboutRole);
    (*this)[CommandId::Preferences]->setMenuRole(QAction::PreferencesRole);
    using enum CommandId;
    for (const CommandId repeated :
         {NextStep, PreviousStep, Step, StepBack, RunToMessage, RunToElection, RunToCommit,
          RunToChosen, BackToMessage, BackToElection, BackToCommit, BackToChosen, Slower, Faster,
          UndoAct, RedoAct, BiggerType, SmallerType, ZoomIn, ZoomOut, LessonNext, LessonBack})
        (*this)[repeated]->setAutoRepeat(true);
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
    return nameOf(action->text());
}

QString Commands::nameOf(const QString &text)
{
    return withoutMnemonic(text).remove(u'…');
}

void Commands::allow(CommandId command, const QString &obstacle)
{
    QAction *action = (*this)[command];
    action->setProperty(kObstacle, obstacle);
    action->setEnabled(obstacle.isEmpty());
}

void Commands::setRunHidden(bool isHidden)
{
    m_isRunHidden = isHidden;
    for (const auto &[command, group] : std::as_const(m_ofRun))
        group->setEnabled(!isHidden || isDiverted(command));
}

bool Commands::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide) // of a diversion
        setRunHidden(m_isRunHidden);
    return QObject::eventFilter(watched, event);
}

void Commands::divert(CommandId command, QWidget *widget, const std::function<void()> &instead)
{
    m_diversions.removeIf([](const auto &diversion) { return diversion.second.isNull(); });
    m_diversions.append({command, widget});
    widget->installEventFilter(this);
    connect((*this)[command], &QAction::triggered, widget, [widget, instead] {
        if (widget->isVisible())
            instead();
    });
}

bool Commands::isDiverted(CommandId command) const
{
    return std::ranges::any_of(m_diversions, [command](const auto &diversion) {
        return diversion.first == command && diversion.second && diversion.second->isVisible();
    });
}

QString Commands::whyNot(const QAction *action) const
{
    if (action->actionGroup() != nullptr && !action->actionGroup()->isEnabled())
        return tr("leave the exercise first");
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
    return spec ? KeyBindings::usual(spec->command).value(0) : QKeySequence();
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

QMenu *Commands::topMenuOf(CommandId command) const
{
    for (const QAction *title : m_bar->actions())
        if (title->menu()->actions().contains((*this)[command]))
            return title->menu();
    return nullptr;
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
    if (const CommandSpec *spec = specOf(action))
        KeyBindings::change(spec->command, keys);
    restoreShortcuts();
}

void Commands::restoreShortcuts()
{
    const KeyBindings bindings;
    for (const CommandSpec &spec : commandTable()) {
        QAction *action = (*this)[spec.command];
        const QList<QKeySequence> keys = bindings.of(spec.command);
        if (keys != action->shortcuts())
            action->setShortcuts(keys);
        action->setToolTip(tipWithKeys(spec.command, action));
    }
}

QToolButton *commandButton(QAction *command, QWidget *parent)
{
    auto *button = new QToolButton(parent);
    button->setObjectName(command->objectName() + QStringLiteral("Button"));
    button->setDefaultAction(command);
    button->setAccessibleName(Commands::nameOf(command));
    return button;
}

} // namespace flotilla
