#include "gui/panels/why/why_answer.h"
#include "model/diagnosis.h"
#include "model/past.h"
#include "model/text/plain_text.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla {

namespace {

constexpr qsizetype kMostRecordedEventsListed = 12;

/// Answers "Why?" for a recording of another program. A recording has no causes, so the answer
/// lists the last events of the server concerned, up to the moment in question. Routine events such
/// as heartbeats are left out.
class RecordedAnswer {
    Q_DECLARE_TR_FUNCTIONS(flotilla::WhyWords)

public:
    explicit RecordedAnswer(const Snapshot &snapshot)
        : m_diagnosis(snapshot.diagnosis.get()), m_past(snapshot.timeline),
          m_moment(snapshot.past ? snapshot.past->number : snapshot.timeline.end() - 1)
    {
        m_answer.title = tr("Why?");
    }

    void answer(std::monostate /*nothing*/) {}
    void answer(NodeId who) { addRecentEventsOf(who, m_past.moment(m_moment).seq); }
    void answer(const MessageHit &hit)
    {
        const MessageView *flying = m_past.view(m_moment).message(hit.id);
        if (flying == nullptr)
            return;
        const Message &message = *flying->message;
        m_answer.title = tr("Why was this message sent? %1 to %2: %3")
                             .arg(name(message.from), name(message.to),
                                  QString::fromStdString(m_diagnosis->messages[hit.id]));
        m_answer.lit.messages = {hit.id};
        addRecentEventsOf(message.from,
                          m_past.moment(m_past.sentIn(m_moment, hit.id).value_or(m_moment)).seq);
    }
    /// Lists the server's last events up to the moment at which it committed the entry. If the
    /// server has not committed the entry, the list ends where the entry was stored.
    void answer(const EntryHit &entry)
    {
        const ServerView *now = m_past.server(m_moment, entry.server);
        if (now == nullptr || !now->log.has(entry.index))
            return;
        const Term term = now->log.termAt(entry.index);
        const bool isCommitted = now->status.commitIndex >= entry.index;
        const std::uint64_t since = m_past.since(m_moment, [&](const ClusterView &view) {
            const ServerView *then = view.server(entry.server);
            return then != nullptr && then->log.has(entry.index)
                   && then->log.termAt(entry.index) == term
                   && (!isCommitted || then->status.commitIndex >= entry.index);
        });
        m_answer.title = (isCommitted ? tr("How did %2 come to commit entry %1?")
                                      : tr("How did %2 get entry %1?"))
                             .arg(QString::number(entry.index.value), name(entry.server));
        addRecentEventsOf(entry.server, m_past.moment(since).seq);
    }
    void answer(const EventHit &event)
    {
        const auto &news = m_diagnosis->news;
        const auto line = std::ranges::find(news, event.seq, &FeedLine::seq);
        addRecentEventsOf(line == news.end() ? event.server : line->who, event.seq);
    }
    [[nodiscard]] WhyAnswer finish() { return std::move(m_answer); }

private:
    [[nodiscard]] QString name(NodeId id) const
    {
        return QString::fromStdString(m_past.names().of(id));
    }

    void addRecentEventsOf(NodeId who, std::uint64_t seq)
    {
        if (!who.isServer())
            return;
        m_answer.lit.endpoints = {who};
        const bool isWhole = SentenceRoom::characters() == SentenceRoom::kWhole;
        QList<WhyLine> &lines = m_answer.lines;
        const auto &news = m_diagnosis->news;
        for (auto end = std::ranges::upper_bound(news, seq, {}, &FeedLine::seq);
             end != news.begin() && lines.size() < kMostRecordedEventsListed;)
            if (const FeedLine &line = *--end; line.who == who)
                lines.append({WhyLine::Kind::Step,
                              QString::fromStdString(line.subject + ' '
                                                     + (isWhole ? line.wholeText() : line.text)),
                              {},
                              who,
                              line.at,
                              line.seq,
                              lines.isEmpty() ? 0U : 1U});
        const QString heading =
            lines.isEmpty()
                ? tr("No recorded event caused this. It was so when the recording began.")
                : tr("A recording has no reasons. These are the last steps of %1, newest first.")
                      .arg(name(who));
        lines.prepend({WhyLine::Kind::Heading, heading, {}, {}, {}});
    }

    const Diagnosis *m_diagnosis;
    Past m_past;
    std::uint64_t m_moment;
    WhyAnswer m_answer;
};

} // namespace

WhyAnswer answerOfRecording(const Snapshot &snapshot, const WhyHit &question)
{
    RecordedAnswer recorded(snapshot);
    std::visit([&](const auto &of) { recorded.answer(of); }, question);
    return recorded.finish();
}

} // namespace flotilla
