#include "gui/widgets/extension_rows.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QSpinBox>

namespace flotilla {

ExtensionRows::ExtensionRows(QFormLayout *form)
    : QObject(form->parentWidget()),
      m_preVote(new QCheckBox(tr("&Pre-vote"), form->parentWidget())),
      m_checkQuorum(new QCheckBox(tr("Check &quorum"), form->parentWidget())),
      m_read(new QComboBox(form->parentWidget())),
      m_compactAfter(new QSpinBox(form->parentWidget()))
{
    m_preVote->setObjectName(QStringLiteral("preVoteBox"));
    m_preVote->setToolTip(tr("Before an election, a server asks the others whether it could win"));
    m_checkQuorum->setObjectName(QStringLiteral("checkQuorumBox"));
    m_checkQuorum->setToolTip(tr("A leader steps down if no majority answers it"));
    m_read->setObjectName(QStringLiteral("readBox"));
    m_read->setAccessibleName(tr("How a leader answers a get"));
    m_read->setToolTip(tr("What a leader does before it answers a client's get"));
    // In the order of ReadBy.
    m_read->addItems({tr("through the log"), tr("after a heartbeat"), tr("by lease")});
    auto *elections = new QVBoxLayout;
    elections->setSpacing(4);
    elections->addWidget(m_preVote);
    elections->addWidget(m_checkQuorum);
    form->addRow(tr("Elections"), elections);
    form->addRow(tr("&Reads"), m_read);
    m_compactAfter->setObjectName(QStringLiteral("compactAfterBox"));
    m_compactAfter->setAccessibleName(tr("Entries between two snapshots"));
    m_compactAfter->setToolTip(
        tr("After so many applied entries, a server replaces them by a snapshot of its state"));
    m_compactAfter->setRange(0, 1'000'000);
    m_compactAfter->setSpecialValueText(tr("never"));
    m_compactAfter->setSuffix(tr(" entries"));
    m_compactAfter->setKeyboardTracking(false);
    form->addRow(tr("Snapshot &after"), m_compactAfter);
    connect(m_preVote, &QCheckBox::clicked, this, [this](bool on) {
        OptionsChange change;
        change.preVote = on;
        Q_EMIT changed(change);
    });
    connect(m_checkQuorum, &QCheckBox::clicked, this, &ExtensionRows::chooseCheckQuorum);
    connect(m_read, &QComboBox::activated, this, &ExtensionRows::chooseRead);
    connect(m_compactAfter, &QSpinBox::valueChanged, this, [this](int entries) {
        OptionsChange change;
        change.compactAfter = static_cast<std::uint32_t>(entries);
        Q_EMIT changed(change);
    });
}

void ExtensionRows::show(const RaftOptions &options)
{
    m_preVote->setChecked(options.preVote);
    m_checkQuorum->setChecked(options.checkQuorum);
    m_read->setCurrentIndex(static_cast<int>(options.read));
    if (m_compactAfter->hasFocus())
        return; // else what is being typed would be taken back
    const QSignalBlocker nobodyTurnedIt(m_compactAfter);
    m_compactAfter->setValue(static_cast<int>(options.compactAfter));
}

void ExtensionRows::applyTo(RaftOptions &options) const
{
    options.preVote = m_preVote->isChecked();
    options.checkQuorum = m_checkQuorum->isChecked();
    options.read = static_cast<ReadBy>(m_read->currentIndex());
    options.compactAfter = static_cast<std::uint32_t>(m_compactAfter->value());
}

/// A lease holds only while nobody else is elected, which check-quorum is for.
void ExtensionRows::chooseRead()
{
    OptionsChange change;
    change.read = static_cast<ReadBy>(m_read->currentIndex());
    if (change.read == ReadBy::Lease && !m_checkQuorum->isChecked()) {
        m_checkQuorum->setChecked(true);
        change.checkQuorum = true;
    }
    Q_EMIT changed(change);
}

void ExtensionRows::chooseCheckQuorum()
{
    OptionsChange change;
    change.checkQuorum = m_checkQuorum->isChecked();
    if (!m_checkQuorum->isChecked() && m_read->currentIndex() == static_cast<int>(ReadBy::Lease)) {
        m_read->setCurrentIndex(static_cast<int>(ReadBy::Index));
        change.read = ReadBy::Index;
    }
    Q_EMIT changed(change);
}

void ExtensionRows::followInTabOrder(QWidget *before)
{
    QWidget::setTabOrder(before, m_preVote);
    QWidget::setTabOrder(m_preVote, m_checkQuorum);
    QWidget::setTabOrder(m_checkQuorum, m_read);
    QWidget::setTabOrder(m_read, m_compactAfter);
}

} // namespace flotilla
