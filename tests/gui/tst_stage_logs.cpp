#include "gui/canvas_desk.h"
#include "picture/stage_run.h"

#include <QAccessible>
#include <QTest>

#include <memory>

using namespace flotilla;

/// The logs on the stage can be reached with the mouse, the keyboard and a screen reader.
class TestStageLogs : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        StageRun run;
        for (int i = 2; i <= 30; ++i)
            run.commit("put x " + std::to_string(i));
        m_desk = std::make_unique<CanvasDesk>();
        m_desk->show(run.view());
        m_desk->window.show();
        QVERIFY(QTest::qWaitForWindowActive(&m_desk->window));
        m_desk->canvas->setFocus();
        m_asked.clear();
        connect(&m_desk->selection, &Selection::asked, this,
                [this](const WhyHit &what) { m_asked.push_back(what); });
    }
    void cleanup() { m_desk.reset(); }

    void aClickOnAnEntryOrALabelAsksAndCrashesNothing()
    {
        const EntryHit entry{NodeId{2}, Index{30}};
        m_desk->click(m_desk->at(entry));
        const QRectF row = m_desk->canvas->rectOf(EntryHit{NodeId{3}, {}});
        m_desk->click(QPointF(row.left() + 25, row.center().y()).toPoint());
        m_desk->click(m_desk->at(EntryHit{NodeId{}, Index{29}}));
        const std::vector<WhyHit> expected{entry, NodeId{3}, EntryHit{NodeId{0}, Index{29}}};
        QVERIFY(m_asked == expected);
        QVERIFY(m_desk->actions.empty());
    }

    void aClickOnAFoldedCellExplainsTheEntryThatItSelects()
    {
        const QPoint folded = m_desk->at(EntryHit{NodeId{0}, Index{1}});
        m_desk->click(folded);
        const EntryHit chosen = std::get<EntryHit>(m_desk->selection.chosen());
        QVERIFY(m_desk->canvas->hitAt(folded) != Hit(chosen));
        QVERIFY(m_asked == std::vector<WhyHit>{chosen});
        QVERIFY(m_desk->selection.asks() == WhyHit(chosen));
        const EntryHit other{NodeId{1}, chosen.index};
        m_desk->move(m_desk->at(other));
        QVERIFY(m_desk->selection.asks() == WhyHit(other));
    }

    void aDoubleClickOnAServerIsOneClick()
    {
        QTest::mouseDClick(m_desk->window.windowHandle(), Qt::LeftButton, {},
                           m_desk->canvas->mapTo(&m_desk->window, m_desk->at(NodeId{1})));
        QVERIFY(m_desk->only<act::Crash>());
    }

    void keysReachEveryEntry()
    {
        m_desk->canvas->takeUp(Names::clientId(0));
        m_desk->press(Qt::Key_Tab);
        QCOMPARE(m_desk->selection.chosen(), Hit(EntryHit{NodeId{0}, {}}));
        m_desk->press(Qt::Key_Down);
        const qreal wide = m_desk->canvas->rectOf(EntryHit{NodeId{1}, Index{30}}).width();
        m_desk->press(Qt::Key_Left);
        m_desk->press(Qt::Key_PageUp);
        m_desk->press(Qt::Key_PageUp);
        const EntryHit old{NodeId{1}, Index{10}};
        QCOMPARE(m_desk->selection.chosen(), Hit(old));
        QVERIFY(m_desk->canvas->rectOf(old).width() >= wide);
        QVERIFY(m_desk->canvas->inspection().contains(u"x=10"));
        m_desk->press(Qt::Key_Return);
        QVERIFY(m_asked == std::vector<WhyHit>{old});
        for (int i = 0; i < 9; ++i)
            m_desk->press(Qt::Key_Down);
        QVERIFY(m_desk->canvas->inspection().startsWith(u"leader_logs.db, entry 10"));
    }

    void theWheelScrollsLongLogs()
    {
        const EntryHit first{NodeId{0}, Index{1}};
        const QPoint over = m_desk->at(first);
        const QRectF server = m_desk->canvas->rectOf(NodeId{0});
        QVERIFY(m_desk->canvas->hitAt(over) != Hit(first));
        for (int i = 0; i < 28; ++i)
            m_desk->wheel(over, 120);
        QCOMPARE(m_desk->canvas->hitAt(m_desk->at(first)), Hit(first));
        QCOMPARE(m_desk->canvas->rectOf(NodeId{0}), server);
    }

    void aScreenReaderGetsRowsValuesAndTheSelectedEntry()
    {
        m_desk->canvas->takeUp(EntryHit{NodeId{4}, Index{7}});
        const QAccessibleInterface *stage = QAccessible::queryAccessibleInterface(m_desk->canvas);
        QMap<QString, QString> parts;
        for (int i = 0; i < stage->childCount(); ++i)
            parts[stage->child(i)->text(QAccessible::Name)] =
                stage->child(i)->text(QAccessible::Description);
        QVERIFY(parts[QStringLiteral("Log of S2")].contains(u"x=30"));
        QVERIFY(parts[QStringLiteral("leader_logs.db")].contains(u"entries up to 30"));
        QVERIFY(parts[QStringLiteral("S5, entry 7")].contains(u"committed and applied"));
        QCOMPARE(stage->focusChild()->text(QAccessible::Name), QStringLiteral("S5, entry 7"));
    }

private:
    std::unique_ptr<CanvasDesk> m_desk;
    std::vector<WhyHit> m_asked;
};

QTEST_MAIN(TestStageLogs)
#include "tst_stage_logs.moc"
