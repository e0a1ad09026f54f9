#include "formats/scenario/recording.h"
#include "formats/situation/situation_text.h"
#include "formats/situation/table_line.h"
#include "sim/situation/proofs.h"

#include <QRegularExpression>

#include <algorithm>

namespace flotilla::situation {

namespace {

QString cellText(const Cell &cell)
{
    if (cell.isHole)
        return QStringLiteral("-");
    const QString term = cell.term == 0 ? QStringLiteral("?") : QString::number(cell.term);
    const QString command = QString::fromStdString(cell.command);
    static const auto number = caselessPattern(QStringLiteral("^t?\\d+$"));
    // A numeric command is quoted, because the 40 in 2:40 could be read as the term.
    const bool isNumber = command.contains(number);
    return command.isEmpty()
               ? term
               : term + (isNumber ? QStringLiteral(":'%1'") : QStringLiteral(":%1")).arg(command);
}

QString markdownCell(QString text)
{
    static const QRegularExpression markup(QStringLiteral(R"(([\\`*_~|<>\[\]&$]))"));
    return text.replace(markup, QStringLiteral(R"(\\1)"));
}

/// Returns the name and text of each value that can follow a log, such as term and votedFor. The
/// text is "" if `row` does not have the value.
QList<std::pair<QString, QString>> valuesOf(const Situation &situation, const Row &row)
{
    const auto number = [](std::optional<std::uint32_t> value) {
        return value ? QString::number(*value) : QString();
    };
    QString vote;
    if (row.votedFor)
        vote = row.votedFor == kVotedForNobody
                   ? QStringLiteral("none")
                   : QString::fromStdString(situation[*row.votedFor].name);
    QStringList state;
    if (row.leads)
        state << QStringLiteral("leader");
    if (row.isCrashed)
        state << QStringLiteral("crashed");
    return {{QStringLiteral("term"), number(row.term)},
            {QStringLiteral("votedFor"), vote},
            {QStringLiteral("commitIndex"), number(row.commitIndex)},
            {QStringLiteral("state"), state.join(u' ')}};
}

} // namespace

QString textOf(const Situation &situation)
{
    qsizetype nameWidth = 0;
    for (const Row &row : situation.rows)
        nameWidth = std::max(nameWidth, QString::fromStdString(row.name).size() + 1);
    QStringList lines;
    qsizetype width = 0;
    for (const Row &row : situation.rows) {
        QString line = (QString::fromStdString(row.name) + u':').leftJustified(nameWidth);
        for (const Cell &cell : row.log)
            line += u' ' + cellText(cell);
        // Write the row so that it is parsed back correctly. A row with just an unusual name gets a
        // dash, since "alice:" alone could be a title. If no log has more than one entry, a bare
        // term above 99 gets brackets, since "112" could be read as three terms.
        if (row == Row{row.name} && !isTypicalServerName(QString::fromStdString(row.name)))
            line += QStringLiteral(" -");
        if (situation.longestLogLength() == 1 && row.termAt(1) > 99
            && row.log.front().command.empty())
            line.insert(nameWidth + 1, u'[').append(u']');
        width = std::max(width, line.size() + 1);
        lines << line;
    }
    QString text;
    for (const Row &row : situation.rows) {
        QString line = lines.takeFirst().leftJustified(width);
        for (const auto &[name, value] : valuesOf(situation, row))
            if (!value.isEmpty())
                line += u' ' + (name == u"state" ? value : name + u'=' + value);
        text += line.trimmed() + u'\n';
    }
    return text;
}

QString textWithCommentsOf(const Situation &situation, const QString &oldText)
{
    static const QRegularExpression comment(QStringLiteral(R"((?:^|\s)(?:#(?!\d)|//).*)"));
    const QString plain = textOf(situation);
    QStringList rows = plain.split(u'\n', Qt::SkipEmptyParts);
    QList<ClassifiedWord> words;
    (void)readSituation(oldText, &words);
    QStringList lines;
    qsizetype end = -1;
    for (const QString &line : oldText.split(u'\n')) {
        end += line.size() + 1;
        QString remark = comment.match(line).captured();
        const QString body = line.chopped(remark.size()).trimmed();
        // A comment that was read, such as "# crashed", is now among the rows.
        if (std::ranges::any_of(words, [&](const ClassifiedWord &word) {
                return word.role != ClassifiedWord::Role::Problem && word.at >= end - remark.size()
                       && word.at < end;
            }))
            remark.clear();
        if (body.isEmpty() && !remark.isEmpty())
            lines << line;
        else if (!rows.isEmpty() && body.section(u':', 0, 0) == rows.front().section(u':', 0, 0))
            lines << rows.takeFirst() + remark;
    }
    const QString text = (lines + rows).join(u'\n') + u'\n';
    const auto reading = readSituation(text);
    return reading && textOf(reading->situation) == plain ? text : plain;
}

QString markdownOf(const Situation &situation)
{
    QList<QStringList> table{{QStringLiteral("server")}};
    const std::uint32_t columns = std::max(1U, situation.longestLogLength());
    for (std::uint32_t index = 1; index <= columns; ++index)
        table.front() << QString::number(index);
    for (const Row &row : situation.rows) {
        QStringList cells{QString::fromStdString(row.name)};
        for (std::uint32_t i = 0; i < columns; ++i)
            cells << (i < row.length() ? cellText(row.log[i]) : QString());
        table << cells;
    }
    const auto names = valuesOf(situation, Row{});
    for (qsizetype i = 0; i < names.size(); ++i) {
        QStringList column{names[i].first};
        for (const Row &row : situation.rows)
            column << valuesOf(situation, row)[i].second;
        if (column.count(QString()) + 1 < column.size())
            for (QStringList &cells : table)
                cells << column.takeFirst();
    }
    table.insert(1, QStringList(table.front().size(), QStringLiteral("---")));
    QString text;
    for (const QStringList &cells : table) {
        for (const QString &cell : cells)
            text += QStringLiteral("| %1 ").arg(markdownCell(cell));
        text += QStringLiteral("|\n");
    }
    return text;
}

QString scenarioOf(const Demonstration &run)
{
    const std::string beginning = beginningOf(run.setup);
    return QString::fromStdString(beginning.substr(beginning.find('\n') + 1) + run.lessonLines);
}

} // namespace flotilla::situation
