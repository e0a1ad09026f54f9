#pragma once

#include "explain/words.h"
#include "model/feed_line.h"
#include "own_raft/recording/recorded_cluster.h"

#include <string>
#include <vector>

namespace flotilla {

/// Builds the event list for a recording. Each line describes a step or a finding, and ends with
/// its place in the program's source if that is known. A very long list loses its oldest lines.
class RecordedWords {
public:
    explicit RecordedWords(const TraceHeader &header) : m_names(header.names)
    {
        m_words.begin(header);
    }

    /// Adds a line for `event`, unless Words has no description of it. `source` is its place in the
    /// program's source, or "" if unknown. A non-empty `text` replaces the standard description.
    void addEvent(const Event &event, const std::string &source, const std::string &text = {});
    /// Adds a line whose text is already written, and appends `source` to it unless that is "".
    void addLine(FeedLine line, const std::string &source);
    /// Returns up to `count` of the latest lines that belong to server `who` or have the kind
    /// FeedKind::Election, oldest first. Skips lines that are not news, such as heartbeats.
    [[nodiscard]] std::vector<FeedLine> recentNewsLinesAbout(NodeId who, std::size_t count) const;
    [[nodiscard]] std::vector<FeedLine> finish() { return std::move(m_feed); }

private:
    Names m_names;
    Words m_words;
    std::vector<FeedLine> m_feed;
};

/// Describes how a server has handled a request.
struct RequestHandlingDescription {
    Verdict verdict = Verdict::Plain;
    /// A description of what the server did; "" if the standard description of `verdict` fits.
    std::string text;
};

/// A step that handles a request, with the server states that are needed to describe it.
struct HandledRequest {
    const RecordedStep &handler;
    const RecordedRaftState &before;
    const RecordedRaftState &after;
    const RecordedRaftState &sender;
    std::string senderName;
    bool isVoteOfCurrentTerm = false; ///< True if votedFor seems to belong to the current term.
};

[[nodiscard]] RequestHandlingDescription describeRequestHandling(const HandledRequest &handled);
/// Describes how a leader's locked section `section` reacts to the reply to `call`. Returns "" if
/// the standard description applies.
[[nodiscard]] std::string replyHandlingWords(const RecordedStep &section, const RecordedStep &call,
                                             bool isAccepted, const std::string &peer);

} // namespace flotilla
