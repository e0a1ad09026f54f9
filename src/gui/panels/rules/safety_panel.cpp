#include "gui/panels/rules/safety_panel.h"

#include "explain/disk_facts.h"
#include "explain/violation_words.h"
#include "gui/base/safety_words.h"
#include "gui/base/words.h"
#include "gui/panels/rules/claim_delegate.h"
#include "gui/panels/rules/claim_model.h"
#include "gui/panels/rules/diagnosis_view.h"
#include "gui/widgets/cramped.h"
#include "gui/widgets/reader_name.h"
#include "gui/widgets/set_up.h"
#include "model/check/broken_rules.h"

#include <QCheckBox>
#include <QLabel>
#include <QListView>

#include <algorithm>
#include <utility>

namespace flotilla {

namespace {

/// Says where a property is or was not checked; "" if it is checked everywhere.
QString gapWords(const Snapshot &snapshot, const std::string &property)
{
    Unchecked ofRules{Unchecked::Cause::RuleOff, propertyTitle(property)};
    for (const ServerView &server : snapshot.view->servers)
        if (server.id.value < snapshot.options.size()
            && saysWhatIsBroken(property, snapshot.options[server.id.value].broken))
            ofRules.subjects.push_back(server.name);
    if (!ofRules.subjects.empty())
        return QString::fromStdString(uncheckedWords(ofRules));
    const auto gap = std::ranges::find_if(snapshot.unchecked, [&](const Unchecked &one) {
        return one.property == property || (one.property.empty() && property != "Ledger");
    });
    return gap == snapshot.unchecked.end() ? QString() : QString::fromStdString(uncheckedWords(*gap));
}

} // namespace

SafetyPanel::SafetyPanel(SessionLink *link, Selection *selection, Commands *commands,
                         QWidget *parent)
    : Panel(link, selection, commands, parent),
      m_fold(new QCheckBox(tr("Safety properties"), this)), m_summary(new QLabel(this)),
      m_list(new QListView(this)), m_model(new ClaimModel(this)),
      m_delegate(new ClaimDelegate(this)), m_diagnosis(new DiagnosisView(this))
{
    setUpPlainLabel(m_summary, "safetySummary");
    setUpPanelList(m_list, "safetyView", tr("Safety properties"), m_model, m_delegate);
    connect(m_list, &QListView::clicked, this, &SafetyPanel::goTo);
    connect(m_list, &QListView::activated, this, &SafetyPanel::goTo);
    auto *column = columnIn(this, {0, 1, 0, 0});
    column->addWidget(m_fold);
    column->addWidget(m_summary);
    column->addWidget(m_list, 1);
    column->addWidget(m_diagnosis, 1);
    setAttribute(Qt::WA_StyledBackground);
    m_fold->setObjectName(QStringLiteral("safetyFold"));
    m_fold->setHidden(false);
    setReaderName(m_fold, m_fold->text());
    connect(this, &Panel::resized, this, &SafetyPanel::showParts);
    connect(m_fold, &QCheckBox::toggled, this, &SafetyPanel::showParts);
    connect(m_fold, &QCheckBox::toggled, this, &SafetyPanel::unfolded);
    connect(selection, &Selection::changed, this, [this, selection, wasLit = false]() mutable {
        if (!std::exchange(wasLit, selection->lit().safety) && wasLit)
            m_fold->setChecked(true);
    });
    connect(m_diagnosis, &DiagnosisView::lookRequested, link, &SessionLink::lookRequested);
    beginRun();
}

void SafetyPanel::beginRun()
{
    m_first.clear();
    m_model->show({});
    m_summary->clear();
    showDiagnosis(nullptr);
}

void SafetyPanel::showDiagnosis(const std::shared_ptr<const Diagnosis> &diagnosis)
{
    m_diagnosis->setDiagnosis(diagnosis);
    m_hasDiagnosis = diagnosis != nullptr;
    showParts();
}

void SafetyPanel::setAlone(bool isAlone)
{
    m_fold->setHidden(isAlone);
    setAttribute(Qt::WA_StyledBackground, !isAlone); // it has the line below the rules
    showParts();
}

void SafetyPanel::setFolded(bool isFolded)
{
    m_fold->setChecked(!isFolded);
}

void SafetyPanel::showParts()
{
    const bool isOpen = m_fold->isChecked() || m_fold->isHidden();
    m_diagnosis->setVisible(m_hasDiagnosis);
    m_summary->setVisible(!m_hasDiagnosis && (!isCramped(*this) || m_fold->isHidden()));
    m_list->setVisible(!m_hasDiagnosis && isOpen);
}

void SafetyPanel::showSnapshot(const Snapshot &snapshot)
{
    if (!snapshot.view)
        return beginRun();
    showDiagnosis(snapshot.diagnosis);
    if (snapshot.diagnosis)
        return;
    const bool isTrace = !snapshot.traceFile.isEmpty();
    const Capabilities::Safety safety = snapshot.can.safety;
    const quint64 before = std::exchange(m_first, {}).value(0).seq;
    const auto troubleOf = [](const Violation &violation) {
        return tr("%1 s: %2")
            .arg(clockWords(violation.at), QString::fromStdString(violationWords(violation)));
    };
    QList<Claim> lines;
    int holding = 0;
    int fallen = 0;
    for (const PropertyWords &words : allProperties()) {
        Claim line{words.property[0] ? Claim::Standing::Holds : Claim::Standing::Heading,
                   words.name,
                   words.says,
                   words.section,
                   {},
                   {}};
        const auto found =
            std::ranges::find(snapshot.violations, words.property, &Violation::property);
        if (found != snapshot.violations.end()) {
            line.standing = Claim::Standing::Fell;
            line.trouble = troubleOf(*found);
            for (const CalledSpan &call : found->calls)
                line.calls.append({nameOf(*snapshot.view, call.client),
                                   QString::fromStdString(calledWords(call)), call.from, call.to});
            const auto fellLater =
                std::count_if(m_first.begin(), m_first.begin() + fallen,
                              [&](const Violation &other) { return other.seq > found->seq; });
            m_first.insert(fellLater, *found);
            lines.insert(fellLater, line);
            ++fallen;
            continue;
        }
        const bool isChecked = safety == Capabilities::Safety::All
                               || (safety == Capabilities::Safety::Servers
                                   && std::string_view(words.property) != "Linearizability");
        if (line.standing == Claim::Standing::Holds && !isChecked) {
            line.standing = Claim::Standing::NotWatched;
        } else if (const QString gap = gapWords(snapshot, words.property);
                   line.standing == Claim::Standing::Holds && !gap.isEmpty()) {
            line.standing = Claim::Standing::NotWatched;
            line.trouble = gap;
        } else if (std::string_view(words.property) == "Saved Before Sent"
                   && savesToCache(*snapshot.view)) {
            line.standing = Claim::Standing::NotWatched;
            line.trouble = tr("Not checked for a power failure: saves end in the cache.");
        } else if (line.standing == Claim::Standing::Holds) {
            ++holding;
        }
        m_first.append(Violation{});
        lines.append(line);
    }
    // A trace may name other properties.
    for (const Violation &violation : snapshot.violations) {
        if (std::ranges::count(m_first, violation.property, &Violation::property) > 0)
            continue;
        m_first.insert(fallen, violation);
        const QString name = QString::fromStdString(violation.property);
        lines.insert(fallen, {Claim::Standing::Fell, name, {}, {}, troubleOf(violation), {}});
        ++fallen;
    }
    m_model->show(lines);
    if (fallen > 0 && m_first[0].seq != before) {
        m_fold->setChecked(true);
        m_list->scrollToTop();
    }
    if (fallen > 0)
        m_summary->setText(
            fallen == 1
                ? tr("1 property is violated. Click it to see the event.")
                : tr("%1 properties are violated. Click one to see the event.").arg(fallen));
    else if (isTrace)
        m_summary->setText(tr("This is a trace. The panel shows the violations that it records."));
    else if (safety == Capabilities::Safety::None)
        m_summary->setText(tr("Nothing is checked, because messages and logs are not known."));
    else if (!snapshot.unchecked.empty())
        m_summary->setText(tr("No violation was found, but not everything was checked."));
    else
        m_summary->setText(
            tr("Checked after every event. %1 properties are satisfied.").arg(holding));
}

void SafetyPanel::goTo(const QModelIndex &index)
{
    const Violation &violation = m_first[index.row()];
    if (!violation.property.empty())
        Q_EMIT session().lookRequested(violation.at, violation.seq);
}

void SafetyPanel::setTheme(const Theme &theme)
{
    m_delegate->setTheme(theme);
    m_diagnosis->setTheme(theme);
    m_summary->setFont(theme.font(theme.readingSize()));
    m_list->doItemsLayout();
}

} // namespace flotilla
