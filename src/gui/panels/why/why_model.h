#pragma once

#include "gui/panels/why/why_answer.h"

#include <QAbstractListModel>

#include <functional>
#include <optional>

namespace flotilla {

/// The lines of an answer.
class WhyModel : public QAbstractListModel {
    Q_OBJECT

public:
    /// A line as plain text, with the sign of a condition and its commands in full.
    static constexpr int CopyRole = Qt::UserRole;

    using QAbstractListModel::QAbstractListModel;

    void show(const QList<WhyLine> &lines);
    /// Sets the function that words the shown answer again, for a copy.
    void setSource(std::function<WhyAnswer()> source);
    /// Returns the answer with its commands in full; it is empty without a source.
    [[nodiscard]] const WhyAnswer &whole() const;
    [[nodiscard]] const WhyLine &line(int row) const { return m_lines[row]; }
    /// Whether another step of that depth, of the same cause, comes further down.
    [[nodiscard]] bool goesOn(int row, std::size_t depth) const;

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;

private:
    QList<WhyLine> m_lines;
    std::function<WhyAnswer()> m_source;
    mutable std::optional<WhyAnswer> m_whole;
};

} // namespace flotilla
