#include "practice/assigned_logs.h"

#include "formats/files/held_files.h"
#include "formats/situation/plain_table.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace flotilla::practice {

namespace {

using namespace Qt::StringLiterals;

class AssignedLogsText {
    Q_DECLARE_TR_FUNCTIONS(AssignmentReader)
};

QRegularExpression multilineRegex(const QString &pattern)
{
    return QRegularExpression(pattern, QRegularExpression::MultilineOption
                                           | QRegularExpression::CaseInsensitiveOption
                                           | QRegularExpression::UseUnicodePropertiesOption);
}

/// Removes the "//" and "#" comments that follow other text and whitespace on a line. A line is not
/// removed for being commented out, because the table of logs may be written in such lines. A "#"
/// before a digit or a cell separator is kept, because it may be a column title, as in "#1".
QString withoutLogComments(QString block)
{
    static const auto comment = multilineRegex(uR"(\S\K\h+(?://|#(?!\d|\h*[|,;])).*)"_s);
    return block.remove(comment);
}

QString withoutLogRemarks(QString block)
{
    static const auto row = multilineRegex(uR"(^\h*(?:\w+\h*:\h*\[?\d|preset\h))"_s);
    static const auto sign = multilineRegex(uR"(^\h*(?://+|/\*+|#+(?!\d)|;+\h|%+|--\h))"_s);
    static const auto commentLine = multilineRegex(sign.pattern() + u".*"_s);
    static const auto pointer =
        multilineRegex(uR"(\h(?:<-+|←)\h*(?=(?:leader|crashed|down)\s*$))"_s);
    static const auto remark = multilineRegex(uR"(\S\K\h+(?://|#(?!\d)|<-|[←✓✔✗✘]|\*/).*)"_s);
    block = block.normalized(QString::NormalizationForm_KC);
    block.remove(block.contains(row) ? commentLine : sign);
    return block.replace(pointer, u" "_s).remove(remark);
}

/// Parses `text` as if Unicode combining marks, such as accents, were not part of a word. Each mark
/// is replaced by a private-use character for parsing, and then restored in the entries' commands.
Result<situation::ParsedSituation> readWithSplittingMarks(QString text)
{
    constexpr char16_t kFirstStandIn = 0xe000;
    QString marks;
    for (QChar &character : text)
        if (character.isMark()) {
            if (!marks.contains(character))
                marks += character;
            character = QChar(static_cast<char16_t>(kFirstStandIn + marks.indexOf(character)));
        }
    auto reading = situation::readSituation(text, nullptr, situation::TableRules::OfAssignments);
    if (!reading)
        return reading;
    const auto restoreMarks = [&marks](situation::Situation &logs) {
        for (situation::Row &row : logs.rows)
            for (situation::Cell &cell : row.log) {
                QString command = QString::fromStdString(cell.command);
                for (qsizetype i = 0; i < marks.size(); ++i)
                    command.replace(QChar(static_cast<char16_t>(kFirstStandIn + i)), marks[i]);
                cell.command = command.toStdString();
            }
    };
    restoreMarks(reading->situation);
    if (auto &alternative = reading->alternative)
        restoreMarks(alternative->situation);
    return reading;
}

} // namespace

Result<situation::ParsedSituation> readAssignedLogs(const QString &block, LogParserEdition edition)
{
    using enum LogParserEdition::Comments;
    const QString text = edition.comments == Dropped              ? withoutLogComments(block)
                         : edition.comments == DroppedWithRemarks ? withoutLogRemarks(block)
                                                                  : block;
    if (const auto plain = situation::readStrictLogTable(text);
        plain && edition.comments != ReadForValues)
        return situation::ParsedSituation{*plain};
    auto reading =
        edition.splitsNamesAtMarks
            ? readWithSplittingMarks(text)
            : situation::readSituation(text, nullptr, situation::TableRules::OfAssignments);
    // A teacher may mean logs that cannot exist, and the hand-ins depend on how the logs are read.
    if (reading && reading->isReadAsIndexes)
        reading->situation = reading->alternative->situation;
    // Reject the logs if the parser had to alter them. Otherwise students would be graded on the
    // parser's guess at what the teacher meant.
    if (reading && !reading->firstAlterationMessage.isEmpty())
        return inputError(
            AssignedLogsText::tr("write each log in full, and nothing else, before \"end\". %1")
                .arg(reading->firstAlterationMessage));
    if (const auto inEditor = situation::readSituation(text);
        reading && (!inEditor || inEditor->situation != reading->situation))
        reading->doubts = {
            AssignedLogsText::tr("The editor for logs reads these lines differently. "
                                 "Write each like “S1: 1 1 2 crashed”.")};
    return reading;
}

} // namespace flotilla::practice
