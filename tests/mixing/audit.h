#pragma once

#include "sim/pure_engine.h"

#include <map>
#include <string>
#include <tuple>

namespace flotilla::mixing {

/// Checks the conditions on which safety depends. A fault breaks one of them much more often than
/// it goes on to violate a guarantee.
class Audit final : public TraceSink {
public:
    /// To be called before the first event.
    void watch(const Engine &engine) { m_engine = &engine; }
    void begin(const TraceHeader &) override {}
    void take(const Event &event, const Names &names) override;

    /// Returns the first fault; "" if there is none.
    [[nodiscard]] const std::string &fault() const { return m_fault; }

private:
    /// A get that a leader answers without an entry.
    struct Read {
        Term term;
        Configuration members;
        std::uint32_t lastId = 0; ///< of the messages that were sent before it arrived
        NodeSet followers;        ///< that have received a later message of that term
    };
    using ReadKey = std::tuple<NodeId, std::string, std::uint64_t>; ///< leader, client, op

    void checkLeases(const Event &event);
    void checkChange(const Event &event, const what::Propose &propose);
    void checkAnswer(const Event &event, const Message &message, const Names &names);
    void received(const Event &event, const what::Receive &receive);
    void report(const std::string &fault);

    const Engine *m_engine = nullptr;
    std::map<ReadKey, Read> m_reads;
    std::uint32_t m_lastId = 0;
    std::string m_fault;
};

/// Repairs all faults in a copy of the run, and lets it run until every member has every entry.
/// Returns what is wrong if that does not happen; otherwise "".
[[nodiscard]] std::string stallAfterRepair(const PureEngine &run);

/// Lets a copy of the run go on with its faults. Each client that asks every server has to get an answer if it
/// reaches a leader that commits and stays. Returns what is wrong, or "". awaited: counts these clients.
[[nodiscard]] std::string stallOfClients(const PureEngine &run, int &awaited);

} // namespace flotilla::mixing
