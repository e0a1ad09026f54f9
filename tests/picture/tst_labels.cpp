#include "explain/telling/news.h"
#include "model/command_label.h"
#include "model/story/run_story.h"
#include "picture/ink_sheet.h"
#include "picture/lettering.h"
#include "picture/shortening.h"
#include "picture/stage/log_cell.h"
#include "picture/stage/stage_painter.h"
#include "picture/stage_run.h"
#include "picture/text_cuts.h"

#include <QRegularExpression>
#include <QTest>

#include <random>

using namespace flotilla;

/// Equal texts get equal labels, and different texts different ones.
class TestLabels : public QObject {
    Q_OBJECT

private Q_SLOTS:
    static void aLabelKeepsTheWordThatDiffers()
    {
        const auto first = [](const char *texts, qsizetype room) {
            const QStringList set = QString::fromUtf8(texts).split(u'|');
            return labelOf(set.front(), set, room);
        };
        QCOMPARE(first("consul-server-1|consul-server-11", 9), QStringLiteral("consul…-1"));
        QCOMPARE(first("Transfer 9 to Bob today|Transfer 9 to Ben today", 13),
                 QStringLiteral("Transfer…Bob…"));
        QCOMPARE(first("'Meet at the harbour'|'Meet at the station'|'Hello there'", 6),
                 QStringLiteral("…harb…"));
        QCOMPARE(first("'The ferry leaves at noon.'|'The ferry leaves at dusk.'", 17),
                 QStringLiteral("'The ferry…noon.'"));
        QCOMPARE(first("good morning|hello everybody", 8), QStringLiteral("good…"));
        QCOMPARE(first("the weather is 🙂 today|the weather is 🙁 today", 7),
                 QStringLiteral("the…🙂…"));
    }

    static void aCutIsPlain_data()
    {
        QTest::addColumn<int>("room");
        QTest::addColumn<QString>("label");
        const auto row = [](const char *texts, int room, const char *label) {
            QTest::newRow(texts) << room << QString::fromUtf8(label);
        };
        row("The price is now 19.99|The price is now 19.49", 15, "The price…19.99");
        row("Deploy 2.14.1 today", 11, "Deploy…");
        row("It is -15 outside today|It is -16 outside today", 6, "…-15…");
        row("Meet at 12:30 in the hall|Meet at 12:45 in the hall", 11, "Meet…12:30…");
        row("12345678901234", 8, "1234567…");
        row("temperature_1=21|temperature_2=26", 11, "tempe…_1=21");
        row("account_alice=900|account_bob=100", 10, "…alice=900");
        row("timeout=30 minutes|limit=1000", 11, "timeout=30…");
        row("phone=5551234567|mobile=5559876543", 12, "phone=…");
        row("payment_status=processing|order_status=open", 13, "payme…=proce…");
        row("salary=125000.00|savings=125000.00", 12, "salary=…");
        row("phone=5551234567|phone=5559876543|city=Oslo", 13, "p…=5551234567");
        row("note=Call the bank today", 14, "note=Call the…");
        row("Please deploy it today|Please do not deploy it today", 14, "Please deploy…");
        row("Please do not deploy it today|Please deploy it today", 11, "…do not…");
        row("It was won by 🇩🇪 yesterday|It was won by 🇩🇰 yesterday", 6, "…🇩🇪…");
        row("लक्ष्मीनारायण", 8, "लक्ष्मी…");
        row("लक्ष्मीकांत", 6, "ल…");
    }
    static void aCutIsPlain()
    {
        QFETCH(const int, room);
        const QStringList set = QString::fromUtf8(QTest::currentDataTag()).split(u'|');
        QTEST(labelOf(set.front(), set, room), "label");
    }

    static void joinedCharactersAreMeasuredTogether()
    {
        for (const char *parts :
             {"a|=|📦| |e\u0301|…", "🇩🇪|🇩🇰|👍🏽|👩\u200d⚕\ufe0f|1\ufe0f\u20e3",
              "คำ|สั่|ง|ซื้|อ", "ल|क्ष्मी|ना", "الطرد| |في", "한|글|\u1112\u1161\u11ab|包|裹"}) {
            const QString text = QString::fromUtf8(parts).remove(u'|');
            const TextCuts cuts(text);
            QStringList clusters;
            for (qsizetype at = 0; at < text.size(); at += clusters.back().size())
                clusters << text.sliced(at, cuts.endOfCluster(at) - at);
            QCOMPARE(clusters.join(u'|'), QString::fromUtf8(parts));
        }
    }

    /// The tests' monospace font has no Hebrew, so Qt draws the digits with another font too.
    static void aLabelFitsIfItsScriptHasAnotherFont()
    {
        Theme theme = Theme::light();
        theme.base = QFont(QStringLiteral("monospace"));
        QPainter unused;
        Lettering lettering(unused, theme);
        const Lettering::Type type{11};
        const QStringList set{QStringLiteral("שלום#10#11#12#13#14#15#16#17#18#19"),
                              QStringLiteral("תודה#10#11#12#13#14#15#16#17#18#19")};
        for (int room = 60; room < 200; ++room) {
            const QString label = lettering.fittedAmong(set.front(), set, type, room);
            QVERIFY2(lettering.width(label, type) <= room + 1, qPrintable(label));
        }
    }

    static void noLabelIsSearchedWhereAnEllipsisHasNoRoom()
    {
        const QStringList set{QStringLiteral("Meet at noon"), QStringLiteral("Meet at dusk")};
        QStringList tried;
        const auto neverFits = [&tried](const QString &label) {
            tried << label;
            return false;
        };
        QCOMPARE(shortenedAmong(set.front(), set, neverFits), u"…");
        QCOMPARE(tried, QStringList({set.front(), QStringLiteral("…")}));
    }

    static void onlyTheBeginningOfAHugeCaptionIsLaidOut()
    {
        const QString most = QStringLiteral("📦").repeated(1000);
        QCOMPARE(drawnPartOf(most), most);
        QCOMPARE(drawnPartOf(most.repeated(250)), most + u'…');
        QCOMPARE(drawnPartOf(u'a' + most), u'a' + most.chopped(2) + u'…');
    }

    static void aTallCellTakesTwoLinesClearOfTermAndTick()
    {
        StageRun run;
        for (const char *price : {"19.99", "19.49", "19.95", "20.00"})
            run.commit(std::string("The price is now ") + price);
        const Drawn usual(run, QSizeF(1000, 600));
        QCOMPARE(usual.commandsIn(*usual.columns.find(Index{3})).front().remove(u' '),
                 u"\"Thepriceisnow19.49\"");
        for (int height = 400; height <= 700; height += 20) {
            const Drawn drawn(run, QSizeF(1000, height));
            const qreal type = drawn.layout.table.type;
            const QRectF cell = drawn.columns.cell(run.leader(), *drawn.columns.find(Index{5}));
            const qreal radius = type * kMatchIndexTickRadius;
            const QPointF tick = cell.topRight() + kMatchIndexTickOffset * radius;
            for (const Ink &ink : drawn.sheet.recorder.inks) {
                if (!isTallCell(cell.height(), type) || !cell.contains(ink.box.center())
                    || !ink.text.startsWith(u"\"The") || ink.box.center().y() > cell.center().y())
                    continue;
                QVERIFY(cell.contains(ink.box) && ink.box.left() > cell.left() + type);
                QVERIFY(ink.box.right() < tick.x() - radius
                        || ink.box.center().y() - type / 3 > tick.y() + radius);
            }
        }
    }

    /// Numbers stay whole, so those of several digits need more.
    static void eightCharactersTellTextsApart()
    {
        for (unsigned seed = 1; seed <= runs() * 30; ++seed) {
            const QStringList set = textsOf(seed);
            const QStringList reversed(set.rbegin(), set.rend());
            static const QRegularExpression digits(QStringLiteral("\\d\\d"));
            const int least = set.join(u' ').contains(digits) ? 10 : 8;
            for (const qsizetype room : {least, least + 1, 12, 20}) {
                QStringList labels;
                for (const QString &text : set) {
                    labels << labelOf(text, set, room);
                    QVERIFY(labels.back().size() <= room && standsFor(labels.back(), text));
                    QCOMPARE(labelOf(text, reversed, room), labels.back());
                }
                QVERIFY2(QStringList(labels).removeDuplicates() == 0,
                         qPrintable((set + labels).join(u'\n')));
            }
        }
    }

    /// One server has crashed, and another one has an entry overwritten.
    static void anEntryReadsTheSameInEveryRow()
    {
        unsigned compared = 0;
        for (unsigned seed = 1; seed <= runs(); ++seed) {
            const QStringList texts = textsOf(seed);
            StageRun run;
            run.commit(texts[0].toStdString());
            run.act(act::Crash{run.follower()});
            overwrite(run, texts[1], texts.mid(2));
            for (const QSizeF size : {QSizeF(800, 480), QSizeF(1000, 600), QSizeF(1600, 900)}) {
                const Drawn drawn(run, size);
                QStringList labels;
                for (const LogColumn &column : drawn.columns.all()) {
                    QStringList ofRows = drawn.commandsIn(column);
                    ofRows.removeDuplicates();
                    QVERIFY2(ofRows.size() <= 1, qPrintable(ofRows.join(u'\n')));
                    if (column.width >= drawn.layout.table.type * 6)
                        labels += ofRows;
                }
                QVERIFY2(QStringList(labels).removeDuplicates() == 0,
                         qPrintable((texts + labels).join(u'\n')));
                compared += labels.size() > 1 ? 1U : 0U;
            }
        }
        QVERIFY(compared >= runs());
    }

    static void aLabelDiffersFromAnEarlierTwinThatHasNoRoom()
    {
        StageRun run;
        run.commit("Please transfer 100 euros to Bob before Friday");
        for (int i = 0; i < 8; ++i)
            run.commit(std::to_string(i) + " people come for lunch at noon");
        run.commit("Please transfer 100 euros to Bob before Monday");
        const Drawn drawn(run, QSizeF(1000, 600));
        QVERIFY(drawn.textIn(drawn.layout.table.row(run.leader())).contains(u"Monday"));
    }

    static void aNameThatNearlyFitsStaysInOneLine()
    {
        RunSetup setup = StageRun::setupOf(3, 1);
        setup.servers[0].name = "amsterdam";
        const Drawn drawn(StageRun(setup), QSizeF(1000, 600));
        const QRectF disc = figureOf(drawn.layout.circle, drawn.view, drawn.view.now, NodeId{0});
        QVERIFY(std::ranges::any_of(drawn.sheet.recorder.inks, [&](const Ink &ink) {
            return ink.text == u"amsterdam" && disc.contains(ink.box.center());
        }));
    }

    static void anOverwrittenEntryKeepsItsText()
    {
        StageRun run(3);
        run.commit("put pizza margherita");
        const NodeId old = run.leader();
        overwrite(run, QStringLiteral("put pizza hawaii"), {QStringLiteral("put pizza funghi")});
        for (int width = 600; width <= 1200; width += 50) {
            const Drawn drawn(run, QSizeF(width, 500));
            const QString row = drawn.textIn(drawn.layout.table.row(old));
            QVERIFY2(row.contains(u"ha") || row.contains(u"=h"), qPrintable(row));
        }
    }

    static void aKeyDiffersFromThoseThatHaveNoLine()
    {
        StageRun run(StageRun::setupOf(15, 1));
        run.commit(typedCall("put temperature_outside_1 20"));
        run.commit(typedCall("put temperature_outside_2 26"));
        const Drawn drawn(run, QSizeF(1000, 600));
        const LogTable &table = drawn.layout.table;
        const QRectF row = table.row(run.leader());
        const QString value =
            drawn.textIn({QPointF(table.cellsRight, row.top()), row.bottomRight()});
        QVERIFY2(value.contains(u"2=26") && !value.contains(u"=20"), qPrintable(value));
    }

    static void namesAndStaleValuesDiffer()
    {
        for (const char *form : {"consul-server-%1", "prod-eu-west-etcd-%1-internal-net",
                                 "北京朝阳区第一数据中心%1号服务器"}) {
            RunSetup setup = StageRun::setupOf(5, 1);
            for (std::size_t i = 0; i < 5; ++i)
                setup.servers[i].name = QString::fromUtf8(form).arg(i + 5).toStdString();
            StageRun run(setup);
            const std::string put = "put /config/db " + std::string(200, 'p');
            run.commit(typedCall(put + "-old"));
            const NodeId stale = run.follower();
            run.act(act::Isolate{stale});
            run.commit(typedCall(put + "-new"));
            for (const QSizeF size : {QSizeF(640, 400), QSizeF(1000, 600), QSizeF(1600, 900)}) {
                const Drawn drawn(run, size);
                const LogTable &table = drawn.layout.table;
                for (const ServerView &server : drawn.view.servers) {
                    const QString number = QString::number(server.id.value + 5);
                    const QRectF row = table.row(server.id);
                    QVERIFY(drawn
                                .textIn(figureOf(drawn.layout.circle, drawn.view, drawn.view.now,
                                                 server.id))
                                .contains(number));
                    QVERIFY(drawn.textIn({row.topLeft(), QPointF(table.cellsLeft, row.bottom())})
                                .contains(number));
                    const QString value =
                        drawn.textIn({QPointF(table.cellsRight, row.top()), row.bottomRight()});
                    QVERIFY2(value.contains(server.id == stale ? u"old" : u"new"),
                             qPrintable(value));
                }
            }
        }
    }

    static void aSelectedEntryGetsRoomOnlyIfItLacksIt()
    {
        StageRun run;
        const LogTable table = logTableOf(5, {0, 0, 520, 450}, 13, 20);
        run.commit("put x 1");
        QCOMPARE(LogColumns(table, run.view(), {}, {}, {Index{1}}).xAfterIndex(Index{1}),
                 LogColumns(table, run.view()).xAfterIndex(Index{1}));
        for (std::uint32_t last = 3; last < 30; ++last) {
            run.commit("This is message number " + std::to_string(last));
            const ClusterView view = run.view();
            for (Index at{3}; at.value <= last; at = at.next()) {
                const LogColumns columns(table, view, {}, {}, {at});
                QVERIFY(columns.shows(at) && columns.find(at)->width > 13 * 6);
                const LogColumns before(table, view);
                if (before.shows(at) && before.find(at)->width > 13 * 6)
                    QCOMPARE(columns.xAfterIndex(at), before.xAfterIndex(at));
                QVERIFY(before.isFolded() || !columns.isFolded());
                QVERIFY(columns.all().back().left + columns.all().back().width <= 521);
            }
        }
    }

    /// The runs are long enough for their facts to be packed.
    static void captionsWithRoomHaveTheCommandsOfTheLog()
    {
        for (unsigned seed = 1; seed <= runs(); ++seed) {
            StageRun run;
            for (const QString &text : textsOf(seed) + textsOf(seed + 1))
                run.commit(text.toStdString());
            const Timeline timeline = run.timeline();
            const Log log = run.view().history.committed;
            const SentenceRoom room(SentenceRoom::kWhole);
            std::uint32_t whole = 1;
            timeline.story().forEachStep([&](const StoryStep &step) {
                const News news = newsOf(step, timeline);
                QVERIFY2(!hasEllipsis(news.title + news.detail), news.title.c_str());
                if (const auto *commit = step.titleFact().as<fact::Committed>();
                    commit && commit->index > Index{1})
                    whole += news.title.find(log.at(commit->index).value()) != std::string::npos
                                 ? 1U
                                 : 0U;
            });
            QCOMPARE(whole, log.lastIndex().value);
        }
    }

private:
    /// The stage at the end of a run, with the texts on it.
    struct Drawn {
        Drawn(const StageRun &run, QSizeF size)
            : view(run.view()), content(contentOf(run)),
              layout(stageLayoutOf(view, {QPointF(), size}, Theme::light(), {})),
              columns(layout.table, view, {}, {}, {{}, content.headline.losses})
        {
            QPainter painter(&sheet);
            StagePainter(StagePainter::Medium::Vectors)
                .paint(painter, view, Theme::light(), layout, content);
        }

        [[nodiscard]] QString textIn(const QRectF &box) const
        {
            QString text;
            for (const Ink &ink : sheet.recorder.inks)
                if (box.contains(ink.box.center()) && ink.text != u"overwritten")
                    text += ink.text;
            return text;
        }

        /// Returns what each server that has a command there shows of it.
        [[nodiscard]] QStringList commandsIn(const LogColumn &column) const
        {
            QStringList texts;
            for (const ServerView &server : view.servers)
                if (column.kind == LogColumn::Kind::Wide && server.log.has(column.first)
                    && server.log.at(column.first).command)
                    texts << textIn(columns.cell(server.id, column)).mid(1); // after the term
            return texts;
        }

        ClusterView view;
        StageContent content;
        StageLayout layout;
        LogColumns columns;
        InkSheet sheet;
    };

    static StageContent contentOf(const StageRun &run)
    {
        const Timeline timeline = run.timeline();
        StageContent content;
        content.headline = headlineOf(run.view(), {}, {}, &timeline);
        return content;
    }

    /// Runs until the leader has lost an entry to those of its successor.
    static void overwrite(StageRun &run, const QString &lost, const QStringList &kept)
    {
        const NodeId old = run.leader();
        run.act(act::Isolate{old});
        run.act(act::Propose{old, lost.toStdString()});
        run.run(1500);
        for (const QString &text : kept)
            run.commit(text.toStdString());
        run.act(act::Heal{});
        for (int i = 0; i < 50 && contentOf(run).headline.losses.empty(); ++i)
            run.run(20);
        QVERIFY(!contentOf(run).headline.losses.empty());
    }

    static unsigned runs()
    {
        return static_cast<unsigned>(std::max(14, qEnvironmentVariableIntValue("FLOTILLA_RUNS")));
    }

    /// Returns three to seven texts of one form. Each differs from the one before it in one word.
    static QStringList textsOf(unsigned seed)
    {
        const QStringList forms{
            QStringLiteral("<prod|stage>-consul-server-<1|2|3|10|11|21>-<eu|us>-west"),
            QStringLiteral("/config/services/<db|db2|cache>/<host|port>=primary-<a|b|ab>"),
            QStringLiteral(
                R"({"type":"transfer","amount":<10|100|101|250>,"currency":"<EUR|USD>"})"),
            QStringLiteral("请在<星期一|星期五|明天>给<厨房|书房|客厅>里所有的植物浇水，谢谢你"),
            QStringLiteral("Transfer <100|900> euros from <Alice|Bob> to <Alice|Bob|Carol> today"),
            QStringLiteral(
                "Please <|do not >water <all|some of> the plants on <Monday|Friday|Sunday>"),
            QStringLiteral("%1<1|2|3|4|5|6|7|8> %1end")
                .arg(QStringLiteral("and so on ").repeated(30))};
        static const QRegularExpression brackets(QStringLiteral("[<>]"));
        const QStringList parts = forms[seed % forms.size()].split(brackets);
        std::mt19937 chance(seed);
        const auto below = [&](qsizetype count) {
            return static_cast<qsizetype>(chance() % 1000) % count;
        };
        QStringList words;
        for (const QString &part : parts)
            words << part.section(u'|', 0, 0);
        QStringList texts;
        for (const qsizetype count = 3 + below(5); texts.size() < count; texts.removeDuplicates()) {
            const qsizetype place = below(parts.size());
            const QStringList choices = parts[place].split(u'|');
            words[place] = choices[below(choices.size())];
            texts << words.join(QString());
        }
        return texts;
    }

    static QString labelOf(const QString &text, const QStringList &set, qsizetype room)
    {
        return shortenedAmong(text, set,
                              [room](const QString &label) { return label.size() <= room; });
    }

    static bool standsFor(const QString &label, const QString &text)
    {
        const QString pattern =
            QRegularExpression::escape(label).replace(QStringLiteral("\\…"), QStringLiteral(".+"));
        return text.contains(QRegularExpression(QRegularExpression::anchoredPattern(pattern)));
    }
};

QTEST_MAIN(TestLabels)
#include "tst_labels.moc"
