#include "gui/window/panel_options.h"

#include "explain/rule_words.h"
#include "gui/window/side_panel.h"

#include <QCheckBox>
#include <QLabel>
#include <QScrollArea>

#include <cstddef>
#include <functional>

namespace flotilla {

void offerPanelOptions(SidePanel *side, Commands *commands, Selection *selection)
{
    const auto offer = [side, commands](CommandId name, const QString &text,
                                        const std::function<void()> &goTo) {
        const QAction *show = (*commands)[name];
        auto *option = new QAction(text, side);
        QObject::connect(show, &QAction::visibleChanged, option,
                         [option, show] { option->setVisible(show->isVisible()); });
        QObject::connect(option, &QAction::triggered, side, [side, name, goTo] {
            side->choose(name);
            goTo();
        });
        commands->offer({.action = option, .menu = Commands::nameOf(show), .isSwitch = true});
    };
    for (const CommandId name : {CommandId::ShowTiming, CommandId::ShowNetwork}) {
        auto *area = side->panel(name)->optionsArea();
        const auto offerControl = [&](const QString &text, QWidget *control) {
            offer(name, text, [area, control] {
                control->setFocus(Qt::TabFocusReason);
                // Scroll to the control later, after the panel has been laid out.
                QMetaObject::invokeMethod(
                    area, [area, control] { area->ensureWidgetVisible(control); },
                    Qt::QueuedConnection);
            });
        };
        for (QCheckBox *box : area->findChildren<QCheckBox *>())
            offerControl(box->text(), box);
        for (const QLabel *label : area->findChildren<QLabel *>())
            if (label->buddy() != nullptr)
                offerControl(label->text(), label->buddy());
    }
    for (std::size_t i = 0; i < kRules; ++i) {
        const auto rule = static_cast<Rule>(i);
        offer(CommandId::ShowRules, QString::fromStdString(wordsOf(rule).name), [selection, rule] {
            Lit lit;
            lit.rule = rule;
            selection->light(lit);
        });
    }
}

} // namespace flotilla
