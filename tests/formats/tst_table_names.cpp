#include "formats/input/text_input.h"
#include "formats/situation/situation_text.h"

#include <QRandomGenerator>
#include <QStringEncoder>
#include <QTest>

using namespace flotilla;
using namespace flotilla::situation;
using namespace Qt::StringLiterals;

namespace {

/// A generated table, as its author means it.
struct MeantTable {
    QStringList names;
    QList<QList<std::uint32_t>> logs;
    QList<QStringList> cells;
    QChar separator;
};

QString oneOf(QRandomGenerator &random, const QString &choices)
{
    const QStringList all = choices.split(u'|');
    return all[random.bounded(all.size())];
}

QStringList namesOfServers(QRandomGenerator &random, int count)
{
    const QString pattern = oneOf(
        random, u"Server %1|Node %1|Rack %1|节点 %1|服务器%1|db%1.example.org|10.0.0.%1|node.%1|"
                "eu-west-%1|Data Center %1|Pi %1 B|||||"_s);
    QStringList names;
    while (names.size() < count) {
        names << (pattern.isEmpty()
                      ? oneOf(random, u"New York|Berlin|San Jose|St. Louis|北京|上海 东|Zone A|"
                                      "Rio de Janeiro|Oslo 2|São Paulo|Bank of X|Down Town|"
                                      "raft.example|2nd floor|Dr. No|Log Cabin|Time Square"_s)
                      : pattern.arg(names.size() + 1));
        names.removeDuplicates();
    }
    return names;
}

MeantTable generatedTable(quint32 seed)
{
    QRandomGenerator random(seed);
    MeantTable table{namesOfServers(random, random.bounded(2, 7)), {}, {}, u"|\t,;"[seed % 4]};
    const bool runsDown = seed / 4 % 2 == 0;
    QList<std::uint32_t> longest{1};
    for (int more = random.bounded(7); more > 0; --more)
        longest << longest.back() + random.bounded(3U) / 2 * random.bounded(1U, 3U);
    QStringList heading{oneOf(random, u"||Index|index|#|Server|log index|节点|Standort|"
                                      "Server \\ Index|Nr.|Where it runs"_s)};
    for (qsizetype index = 1; index <= longest.size(); ++index)
        heading << QString::number(index);
    if (runsDown || random.bounded(5) > 0)
        table.cells << heading;
    for (const QString &name : std::as_const(table.names)) {
        table.logs << longest.first(table.logs.isEmpty() ? longest.size()
                                                         : random.bounded(longest.size() + 1));
        QStringList row{name};
        for (const std::uint32_t term : std::as_const(table.logs.back()))
            row << QString::number(term);
        row.resize(heading.size());
        table.cells << row;
    }
    if (runsDown) {
        QList<QStringList> turned(heading.size());
        for (const QStringList &row : std::as_const(table.cells))
            for (qsizetype i = 0; i < row.size(); ++i)
                turned[i] << row[i];
        table.cells = turned;
    }
    return table;
}

QString textOfCells(const QList<QStringList> &cells, QChar separator, bool hasHeading = true)
{
    QStringList lines;
    for (const QStringList &row : cells)
        lines << (separator == u'|' ? u"| %1 |"_s.arg(row.join(u" | ")) : row.join(separator));
    if (separator == u'|' && hasHeading)
        lines.insert(1, u"|---"_s.repeated(cells.front().size()) + u'|');
    return lines.join(u'\n') + u'\n';
}

/// Returns the table as spreadsheets, programs and Windows save it again.
QList<QByteArray> savedAgain(const MeantTable &table, const QString &text)
{
    const auto changed = [&](const auto &change, QChar separator) {
        QList<QStringList> cells = table.cells;
        for (QStringList &row : cells)
            change(row);
        return textOfCells(cells, separator).toUtf8();
    };
    const auto replacing = [](const QString &pattern, const QString &by) {
        return [=](QStringList &row) { row.replaceInStrings(QRegularExpression(pattern), by); };
    };
    const auto shorten = [](QStringList &row) {
        while (row.back().isEmpty())
            row.removeLast();
    };
    const QString windows = QString(text).replace(u'\n', u"\r\n"_s);
    return {"\xef\xbb\xbf" + windows.toUtf8(),
            QStringEncoder(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom)(windows),
            changed(replacing(u"^(.*)$"_s, u"\"\\1\""_s), u','),
            changed(replacing(u"^(.*\\D.*)$"_s, u"\"\\1\""_s), u';'),
            changed(replacing(u"^(\\d+)$"_s, u"\\1.0"_s), u','),
            changed(replacing(u"^(\\d+)$"_s, u"\\1,00"_s), u';'),
            changed([](QStringList &row) { row << QString() << QString(); }, u',') + ",,,\n",
            changed([](QStringList &row) { row.prepend(QString()); }, u'\t'),
            changed(shorten, u';'),
            "sep=;\n" + changed([](const QStringList &) {}, u';')};
}

bool hasLogs(const Situation &read, const MeantTable &table)
{
    return std::ranges::equal(
        read.rows, table.logs, [](const situation::Row &row, const auto &terms) {
            return std::ranges::equal(row.log, terms, {}, &Cell::term) && !row.leads
                   && !row.isCrashed && !row.term
                   && std::ranges::all_of(row.log, &std::string::empty, &Cell::command);
        });
}

QString inOneLine(const Situation &logs)
{
    return textOf(logs).trimmed().replace(u'\n', u';').simplified();
}

} // namespace

/// Tables whose servers have any names, and the doubts about words that may have been misread.
class TestTableNames : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void noTableWithCellsIsSilentlyMisread()
    {
        const quint32 tables = qEnvironmentVariable("FLOTILLA_RUNS", u"500"_s).toUInt();
        quint32 sure = 0;
        quint32 refused = 0;
        QStringList misread;
        for (quint32 seed = 0; seed < tables; ++seed) {
            const MeantTable table = generatedTable(seed);
            const QString text = textOfCells(table.cells, table.separator,
                                             table.cells.front().front() != table.names.front());
            const auto reading = readSituation(text);
            refused += reading ? 0U : 1U;
            if (reading && reading->doubts.isEmpty() && hasLogs(reading->situation, table)) {
                ++sure;
                // The editor writes the table again after each click on it.
                const auto again = readSituation(textOf(reading->situation));
                if (!again || !hasLogs(again->situation, table))
                    misread << text + textOf(reading->situation);
            }
            for (const QByteArray &bytes : savedAgain(table, text) + QList{text.toUtf8()}) {
                const QString saved = *decodeText({}, bytes);
                if (const auto other = readSituation(saved);
                    other && other->doubts.isEmpty() && !hasLogs(other->situation, table))
                    misread << saved + u"is read as "_s + inOneLine(other->situation);
            }
        }
        qInfo("Of %u tables, %u are read right without a doubt, and %u are refused. %lld texts are "
              "misread.",
              tables, sure, refused, qlonglong{misread.size()});
        QVERIFY2(misread.isEmpty(), qPrintable(misread.mid(0, 5).join(u"\n\n")));
        QCOMPARE(refused, 0U);
        QVERIFY(sure > tables * 8 / 10);
    }

    void reads_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("logs");
        QTest::addColumn<QString>("doubt");
        const auto add = [](const char *text, const char *logs, const char *doubt = "") {
            QTest::newRow(QByteArray(text).replace('\n', '/').constData())
                << QString::fromUtf8(text) << QString::fromUtf8(logs) << QString::fromUtf8(doubt);
        };
        add("Index,1,2\nServer 1,1,1\nServer 2,1,", "Server-1: 1 1;Server-2: 1");
        add("节点,1,2\n节点 1,1,1\n节点 2,1,", "节点-1: 1 1;节点-2: 1");
        add("| Where | 1 | 2 |\n|-|-|-|\n| **New York** (leader) | 1 | 1 |\n| St. Louis | | |",
            "New-York: 1 1 leader;St-Louis: -");
        add("index,10.0.0.1:7001,10.0.0.1:7002\n1,1,1\n2,1,",
            "S10-0-0-1-7001: 1 1;S10-0-0-1-7002: 1");
        add("server,1,2,term,votedFor\nNew York,1,1,2,New York\nSan Jose,1,,2,New York",
            "New-York: 1 1 term=2 votedFor=New-York;San-Jose: 1 term=2 votedFor=New-York");
        add("New York: 1 1 2\nBerlin: 1, 1\nSan Jose:", "New-York: 1 1 2;Berlin: 1 1;San-Jose: -");
        add("Our logs:\nNew York: 1 1\nBerlin: 1", "New-York: 1 1;Berlin: 1");
        add("Server 1: 1 1\nServer 2: 1", "S1: 1 1;S2: 1");
        add("index,Server 1,Server 2\n1,1,1\n2,1,", "S1: 1 1;S2: 1");
        add("| Server | Log | |\n|-|-|-|\n| Primary | 1 | 2 |\n| Replica 1 | 1 | 1 |",
            "Primary: 1 2;S1: 1 1");
        add("S1 1,1,2\nS2 1,1", "S1: 1 1 2;S2: 1 1");
        add(",1,2\nS1,1,1.0\nS2,1,", "S1: 1 1;S2: 1");
        add("S1: 1.0 1.1 2.2\nS2: 1.0", "S1: 1 1 2;S2: 1");
        add("A question on elections\nA: 1 1\nB: 1", "A: 1 1;B: 1");
        add("Lab 2\nS1 (leader): 1 1\nS2 term=1: 1", "S1: 1 1 leader;S2: 1 term=1");
        add("S1: 1(x) 1(y)\nS2: 1(x)", "S1: 1:x 1:y;S2: 1:x");
        add("Nr 1 2 3 4\nS1 1 1 2 2\nS2 1 1", "S1: 1 1 2 2;S2: 1 1");
        add("Nr. 1 2 3\nBern 1 1 2\nOslo 1", "Bern: 1 1 2;Oslo: 1");
        add("No 1 2 3\nBern 1 1 2\nOslo 1 1", "Bern: 1 1 2;Oslo: 1 1");
        add("No. 1 2 3\nS1: 1 1 2\nS2: 1", "S1: 1 1 2;S2: 1");
        add("序号 1 2 3\nS1 1 1 2\nS2 1", "S1: 1 1 2;S2: 1");
        add("NR: 1 2 3\nAB: 1 2\nCD: 1 1", "NR: 1 2 3;AB: 1 2;CD: 1 1");
        add("Given:\nOslo: 1 1\nRom: 1\nAnswer:", "Oslo: 1 1;Rom: 1");
        add("Alice: 2 2\nBob: 1 1\nCarol: 1 1", "Alice: 2 2;Bob: 1 1;Carol: 1 1");

        add("Standort,1,2,3\nNew York,1,1,2\nBern,1,,", "New-York: 1 1 2;Bern: 1",
            "the first line is a server");
        add("Where it runs;1;2\nS1;1;1\nS2;1;", "S1: 1 1;S2: 1", "the first line is a server");
        add("Old primary;1;2;3\nS2;1;1;1\nS3;1;;", "S2: 1 1 1;S3: 1", "the first line is a server");
        add("Rack 1,1,1\nOslo 2,1,2", "Rack: 1 1 1;Oslo: 2 1 2", "Two readings");
        add("S1: 1 1\nS2: 1\nNew York: 1 1", "S1: 1 1;S2: 1;New-York: 1 1", "“New York”");
        add("S1: 1 1\n\ncluster-b: 1", "S1: 1 1;cluster-b: 1", "“cluster-b”");
        add("Primary,1,2\nS2,1,1\nS3,1,", "Primary: 1 2;S2: 1 1;S3: 1", "Two readings");
        add("Bern: 1 1\nOslo: 1\nDue date: 1 1", "Bern: 1 1;Oslo: 1;Due-date: 1 1", "“Due date”");
        add("Bern,1,1\nOslo,1,\nDue date,1,1", "Bern: 1 1;Oslo: 1;Due-date: 1 1", "“Due date”");
        add("S1 and S2 have crashed.\nS1: 1 1\nS2: 1", "S1: 1 1;S2: 1", "have crashed.” in line 1");
        add("S1: 1 1\nS2: 1\n\n# server 2 is down", "S1: 1 1;S2: 1", "line 4");
        add("New York is down\nNew York: 1 1\nBern: 1", "New-York: 1 1;Bern: 1", "is down");
        add("A is the old leader\nA: 1 1\nB: 1", "A: 1 1;B: 1", "old leader");
        add("S1已崩溃了\nS1: 1 1\nS2: 1", "S1: 1 1;S2: 1", "已崩溃");
        add("S1: 1 1\nS3 conflict at term 2: 1 1", "S1: 1 1;S3: 1 1 term=2", "conflict at term 2");
        add("S1: 1 1\nS2 not leader: 1", "S1: 1 1;S2: 1 leader", "“S2 not leader”");
        add("Index,Alice,Bob,Replica Count\n1,1,1,2\n2,1,,1",
            "Alice: 1 1;Bob: 1;Replica-Count: 2 1", "“Replica Count”");
        add("Index,Alice,Bob,Kopien\n1,1,1,2\n2,1,,1", "Alice: 1 1;Bob: 1;Kopien: 2 1", "“Kopien”");
        add("S1: 1 1 2 (L)\nS2: 1 1", "S1: 1 1 2:L;S2: 1 1", "“(L)”");
    }
    void reads()
    {
        QFETCH(const QString, text);
        QFETCH(const QString, logs);
        QFETCH(const QString, doubt);
        const auto reading = readSituation(text);
        QVERIFY2(reading, reading ? "" : reading.error().message.c_str());
        QCOMPARE(inOneLine(reading->situation), logs);
        const QString doubts = reading->doubts.join(u' ');
        QVERIFY2(doubt.isEmpty() ? doubts.isEmpty() : doubts.contains(doubt), qPrintable(doubts));
    }

    void tellsOfHyphensAndOfTheTrueCause()
    {
        QCOMPARE(readSituation(u"New York: 1 1\nBern: 1"_s)->notes,
                 QStringList{u"A name gets hyphens for its spaces: New-York."_s});
        QVERIFY(readSituation(u",1,2\nNew York,1,x\nSan Jose,1,"_s)
                    .error()
                    .message.starts_with("Line 2: “x” is not a term"));
        QVERIFY(readSituation(u",1\n%1 city,1\nSan Jose,1"_s.arg(QString(32, u'a')))
                    .error()
                    .message.contains("more than 32 characters"));
    }

    void aSumOrARemarkBelowTheTableIsNoServer()
    {
        for (const QString &text :
             {u"S1: 1 1\nS2: 1\nSee pages: 7, 8"_s, u"S1: 1 1\nS2: 1\nAnswer: 1 1"_s,
              u"Rack 1,1,1\nRack 2,1,\nNumber of copies,2,1"_s}) {
            const auto reading = readSituation(text);
            QVERIFY2(!reading && reading.error().message.starts_with("Line 3"), qPrintable(text));
        }
    }

    void aDigitForEachTermWorksUpToTheLimit()
    {
        const auto reading = readSituation(u"S1: 111\nS2: "_s + QString(200, u'1'));
        QVERIFY(reading);
        QCOMPARE(reading->situation.rows.back().length(), 200U);
    }

    void aPastedMessageStaysAMessage()
    {
        for (const QString &text :
             {u"Room 12: 3 4\nMain hall: 10 11"_s, u"Green tea,2,3\nBlack tea,1,1"_s})
            QVERIFY2(!isTable(text), qPrintable(text));
    }
};

// CI also runs this test under the sanitizers.
QTEST_APPLESS_MAIN(TestTableNames)
#include "tst_table_names.moc"
