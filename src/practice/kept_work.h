#pragma once

#include "core/result.h"

#include <QMap>
#include <QObject>
#include <QString>
#include <QStringList>

#include <optional>

namespace flotilla {

/// The user's progress, answers and own logs, in a file with checksums. README.md has its format.
///
/// Each item has a rank, and of two items with one key the higher one is kept. So the work of
/// several windows merges in any order. For the main thread only.
class KeptWork : public QObject {
    Q_OBJECT

public:
    struct Item {
        qint64 rank = 0;
        QString text = {};

        bool operator==(const Item &) const = default;
    };
    using Items = QMap<QString, Item>;

    [[nodiscard]] static KeptWork &instance();
    [[nodiscard]] static QString folder();

    /// Returns the items whose keys begin with `prefix`, also those of other windows.
    [[nodiscard]] Items items(const QString &prefix = {});
    [[nodiscard]] std::optional<Item> item(const QString &key);
    /// Keeps an item in memory until store(), unless there is a higher one. Returns true if it is new.
    bool putUnlessOutranked(const QString &key, const Item &item);
    /// Writes the offered items. If that fails, they stay in memory for the next attempt.
    bool store();
    /// Returns why the last store() failed; empty if it succeeded.
    [[nodiscard]] const QString &storeError() const { return m_storeError; }

    /// Returns the files that were found damaged or unreadable since the last call.
    [[nodiscard]] QStringList takeDamagedFiles();
    void reportDamagedFile(const QString &file);

Q_SIGNALS:
    /// Emitted when store() fails after it had succeeded, and when a damaged file is found.
    void storageProblemOccurred();

private:
    void read();
    [[nodiscard]] Result<Done> write();

    QStringList m_filesAtLastRead; ///< the files in the folder at the last read()
    QStringList m_intactFiles;     ///< those of them that are in m_storedItems
    Items m_storedItems;
    Items m_unsavedItems;
    QString m_storeError;
    QStringList m_untakenDamagedFiles;
    QStringList m_knownDamagedFiles;
};

} // namespace flotilla
