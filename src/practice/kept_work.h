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
    bool offer(const QString &key, const Item &item);
    /// Writes the offered items. If that fails, they stay in memory for the next attempt.
    bool store();
    /// Returns why the last store() failed; empty if it succeeded.
    [[nodiscard]] const QString &whyUnstored() const { return m_whyUnstored; }

    /// Returns the files that were found damaged or unreadable since the last call.
    [[nodiscard]] QStringList takeDamaged();
    void noteDamaged(const QString &file);

Q_SIGNALS:
    /// Emitted when store() fails after it had succeeded, and when a damaged file is found.
    void troubled();

private:
    void read();
    [[nodiscard]] Result<Done> write();

    QStringList m_listed; ///< the files in the folder at the last read()
    QStringList m_merged; ///< those of them that are in m_stored
    Items m_stored;
    Items m_offered;
    QString m_whyUnstored;
    QStringList m_damaged;
    QStringList m_knownDamaged;
};

} // namespace flotilla
