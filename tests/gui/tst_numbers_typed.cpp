#include "gui/base/language.h"
#include "gui/widgets/figure_box.h"
#include "gui/widgets/row_copier.h"

#include <QLineEdit>
#include <QStandardItemModel>
#include <QTableView>
#include <QTest>

using namespace flotilla;

/// Numbers as people type them, and as they leave the window.
class TestNumbersTyped : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void takesBothDecimalSigns_data()
    {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<double>("value");
        const auto row = [](const char *language, const char *typed, double value) {
            QTest::addRow("%s %s", language, typed)
                << QString::fromLatin1(language) << QString::fromUtf8(typed) << value;
        };
        for (const char *language : {"en_US", "en_DE", "zh_CN", "de_DE"}) {
            row(language, "12.5", 12.5);
            row(language, "12,5", 12.5);
            row(language, "0,125", 0.125);
            row(language, "0.125", 0.125);
            row(language, "１２．５", 12.5);
            row(language, "150", 150);
        }
        row("en_US", "1,250", 1250);
        row("en_US", "1.25", 1.25);
        row("en_US", "1.250,5", 1250.5);
        row("de_DE", "1.250", 1250);
    }

    void takesBothDecimalSigns()
    {
        QFETCH(QString, language);
        QFETCH(QString, typed);
        QFETCH(double, value);
        FigureBox box(nullptr);
        box.setLocale(QLocale(language));
        box.setRange(0, 60'000);
        box.setSuffix(QStringLiteral(" ms"));
        box.QWidget::show();
        auto *edit = box.findChild<QLineEdit *>();
        edit->selectAll();
        edit->insert(typed); // as an input method does
        box.interpretText();
        QCOMPARE(box.value(), value);
    }

    /// No half-translated window: Qt's texts and the numbers follow the language that is shown.
    void speaksALanguageWholeOrNotAtAll()
    {
        QCOMPARE(languageFor({QStringLiteral("ar-EG"), QStringLiteral("ar")}).translation,
                 QString());
        QCOMPARE(languageFor({QStringLiteral("ar-EG")}).locale.textDirection(), Qt::LeftToRight);
        QCOMPARE(languageFor({QStringLiteral("de-DE")}).locale.decimalPoint(), QStringLiteral("."));
        QCOMPARE(languageFor({QStringLiteral("zh-CN"), QStringLiteral("zh")}).translation,
                 QStringLiteral("zh_CN"));
        // English is wanted more than Chinese.
        const auto german = languageFor(
            {QStringLiteral("de-DE"), QStringLiteral("en-GB"), QStringLiteral("zh-CN")});
        QCOMPARE(german.translation, QString());
        QCOMPARE(german.locale.territory(), QLocale::UnitedKingdom);
        QCOMPARE(languageFor({QStringLiteral("fr"), QStringLiteral("zh-CN")}).translation,
                 QStringLiteral("zh_CN"));
    }

    void copiesRowsForASpreadsheet()
    {
        QStandardItemModel model;
        for (const char *command : {"x=1", "=1+2", "-5", "a\tb\nc", "\"Hi\" all"})
            model.appendRow({new QStandardItem(QString::number(model.rowCount() + 1)),
                             new QStandardItem(QString::fromLatin1(command))});
        QTableView view;
        view.setSelectionBehavior(QAbstractItemView::SelectRows);
        view.setModel(&model);
        const RowCopier copier(&view);
        QCOMPARE(copier.selectedText(), QString());
        view.selectAll();
        QCOMPARE(copier.selectedText(),
                 QStringLiteral("1\tx=1\n2\t'=1+2\n3\t-5\n4\ta b c\n5\t\"\"\"Hi\"\" all\"\n"));
    }
};

QTEST_MAIN(TestNumbersTyped)
#include "tst_numbers_typed.moc"
