#pragma once

#include "core/result.h"
#include "formats/trace/trace_writer.h"

#include <QFile>
#include <QString>

#include <memory>

namespace flotilla {

/// A trace on its way to a file; what can't be written is remembered and told at the end.
///
/// Others read it while it grows, so it is written in place. An old file waits under another name,
/// and comes back unless close() succeeds.
class TraceFile {
public:
    /// name: "-" is standard output.
    static Result<std::unique_ptr<TraceFile>> open(const QString &name);
    ~TraceFile();

    [[nodiscard]] TraceSink *sink() { return &m_writer; }
    /// Writes what is left. After an interruption, the old file is kept too.
    Result<Done> close();

private:
    explicit TraceFile(const QString &name);
    void write(std::string_view piece);
    [[nodiscard]] Error failure() const;

    QFile m_file;
    QString m_name;
    QString m_old; ///< where the old file waits; empty if there is none
    bool m_failed = false;
    TraceWriter m_writer;
};

} // namespace flotilla
