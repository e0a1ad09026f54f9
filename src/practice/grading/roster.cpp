#include "practice/grading/roster.h"

#include "formats/input/file_kind.h"
#include "formats/input/text_input.h"
#include "practice/assignment.h"

#include <QFile>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <utility>

namespace flotilla::practice {

namespace {

constexpr qint64 kMostRosterMebibytes = 16;

/// The column titles of Moodle's worksheet, one row per language, with English first. Each row is
/// in the order of the members of Roster::WorksheetColumnTitles.
constexpr std::array<std::array<const char *, 4>, 5> kWorksheetTitles{{
    {"Identifier", "Grade", "Maximum grade", "Last modified (grade)"},
    {"ID", "Bewertung", "Bestwertung", "Zuletzt geändert (Bewertung)"},
    {"Identifiant", "Note", "Note maximale", "Dernière modification (note)"},
    {"Identificador", "Calificación", "Calificación máxima", "Última modificación (calificación)"},
    {"标识符", "成绩", "最高分", "上次修改（评分）"},
}};

Error rosterError(const QString &fileName, const QString &why)
{
    return {QStringLiteral("%1: %2").arg(fileName, why).toStdString(), Fault::BadInput};
}

/// Returns a lookup key that ignores word order and case: the sorted words of `name`.
QString sortedNameKey(const QString &name, Accents accents = Accents::Ignore)
{
    QStringList words = normalizedWords(name, accents);
    words.sort();
    // These keys share a hash table with the keys from normalizedStudentName(), which contain no
    // spaces. The leading space keeps the two kinds apart.
    return u' ' + words.join(u' ');
}

/// Returns one pair for each word of `name`: the word without accents, and its accents in sorted
/// order. The pairs are sorted too, so that the order of the words does not matter.
QList<std::pair<QString, QString>> lettersAndAccentsOf(const QString &name)
{
    QList<std::pair<QString, QString>> words;
    for (QString word : normalizedWords(name, Accents::Keep)) {
        const QString letters = normalizedWords(word).join(QString());
        // The dot of a Turkish i does not count, because "Işık" is "IŞIK" in capitals.
        word.remove(u'\u0358').replace(QStringLiteral("i\u0307"), QStringLiteral("i"));
        word.removeIf([](QChar character) { return !character.isMark(); });
        std::ranges::sort(word);
        words.append({letters, word});
    }
    std::ranges::sort(words);
    return words;
}

/// True if corresponding words of the two names have the same accents, or one of them has none. The
/// position of an accent in its word is ignored, because Vietnamese has both "Hoà" and "Hòa".
bool haveNoConflictingAccents(const QString &one, const QString &other)
{
    auto others = lettersAndAccentsOf(withoutStudentNumber(other));
    // Pair equal words first, because two words of a name may differ in their accents only.
    decltype(others) unpaired;
    for (const auto &word : lettersAndAccentsOf(withoutStudentNumber(one)))
        if (!others.removeOne(word))
            unpaired << word;
    return std::ranges::equal(unpaired, others, [](const auto &left, const auto &right) {
        return left.second.isEmpty() || right.second.isEmpty();
    });
}

/// Returns a name in the order in which its owner would probably write it. `parts` holds the first
/// and the last name, or one whole name, which may have the form "Last, First, Jr."
QString naturalNameOf(QStringList parts)
{
    static const QRegularExpression inverted(
        QStringLiteral("^([^,，]+)[,，](?! *(?:[JS]r|I+|IV)\\.?$)([^,，]+)(?:,([^,]+))?$"));
    static const QRegularExpression familyFirst(QStringLiteral("^[\\p{Han}\\p{Hangul} ]+$"));
    if (const auto match = inverted.match(parts.value(0)); parts.size() == 1 && match.hasMatch())
        parts = {match.captured(2), match.captured(1), match.captured(3)};
    const QString name = parts.join(u' ').simplified();
    return name.contains(familyFirst) ? parts.value(1).trimmed() + parts.value(0).trimmed() : name;
}

std::optional<std::size_t> uniqueStudent(const QMultiHash<QString, std::size_t> &students,
                                         const QString &key)
{
    return students.count(key) == 1 ? std::optional(students.value(key)) : std::nullopt;
}

} // namespace

Result<Roster> Roster::read(const QString &fileName, const QByteArray &bytes)
{
    const auto text = decodeText(fileName, bytes);
    if (!text && !kindOf(bytes.left(kSniffedBytes)).hasSignature)
        return text.error();
    if (!text || text->startsWith(u"{\\rtf"))
        return rosterError(fileName,
                           QStringLiteral("it is not plain text in UTF-8; save it as CSV UTF-8, "
                                          "or with one name per line"));
    auto table = RosterTable::read(*text);
    if (!table)
        return rosterError(fileName, QString::fromStdString(table.error().message));
    Roster roster;
    roster.m_table = *std::move(table);
    roster.detectFormat();
    if (roster.m_table.mayHaveUnknownNameColumn && roster.m_format != Format::MoodleWorksheet)
        return rosterError(fileName,
                           QStringLiteral("no column of names was found; give it the "
                                          "heading \"Name\", or two \"First name\" and "
                                          "\"Last name\", or export the table in English"));
    for (const QStringList &row : std::as_const(roster.m_table.rows))
        if (const QString why = roster.addStudentFromRow(row); !why.isEmpty())
            return rosterError(
                fileName, QStringLiteral("the row \"%1\" %2")
                              .arg(row.join(u' ').simplified().left(kMostStudentNameChars), why));
    if (roster.m_students.empty())
        return rosterError(fileName, QStringLiteral("it has no student; write one name per line"));
    roster.removeNumbersFromNames();
    return roster;
}

Result<Roster> Roster::load(const QString &fileName)
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return rosterError(
            fileName,
            QStringLiteral("it cannot be read (%1); check the file name").arg(file.errorString()));
    const QByteArray bytes = file.read(kMostRosterMebibytes << 20);
    return file.atEnd()
               ? read(fileName, bytes)
               : rosterError(
                   fileName,
                   QStringLiteral("a roster can have at most %1 MiB").arg(kMostRosterMebibytes));
}

void Roster::detectFormat()
{
    const auto column = [&](const char *title) { return m_table.column(QString::fromUtf8(title)); };
    for (const auto &[identifier, grade, maximum, lastModifiedTitle] : kWorksheetTitles) {
        // Titles such as "ID" and "Note" occur in other tables too. So a worksheet that is not in
        // English must also have the "last modified" column.
        if (column(identifier) < 0 || column(grade) < 0
            || (column(lastModifiedTitle) < 0 && identifier != kWorksheetTitles[0][0]))
            continue;
        const auto spelt = [&](const char *title) {
            return m_table.heading.value(column(title), QString::fromUtf8(title));
        };
        m_format = Format::MoodleWorksheet;
        m_worksheetColumnTitles = {spelt(identifier), spelt(grade), spelt(maximum),
                                   spelt(lastModifiedTitle)};
        m_platformIdColumn = column(identifier);
        // With anonymous submissions there are no names, so the identifier serves as the name.
        if (m_table.nameColumns.isEmpty())
            m_table.nameColumns = {m_platformIdColumn};
        return;
    }
    if (const qsizetype id = column("ID"); ((id == 1 || id == 2) && column("Section") >= 0)
                                           || (id >= 0 && column("SIS Login ID") >= 0)) {
        m_format = Format::Canvas;
        m_platformIdColumn = id;
    }
}

/// True for a row that is not a student, such as a total, a repeated heading or Canvas's test
/// student. Canvas translates the test student's name, so that row is also recognised by its login,
/// which is a hash. This check applies only if an earlier student exists and the first student's
/// row has no hash.
bool Roster::isNonStudentRow(const QString &name, const QStringList &row) const
{
    static const QRegularExpression hash(QStringLiteral("^[0-9a-f]{40}$"));
    const auto hasHash = [](const QStringList &cells) { return cells.indexOf(hash) >= 0; };
    const QString words = sortedNameKey(name).trimmed();
    return words.isEmpty() || words == u"total" || words == u"student test"
           || row == m_pointsPossibleRow || row == m_table.heading
           || (m_format == Format::Canvas && hasHash(row) && !m_students.empty()
               && !hasHash(m_students.front().cells));
}

QString Roster::addStudentFromRow(QStringList row)
{
    // Matches what to strip from an id such as "Participant 17", "17.00" or "1,234" to leave the
    // digits of the integer.
    static const QRegularExpression formatting(QStringLiteral("[.,]00?$|\\D"));
    if (!row.mid(m_table.heading.size()).join(QString()).isEmpty())
        return QStringLiteral("has too many cells; put a name with a comma in quotation marks");
    row.resize(m_table.heading.size());
    if (row.contains(u"Points Possible", Qt::CaseInsensitive))
        m_pointsPossibleRow = row;
    QStringList parts;
    QStringList cells;
    for (const qsizetype column : std::as_const(m_table.nameColumns)) {
        cells << row[column];
        parts << withoutListSyntax(row[column]);
    }
    QStringList keys;
    for (const qsizetype column : std::as_const(m_table.studentIdColumns))
        keys << normalizedStudentName(row[column]);
    keys << normalizedStudentName(emailAddressIn(cells.join(u' ')))
         << normalizedStudentName(cells.join(u' '));
    keys.removeAll(QString());
    if (parts.join(QString()).isEmpty())
        parts = {keys.value(0)};
    const QString name = parts.join(u' ').trimmed();
    if (name.contains(u'\n'))
        return QStringLiteral("has a line end in its name; check its quotation marks");
    if (isNonStudentRow(name, row))
        return {};
    // Moodle calls an anonymous student "Participant 1234".
    const QString bare = m_format == Format::Plain ? withoutStudentNumber(name) : name;
    if (bare != name)
        keys << normalizedStudentName(studentNumberIn(name)) << normalizedStudentName(name)
             << sortedNameKey(name);
    const QStringList halves = parts.size() == 1 ? bare.split(u',') : parts;
    keys << normalizedStudentName(bare) << sortedNameKey(bare)
         << normalizedStudentName(halves.join(u' '))
         << normalizedStudentName(halves.mid(1).join(u' ') + halves.value(0));
    keys.removeDuplicates();
    for (const QString &key : std::as_const(keys))
        m_studentsByNameOrId.insert(key, m_students.size());
    m_studentsByPlatformId.insert(row.value(m_platformIdColumn).remove(formatting),
                                  m_students.size());
    m_students.push_back(
        {name, naturalNameOf(parts.size() == 1 ? QStringList{bare} : parts), std::move(row)});
    return {};
}

void Roster::removeNumbersFromNames()
{
    if (m_format != Format::Plain)
        return;
    QHash<QString, int> counts;
    for (const Student &student : m_students)
        ++counts[withoutStudentNumber(student.name)];
    for (Student &student : m_students)
        if (const QString bare = withoutStudentNumber(student.name); counts[bare] == 1)
            student.name = bare;
        else if (bare != student.name)
            student.firstNameFirst = student.name;
}

QString Roster::summary() const
{
    const auto others = m_table.skippedTopRowCount + m_table.rows.size() - std::ssize(m_students);
    const bool isOrderGuessed = !m_table.fileHasHeadingRow && m_table.nameColumns.size() > 1;
    return QStringLiteral("roster: %1, from %2 to %3")
               .arg(m_students.size() == 1 ? QStringLiteral("1 student")
                                           : QStringLiteral("%1 students").arg(m_students.size()),
                    m_students.front().firstNameFirst, m_students.back().firstNameFirst)
           + (others > 0 ? QStringLiteral("; other rows: %1").arg(others) : QString())
           + QLatin1StringView(isOrderGuessed ? "; without a heading, first names come first" : "");
}

std::optional<std::size_t> Roster::findStudent(const QString &typed) const
{
    const QString key = normalizedStudentName(typed);
    if (m_studentsByNameOrId.contains(key))
        return uniqueStudent(m_studentsByNameOrId, key);
    QList<std::size_t> fitting = m_studentsByNameOrId.values(sortedNameKey(typed));
    fitting.removeIf([&](std::size_t student) {
        return !haveNoConflictingAccents(typed, m_students[student].name);
    });
    if (fitting.size() > 1)
        fitting.removeIf([&](std::size_t student) { return differsInAccents(typed, student); });
    return fitting.size() == 1 ? std::optional(fitting.front()) : std::nullopt;
}

bool Roster::differsInAccents(const QString &typed, std::size_t student) const
{
    const QString &name = m_students[student].name;
    return sortedNameKey(typed) == sortedNameKey(name)
           && sortedNameKey(typed, Accents::Keep) != sortedNameKey(name, Accents::Keep);
}

Roster::Uploader Roster::uploaderOf(const QString &path, std::optional<std::size_t> typed) const
{
    // Example paths: "Ada Lovelace_1001_assignsubmission_file_" from Moodle, and
    // "lovelaceada_LATE_17_5120_answers.txt" from Canvas.
    static const QRegularExpression moodle(QStringLiteral("([^/]*?)_(\\d+)_assignsubmission_"));
    static const QRegularExpression canvas(
        QStringLiteral("(?:^|/)([^/]*?)(?:_LATE|_late)?_(\\d+)_(?:\\d+_|text\\.html$)"));
    const auto match = (m_format == Format::Canvas ? canvas : moodle).match(path);
    const QString name = match.captured(1);
    if (!match.hasMatch() || m_format == Format::Plain) {
        const auto sender = match.hasMatch() ? findStudent(name) : std::nullopt;
        return sender ? Uploader{name, sender} : Uploader{{}, typed};
    }
    // The number in the path is not enough to identify a student, because in Moodle a group can
    // have the same number. So the student must also match the name inside the file or the name in
    // the path. For an anonymous student, the path has the "Identifier" cell instead of a name.
    const auto letters = [](const QString &text) { return normalizedWords(text).join(QString()); };
    if (const auto place = uniqueStudent(m_studentsByPlatformId, match.captured(2))) {
        const Student &student = m_students[*place];
        const auto isInName = [&](const QString &word) { return letters(name).contains(word); };
        if (place == typed || std::ranges::all_of(normalizedWords(student.name), isInName)
            || letters(name + match.captured(2)) == letters(student.cells[m_platformIdColumn]))
            return {name, place};
    }
    const bool isInGroup = typed && m_students[*typed].cells.contains(name);
    return {name, isInGroup ? typed : std::nullopt};
}

} // namespace flotilla::practice
