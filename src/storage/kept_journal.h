#pragma once

#include "storage/run_journal.h"

#include <QElapsedTimer>
#include <QString>

#include <functional>
#include <memory>

namespace flotilla {

/// The journal of the live run, if there is one. It tells once that it can't be written.
class KeptJournal {
public:
    /// Called with the cause, once per run.
    std::function<void(const Error &)> onFailure;

    void keep(std::unique_ptr<RunJournal> journal) { m_journal = std::move(journal); }
    /// Another run follows. folder: where it is written down; "": nowhere.
    void open(const QString &folder);
    /// Copies what is stored of the run before begin() replaces it, and returns the copy's folder. If that fails,
    /// nothing is written.
    [[nodiscard]] Result<QString> keepCopy(const QString &files);
    /// Writes all of the live run so far, in place of what was there.
    void begin(const RunSetup &begun, const Engine &run, const Branches &branches);
    /// Adds what is new.
    void goOn(const Engine &run);
    /// Keeps the branch at hand, which is about to be left.
    void leave(int branch, const Engine &run);
    void tell(const Branches &branches);
    /// True if time has passed since it was last written.
    [[nodiscard]] bool isDue() const;

private:
    [[nodiscard]] bool isOpen() const { return m_journal && !m_folder.isEmpty(); }
    void note(const Result<Done> &written);

    std::unique_ptr<RunJournal> m_journal; ///< null: none is kept
    QString m_folder;
    QElapsedTimer m_sinceWritten;
    bool m_isMissed = false; ///< it could not be written
};

} // namespace flotilla
