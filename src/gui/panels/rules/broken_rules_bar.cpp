#include "gui/panels/rules/broken_rules_bar.h"

#include "explain/disk_facts.h"
#include "explain/rule_words.h"
#include "gui/widgets/reader_name.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/speech.h"
#include "model/check/broken_rules.h"

#include <QLabel>
#include <QToolButton>

namespace flotilla {

BrokenRulesBar::BrokenRulesBar(const SessionLink *session, const Commands *commands,
                               QWidget *parent)
    : QFrame(parent), m_text(new QLabel(this)), m_buttons(new QWidget(this))
{
    setUpPlainLabel(m_text, "brokenRules");
    makeTabStop(m_text);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(12, 6, 8, 8);
    column->addWidget(m_text);
    column->addWidget(m_buttons);
    auto *buttons = columnIn(m_buttons, {}, 4);
    for (const CommandId command : {CommandId::FindRun, CommandId::MendRules}) {
        QToolButton *button = commandButton((*commands)[command], this);
        button->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        buttons->addWidget(button);
    }
    connect(session, &SessionLink::textsChanged, this, &BrokenRulesBar::show);
    hide();
}

void BrokenRulesBar::show(const Snapshot &snapshot)
{
    const RuleSet broken = brokenIn(snapshot.options);
    const bool isCached = snapshot.view && savesToCache(*snapshot.view);
    QStringList names;
    broken.forEach([&](Rule rule) { names << QString::fromStdString(wordsOf(rule).name); });
    QString text = names.size() == 1
                       ? tr("This is not Raft: the rule “%1” is off.").arg(names.front())
                       : tr("This is not Raft: %1 rules are off (%2).")
                             .arg(names.size())
                             .arg(names.join(tr("; ")));
    if (isCached)
        text = names.isEmpty() ? tr("This is not Raft: servers reply before their state is on the disk.")
                               : tr("%1 Servers also reply before their state is on the disk.").arg(text);
    if ((!broken.empty() || isCached) && text != m_text->text())
        announce(this, text);
    m_text->setText(text);
    setReaderName(m_text, text);
    m_buttons->setHidden(snapshot.isLesson()); // they would lead away from it
    setVisible(!broken.empty() || isCached);
}

} // namespace flotilla
