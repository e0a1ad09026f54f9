#include "gui/dialogs/manual.h"

#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QScrollBar>
#include <QTextBrowser>
#include <QTextDocument>
#include <QTextTable>
#include <QtTest>

#include <memory>

using namespace flotilla;

/// The manual answers a question in two clicks: a page, and a link or a word on it.
class TestManual : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_manual = std::make_unique<Manual>();
        m_manual->setAttribute(Qt::WA_DeleteOnClose, false);
        m_manual->resize(900, 600);
        m_manual->show();
        m_manual->open(QStringLiteral("window"));
    }
    void cleanup() { m_manual.reset(); }

    /// Every page of the source tree is in the program.
    void listsEveryPage()
    {
        const QDir folder(QStringLiteral(FLOTILLA_SOURCE_DIR "/resources/docs"));
        QCOMPARE(pages()->count(), folder.entryList({QStringLiteral("*.md")}).size());
        QCOMPARE(pages()->currentItem()->text(), QStringLiteral("Using the window"));
    }

    void listsThePagesInReadingOrder()
    {
        QCOMPARE(pages()->item(0)->text(), QStringLiteral("Contents"));
        QCOMPARE(pages()->item(1)->text(), QStringLiteral("Tutorial"));
        QCOMPARE(pages()->item(pages()->count() - 1)->text(), QStringLiteral("Figures"));
    }

    void fitsPicturesToItsWidth()
    {
        follow(QStringLiteral("tutorial.md"));
        const auto pictureWidth = [this] {
            const QUrl name(QStringLiteral("pictures/tutorial-election.png"));
            const QVariant found = text()->document()->resource(QTextDocument::ImageResource, name);
            return qvariant_cast<QImage>(found).deviceIndependentSize().width();
        };
        for (const int width : {900, 600, 800}) {
            m_manual->resize(width, 600);
            QTRY_VERIFY(pictureWidth() < text()->viewport()->width()
                        && pictureWidth() > text()->viewport()->width() - 60);
            QTRY_COMPARE(text()->horizontalScrollBar()->maximum(), 0);
        }
    }

    void opensThePageThatIsSelected()
    {
        const auto found = pages()->findItems(QStringLiteral("Trace format"), Qt::MatchExactly);
        QCOMPARE(found.size(), 1);
        pages()->setCurrentItem(found.front());
        QVERIFY(text()->toPlainText().startsWith(QStringLiteral("Trace format")));
    }

    /// A link to a heading of another page scrolls there, and the list follows.
    void followsLinksToHeadings()
    {
        follow(QStringLiteral("command-line.md#exit-codes"));
        QCOMPARE(pages()->currentItem()->text(), QStringLiteral("Command line"));
        QVERIFY(text()->verticalScrollBar()->value() > 0);
        const QTextCursor atTop = text()->cursorForPosition({30, 30});
        const QString seen = text()->toPlainText().mid(atTop.position(), 200);
        QVERIFY2(seen.contains(QStringLiteral("success")), qPrintable(seen));
    }

    /// Searching lists the pages that have the words, and Enter goes from place to place.
    void findsWordsOnAllPages()
    {
        auto *search = m_manual->findChild<QLineEdit *>();
        QTest::keyClicks(search, QStringLiteral("oneway"));
        QStringList shown;
        for (int row = 0; row < pages()->count(); ++row)
            if (!pages()->item(row)->isHidden())
                shown << pages()->item(row)->text();
        QCOMPARE(shown, QStringList{QStringLiteral("Scenario language")});
        QTest::keyClick(search, Qt::Key_Return);
        QCOMPARE(pages()->currentItem()->text(), shown.front());
        QCOMPARE(text()->textCursor().selectedText(), QStringLiteral("oneway"));
    }

    void findsSectionsWithoutTheirExactWords()
    {
        auto *search = m_manual->findChild<QLineEdit *>();
        const auto *note = m_manual->findChild<QLabel *>();
        search->setText(QStringLiteral("qqzzxx"));
        QVERIFY(note->isVisible());
        search->setText(QStringLiteral("paxos versus raft"));
        QVERIFY(!note->isVisible());
        QTest::keyClick(search, Qt::Key_Return);
        QCOMPARE(text()->source().fragment(), QStringLiteral("how-does-raft-differ-from-paxos"));
    }

    /// Program text has a background of its own.
    void setsProgramTextApart()
    {
        follow(QStringLiteral("scenario.md"));
        const auto hasGround = [this](const QString &words) {
            return text()->document()->find(words).blockFormat().hasProperty(
                QTextFormat::BackgroundBrush);
        };
        QVERIFY(hasGround(QStringLiteral("cluster S1 S2 S3 seed=7")));
        QVERIFY(!hasGround(QStringLiteral("A scenario")));
    }

    void setsAnOutputApartFromItsCommand()
    {
        follow(QStringLiteral("databases.md"));
        const auto gapAbove = [this](const QString &words) {
            return text()->document()->find(words).blockFormat().topMargin();
        };
        QVERIFY(gapAbove(QStringLiteral("4|second message")) > 0);
        QCOMPARE(gapAbove(QStringLiteral("5|third message")), 0.0);
    }

    /// The heads of all tables look the same, whatever is before the table.
    void hasOneLineInTheHeadsOfTables()
    {
        follow(QStringLiteral("etcd.md"));
        int tables = 0;
        for (QTextFrame *frame : text()->document()->rootFrame()->childFrames()) {
            const auto *table = qobject_cast<QTextTable *>(frame);
            for (int column = 0; table != nullptr && column < table->columns();
                 ++column, ++tables) {
                const QTextTableCell head = table->cellAt(0, column);
                QCOMPARE(head.firstCursorPosition().block(), head.lastCursorPosition().block());
            }
        }
        QVERIFY(tables > 5);
    }

private:
    [[nodiscard]] QListWidget *pages() const { return m_manual->findChild<QListWidget *>(); }
    [[nodiscard]] QTextBrowser *text() const { return m_manual->findChild<QTextBrowser *>(); }
    void follow(const QString &link) { text()->setSource(text()->source().resolved(QUrl(link))); }

    std::unique_ptr<Manual> m_manual;
};

QTEST_MAIN(TestManual)
#include "tst_manual.moc"
