#include "gui/main_window.h"
#include "gui/offscreen.h"
#include "gui/widget_faults.h"

#include <QDialog>
#include <QDir>
#include <QFile>
#include <QSettings>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace flotilla;
using namespace flotilla::test;

namespace {

QString faultsOfDialog(const QDialog &dialog)
{
    QStringList faults;
    addWidgetFaults(dialog, faults);
    for (const auto *box : dialog.findChildren<QAbstractSpinBox *>())
        if (const auto *edit = box->findChild<QLineEdit *>();
            edit->isVisible() && edit->x() + edit->textMargins().left() < 4)
            faults << widgetName(*box) + QStringLiteral(" has its text at the border");
    return faults.join(u'\n');
}

} // namespace

/// Dialogs show all their content on a laptop, in large type too.
class TestDialogSizes : public QObject {
    Q_OBJECT

public:
    static void initMain() { test::useScreens(test::kLaptopScreen); }

private Q_SLOTS:
    void nothingIsCutInLargeType()
    {
        QStandardPaths::setTestModeEnabled(true);
        QCoreApplication::setOrganizationName(QStringLiteral("flotilla-test"));
        QSettings().clear();
        QSettings().setValue("typeSize", 150);
        const QTemporaryDir runs;
        MainWindow window(RunBook(runs.path()), MainWindow::Begin{});
        window.show();
        QVERIFY(window.fontInfo().pixelSize() >= 20);
        using enum CommandId;
        for (const CommandId command : {NewCluster, NewEtcd, WatchEtcd, Preferences, About}) {
            window.commands()[command]->trigger();
            const auto dialogs = window.findChildren<QDialog *>();
            const auto open = std::ranges::find_if(dialogs, &QDialog::isVisible);
            QVERIFY(open != dialogs.end());
            QTRY_COMPARE(faultsOfDialog(**open), QString()); // the window system gives it its size
            (*open)->reject();
        }
    }
};

QTEST_MAIN(TestDialogSizes)
#include "tst_dialog_sizes.moc"
