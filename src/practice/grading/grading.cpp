#include "practice/grading/grading.h"

#include "formats/files/system_files.h"
#include "formats/input/file_kind.h"
#include "formats/input/natural_order.h"
#include "formats/input/text_input.h"
#include "formats/input/zip_file.h"
#include "practice/grading/roster.h"

#include <QDir>
#include <QDirIterator>
#include <QFile>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace flotilla::practice {

namespace {

using FileState = GradedFile::State;
using GradedFiles = std::vector<GradedFile>;

GradedFile damagedFileRow(const QString &name, const Error &why)
{
    return {name, FileState::Damaged, QString::fromStdString(why.message)};
}

/// Returns one result row per distinct hand-in in the file `name`, or one row that explains why it
/// has none. `bytes` is the start of the file. If `bytes` is longer than kMostHandInBytes, the file
/// counts as truncated, which may add an error row.
GradedFiles readHandInsFromBytes(const QString &name, const Result<QByteArray> &bytes)
{
    if (!bytes)
        return {damagedFileRow(name, bytes.error())};
    const KnownFile known = kindOf(bytes->left(kSniffedBytes));
    GradedFiles files;
    for (const Result<HandIn> &handIn : HandIn::read(*bytes))
        files.push_back(handIn ? GradedFile{name, FileState::Graded, {}, *handIn}
                               : damagedFileRow(name, handIn.error()));
    const bool isCut = bytes->size() > kMostHandInBytes;
    // Report the truncation, except for a binary file without a hand-in, such as an image.
    if (isCut && (!files.empty() || !TextInput().decode(*bytes).contains('\0')))
        files.push_back(damagedFileRow(
            name, {"only its first MiB was read; split it, or ask for the hand-in alone"}));
    if (!files.empty())
        return files;
    if (known.kind == FileType::Empty)
        return {damagedFileRow(name, {"it is empty; ask for the file again"})};
    return {{name, FileState::NotForThisAssignment,
             (known.name.isEmpty() ? QStringLiteral("it has no hand-in")
                                   : QStringLiteral("it is %1, not a hand-in").arg(known.name))
                 + QLatin1StringView(isCut ? "; only its first MiB was read" : "")}};
}

/// Calls `read` for each file of a folder or zip, in natural order of `names`, and returns all
/// rows. Skips metadata files such as .DS_Store. Other hidden files are not graded, but get an
/// error row if they contain an intact hand-in or are iCloud placeholders.
GradedFiles readNamedFiles(QStringList names, const QString &prefix,
                           const ProgressCallback &progress,
                           const std::function<GradedFiles(const QString &)> &read)
{
    static const QRegularExpression hidden(QStringLiteral("(^|/)\\.(?!\\.?/)"));
    names.removeIf(isSystemClutter);
    sortNaturally(names);
    GradedFiles all;
    for (qsizetype done = 0; done < names.size(); ++done) {
        const QString &name = names[done];
        if (progress)
            progress("files read", done, names.size());
        const GradedFiles own = read(name);
        if (!name.contains(hidden))
            all.insert(all.end(), own.begin(), own.end());
        else if (!fileInCloud(name.section(u'/', -1)).isEmpty())
            all.push_back(damagedFileRow(
                prefix + name,
                {"it stands for a file that is only in iCloud; download that file"}));
        else if (std::ranges::contains(own, FileState::Graded, &GradedFile::state))
            all.push_back(
                damagedFileRow(prefix + name, {"it is hidden; rename it to have it graded"}));
    }
    return all;
}

/// Filters `files`, the result rows for the contents of one student's zip or office document. Drops
/// the rows of empty files and of files without a hand-in. If no row remains, returns one row
/// saying that `name` has no hand-in.
GradedFiles withoutUnrelatedFiles(const QString &name, GradedFiles files)
{
    std::erase_if(files, [](const GradedFile &file) {
        return file.state == FileState::NotForThisAssignment
               || file.note.startsWith(u"it is empty");
    });
    if (files.empty())
        return {{name, FileState::NotForThisAssignment, QStringLiteral("it has no hand-in")}};
    return files;
}

/// Returns the rows for the members of a zip, including those of nested zips. `prefix` is prepended
/// to the file name in each row.
GradedFiles readZipMembers(const std::vector<ZipMember> &members, const QString &prefix,
                           const ProgressCallback &progress)
{
    std::map<QString, std::vector<ZipMember>> byFile;
    QStringList names;
    for (const ZipMember &member : members)
        byFile[names.emplace_back(member.outermostNestedZipPath.isEmpty()
                                      ? member.path
                                      : member.outermostNestedZipPath)]
            .push_back(member);
    names.removeDuplicates();
    return readNamedFiles(names, prefix, progress, [&](const QString &name) {
        std::vector<ZipMember> &own = byFile[name];
        if (!own.front().outermostNestedZipPath.isEmpty()) {
            for (ZipMember &member : own)
                member = {member.path.mid(name.size() + 1), {}, member.read};
            return withoutUnrelatedFiles(prefix + name,
                                         readZipMembers(own, prefix + name + u'/', {}));
        }
        GradedFiles files;
        for (const ZipMember &member : own) // A zip can contain the same name twice.
            for (GradedFile &file :
                 readHandInsFromBytes(prefix + name, member.read(kMostHandInBytes + 1)))
                files.push_back(std::move(file));
        return files;
    });
}

GradedFiles readFile(const QString &path, const QString &name)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return {
            damagedFileRow(name, {"it cannot be read (" + file.errorString().toStdString() + ")"})};
    const QByteArray bytes = file.read(kMostHandInBytes + 1);
    if (!isZip(bytes))
        return readHandInsFromBytes(name, bytes);
    const auto members = membersOfZip(path);
    return members ? withoutUnrelatedFiles(name, readZipMembers(*members, name + u'/', {}))
                   : GradedFiles{damagedFileRow(name, members.error())};
}

GradedFiles readFolder(const QDir &folder, const QStringList &ignored,
                       const ProgressCallback &progress)
{
    const auto all = QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot;
    // Use QFileInfo to make the path absolute, because QDir would not add the drive on Windows.
    const QDir base(QFileInfo(folder.path()).absoluteFilePath());
    QStringList names;
    for (QDirIterator files(folder.path(), all, QDirIterator::Subdirectories); files.hasNext();) {
        const QFileInfo file = files.nextFileInfo();
        const bool isEntered = file.isDir() && file.isReadable() && !file.isSymLink();
        if (!isEntered && std::ranges::none_of(ignored, [&](const QString &other) {
                return QFileInfo::exists(other) && QFileInfo(other) == file;
            }))
            names << base.relativeFilePath(file.absoluteFilePath());
    }
    return readNamedFiles(names, {}, progress, [&](const QString &name) {
        return QFileInfo(folder, name).isFile()
                   ? readFile(folder.filePath(name), name)
                   : GradedFiles{damagedFileRow(name, {"it is a link or a folder that cannot be "
                                                       "entered; put a copy of its files here"})};
    });
}

Result<GradedFiles> readHandIns(const QFileInfo &path, const QStringList &ignored,
                                const ProgressCallback &progress)
{
    if (path.isDir())
        return readFolder(QDir(path.filePath()), ignored, progress);
    if (path.suffix().toLower() != u"zip" || path.size() == 0)
        return readFile(path.filePath(), path.fileName());
    const auto members = membersOfZip(path.filePath());
    if (!members)
        return Error{path.filePath().toStdString() + ": " + members.error().message,
                     Fault::BadInput};
    return readZipMembers(*members, {}, progress);
}

void gradeHandIn(const std::vector<Assignment> &editions, GradedFile &file)
{
    const auto seen = std::ranges::find(editions, file.handIn.assignment, &Assignment::id);
    if (seen == editions.end()) {
        file.state = FileState::NotForThisAssignment;
        file.note = QStringLiteral("it answers another assignment, or another version of this one");
    } else if (auto marks = markHandIn(*seen, file.handIn)) {
        file.marks = *std::move(marks);
    } else {
        file.state = FileState::Damaged;
        file.note = QString::fromStdString(marks.error().message);
    }
}

/// Sets `file.rosterIndex` to the student who submitted `file`. Roster::uploaderOf() decides this
/// from the name typed into the hand-in and from the file's path, into which Moodle and Canvas put
/// the sender. A graded file becomes NotInRoster if no student is found, and Conflict if the typed
/// name is another student's.
void matchToRoster(const Roster &roster, GradedFile &file)
{
    const auto named =
        file.handIn.student.isEmpty() ? std::nullopt : roster.findStudent(file.handIn.student);
    const Roster::Uploader sender = roster.uploaderOf(file.file, named);
    file.rosterIndex = sender.rosterIndex;
    if (file.state != FileState::Graded)
        return;
    if (!file.rosterIndex) {
        file.state = FileState::NotInRoster;
        file.note =
            sender.name.isEmpty()
                ? QStringLiteral("its name fits no student of the roster, or several")
                : QStringLiteral("its sender %1 is a group, or not in the roster").arg(sender.name);
    } else if (named && named != file.rosterIndex) {
        file.state = FileState::Conflict;
        file.note =
            QStringLiteral("%1 has sent it, but it has the name of %2")
                .arg(roster.students()[*file.rosterIndex].name, roster.students()[*named].name);
    } else if (roster.differsInAccents(file.handIn.student, *file.rosterIndex)) {
        file.note = QStringLiteral("its name %1 is taken for %2, which differs in its accents")
                        .arg(file.handIn.student, roster.students()[*file.rosterIndex].name);
    }
}

/// Looks for copies among the graded hand-ins whose typed name identifies no student of the roster.
/// Such a hand-in becomes a Conflict if another sender submitted an identical one.
void flagCopiedHandIns(const Roster &roster, GradedFiles &files)
{
    for (GradedFile &file : files) {
        if (file.state != FileState::Graded || roster.findStudent(file.handIn.student))
            continue;
        const auto copy = std::ranges::find_if(files, [&](const GradedFile &other) {
            return other.rosterIndex != file.rosterIndex && other.handIn == file.handIn;
        });
        if (copy != files.end()) {
            file.state = FileState::Conflict;
            file.note =
                QStringLiteral("%1 is the same hand-in, from another sender").arg(copy->file);
        }
    }
}

/// Flags several graded hand-ins from one student. A repeat of an earlier hand-in becomes a
/// Duplicate. Differing hand-ins become conflicts, and the teacher decides which of them counts.
void flagRepeatedHandIns(GradedFiles &files)
{
    std::map<QString, std::vector<GradedFile *>> byStudent;
    for (GradedFile &file : files) {
        if (file.marks.empty())
            continue;
        const QString key = normalizedStudentName(file.handIn.student);
        auto &earlier =
            byStudent[file.rosterIndex ? QStringLiteral(" %1").arg(*file.rosterIndex) : key];
        const auto same = std::ranges::find_if(earlier, [&](const GradedFile *other) {
            return other->handIn.assignment == file.handIn.assignment
                   && other->handIn.answers == file.handIn.answers
                   && other->handIn.hints == file.handIn.hints
                   && normalizedStudentName(other->handIn.student) == key;
        });
        if (same != earlier.end()) {
            file.state = FileState::Duplicate;
            file.note = QStringLiteral("it repeats %1").arg((*same)->file);
            file.marks.clear();
            continue;
        }
        if (!earlier.empty()) {
            const QString note = QStringLiteral("%1 is of the same student, with other answers");
            file.state = earlier.front()->state = FileState::Conflict;
            file.note = note.arg(earlier.front()->file);
            earlier.front()->note = note.arg(file.file);
        }
        earlier.push_back(&file);
    }
}

void addMissingStudents(const Roster &roster, GradedFiles &files)
{
    std::vector<bool> isGraded(roster.students().size());
    for (const GradedFile &file : files)
        if (file.rosterIndex && !file.marks.empty())
            isGraded[*file.rosterIndex] = true;
    for (std::size_t place = 0; place < isGraded.size(); ++place)
        if (!isGraded[place])
            files.push_back(
                {{}, FileState::Missing, {}, {{}, roster.students()[place].name, {}}, {}, place});
}

} // namespace

QString gradingStateId(GradedFile::State state)
{
    constexpr std::array kIds{"ok",      "conflict", "duplicate", "damaged",
                              "foreign", "unlisted", "missing"};
    return QLatin1StringView(kIds.at(static_cast<std::size_t>(state)));
}

Result<std::vector<GradedFile>> gradeHandIns(const Assignment &assignment, const QString &path,
                                             const QStringList &ignored, const Roster *roster,
                                             const ProgressCallback &progress)
{
    auto files = readHandIns(QFileInfo(path), ignored, progress);
    if (!files)
        return files;
    if (files->empty())
        return Error{path.toStdString() + " has no files; name the folder or the zip of hand-ins",
                     Fault::BadInput};
    const std::vector<Assignment> editions = assignment.parserEditionVariants();
    for (GradedFile &file : *files) {
        if (progress)
            progress("files graded", &file - files->data(), std::ssize(*files));
        if (file.state == FileState::Graded)
            gradeHandIn(editions, file);
        if (roster != nullptr)
            matchToRoster(*roster, file);
    }
    if (roster != nullptr)
        flagCopiedHandIns(*roster, *files);
    flagRepeatedHandIns(*files);
    if (roster != nullptr)
        addMissingStudents(*roster, *files);
    return files;
}

} // namespace flotilla::practice
