#include "session/backend/trace_file.h"

#include "formats/input/file_kind.h"
#include "formats/input/input_file.h"
#include "formats/input/text_input.h"
#include "formats/trace/trace_reader.h"
#include "model/text/trace_lines.h"
#include "own_raft/diagnose.h"
#include "own_raft/recording/recording_reader.h"
#include "own_raft/recording_import.h"

#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <limits>
#include <optional>
#include <string_view>
#include <utility>

namespace flotilla {

namespace {

constexpr qint64 kBytesAtOnce = 1024 * 1024;
/// The size of a pipe, until its end is reached.
constexpr qint64 kUnknownSize = std::numeric_limits<qint64>::max();

/// The lines of a file, read piece by piece: a trace may be larger than the memory.
class FileLines final : public TraceLines {
public:
    explicit FileLines(const QString &fileName) : m_file(fileName) {}

    Result<Done> open()
    {
        if (!m_file.open(QIODevice::ReadOnly))
            return cannotRead();
        m_size = m_file.isSequential() ? kUnknownSize : m_file.size();
        m_begin = m_file.peek(kSniffedBytes);
        return m_file.error() == QFileDevice::NoError ? Result<Done>(Done{}) : cannotRead();
    }
    [[nodiscard]] QByteArrayView beginning() const { return m_begin; }

    Result<Done> rewind() override
    {
        if (m_read == 0)
            return Done{};
        if (m_file.isSequential())
            return Error{QCoreApplication::translate(
                             "Trace", "%1: a pipe can be read only once; save the trace to a file")
                             .arg(m_file.fileName())
                             .toStdString(),
                         Fault::BadInput};
        if (!m_file.seek(0))
            return cannotRead();
        m_read = 0;
        m_input = TextInput(u'{');
        m_text.clear();
        m_at = 0;
        return Done{};
    }

    Result<std::optional<std::string_view>> next() override
    {
        while (true) {
            const std::string_view rest(m_text.constData() + m_at,
                                        static_cast<std::size_t>(m_text.size() - m_at));
            const CutLine cut = firstLine(rest);
            const bool isOver = m_read == m_size;
            // Behind a CR at the end of a piece there may be the LF that belongs to it.
            const bool isWhole = cut.hasEnd && (cut.length < rest.size() || rest.back() == '\n');
            if (isWhole || (isOver && !rest.empty())
                || rest.size() > TraceReader::mostBytesOf(rest)) {
                m_at += static_cast<qsizetype>(cut.length);
                return std::optional(cut.line);
            }
            if (isOver)
                return std::optional<std::string_view>();
            if (auto more = readOn(); !more)
                return more.error();
        }
    }

    [[nodiscard]] double share() const override
    {
        return m_size == 0 ? 1 : static_cast<double>(m_read) / static_cast<double>(m_size);
    }

private:
    Result<Done> readOn()
    {
        // A long line is searched for its end after each piece, so the pieces grow with it.
        const qint64 piece = std::max<qint64>(kBytesAtOnce, (m_text.size() - m_at) / 4);
        const QByteArray bytes = m_file.read(std::min(piece, m_size - m_read));
        if (m_file.error() != QFileDevice::NoError)
            return cannotRead();
        if (bytes.isEmpty() && m_size == kUnknownSize)
            m_size = m_read;
        else if (bytes.isEmpty())
            return Error{QCoreApplication::translate(
                             "Trace", "%1: another program changed the file while it was being "
                                      "read; open it again when the program has finished")
                             .arg(m_file.fileName())
                             .toStdString(),
                         Fault::BadInput};
        m_read += bytes.size();
        m_text.remove(0, m_at);
        m_at = 0;
        m_text += m_input.decode(bytes);
        return Done{};
    }

    [[nodiscard]] Error cannotRead() const
    {
        return {QCoreApplication::translate(
                    "Trace",
                    "%1: the trace cannot be read (%2); check the file name and the permissions")
                    .arg(m_file.fileName(), m_file.errorString())
                    .toStdString(),
                Fault::BadInput};
    }

    InputFile m_file;
    QByteArray m_begin;
    qint64 m_size = 0; ///< when it was opened; what is added later is not read
    qint64 m_read = 0;
    TextInput m_input{u'{'};
    QByteArray m_text; ///< decoded, and not returned yet from m_at on
    qsizetype m_at = 0;
};

/// Returns what use makes of a file's lines.
template <typename Use>
auto withLines(const QString &fileName, Use &&use) -> decltype(use(std::declval<TraceLines &>()))
{
    FileLines lines(fileName);
    if (auto opened = lines.open(); !opened)
        return opened.error();
    auto used = use(lines);
    if (!used && used.error().fault == Fault::BadInput && !isRecordingFile(fileName))
        if (const QString why = whyNotTrace(fileName, kindOf(lines.beginning())); !why.isEmpty())
            return Error{why.toStdString(), Fault::BadInput};
    return used;
}

} // namespace

bool isTraceFile(const QString &fileName)
{
    if (QFileInfo(fileName).isDir()) // of recordings
        return true;
    InputFile file(fileName);
    const QByteArray begin =
        file.open(QIODevice::ReadOnly) ? file.read(kSniffedBytes) : QByteArray();
    const KnownFile known = kindOf(begin);
    const bool isNamedSo = fileName.endsWith(QStringLiteral(".ndjson"), Qt::CaseInsensitive);
    return known.kind == FileType::Trace || (known.kind != FileType::Scenario && isNamedSo)
           || TextInput(u'{').decode(begin).trimmed().startsWith('{');
}

bool isRecordingFile(const QString &fileName)
{
    static const QRegularExpression header(
        QStringLiteral("\\A\\s*\\{[^\\n]*\"schema\"\\s*:\\s*\"flotilla-raft/"));
    InputFile file(fileName);
    return file.open(QIODevice::ReadOnly) && !file.isSequential()
           && header.match(QString::fromUtf8(TextInput(u'{').decode(file.read(kSniffedBytes))))
                  .hasMatch();
}

Result<std::vector<RaftRecording>> loadRecordings(const QStringList &fileNames)
{
    RecordingReader reader;
    for (const QString &fileName : fileNames) {
        const auto read = withLines(fileName, [&](TraceLines &lines) {
            return reader.read(lines, fileName.toStdString());
        });
        if (!read)
            return read.error();
    }
    return reader.finish();
}

Result<ImportedTrace> loadTrace(const QString &fileName, const std::function<bool(double)> &goOn)
{
    if (const QString why = whyNotFile(fileName); !why.isEmpty())
        return Error{why.toStdString(), Fault::BadInput};
    if (isRecordingFile(fileName)) {
        const auto recordings = loadRecordings({fileName});
        if (!recordings)
            return recordings.error();
        std::vector<Diagnosis> diagnoses;
        for (const RaftRecording &recording : *recordings)
            diagnoses.push_back(diagnose(recording));
        const auto worst = std::ranges::min_element(diagnoses, isWorse);
        return importRecording((*recordings)[static_cast<std::size_t>(worst - diagnoses.begin())],
                               std::move(*worst), goOn);
    }
    return withLines(fileName, [&](TraceLines &lines) {
        return importTrace(lines, goOn, fileName.toStdString());
    });
}

Result<TraceVerdict> checkTraceFile(const QString &fileName)
{
    return withLines(fileName,
                     [&](TraceLines &lines) { return checkTrace(lines, fileName.toStdString()); });
}

} // namespace flotilla
