#include "gui/dialogs/about_dialog.h"

#include "gui/base/clipboard.h"
#include "gui/base/problem_log.h"
#include "gui/files/run_book.h"
#include "gui/widgets/set_up.h"
#include "session/backend/run_source.h"

#include <QApplication>
#include <QDialogButtonBox>
#include <QDir>
#include <QIcon>
#include <QLabel>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScreen>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QStringList>
#include <QSysInfo>

namespace flotilla {

namespace {

/// Of the library that the driver carries or links.
QString sqliteVersion()
{
    const QString name = QStringLiteral("about");
    QString version;
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
        database.setDatabaseName(QStringLiteral(":memory:"));
        if (database.open()) {
            QSqlQuery query(QStringLiteral("SELECT sqlite_version()"), database);
            if (query.next())
                version = query.value(0).toString();
        }
    }
    QSqlDatabase::removeDatabase(name);
    return version.isEmpty() ? QStringLiteral("?") : version;
}

QString compiler()
{
#if defined(__clang__)
    // __clang_version__ can end with a long address, which cannot be wrapped.
    return QStringLiteral("Clang %1.%2.%3")
        .arg(__clang_major__)
        .arg(__clang_minor__)
        .arg(__clang_patchlevel__);
#elif defined(__GNUC__)
    return QStringLiteral("GCC " __VERSION__);
#elif defined(_MSC_VER)
    return QStringLiteral("MSVC %1").arg(_MSC_VER);
#else
    return QStringLiteral("?");
#endif
}

/// Returns the versions, and below them the log if it has any lines.
QString reportText()
{
    const QString log = problem_log::text().trimmed();
    if (log.isEmpty())
        return versionsText();
    return QStringList{
        versionsText(),
        AboutDialog::tr("log: %1").arg(QDir::toNativeSeparators(problem_log::fileName())),
        {},
        log}
        .join(u'\n');
}

/// Returns a field that scrolls, and shows the end of reportText().
QPlainTextEdit *newReportView(QWidget *parent)
{
    auto *view = new QPlainTextEdit(reportText(), parent);
    view->setObjectName(QStringLiteral("problemLog"));
    view->setAccessibleName(AboutDialog::tr("Versions and log"));
    view->setReadOnly(true);
    view->setTabChangesFocus(true);
    view->moveCursor(QTextCursor::End);
    return view;
}

} // namespace

QString versionsText()
{
    return QStringList{
        QStringLiteral("Flotilla %1").arg(QLatin1StringView(FLOTILLA_VERSION)),
        QStringLiteral("Qt %1 (%2)").arg(QLatin1StringView(qVersion()), QSysInfo::buildAbi()),
        QStringLiteral("SQLite %1 (QSQLITE)").arg(sqliteVersion()),
        QStringLiteral("%1, kernel %2")
            .arg(QSysInfo::prettyProductName(), QSysInfo::kernelVersion()),
        compiler(),
        QStringLiteral("%1: %2").arg(
            QCoreApplication::translate("flotilla::AboutDialog", "data folder"),
            QDir::toNativeSeparators(RunBook::usualRoot())),
    }
        .join(u'\n');
}

AboutDialog::AboutDialog(QWidget *parent) : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("About Flotilla"));
    auto *name = new QLabel(QStringLiteral("Flotilla"), this);
    name->setObjectName(QStringLiteral("aboutName"));
    auto *words = new QLabel(tr("Shows the Raft consensus algorithm on real threads, sockets and "
                                "files, in virtual time that you control.\nFree under the MIT "
                                "licence. Uses Qt (LGPL 3) and SQLite (public domain)."),
                             this);
    words->setWordWrap(true);
    auto *more = new QLabel(this); // of a program in a web page, another page tells more
    more->setText(QStringLiteral("<a href=\"about.html\">%1</a>")
                      .arg(tr("About this page, its sources and the desktop program")));
    more->setOpenExternalLinks(true);
    more->setVisible(!kHasRealServers);
    auto *versions = new QLabel(versionsText(), this);
    versions->setObjectName(QStringLiteral("versions"));
    versions->setAccessibleName(tr("Versions"));
    versions->setTextFormat(Qt::PlainText);
    versions->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    const bool hasLog = !problem_log::text().isEmpty();
    QPushButton *copy =
        buttons->addButton(hasLog ? tr("&Copy versions and log") : tr("&Copy the versions"),
                           QDialogButtonBox::ActionRole);
    connect(copy, &QPushButton::clicked, this, [copy] {
        Clipboard::instance().copy(reportText(), copy, [copy] { copy->setText(tr("Copied")); });
    });
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    for (QAbstractButton *button : buttons->buttons())
        button->setAccessibleName(button->text().remove(u'&'));
    auto *head = new QHBoxLayout;
    auto *icon = new QLabel(this);
    const int em = fontInfo().pixelSize();
    icon->setPixmap(QApplication::windowIcon().pixmap(em * 4));
    head->addWidget(icon);
    head->addWidget(name, 1);
    auto *column = columnIn(this, {em * 3 / 2, em, em * 3 / 2, em}, em);
    column->addLayout(head);
    column->addWidget(words);
    column->addWidget(more);
    column->addWidget(versions);
    if (hasLog) {
        versions->hide();
        column->addWidget(newReportView(this), 1);
        resize(QSize(em * 48, em * 32).boundedTo(screen()->availableSize() * 0.8));
    }
    column->addWidget(buttons);
}

} // namespace flotilla
