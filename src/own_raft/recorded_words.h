#pragma once

#include "explain/words.h"
#include "model/feed_line.h"
#include "own_raft/recorded_cluster.h"

#include <string>
#include <vector>

namespace flotilla {

/// Tells the steps of a recording in words, each with the line of the program's source.
class RecordedWords {
public:
    explicit RecordedWords(const TraceHeader &header) : m_names(header.names)
    {
        m_words.begin(header);
    }

    /// source: "" where an event has none. text: in place of the usual words, unless it is "".
    void addEvent(const Event &event, const std::string &source, const std::string &text = {});
    /// A line in the program's own words, or in Flotilla's.
    void addLine(FeedLine line, const std::string &source);
    /// Returns the last lines so far that are news about a server or the cluster, oldest first.
    [[nodiscard]] std::vector<FeedLine> recentNewsLinesAbout(NodeId who, std::size_t count) const;
    [[nodiscard]] std::vector<FeedLine> finish() { return std::move(m_feed); }

private:
    Names m_names;
    Words m_words;
    std::vector<FeedLine> m_feed;
};

/// How a server has handled a request.
struct RequestHandlingDescription {
    Verdict verdict = Verdict::Plain;
    std::string text; ///< "" if it has done what Figure 2 says, so that the usual words are true
};

/// A section that handles a request, with the states that its words depend on.
struct HandledRequest {
    const RecordedStep &handler;
    const RecordedRaftState &before;
    const RecordedRaftState &after;
    const RecordedRaftState &sender;
    std::string senderName;
    bool isVoteOfCurrentTerm = false; ///< votedFor was set in the current term
};

[[nodiscard]] RequestHandlingDescription describeRequestHandling(const HandledRequest &handled);
/// Returns what a leader makes of the reply to its call; "" if the usual words are true.
[[nodiscard]] std::string replyHandlingWords(const RecordedStep &section, const RecordedStep &call,
                                             bool isAccepted, const std::string &peer);

} // namespace flotilla
