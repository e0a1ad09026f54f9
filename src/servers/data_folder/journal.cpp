#include "servers/data_folder/journal.h"

#include "core/hash.h"
#include "formats/files/held_files.h"
#include "formats/scenario/parser.h"

#include <QSaveFile>

#include <algorithm>
#include <tuple>
#include <utility>

namespace flotilla {

namespace {

constexpr QByteArrayView kSealWord = "# seal ";
/// A correction that changes the course of runs raises the number, and adds its signs to CorrectionWatch.
constexpr int kRaftRevision = 3;
constexpr QFile::Permissions kOwnersAlone = QFile::ReadOwner | QFile::WriteOwner;

std::string revisionLine(int revision)
{
    return "# Raft revision " + std::to_string(revision) + '\n';
}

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
    return fileError(
        QStringLiteral("%1:%2: the record of the run is damaged before this line; restore a "
                       "good copy, or begin a new run")
            .arg(file, QString::number(line)));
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
        return fileError(
            QStringLiteral("%1 cannot be read (%2)").arg(file.fileName(), file.errorString()));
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
        return fileError(
            QStringLiteral("%1 does not have the last actions of the run: it is "
                           "incomplete, or it belongs to another run; restore a good copy")
                .arg(file.fileName()));
    return SealedLines{bytes.first(whole), whole < bytes.size()};
}

Result<Done> saveJournal(const QString &name, const std::string &text)
{
    return saveFile(name, [&](QSaveFile &file) {
        return file.setPermissions(kOwnersAlone)
               && file.write(text.data(), std::ssize(text)) == std::ssize(text);
    });
}

} // namespace

void Journal::open(RunDirectory directory, RunSetup begun)
{
    m_directory = std::move(directory);
    m_begun = std::move(begun);
    m_file.close();
    m_size = 0;
    m_mark.reset();
    m_error = {};
}

bool Journal::rewrite(const Engine &run)
{
    m_sinceWritten.start();
    if (!isOpen())
        return true;
    const QString name = m_directory.journalFile();
    m_file.close();
    m_size = 0;
    const std::string text = wholeText(run);
    m_mark.emplace(name);
    m_mark->write(0); // a kill between the two files leaves a journal without a mark
    // The one before stays until this one is whole.
    const auto size = static_cast<qint64>(text.size());
    const auto saved = saveJournal(name, text);
    if (!saved)
        return failToWrite(whyUnsaved(saved));
    m_mark->write(m_seal);
    m_file.setFileName(name);
    if (!m_file.open(QIODevice::Append | QIODevice::Unbuffered))
        return failToWrite(m_file.errorString());
    m_size = size;
    m_stamp = FileStamp::of(name);
    return true;
}

bool Journal::append(const Engine &run)
{
    if (m_size == 0)
        return rewrite(run);
    m_sinceWritten.start();
    // What was written in part goes before the next piece.
    if (!m_file.isOpen()
        && (!m_file.open(QIODevice::Append | QIODevice::Unbuffered) || !m_file.resize(m_size)))
        return failToWrite(m_file.errorString());
    const std::tuple before(m_actions, m_seal, m_lines);
    const std::size_t actions = m_actions;
    const std::string lines = linesSince(run);
    if (lines.empty())
        return true;
    const std::string text = sealed(lines, run.now());
    const auto size = static_cast<qint64>(text.size());
    const qint64 written = m_file.write(text.data(), size);
    if (written != size) {
        std::tie(m_actions, m_seal, m_lines) = before;
        return failToWrite(written < 0 ? m_file.errorString()
                                       : QStringLiteral("there is not enough free space"));
    }
    m_size += size;
    if (m_actions > actions) // where only time is lost, the same happens again
        m_mark->write(m_seal);
    return true;
}

bool Journal::leave(int branch, const Engine &run)
{
    if (!isOpen())
        return true;
    const bool isComplete = append(run);
    const QString kept = m_directory.journalFile(branch);
    return (isComplete && saveCopy(m_file.fileName(), kept))
           || fail(QStringLiteral("%1 cannot be written").arg(kept));
}

bool Journal::announce(const Engine &next)
{
    if (!isOpen())
        return true;
    Journal other;
    other.m_begun = m_begun;
    const QString name = m_directory.pendingFile();
    const auto saved = saveJournal(name, other.wholeText(next));
    syncPath(m_directory.path());
    return saved || fail(QStringLiteral("%1 cannot be written (%2)").arg(name, whyUnsaved(saved)));
}

bool Journal::setPending(bool isPending)
{
    QFile file(m_directory.pendingFile());
    if (!isOpen() || (file.exists() == isPending && file.size() == 0))
        return true;
    const bool isDone =
        isPending ? file.open(QIODevice::WriteOnly, kOwnersAlone) : removeFile(file.fileName());
    syncPath(m_directory.path());
    return isDone || fail(QStringLiteral("%1 cannot be written").arg(file.fileName()));
}

bool Journal::isChanged() const
{
    if (!m_file.isOpen())
        return false;
    const FileStamp now = FileStamp::of(m_file.fileName());
    return !now.isSameFile(m_stamp) || m_file.size() != m_size;
}

void Journal::setBranches(const Branches &branches)
{
    if (const auto failure = isOpen() ? m_directory.setBranches(branches) : std::nullopt)
        fail(QString::fromStdString(failure->message));
}

bool Journal::isDue() const
{
    constexpr qint64 kMillisBetweenAppends = 500;
    return !m_sinceWritten.isValid() || m_sinceWritten.hasExpired(kMillisBetweenAppends);
}

std::string Journal::wholeText(const Engine &run)
{
    m_lines = {};
    m_actions = 0;
    m_seal = 0;
    return sealed(beginningOf(m_begun) + revisionLine(kRaftRevision) + linesSince(run), run.now());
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

bool Journal::failToWrite(const QString &why)
{
    m_file.close();
    return fail(QStringLiteral("%1 cannot be written (%2)").arg(m_directory.journalFile(), why));
}

bool Journal::fail(const QString &message)
{
    const bool isFirst = m_error.message.empty();
    m_error = {message.toStdString(), Fault::Environment};
    if (isFirst && onFailure)
        onFailure(m_error);
    return false;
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
    for (int revision = 2; revision <= kRaftRevision; ++revision) // the first one has no line
        if (sealed->lines.contains(QByteArrayView(revisionLine(revision))))
            run->revision = revision;
    const bool isOfEarlierRaft = run->revision < kRaftRevision;
    return JournalledRun{*std::move(run), sealed->endIsMissing, isOfEarlierRaft};
}

bool isWholeJournal(const QString &fileName)
{
    const auto sealed = readSealed(fileName);
    return sealed && !sealed->endIsMissing;
}

std::optional<Instant> endOfJournalFile(const QString &fileName)
{
    constexpr qint64 kTail = 65'536; // more than a piece has but in a storm of actions
    QFile file(fileName);
    if (!file.open(QIODevice::ReadOnly) || !file.seek(std::max<qint64>(0, file.size() - kTail)))
        return std::nullopt;
    const QByteArray tail = file.readAll();
    const qsizetype seal = tail.lastIndexOf(kSealWord, tail.lastIndexOf('\n'));
    return seal < 0 ? std::nullopt : std::optional(instantOf(QByteArrayView(tail).sliced(seal)));
}

} // namespace flotilla
