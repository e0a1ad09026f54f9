#include "own_raft/recorded_words.h"

#include "formats/trace/trace_import.h"
#include "model/text/phrases.h"
#include "own_raft/finding_words.h"
#include "own_raft/recorded_view.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace flotilla {

void RecordedWords::addLine(FeedLine line, const std::string &source)
{
    if (!source.empty())
        line.text += " · " + source;
    if (!source.empty() && line.whole)
        line.whole = std::make_shared<const std::string>(*line.whole + " · " + source);
    m_feed.push_back(std::move(line));
    if (m_feed.size() >= 2 * ImportedTrace::kMostFeedLines)
        m_feed.erase(m_feed.begin(), m_feed.end() - std::ptrdiff_t{ImportedTrace::kMostFeedLines});
}

void RecordedWords::addEvent(const Event &event, const std::string &source, const std::string &text)
{
    auto line = m_words.describe(event, m_names);
    if (!line)
        return;
    if (!text.empty()) {
        line->text = text;
        line->whole.reset();
    }
    addLine(*std::move(line), source);
}

std::vector<FeedLine> RecordedWords::recentNewsLinesAbout(NodeId who, std::size_t count) const
{
    std::vector<FeedLine> lines;
    for (auto line = m_feed.rbegin(); line != m_feed.rend() && lines.size() < count; ++line) {
        if (line->isNews() && (line->who == who || line->kind == FeedKind::Election))
            lines.insert(lines.begin(), *line);
    }
    return lines;
}

namespace {

/// Returns the verdict that describes how the server has handled a RequestVote. Returns nullopt if
/// the server grants its vote for another term, or refuses without a reason from Figure 2.
std::optional<Verdict> voteVerdictOf(const HandledRequest &handled)
{
    const auto &[handler, before, after, sender, senderName, isVoteOfCurrentTerm] = handled;
    const RecordedRequest &request = handler.request;
    const std::int64_t term = request.term.value_or(after.term);
    if (requestSeemsAccepted(handler))
        return term == after.term ? std::optional(Verdict::Granted) : std::nullopt;
    const bool hasVoted = isVoteOfCurrentTerm && after.vote >= 0 && after.vote != request.from;
    // The request may misstate the end of the candidate's log. So take the stated end or the real
    // end, whichever is more up to date.
    const LogEnd own = endOf(before.log);
    const LogEnd other =
        std::max(request.logEnd().value_or(own), sender.logEnd().value_or(LogEnd{}));
    const Verdict verdict = verdictOnVote({term, other, after.term, hasVoted, own});
    return verdict == Verdict::Granted ? std::nullopt : std::optional(verdict);
}

std::optional<Verdict> appendVerdictOf(const HandledRequest &handled)
{
    const auto &[handler, before, after, sender, senderName, isVoteOfCurrentTerm] = handled;
    const RecordedRequest &request = handler.request;
    const bool isSame = after.log == before.log;
    const bool isAccepted = requestSeemsAccepted(handler);
    if (request.term.value_or(before.term) < before.term)
        return isSame && handler.accepted() != true ? std::optional(Verdict::StaleTerm)
                                                    : std::nullopt;
    if (after.role != Role::Follower || request.term.value_or(after.term) != after.term)
        return std::nullopt;
    if (request.kind == RequestKind::Snapshot) {
        if (handler.snapshotIndex)
            return after.snapshotIndex == request.lastIndex ? std::optional(Verdict::Installed)
                                                            : std::nullopt;
        return before.mayHaveEntryOf(sender, request.lastIndex) ? std::optional(Verdict::Repeated)
                                                                : std::nullopt;
    }
    const bool fits = before.mayHavePrevEntry(request);
    if (!isAccepted && !fits && request.prevTerm >= 0)
        return request.prevIndex > before.lastIndex() ? Verdict::NoSuchEntry
                                                      : Verdict::TermMismatch;
    if (!isAccepted || !fits)
        return std::nullopt;
    if (isSame)
        return request.entryCount == 0 || after.lastIndex() >= request.lastNewIndex()
                   ? std::optional(Verdict::Plain)
                   : std::nullopt;
    if (request.entryCount == 0 || after.lastIndex() != request.lastNewIndex())
        return std::nullopt;
    const std::int64_t changed = before.firstDifferingIndex(after);
    if (changed > before.lastIndex())
        return Verdict::Appended;
    return changed <= after.lastIndex() ? std::optional(Verdict::Replaced) : std::nullopt;
}

} // namespace

RequestHandlingDescription describeRequestHandling(const HandledRequest &handled)
{
    const auto &[handler, before, after, sender, senderName, isVoteOfCurrentTerm] = handled;
    const bool isVote = handler.request.kind == RequestKind::Vote;
    if (const auto verdict = isVote ? voteVerdictOf(handled) : appendVerdictOf(handled))
        return {*verdict, {}};
    std::vector<std::string> parts{(!handler.accepted() ? phrase("Recording", "handles %1 from %2")
                                    : handler.accepted() == true
                                        ? phrase("Recording", "accepts %1 from %2")
                                        : phrase("Recording", "rejects %1 from %2"))
                                       .arg(requestWords(handler.request), senderName)};
    if (const std::int64_t first = before.firstDifferingIndex(after);
        first <= before.lastIndex() && !handler.snapshotIndex)
        parts.push_back(
            phrase("Recording", "deletes %1").arg(indexRangeWords(first, before.lastIndex())));
    else if (!isVote)
        parts.push_back(
            phrase("Recording", "its log ends at %1").arg(std::to_string(after.lastIndex())));
    // The verdict here is a placeholder that selects the line's kind in the event list. The user
    // sees the text from `parts`, and not the verdict's standard description.
    return {isVote ? Verdict::LogBehind : Verdict::StaleTerm, joinedWords(parts, "; ")};
}

std::string replyHandlingWords(const RecordedStep &section, const RecordedStep &call,
                               bool isAccepted, const std::string &peer)
{
    const auto next = section.next.find(call.to);
    const auto match = section.match.find(call.to);
    const bool isSnapshot = call.request.kind == RequestKind::Snapshot;
    const std::int64_t last = isSnapshot ? call.request.lastIndex : call.request.lastNewIndex();
    if (call.request.kind == RequestKind::Vote || section.term)
        return {};
    if (match != section.match.end() && (!isAccepted || match->second != last))
        return phrase("Recording", "sets matchIndex of %1 to %2")
            .arg(peer, std::to_string(match->second));
    if (isAccepted)
        return {};
    return next == section.next.end()
               ? phrase("Recording", "gets a refusal from %1").arg(peer)
               : phrase("Recording", "gets a refusal from %1, and sets its nextIndex to %2")
                     .arg(peer, std::to_string(next->second));
}

} // namespace flotilla
