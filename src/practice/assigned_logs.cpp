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

} // namespace

Result<situation::ParsedSituation> readAssignedLogs(const QString &block, LogParserEdition edition)
{
    const QString text = edition == LogParserEdition::Current        ? withoutLogComments(block)
                         : edition == LogParserEdition::DropsRemarks ? withoutLogRemarks(block)
                                                                     : block;
    if (const auto plain = situation::readStrictLogTable(text);
        plain && edition != LogParserEdition::ReadsValuesInComments)
        return situation::ParsedSituation{*plain};
    auto reading = situation::readSituation(text);
    // A teacher may mean logs that cannot exist, and the hand-ins depend on how the logs are read.
    if (reading && reading->isReadAsIndexes)
        reading->situation = reading->alternative->situation;
    // Reject the logs if the parser had to alter them. Otherwise students would be graded on the
    // parser's guess at what the teacher meant.
    if (reading && !reading->firstAlterationMessage.isEmpty())
        return inputError(
            AssignedLogsText::tr("write each log in full, and nothing else, before \"end\". %1")
                .arg(reading->firstAlterationMessage));
    return reading;
}

} // namespace flotilla::practice
