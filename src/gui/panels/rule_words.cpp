#include "gui/panels/rule_words.h"

#include <QCoreApplication>
#include <QStringList>

namespace flotilla {

namespace {

class RuleText {
    Q_DECLARE_TR_FUNCTIONS(RuleWords)

public:
    static RuleWords of(Rule rule);
};

RuleWords RuleText::of(Rule rule)
{
    const QString figure = QStringLiteral("Figure 2");
    switch (rule) {
    case Rule::PersistVote:
        return {tr("The vote is saved"),
                tr("votedFor is written to disk before the reply is sent. So a restarted server "
                   "cannot vote twice."),
                figure};
    case Rule::PersistTerm:
        return {tr("The term is saved"),
                tr("currentTerm is written to disk. So a restarted server does not return to an "
                   "old term."),
                figure};
    case Rule::SaveFirst:
        return {tr("State is saved before a reply"),
                tr("A server writes its state to disk before it replies. So a crash cannot lose "
                   "what it has confirmed."),
                figure};
    case Rule::UpToDate:
        return {tr("Voters compare logs"),
                tr("A server rejects candidates whose log is older than its own. So every leader "
                   "has all committed entries."),
                QStringLiteral("§5.4.1")};
    case Rule::OneVote:
        return {tr("One vote per term"),
                tr("A server votes for one candidate per term. So at most one candidate can win."),
                QStringLiteral("§5.2")};
    case Rule::Majority:
        return {tr("A majority decides"),
                tr("Elections and commits need more than half of the servers. Any two majorities "
                   "share at least one server."),
                QStringLiteral("§5.2, §5.3")};
    case Rule::CurrentTermCommit:
        return {tr("Leaders count entries of their own term"),
                tr("A leader commits older entries only together with an entry of its own term "
                   "(Figure 8)."),
                QStringLiteral("§5.4.2")};
    case Rule::LastNewEntry:
        return {tr("Commit up to the last new entry"),
                tr("A follower commits only entries that match the entries of the message."),
                figure};
    case Rule::PrevLogTerm:
        return {tr("The previous entry must match"),
                tr("A follower appends entries only after an entry with the same index and term."),
                QStringLiteral("§5.3")};
    case Rule::KeepMatching:
        return {tr("Matching entries are kept"),
                tr("A follower deletes conflicting entries only. So a delayed message cannot undo "
                   "a newer one."),
                figure};
    case Rule::AckChecked:
        return {tr("Only compared entries are acknowledged"),
                tr("A reply reports the last entry of the message, not the last entry of the log."),
                QStringLiteral("§5.3")};
    case Rule::IgnoreStale:
        return {tr("Replies of older terms are ignored"),
                tr("A leader ignores replies to messages of an earlier term."),
                QStringLiteral("§5.1")};
    case Rule::RandomTimeouts:
        return {tr("Timeouts are random"),
                tr("Each election timeout is random. So split votes are rare and end soon."),
                QStringLiteral("§5.2")};
    case Rule::HeartbeatReset:
        return {tr("Heartbeats restart the timer"),
                tr("Each heartbeat restarts the election timer. So a working leader stays leader."),
                QStringLiteral("§5.2")};
    case Rule::Noop:
        return {
            tr("A new leader appends a no-op"),
            tr("It commits an empty entry of its own term. This also commits all earlier entries."),
            QStringLiteral("§8")};
    case Rule::Sessions:
        return {tr("Commands have serial numbers"),
                tr("Servers recognise a repeated command and apply it once."),
                QStringLiteral("§8")};
    case Rule::ReadAfterCommit:
        return {tr("No reads before the first commit"),
                tr("A leader answers reads only after it has committed an entry of its own term."),
                QStringLiteral("§8")};
    case Rule::CountOnce:
        return {
            tr("A vote counts once"),
            tr("A vote that arrives twice is still one vote. So a duplicated message cannot make "
               "a leader."),
            QStringLiteral("§5.2")};
    case Rule::ConfirmRead:
        return {
            tr("A leader checks before it reads"),
            tr("With read=index, a leader first makes sure that a majority still follows it. So a "
               "deposed leader does not answer with old values."),
            QStringLiteral("§8")};
    case Rule::SnapshotApplied:
        return {tr("Snapshots hold applied entries"),
                tr("A snapshot includes only entries that are committed and applied."),
                QStringLiteral("§7")};
    case Rule::JointMajorities:
        return {tr("Joint consensus needs two majorities"),
                tr("While members change, the old and the new voters each need a majority."),
                QStringLiteral("§6")};
    case Rule::CommitFirst:
        return {tr("A leader commits before it changes members"),
                tr("A leader changes members only after it has committed an entry of its own "
                   "term."),
                QStringLiteral("§6")};
    }
    return {};
}

} // namespace

RuleWords wordsOf(Rule rule)
{
    return RuleText::of(rule);
}

QString ruleNames(RuleSet rules)
{
    QStringList names;
    rules.forEach([&](Rule rule) { names << QString::fromLatin1(ruleName(rule)); });
    return names.join(QStringLiteral(", "));
}

} // namespace flotilla
