#pragma once

#include "trace/ledger_row.h"
#include "trace/series.h"

#include <map>
#include <string>
#include <variant>
#include <vector>

namespace flotilla {

/// What leader_logs.db holds, by the rules that guard it: a row is never changed, and a leader
/// whose term is below the highest that wrote adds none. Cheap to copy.
class LedgerModel {
public:
    struct Written {};
    struct Known {}; ///< an equal row stands there
    struct Refused { ///< a safety violation
        std::string why;
    };
    using Answer = std::variant<Written, Known, Refused>;

    /// begin: the first row that can be offered; those before it are of an earlier run whose entries a
    /// snapshot replaced.
    explicit LedgerModel(const std::vector<LedgerRow> &rows = {}, Index begin = {1});

    Answer offer(LedgerRow row);

    [[nodiscard]] bool has(Index at) const;
    /// The row at an index that has one.
    [[nodiscard]] const LedgerRow &at(Index at) const
    {
        return at <= completeUpTo() ? m_rows[at.value - m_begin.value] : m_beyond.at(at);
    }
    /// The highest index up to which no row is missing.
    [[nodiscard]] Index completeUpTo() const { return m_begin.previous().plus(m_rows.size()); }
    /// Forgets rows up to there, which are in the file; nobody will ask for them.
    void letGoUpTo(Index last);
    [[nodiscard]] std::size_t size() const { return m_rows.size() + m_beyond.size(); }
    /// All, in an order in which they can be written.
    [[nodiscard]] std::vector<LedgerRow> rows() const;

private:
    Index m_begin;
    Index m_gone; ///< rows up to there are let go
    Series<LedgerRow> m_rows;            ///< from there on, as far as none is missing
    std::map<Index, LedgerRow> m_beyond; ///< after the first that is
    Term m_highestLeaderTerm;
};

} // namespace flotilla
