#include "gui/etcd/etcd_dialogs.h"

#include "gui/files/file_chooser.h"
#include "gui/files/run_book.h"
#include "gui/widgets/growing.h"
#include "gui/widgets/set_up.h"
#include "gui/widgets/time_box.h"
#include "session/backend_list.h"

#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QDir>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>

namespace flotilla {

namespace {

constexpr const char *kProgramKey = "etcd/program";

/// A dialog with an explanation and a form that describes a RunSource. If checkSource() rejects the
/// values, OK shows the error and leaves the dialog open.
class EtcdDialog : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(flotilla::EtcdDialog)

public:
    enum class PathKind { File, Folder };

    EtcdDialog(QWidget *window, const QString &title, const QString &explanation)
        : QDialog(window), m_form(new QFormLayout(this)), m_errorLabel(new QLabel(this)),
          m_fileChooser(this)
    {
        setAttribute(Qt::WA_DeleteOnClose);
        setWindowTitle(title);
        setMinimumWidth(fontInfo().pixelSize() * 38);
        auto *label = new QLabel(explanation, this);
        label->setWordWrap(true);
        m_form->addRow(label);
        setUpPlainLabel(m_errorLabel, "advice");
        m_errorLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    }

    template <typename Field>
    Field *addField(const QString &label, const char *name)
    {
        auto *field = new Field(this);
        field->setObjectName(QLatin1StringView(name));
        field->setAccessibleName(label);
        m_form->addRow(label, field);
        return field;
    }

    TimeBox *addMillisField(const QString &label, const char *name, int least, int most, int value)
    {
        auto *box = addField<TimeBox>(label, name);
        box->setDecimals(0);
        box->setRange(least, most);
        box->setValue(value);
        connect(box, &FigureBox::refused, this, &EtcdDialog::showError);
        connect(box, &FigureBox::editingFinished, this, [this] { showError(m_sourceError); });
        return box;
    }

    QLineEdit *addPathField(const QString &label, const char *name, PathKind kind,
                            const QString &placeholder)
    {
        auto *edit = new QLineEdit(this);
        edit->setObjectName(QLatin1StringView(name));
        edit->setAccessibleName(label);
        edit->setPlaceholderText(placeholder);
        auto *button = new QPushButton(tr("Choose…"), this);
        button->setAccessibleName(tr("Choose: %1").arg(label));
        button->setAutoDefault(false);
        connect(button, &QPushButton::clicked, this, [this, label, kind, edit] {
            const auto take = [edit](const QString &path) { edit->setText(path); };
            if (kind == PathKind::Folder)
                m_fileChooser.chooseFolder(label, QDir::homePath(), take);
            else
                m_fileChooser.chooseToRead({label, {tr("All files (*)")}, 0, QDir::homePath(), {}},
                                           take);
        });
        auto *row = new QHBoxLayout;
        row->addWidget(edit, 1);
        row->addWidget(button);
        m_form->addRow(label, row);
        return edit;
    }

    /// Returns true if checkSource() accepts `source`. Otherwise shows the error in the dialog.
    bool validateSource(RunSource source)
    {
        // An error must not send the user to the dialog that is already open.
        source.settings.insert(QStringLiteral("inDialog"), true);
        const auto checked = checkSource(source);
        m_sourceError = checked ? QString() : QString::fromStdString(checked.error().message);
        showError(m_sourceError);
        return checked.ok();
    }

    void addButtonsAndOpen(const QString &okButtonText,
                           const std::function<RunSource()> &makeSource,
                           const RunSourceCallback &onAccepted)
    {
        auto *buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
        buttons->button(QDialogButtonBox::Ok)->setText(okButtonText);
        m_form->addRow(m_errorLabel);
        m_form->addRow(buttons);
        connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
        // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): Qt's connection owns the copies.
        connect(buttons, &QDialogButtonBox::accepted, this, [this, makeSource, onAccepted] {
            if (!applyFiguresIn(this))
                return;
            const RunSource source = makeSource();
            if (!validateSource(source))
                return;
            accept();
            onAccepted(source);
        });
        open();
    }

private:
    void showError(const QString &text)
    {
        m_errorLabel->setText(text.isEmpty() ? text : QStringLiteral("⚠ ") + text);
        growToText(this);
    }

    QString m_sourceError; ///< The error from the last validateSource(), or "".
    QFormLayout *m_form;
    QLabel *m_errorLabel;
    DesktopFileChooser m_fileChooser;
};

} // namespace

void openNewEtcdDialog(QWidget *window, const RunSourceCallback &onAccepted)
{
    using PathKind = EtcdDialog::PathKind;
    auto *dialog = new EtcdDialog(
        window, EtcdDialog::tr("New etcd cluster"),
        EtcdDialog::tr("Flotilla starts unmodified etcd members on this computer and shows their "
                       "Raft messages. Every run is different. You can look at any earlier time, "
                       "but continue only from marks that you keep."));
    auto *members = dialog->addField<QComboBox>(EtcdDialog::tr("Members"), "membersBox");
    for (const int count : {1, 3, 5, 7})
        members->addItem(QString::number(count), count);
    members->setCurrentIndex(1);
    auto *heartbeat = dialog->addMillisField(EtcdDialog::tr("Heartbeat interval"), "heartbeatBox",
                                             1, 10'000, 100);
    auto *timeout =
        dialog->addMillisField(EtcdDialog::tr("Election timeout"), "timeoutBox", 5, 50'000, 1000);
    auto *delay =
        dialog->addMillisField(EtcdDialog::tr("Delay of each message"), "delayBox", 0, 10'000, 40);
    auto *preVote = dialog->addField<QCheckBox>(EtcdDialog::tr("Pre-vote"), "preVoteBox");
    preVote->setText(EtcdDialog::tr("etcd's own default is on since version 3.5"));
    auto *program =
        dialog->addPathField(EtcdDialog::tr("Program"), "programEdit", PathKind::File, {});
    auto *folder =
        dialog->addPathField(EtcdDialog::tr("Keep the data in"), "folderEdit", PathKind::Folder,
                             EtcdDialog::tr("deleted with the cluster"));
    const auto withProgram = [=] {
        return newEtcdSource(plainSetup(members->currentData().toUInt(), 1),
                             {{QStringLiteral("program"), program->text().trimmed()}});
    };
    const auto makeSource = [=] {
        RunSource source = withProgram();
        source.settings.insert(
            {{QStringLiteral("heartbeat"), qint64{heartbeat->duration().micros}},
             {QStringLiteral("electionTimeout"), qint64{timeout->duration().micros}},
             {QStringLiteral("delay"), qint64{delay->duration().micros}},
             {QStringLiteral("preVote"), preVote->isChecked()}});
        source.options.dataFolder = folder->text().trimmed();
        return source;
    };
    dialog->addButtonsAndOpen(EtcdDialog::tr("Start members"), makeSource,
                              [=](const RunSource &source) {
                                  QSettings().setValue(kProgramKey, program->text().trimmed());
                                  onAccepted(source);
                              });
    QObject::connect(program, &QLineEdit::textChanged, dialog,
                     [=] { dialog->validateSource(withProgram()); });
    program->setText(QSettings().value(kProgramKey, QStringLiteral("etcd")).toString());
}

void openWatchEtcdDialog(QWidget *window, const RunSourceCallback &onAccepted)
{
    auto *dialog = new EtcdDialog(
        window, EtcdDialog::tr("Watch an etcd cluster"),
        EtcdDialog::tr(
            "Enter the client address of each member. After you confirm, Flotilla sends one status "
            "request per second (GET /debug/vars) to each address, and asks one for the list of "
            "members. It changes nothing."));
    auto *endpoints = dialog->addField<QLineEdit>(EtcdDialog::tr("Addresses"), "endpointsEdit");
    endpoints->setPlaceholderText(QStringLiteral("https://host1:2379, https://host2:2379"));
    const auto addFile = [dialog](const QString &label, const char *name) {
        return dialog->addPathField(label, name, EtcdDialog::PathKind::File,
                                    EtcdDialog::tr("optional"));
    };
    auto *authority = addFile(EtcdDialog::tr("CA certificate"), "authorityEdit");
    auto *certificate = addFile(EtcdDialog::tr("Client certificate"), "certificateEdit");
    auto *key = addFile(EtcdDialog::tr("Client key"), "keyEdit");
    endpoints->setText(qEnvironmentVariable("ETCDCTL_ENDPOINTS"));
    authority->setText(qEnvironmentVariable("ETCDCTL_CACERT"));
    certificate->setText(qEnvironmentVariable("ETCDCTL_CERT"));
    key->setText(qEnvironmentVariable("ETCDCTL_KEY"));
    const auto makeSource = [=] {
        return watchedEtcdSource({{QStringLiteral("endpoints"), endpoints->text()},
                                  {QStringLiteral("authority"), authority->text()},
                                  {QStringLiteral("certificate"), certificate->text()},
                                  {QStringLiteral("key"), key->text()}});
    };
    dialog->addButtonsAndOpen(EtcdDialog::tr("Watch these addresses"), makeSource, onAccepted);
}

} // namespace flotilla
