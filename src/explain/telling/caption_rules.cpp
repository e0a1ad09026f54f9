#include "explain/message_words.h"
#include "explain/telling/caption_writer.h"
#include "explain/violation_words.h"

namespace flotilla {

namespace {

/// Returns a clause that says how a server breaks the rule. In it, %1 is the other server, %2 the
/// term and %3 the index.
Phrase breachClause(const fact::RuleBreach &breach)
{
    Phrase forgotten = phrase("News", "it has forgotten its vote for %1");
    switch (breach.rule) {
    case Rule::PersistVote:
    case Rule::PersistTerm:
        return forgotten;
    case Rule::SaveFirst:
        return breach.otherServer.isServer() ? forgotten
                                             : phrase("News", "confirming comes before saving");
    case Rule::RefuseDamaged:
        return breach.otherServer.isServer() ? forgotten : phrase("News", "its file was damaged");
    case Rule::UpToDate:
        return phrase("News", "the log of %1 is behind");
    case Rule::OneVote:
        return phrase("News", "it has voted for %1 already");
    case Rule::Majority:
        return phrase("News", "it has counted no majority");
    case Rule::CurrentTermCommit:
        return phrase("News", "it has counted copies of the older term %2");
    case Rule::LastNewEntry:
        return phrase("News", "it commits entry %3 without comparing it");
    case Rule::PrevLogTerm:
        return phrase("News", "its entry %3 differs from that of %1");
    case Rule::KeepMatching:
        return phrase("News", "there was no conflict");
    case Rule::AckChecked:
        return phrase("News", "it confirms entry %3 without comparing it");
    case Rule::IgnoreStale:
        return phrase("News", "it counts a reply of %1 from the older term %2");
    case Rule::RandomTimeouts:
        return phrase("News", "the timeouts are not random");
    case Rule::HeartbeatReset:
        return phrase("News", "heartbeats do not restart the timer");
    case Rule::Noop:
        return phrase("News", "it appends no no-op");
    case Rule::Sessions:
        return phrase("News", "it has this command as entry %3 already");
    case Rule::ReadAfterCommit:
    case Rule::ConfirmRead:
        return phrase("News", "it does not check that its value is current");
    case Rule::CountOnce:
        return phrase("News", "it counts the vote of %1 twice");
    case Rule::SnapshotApplied:
        return phrase("News", "entry %3 is not applied yet");
    case Rule::JointMajorities:
        return phrase("News", "it has no majority of the old voters");
    case Rule::CommitFirst:
        break;
    }
    return phrase("News", "it has committed nothing in its term");
}

} // namespace

/// Returns the sentence "A rule is off: …". The sentence names the server that breaks the rule if
/// the title may leave that unclear. It omits the name for breaches that tend to affect several
/// servers alike, such as timeouts that are not random.
std::string CaptionWriter::ruleBreachWords(const fact::RuleBreach &breach) const
{
    NodeId last;
    for (const StoryFact &one : m_step.facts)
        if (one.as<fact::RuleBreach>() && one.isCaptioned())
            last = one.who;
    const std::string words = breachClause(breach).arg(name(breach.otherServer),
                                                       numeral(breach.term), numeral(breach.index));
    const bool isOfAll = breach.rule == Rule::UpToDate || breach.rule == Rule::RandomTimeouts
                         || breach.rule == Rule::HeartbeatReset
                         || (breach.rule == Rule::SaveFirst && !breach.otherServer.isServer());
    const StoryFact &titleFact = *m_titleFacts.back();
    const bool isNamed = hasOneActor() && !titleFact.as<fact::Committed>()
                         && (m_titleFacts.size() == 1 || !titleFact.as<fact::Voted>());
    return (isNamed || isOfAll ? phrase("News", "A rule is off: %1.")
                               : phrase("News", "A rule is off on %2: %1."))
        .arg(words, name(last));
}

News CaptionWriter::captionFor(const fact::RuleBreach &breach) const
{
    return {
        phrase("News", "%1 accepts a message from %2.").arg(actorName(), name(breach.otherServer))};
}

News CaptionWriter::captionFor(const fact::Violated &violated)
{
    const Violation violation{violated.property, static_cast<ViolationKind>(violated.code),
                              violated.arguments};
    const std::string ruleName =
        violation.kind == ViolationKind::RuleBroken ? " (" + violation.property + ')' : "";
    const std::string title = asSentence(violatedWords(violation) + ruleName);
    if (violation.property == "Linearizability")
        return {title, phrase("News", "No order of the calls explains the answers.")};
    if (violation.kind == ViolationKind::LeaderLacksEntries && !violation.arguments.empty())
        return {title, phrase("News", "%1 was elected without all committed entries.")
                           .arg(violation.arguments[0])};
    // Do not say how many servers have the entry. The safety check has counted the copies, but the
    // action that caused the violation may have destroyed more of them afterwards.
    if (violation.kind == ViolationKind::CommittedOnMinority && violation.arguments.size() > 1)
        return {title, phrase("News", "Entry %1 counts as committed, but no majority has it.")
                           .arg(violation.arguments[1])};
    return {title, asSentence(violationWords(violation))};
}

} // namespace flotilla
