#pragma once

#include "core/result.h"

#include <QMap>
#include <QObject>
#include <QString>
#include <QStringList>

#include <optional>

namespace flotilla {

/// A persistent key-value store for the user's progress, answers and own logs. README.md describes
/// its checksummed file format.
///
/// Each item has a rank. If two items have the same key, the higher rank wins, so the work of
/// several windows can be merged in any order. Use this class from the main thread only.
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

    /// Returns the items whose keys begin with `prefix`, including those saved by other windows.
    [[nodiscard]] Items items(const QString &prefix = {});
    [[nodiscard]] std::optional<Item> item(const QString &key);
    /// Sets `key` to `item`, unless the same item or a higher-ranked one exists. If the ranks are
    /// equal, the text that sorts last wins. The item stays in memory until store() is called.
    /// Returns true if the item was accepted.
    bool putUnlessOutranked(const QString &key, const Item &item);
    /// Saves the items accepted by putUnlessOutranked(), and returns true on success. After a
    /// failure they stay in memory for the next attempt.
    bool store();
    /// Returns why the last store() failed; empty if it succeeded.
    [[nodiscard]] const QString &storeError() const { return m_storeError; }

    /// Returns the damaged or unreadable files that reportDamagedFile() has received since the last
    /// call. Each file is returned at most once per process.
    [[nodiscard]] QStringList takeDamagedFiles();
    void reportDamagedFile(const QString &file);

Q_SIGNALS:
    /// Emitted when reportDamagedFile() is first called for a file, and when store() fails.
    /// Consecutive failures of store() emit the signal only once.
    void storageProblemOccurred();

private:
    void read();
    [[nodiscard]] Result<Done> write();

    QStringList m_filesAtLastRead; ///< The .work files in the folder at the last read().
    QStringList m_intactFiles;     ///< The listed files that were read completely, without damage.
    Items m_storedItems;
    Items m_unsavedItems;
    QString m_storeError;
    QStringList m_untakenDamagedFiles;
    QStringList m_knownDamagedFiles;
};

} // namespace flotilla
