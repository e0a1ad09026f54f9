#include "storage/journal.h"

#include "core/hash.h"
#include "scenario/parser.h"
#include "store/member_list.h"

#include <QDir>
#include <QSaveFile>

#include <algorithm>
#include <tuple>
#include <utility>

namespace flotilla {

namespace {

constexpr QByteArrayView kSealWord = "# seal ";
/// A correction that changes the course of runs raises the number, and adds its signs to CorrectionWatch.
constexpr std::string_view kRevisionLine = "# Raft revision 2\n";
constexpr QFile::Permissions kOwnersAlone = QFile::ReadOwner | QFile::WriteOwner;

std::uint64_t sealOf(std::uint64_t before, std::string_view lines, Instant now)
{
    return hashOf(before, hashOf(lines), now.micros);
}

/// `# seal 183250 0f3a…`: how far the run had come, and the checksum.
QByteArray sealLine(std::uint64_t seal, Instant now)
{
    return kSealWord.toByteArray() + QByteArray::number(static_cast<qlonglong>(now.micros)) + ' '
           + QByteArray::number(static_cast<qulonglong>(seal), 16).rightJustified(16, '0') + '\n';
}

Instant instantOf(QByteArrayView sealLine)
{
    const QByteArrayView number = sealLine.sliced(kSealWord.size());
    return {number.first(std::max<qsizetype>(0, number.indexOf(' '))).toLongLong()};
}

Error damaged(const QString &file, int line)
{
    return {QStringLiteral("%1:%2: the record of the run is damaged before this line; restore a "
                           "good copy, or begin a new run")
                .arg(file)
                .arg(line)
                .toStdString(),
            Fault::Environment};
}

struct SealedLines {
    QByteArray lines;
    bool endIsMissing = false; ///< what follows was not written whole
};

/// The lines of a journal up to its last seal. Refused: a line that is not what was written, and an end
/// that was lost together with an action.
Result<SealedLines> readSealed(const QString &fileName)
{
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly))
        return Error{QStringLiteral("%1 cannot be read (%2)")
                         .arg(file.fileName(), file.errorString())
                         .toStdString(),
                     Fault::Environment};
    const QByteArray bytes = file.readAll();
    const std::uint64_t marked = WrittenMark(fileName).read().value_or(0);
    bool hasMarked = marked == 0;
    std::uint64_t seal = 0;
    qsizetype whole = 0; // all up to there is sealed
    int number = 0;
    for (qsizetype start = 0, end = 0; start < bytes.size(); start = end) {
        ++number;
        end = bytes.indexOf('\n', start) + 1;
        if (end == 0)
            break; // cut off in the middle
        const QByteArrayView line = QByteArrayView(bytes).sliced(start, end - start);
        if (!line.startsWith(kSealWord))
            continue;
        const Instant now = instantOf(line);
        seal = sealOf(seal, {bytes.data() + whole, static_cast<std::size_t>(start - whole)}, now);
        if (line != sealLine(seal, now))
            return damaged(file.fileName(), number);
        hasMarked = hasMarked || seal == marked;
        whole = end;
    }
    if (!hasMarked)
        return Error{QStringLiteral("%1 does not have the last actions of the run: it is "
                                    "incomplete, or it belongs to another run; restore a good copy")
                         .arg(file.fileName())
                         .toStdString(),
                     Fault::Environment};
    return SealedLines{bytes.first(whole), whole < bytes.size()};
}

/// True if the journal in a folder is damaged, or goes further than a run in which nothing has happened.
bool isAnother(const QString &folder, const Engine &run)
{
    if (run.turns() > 0 || run.recording().size() > 0)
        return false;
    const auto end = endOfJournal(folder);
    return !end || *end > run.now() || !readSealed(QDir(folder).filePath(Journal::fileName()));
}

/// Returns the names of the files in which a run and its branches are recorded.
QStringList recordsIn(const QDir &folder)
{
    return folder.entryList({Journal::fileName(), WrittenMark(Journal::fileName()).fileName(),
                             QStringLiteral("branches.ini"), QStringLiteral("left-*.flotilla")},
                            QDir::Files);
}

/// Makes the folder `earlier-1`, or the one with the next free number.
QDir newEarlierFolder(const QDir &folder)
{
    constexpr int kMostKept = 10'000;
    const auto name = [](int number) { return QStringLiteral("earlier-%1").arg(number); };
    int number = 1;
    while (!folder.mkdir(name(number)) && number < kMostKept)
        ++number;
    return {folder.filePath(name(number))};
}

/// What an earlier run has left here goes to a folder of its own, under the same names.
void keepEarlier(const QDir &from)
{
    const QStringList files = recordsIn(from);
    if (files.isEmpty())
        return;
    const QDir to = newEarlierFolder(from);
    for (const QString &file : files)
        QFile::rename(from.filePath(file), to.filePath(file));
}

} // namespace

QString Journal::fileName()
{
    return QStringLiteral("run.flotilla");
}

Result<Done> Journal::begin(const QString &folder, const RunSetup &begun, const Engine &run)
{
    const QString name = QDir(folder).filePath(fileName());
    if (std::exchange(m_folder, folder) != folder && isAnother(folder, run))
        keepEarlier(folder);
    m_begun = begun;
    m_file.close();
    m_size = 0;
    m_lines = {};
    m_actions = 0;
    m_seal = 0;
    const std::string text =
        sealed(beginningOf(begun) + std::string(kRevisionLine) + linesSince(run), run.now());
    m_mark.emplace(name);
    m_mark->write(0); // a kill between the two files leaves a journal without a mark
    // The one before stays until this one is whole.
    QSaveFile whole(name);
    const auto size = static_cast<qint64>(text.size());
    if (!whole.open(QIODevice::WriteOnly) || !whole.setPermissions(kOwnersAlone)
        || whole.write(text.data(), size) != size || !whole.commit())
        return failed(whole.errorString());
    m_mark->write(m_seal);
    m_file.setFileName(name);
    if (!m_file.open(QIODevice::Append | QIODevice::Unbuffered))
        return failed(m_file.errorString());
    m_size = size;
    return Done{};
}

Result<QString> Journal::keepCopy(const QString &folder, const QString &files) const
{
    QFileInfoList all = QDir(files).entryInfoList(
        {QStringLiteral("*.db"), QStringLiteral("*.db-mark"), QStringLiteral("*.db-wal"),
         QStringLiteral("*.db-journal"), MemberList::fileName()},
        QDir::Files);
    for (const QString &record : recordsIn(folder))
        all << QFileInfo(QDir(folder), record);
    const QDir to = newEarlierFolder(folder);
    for (const QFileInfo &each : std::as_const(all))
        if (QFile file(each.filePath()); !file.copy(to.filePath(each.fileName())))
            return Error{QStringLiteral("%1 cannot be copied to %2 (%3)")
                             .arg(each.fileName(), QDir::toNativeSeparators(to.path()),
                                  file.errorString())
                             .toStdString(),
                         Fault::Environment};
    return to.path();
}

Result<Done> Journal::goOn(const Engine &run)
{
    // What was written in part goes before the next piece.
    if (!m_file.isOpen()
        && (m_size == 0 || !m_file.open(QIODevice::Append | QIODevice::Unbuffered)
            || !m_file.resize(m_size)))
        return m_size == 0 ? begin(m_folder, m_begun, run) : failed(m_file.errorString());
    const std::tuple before(m_actions, m_seal, m_lines);
    const std::size_t actions = m_actions;
    const std::string lines = linesSince(run);
    if (lines.empty())
        return Done{};
    const std::string text = sealed(lines, run.now());
    const auto size = static_cast<qint64>(text.size());
    const qint64 written = m_file.write(text.data(), size);
    if (written != size) {
        std::tie(m_actions, m_seal, m_lines) = before;
        return failed(written < 0 ? m_file.errorString()
                                  : QStringLiteral("there is not enough free space"));
    }
    m_size += size;
    if (m_actions > actions) // where only time is lost, the same happens again
        m_mark->write(m_seal);
    return Done{};
}

std::string Journal::linesSince(const Engine &run)
{
    std::string lines;
    for (; m_actions < run.recording().size(); ++m_actions)
        lines += m_lines.done(run.recording()[m_actions], run.names());
    return lines + m_lines.passed(run.now(), run.turnsAtThisInstant());
}

std::string Journal::sealed(std::string lines, Instant now)
{
    m_seal = sealOf(m_seal, lines, now);
    return std::move(lines) + sealLine(m_seal, now).toStdString();
}

Error Journal::failed(const QString &why)
{
    m_file.close();
    return {QStringLiteral("%1 cannot be written (%2)")
                .arg(QDir(m_folder).filePath(fileName()), why)
                .toStdString(),
            Fault::Environment};
}

Result<JournalledRun> readJournalFile(const QString &fileName)
{
    const auto sealed = readSealed(fileName);
    if (!sealed)
        return sealed.error();
    auto script = parseScript(fileName, sealed->lines, kRecordLimits);
    if (!script)
        return script.error();
    auto run = recordOf(*script);
    if (!run)
        return run.error();
    return JournalledRun{*std::move(run), sealed->endIsMissing,
                         !sealed->lines.contains(QByteArrayView(kRevisionLine))};
}

Result<JournalledRun> readJournal(const QString &folder)
{
    return readJournalFile(QDir(folder).filePath(Journal::fileName()));
}

std::optional<Instant> endOfJournal(const QString &folder)
{
    constexpr qint64 kTail = 64 * 1024; // more than a piece has but in a storm of actions
    QFile file(QDir(folder).filePath(Journal::fileName()));
    if (!file.open(QIODevice::ReadOnly) || !file.seek(std::max<qint64>(0, file.size() - kTail)))
        return std::nullopt;
    const QByteArray tail = file.readAll();
    const qsizetype seal = tail.lastIndexOf(kSealWord, tail.lastIndexOf('\n'));
    return seal < 0 ? std::nullopt : std::optional(instantOf(QByteArrayView(tail).sliced(seal)));
}

} // namespace flotilla
