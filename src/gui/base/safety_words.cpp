#include "gui/base/safety_words.h"

#include "explain/violation_words.h"
#include "sim/random/trial.h"

#include <QCoreApplication>

namespace flotilla {

namespace {

class SafetyWords {
    Q_DECLARE_TR_FUNCTIONS(SafetyWords)
};

} // namespace

QList<PropertyWords> allProperties()
{
    return {
        {"", SafetyWords::tr("Guarantees of Raft (Figure 3)"), {}, {}},
        {"Election Safety", propertyName("Election Safety"),
         SafetyWords::tr("A term has at most one leader."), QStringLiteral("§5.2")},
        {"Leader Append-Only", propertyName("Leader Append-Only"),
         SafetyWords::tr("A leader only appends to its log. It never changes or deletes entries."),
         QStringLiteral("§5.3")},
        {"Log Matching", propertyName("Log Matching"),
         SafetyWords::tr("If two logs have an entry with the same index and term, all earlier "
                         "entries are identical too."),
         QStringLiteral("§5.3")},
        {"Leader Completeness", propertyName("Leader Completeness"),
         SafetyWords::tr(
             "Entries that are committed in a term are in the log of every later leader."),
         QStringLiteral("§5.4")},
        {"State Machine Safety", propertyName("State Machine Safety"),
         SafetyWords::tr("No two servers apply different commands at the same index."),
         QStringLiteral("§5.4.3")},
        {"", SafetyWords::tr("Conditions for these guarantees"), {}, {}},
        {"One Vote", propertyName("One Vote"),
         SafetyWords::tr("A server votes for one candidate per term, even after a crash."),
         QStringLiteral("§5.2")},
        {"Saved Before Sent", propertyName("Saved Before Sent"),
         SafetyWords::tr("A server writes its state to disk before it sends a message about it."),
         SafetyWords::tr("Figure 2")},
        {"Commit on Majority", propertyName("Commit on Majority"),
         SafetyWords::tr("A committed entry is in the logs of more than half of the servers."),
         QStringLiteral("§5.3")},
        {"Commit of Own Term", propertyName("Commit of Own Term"),
         SafetyWords::tr("A leader counts copies only for entries of its own term."),
         QStringLiteral("§5.4.2")},
        {"Monotonic Term", propertyName("Monotonic Term"),
         SafetyWords::tr("currentTerm only increases."), QStringLiteral("§5.1")},
        {"Monotonic Commit", propertyName("Monotonic Commit"),
         SafetyWords::tr("commitIndex only increases while a server runs."),
         SafetyWords::tr("Figure 2")},
        {"Applied Once", propertyName("Applied Once"),
         SafetyWords::tr("A command that was sent twice is applied once."), QStringLiteral("§8")},
        {"", SafetyWords::tr("Guarantee for clients"), {}, {}},
        {"Linearizability", propertyName("Linearizability"),
         SafetyWords::tr(
             "Each call takes effect at one point in time between the call and its reply."),
         QStringLiteral("§8")},
    };
}

QString propertyName(const std::string &property)
{
    if (const std::string title = propertyTitle(property); !title.empty())
        return QString::fromStdString(title);
    if (property == explore::kNoLeader)
        return SafetyWords::tr("Leader Elected");
    if (property == explore::kNoStay)
        return SafetyWords::tr("Leader Stays");
    return SafetyWords::tr("Commands Answered");
}

QString paperSectionWords(const std::string &section)
{
    return section == "Figure 2" ? SafetyWords::tr("Figure 2") : QString::fromStdString(section);
}

} // namespace flotilla
