#include "gui/widgets/extension_rows.h"

#include "gui/widgets/count_box.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>

#include <utility>

namespace flotilla {

namespace {

QString entriesSuffix(int count)
{
    return count == 1 ? ExtensionRows::tr(" entry") : ExtensionRows::tr(" entries");
}

} // namespace

ExtensionRows::ExtensionRows(QFormLayout *form)
    : QObject(form->parentWidget()),
      m_preVoteBox(new QCheckBox(tr("&Pre-vote"), form->parentWidget())),
      m_checkQuorumBox(new QCheckBox(tr("Check &quorum"), form->parentWidget())),
      m_readModeBox(new QComboBox(form->parentWidget())),
      m_compactAfterBox(new CountBox(form->parentWidget()))
{
    m_preVoteBox->setObjectName(QStringLiteral("preVoteBox"));
    m_preVoteBox->setToolTip(
        tr("Before an election, a server asks the others whether it could win"));
    m_checkQuorumBox->setObjectName(QStringLiteral("checkQuorumBox"));
    m_checkQuorumBox->setToolTip(tr("A leader steps down if no majority answers it"));
    m_readModeBox->setObjectName(QStringLiteral("readBox"));
    m_readModeBox->setAccessibleName(tr("How a leader answers a get"));
    m_readModeBox->setToolTip(tr("What a leader does before it answers a client's get"));
    // The items must be in the order of the enum ReadBy.
    m_readModeBox->addItems({tr("through the log"), tr("after a heartbeat"), tr("by lease")});
    auto *elections = new QVBoxLayout;
    elections->setSpacing(4);
    elections->addWidget(m_preVoteBox);
    elections->addWidget(m_checkQuorumBox);
    form->addRow(tr("Elections"), elections);
    form->addRow(tr("&Reads"), m_readModeBox);
    m_compactAfterBox->setObjectName(QStringLiteral("compactAfterBox"));
    m_compactAfterBox->setAccessibleName(tr("Entries between two snapshots"));
    m_compactAfterBox->setToolTip(
        tr("After so many applied entries, a server replaces them by a snapshot of its state"));
    m_compactAfterBox->setRange(0, 1'000'000);
    m_compactAfterBox->setSpecialValueText(tr("never"));
    m_compactAfterBox->setSuffix(entriesSuffix(0));
    m_compactAfterBox->setKeyboardTracking(false);
    form->addRow(tr("Snapshot &after"), m_compactAfterBox);
    connect(m_preVoteBox, &QCheckBox::clicked, this, [this](bool on) {
        OptionsChange change;
        change.preVote = on;
        Q_EMIT changed(change);
    });
    connect(m_checkQuorumBox, &QCheckBox::clicked, this, &ExtensionRows::handleCheckQuorumClicked);
    connect(m_readModeBox, &QComboBox::activated, this, &ExtensionRows::handleReadModeChosen);
    connect(m_compactAfterBox, &QSpinBox::valueChanged, this, [this](int entries) {
        m_compactAfterBox->setSuffix(entriesSuffix(entries));
        OptionsChange change;
        change.compactAfter = static_cast<std::uint32_t>(entries);
        Q_EMIT changed(change);
    });
}

void ExtensionRows::show(const RaftOptions &options)
{
    m_preVoteBox->setChecked(options.preVote);
    m_checkQuorumBox->setChecked(options.checkQuorum);
    m_readModeBox->setCurrentIndex(static_cast<int>(options.read));
    if (std::exchange(m_shownCompactAfter, options.compactAfter) == options.compactAfter
        && m_compactAfterBox->hasFocus())
        return; // Do not overwrite the number that the user is typing.
    const QSignalBlocker blocker(m_compactAfterBox);
    m_compactAfterBox->setValue(static_cast<int>(options.compactAfter));
    m_compactAfterBox->setSuffix(entriesSuffix(m_compactAfterBox->value()));
}

void ExtensionRows::applyTo(RaftOptions &options) const
{
    options.preVote = m_preVoteBox->isChecked();
    options.checkQuorum = m_checkQuorumBox->isChecked();
    options.read = static_cast<ReadBy>(m_readModeBox->currentIndex());
    options.compactAfter = static_cast<std::uint32_t>(m_compactAfterBox->value());
}

/// Emits changed() for the chosen read mode. Choosing leases also turns on check-quorum. A lease is
/// safe only if no other leader can be elected while it lasts, and relies on check-quorum for that.
void ExtensionRows::handleReadModeChosen()
{
    OptionsChange change;
    change.read = static_cast<ReadBy>(m_readModeBox->currentIndex());
    if (change.read == ReadBy::Lease && !m_checkQuorumBox->isChecked()) {
        m_checkQuorumBox->setChecked(true);
        change.checkQuorum = true;
    }
    Q_EMIT changed(change);
}

void ExtensionRows::handleCheckQuorumClicked()
{
    OptionsChange change;
    change.checkQuorum = m_checkQuorumBox->isChecked();
    if (!m_checkQuorumBox->isChecked()
        && m_readModeBox->currentIndex() == std::to_underlying(ReadBy::Lease)) {
        m_readModeBox->setCurrentIndex(std::to_underlying(ReadBy::Index));
        change.read = ReadBy::Index;
    }
    Q_EMIT changed(change);
}

void ExtensionRows::followInTabOrder(QWidget *before)
{
    QWidget::setTabOrder(before, m_preVoteBox);
    QWidget::setTabOrder(m_preVoteBox, m_checkQuorumBox);
    QWidget::setTabOrder(m_checkQuorumBox, m_readModeBox);
    QWidget::setTabOrder(m_readModeBox, m_compactAfterBox);
}

} // namespace flotilla
