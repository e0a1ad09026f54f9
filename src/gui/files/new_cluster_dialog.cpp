#include "gui/files/new_cluster_dialog.h"

#include "formats/scenario/parser.h"
#include "gui/files/run_opener.h"
#include "gui/files/timing_advice.h"
#include "gui/widgets/extension_rows.h"
#include "gui/widgets/growing.h"
#include "ui_new_cluster_dialog.h"

#include <QPushButton>
#include <QRegularExpression>

#include <algorithm>
#include <limits>

namespace flotilla {

namespace {

/// Returns a note on those of `names` that are not written so in `typed`, or "".
QString changedNamesWords(const Names &names, const QString &typed)
{
    QStringList changed;
    for (const std::string &name : names.servers)
        if (const QString shown = QString::fromStdString(name);
            shown.contains(u'-') && !typed.contains(shown))
            changed << shown;
    return changed.isEmpty() ? QString()
                             : NewClusterDialog::tr("A name gets hyphens for its spaces: %1.")
                                   .arg(changed.join(u", "));
}

} // namespace

NewClusterDialog::NewClusterDialog(QWidget *parent)
    : QDialog(parent), m_ui(std::make_unique<Ui::NewClusterDialog>())
{
    m_ui->setupUi(this);
    m_extensions = new ExtensionRows(m_ui->form);
    m_extensions->followInTabOrder(m_ui->latencyMaxBox);
    show(plainSetup(5, RunOpener::kUsualSeed));
    keepInOrder(m_ui->timeoutMinBox, m_ui->timeoutMaxBox);
    keepInOrder(m_ui->latencyMinBox, m_ui->latencyMaxBox);
    for (FigureBox *box : findChildren<FigureBox *>()) {
        connect(box, &QDoubleSpinBox::valueChanged, this, &NewClusterDialog::advise);
        connect(box, &FigureBox::editingFinished, this, &NewClusterDialog::advise);
        connect(box, &FigureBox::refused, this, &NewClusterDialog::advise);
    }
    m_ui->buttons->button(QDialogButtonBox::Ok)->setText(tr("Create"));
    m_ui->buttons->button(QDialogButtonBox::Ok)->setDefault(true);
    m_ui->buttons->button(QDialogButtonBox::RestoreDefaults)->setText(tr("Use the paper's timing"));
    connect(m_ui->buttons->button(QDialogButtonBox::RestoreDefaults), &QPushButton::clicked, this,
            [this] {
                for (FigureBox *box : findChildren<FigureBox *>())
                    box->interpretText(); // Discards a refused text.
                show(plainSetup(5, RunOpener::kUsualSeed));
                advise();
            });
    connect(m_ui->namesEdit, &QLineEdit::textChanged, this, &NewClusterDialog::advise);
    connect(m_ui->clientsBox, &QSpinBox::valueChanged, this, &NewClusterDialog::advise);
    connect(m_ui->buttons, &QDialogButtonBox::accepted, this, [this] {
        if (applyFiguresIn(this))
            accept();
    });
    connect(m_ui->buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(this, &QDialog::accepted, this, [this] { Q_EMIT chosen(wished()); });
    advise();
    m_ui->serversBox->setFocus(Qt::TabFocusReason);
    m_ui->serversBox->selectAll(); // a number that is typed replaces it
}

NewClusterDialog::~NewClusterDialog() = default;

void NewClusterDialog::show(const RunSetup &setup)
{
    m_ui->serversBox->setValue(static_cast<int>(setup.servers.size()));
    m_ui->clientsBox->setValue(static_cast<int>(setup.clients.size()));
    m_ui->seedBox->setValue(
        static_cast<int>(std::min<std::uint64_t>(setup.seed, std::numeric_limits<int>::max())));
    m_ui->timeoutMinBox->show(setup.options.electionTimeoutMin);
    m_ui->timeoutMaxBox->show(setup.options.electionTimeoutMax);
    m_ui->heartbeatBox->show(setup.options.heartbeat);
    m_ui->latencyMinBox->show(setup.links.commonTraits().delayMin);
    m_ui->latencyMaxBox->show(setup.links.commonTraits().delayMax);
    m_extensions->show(setup.options);
}

/// A timing that can't work is told, and may be tried: seeing it fail teaches too.
void NewClusterDialog::advise()
{
    const auto given = names();
    QSpinBox *count = m_ui->serversBox;
    if (count->isEnabled())
        m_unnamedServers = count->value();
    if (given) {
        count->setEnabled(given->servers.empty());
        count->setValue(given->servers.empty() ? m_unnamedServers
                                               : static_cast<int>(given->servers.size()));
    }
    m_ui->buttons->button(QDialogButtonBox::Ok)->setEnabled(given.ok());
    QString advice = given ? refusalIn(this)
                           : tr("Names: %1.").arg(QString::fromStdString(given.error().message));
    if (advice.isEmpty())
        advice = timingAdvice(options(), m_ui->latencyMaxBox->duration());
    if (advice.isEmpty())
        advice = changedNamesWords(*given, m_ui->namesEdit->text());
    m_ui->namesEdit->setAccessibleDescription(given ? QString() : advice);
    m_ui->advice->setText(advice.isEmpty() ? QString() : QStringLiteral("⚠ ") + advice);
    m_ui->advice->setAccessibleName(advice);
    m_ui->advice->setVisible(!advice.isEmpty());
    growToText(this);
}

Result<Names> NewClusterDialog::names() const
{
    static const QRegularExpression comma(QStringLiteral(" ?[,;，、；] ?"));
    const QString text = m_ui->namesEdit->text().simplified();
    QStringList typed = text.split(comma, Qt::SkipEmptyParts);
    if (typed.size() == 1)
        typed = typed.front().split(u' ');
    typed.replaceInStrings(u" ", u"-"); // a name has no spaces
    if (const int most = m_ui->serversBox->maximum(); typed.size() > most)
        return Error{tr("a cluster can have at most %1 servers").arg(most).toStdString()};
    const auto clients = static_cast<std::size_t>(m_ui->clientsBox->value());
    return Parser::withServers({{}, plainSetup(1, RunOpener::kUsualSeed, clients).names().clients},
                               typed);
}

RaftOptions NewClusterDialog::options() const
{
    RaftOptions options = plainSetup(1, RunOpener::kUsualSeed).options;
    options.electionTimeoutMin = m_ui->timeoutMinBox->duration();
    options.electionTimeoutMax = m_ui->timeoutMaxBox->duration();
    options.heartbeat = m_ui->heartbeatBox->duration();
    m_extensions->applyTo(options);
    return options;
}

RunSetup NewClusterDialog::wished() const
{
    RunSetup setup = plainSetup(static_cast<std::size_t>(m_ui->serversBox->value()),
                                static_cast<std::uint64_t>(m_ui->seedBox->value()),
                                static_cast<std::size_t>(m_ui->clientsBox->value()));
    if (const auto given = names())
        for (std::size_t i = 0; i < given->servers.size(); ++i)
            setup.servers.at(i).name = given->servers[i];
    setup.options = options();
    for (ServerSetup &server : setup.servers)
        server.options = setup.options;
    LinkTraits traits = setup.links.commonTraits();
    traits.delayMin = m_ui->latencyMinBox->duration();
    traits.delayMax = m_ui->latencyMaxBox->duration();
    setup.links.setTraits(traits);
    return setup;
}

} // namespace flotilla
