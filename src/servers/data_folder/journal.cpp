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
constexpr QByteArrayView kBranchWord = "\n# Branch ";
/// A correction that changes the course of runs raises the number, and adds its signs to CorrectionWatch.
constexpr int kRaftRevision = 3;
constexpr QFile::Permissions kOwnersAlone = QFile::ReadOwner | QFile::WriteOwner;

std::string revisionLine(int revision)
{
    return "# Raft revision " + std::to_string(revision) + '\n';
}

std::string branchLine(int id)
{
    return kBranchWord.sliced(1).toByteArray().toStdString() + std::to_string(id) + '\n';
}

std::optional<int> branchNamedIn(const QByteArray &journal)
{
    const qsizetype at = journal.indexOf(kBranchWord);
    const qsizetype first = at + kBranchWord.size();
    const int id = at < 0 ? 0 : journal.mid(first, journal.indexOf('\n', first) - first).toInt();
    return id > 0 ? std::optional(id) : std::nullopt;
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
    if (m_isSwitching && !m_isAnnounced && !announce(run))
        return false;
    m_isAnnounced = false;
    const std::string text = wholeText(run);
    m_mark.emplace(name);
    // Reset the mark first. Otherwise a kill could leave the new journal with the old journal's
    // mark, and the new journal would be refused as incomplete.
    if (!m_mark->lower(0))
        return fail(QStringLiteral("%1 cannot be written").arg(m_mark->fileName()));
    // The one before stays until this one is whole.
    const auto size = static_cast<qint64>(text.size());
    const auto saved = saveJournal(name, text);
    if (!saved)
        return failToWrite(whyUnsaved(saved));
    m_mark->write(m_seal);
    // Empty the pending file, because its copy of the journal is outdated after the next action.
    // The empty file remains as a marker that the databases may differ from the journal.
    if (m_isSwitching && !setPending(true))
        return false;
    m_isSwitching = false;
    m_file.setFileName(name);
    if (!m_file.open(QIODevice::Append | QIODevice::Unbuffered))
        return failToWrite(m_file.errorString());
    m_size = size;
    m_stamp = FileStamp::of(name);
    return storeBranchList();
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
        return storeBranchList();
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
    return storeBranchList();
}

void Journal::leave(const Engine &run)
{
    if (!isOpen())
        return;
    m_unstoredJournals[m_branch] = wholeTextOf(run);
    m_file.close();
    m_size = 0;
    m_isSwitching = true;
    m_isAnnounced = false;
}

void Journal::addLeftBranch(int id, const Engine &run)
{
    if (!isOpen())
        return;
    Journal other;
    other.m_begun = m_begun;
    other.m_branch = id;
    m_unstoredJournals[id] = other.wholeText(run);
}

void Journal::setBranches(const Branches &branches)
{
    if (std::exchange(m_branch, branches.current) != branches.current)
        m_size = 0; // The journal file names the previous branch, so make append() rewrite it.
    m_unstoredBranches = branches;
    std::erase_if(m_unstoredJournals, [&](const auto &left) {
        return left.first == m_branch || !branches.find(left.first);
    });
}

bool Journal::announce(const Engine &next)
{
    if (!isOpen())
        return true;
    if (!storeLeftJournals())
        return false;
    m_isAnnounced = save(m_directory.pendingFile(), wholeTextOf(next));
    syncPath(m_directory.path());
    return m_isAnnounced;
}

bool Journal::save(const QString &name, const std::string &text)
{
    const auto saved = saveJournal(name, text);
    return saved || fail(QStringLiteral("%1 cannot be written (%2)").arg(name, whyUnsaved(saved)));
}

bool Journal::storeLeftJournals()
{
    if (m_unstoredBranches)
        if (const auto saved = m_directory.addBranches(*m_unstoredBranches); !saved)
            return fail(QString::fromStdString(saved.error().message));
    while (!m_unstoredJournals.empty()) {
        const auto &[id, text] = *m_unstoredJournals.begin();
        if (const auto moved = m_directory.moveForeignJournalAside(id); !moved)
            return fail(QString::fromStdString(moved.error().message));
        if (!save(m_directory.journalFile(id), text))
            return false;
        m_unstoredJournals.erase(m_unstoredJournals.begin());
    }
    // Flush the journals of the inactive branches to disk before the current journal is replaced.
    syncPath(m_directory.path());
    return true;
}

bool Journal::storeBranchList()
{
    if (!m_unstoredJournals.empty() && !storeLeftJournals())
        return false;
    if (m_unstoredBranches)
        if (const auto saved = m_directory.setBranches(*m_unstoredBranches); !saved)
            return fail(QString::fromStdString(saved.error().message));
    m_unstoredBranches.reset();
    return true;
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
    return sealed(beginningOf(m_begun) + revisionLine(kRaftRevision) + branchLine(m_branch)
                      + linesSince(run),
                  run.now());
}

/// Returns what rewrite() would write, without changing where append() continues.
std::string Journal::wholeTextOf(const Engine &run) const
{
    Journal other;
    other.m_begun = m_begun;
    other.m_branch = m_branch;
    return other.wholeText(run);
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
    m_error = {message.toStdString(), Fault::Environment};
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

bool isWholeJournalOf(int branch, const QString &fileName)
{
    const auto sealed = readSealed(fileName);
    return sealed && !sealed->endIsMissing
           && branchNamedIn(sealed->lines).value_or(branch) == branch;
}

std::optional<int> branchOfJournalFile(const QString &fileName)
{
    return branchNamedIn(bytesOfFile(fileName));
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
