#include "gui/panels/spacetime_words.h"

#include "explain/message_words.h"
#include "gui/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace flotilla {

namespace {

struct SpacetimePhrases {
    Q_DECLARE_TR_FUNCTIONS(flotilla::Phrases)
};

QString nameOf(const Names &names, NodeId id)
{
    return QString::fromStdString(names.of(id));
}

QString fateWords(const SpacetimeArrow &arrow)
{
    const QString sent = clockWords(arrow.sent);
    switch (arrow.fate) {
    case ArrowFate::Arrived:
        return SpacetimePhrases::tr("sent at %1, arrived at %2 (latency %3)")
            .arg(sent, clockWords(arrow.ended), stretchWords(arrow.ended - arrow.sent));
    case ArrowFate::Lost:
        return arrow.ended > arrow.sent
                   ? SpacetimePhrases::tr("sent at %1, dropped at %2")
                         .arg(sent, clockWords(arrow.ended))
                   : SpacetimePhrases::tr("sent at %1 and dropped at once").arg(sent);
    case ArrowFate::UnderWay:
        return SpacetimePhrases::tr("sent at %1, arrives at %2").arg(sent, clockWords(arrow.ended));
    case ArrowFate::Waits:
        return SpacetimePhrases::tr("sent at %1, held until you deliver it").arg(sent);
    }
    return {};
}

QString roleOf(const LaneStretch &stretch)
{
    const QString role = stretch.role == Role::Leader      ? SpacetimePhrases::tr("leader")
                         : stretch.role == Role::Candidate ? SpacetimePhrases::tr("candidate")
                         : stretch.role == Role::PreCandidate
                             ? SpacetimePhrases::tr("pre-candidate")
                             : SpacetimePhrases::tr("follower");
    return stretch.paused ? SpacetimePhrases::tr("paused %1", "a role").arg(role) : role;
}

} // namespace

QString arrowWords(const Names &names, const SpacetimeArrow &arrow)
{
    const Message &message = *arrow.message;
    return SpacetimePhrases::tr("%1 to %2: %3", "sender, receiver, message")
               .arg(nameOf(names, message.from), nameOf(names, message.to),
                    QString::fromStdString(messageWords(message, names)))
           + u'\n' + fateWords(arrow);
}

QString laneWords(const SpacetimeLane &lane, Instant at)
{
    const auto after = std::upper_bound(
        lane.stretches.begin(), lane.stretches.end(), at,
        [](Instant when, const LaneStretch &stretch) { return when < stretch.from; });
    if (after == lane.stretches.begin())
        return lane.name;
    const LaneStretch &stretch = *(after - 1);
    QString words = stretch.up ? SpacetimePhrases::tr("%1: %2 in term %3", "server, role, term")
                                     .arg(lane.name, roleOf(stretch))
                                     .arg(stretch.term.value)
                               : SpacetimePhrases::tr("%1: crashed").arg(lane.name);
    for (const CommitTick &commit : lane.commits)
        if (commit.at == at)
            words += SpacetimePhrases::tr(", commits up to %1").arg(commit.index.value);
    return words;
}

QString eventWords(const Names &names, const Spacetime &model, const SpacetimeEvent &event)
{
    const SpacetimeArrow *arrow = event.arrow ? arrowOf(model, *event.arrow) : nullptr;
    const SpacetimeLane *lane = laneOf(model, event.lane);
    QString words = clockWords(event.at) + SpacetimePhrases::tr(" s: ", "after an instant");
    if (arrow)
        words += arrowWords(names, *arrow);
    if (lane)
        words += (arrow ? QStringLiteral("\n") : QString()) + laneWords(*lane, event.at);
    return words;
}

} // namespace flotilla
