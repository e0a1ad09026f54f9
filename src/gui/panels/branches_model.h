#pragma once

#include "session/snapshot.h"

#include <QStandardItemModel>

namespace flotilla {

/// The ways that a run has gone, as a tree: each under the one that it parted from.
class BranchesModel : public QStandardItemModel {
    Q_OBJECT

public:
    enum Role { IdRole = Qt::UserRole, WordsRole, IsCurrentRole, ViolationRole };

    explicit BranchesModel(QObject *parent);

    /// `live` is the newest snapshot of the current branch.
    void show(const BranchesPtr &branches, const Snapshot &live);
    void forget();
    [[nodiscard]] QModelIndex indexOf(int id) const;

Q_SIGNALS:
    /// By the user, in place.
    void renamed(int id, const QString &name);

private:
    void build(const Branches &branches);
    void write(const BranchFacts &branch, bool isCurrent);

    BranchesPtr m_branches;
    bool m_isWriting = false;
};

} // namespace flotilla
