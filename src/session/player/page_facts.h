#pragma once

#include "formats/scenario/script.h"
#include "model/raft_facts.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <vector>

namespace flotilla {

class Engine;

/// The facts about a cluster that the text of a lesson page may rely on.
struct PageFacts {
    /// The part of a server's state that faults such as a crash, a pause or a cut link change.
    struct Setting {
        bool up = true;
        bool paused = false;
        int cutLinks = 0;

        auto operator<=>(const Setting &) const = default; // NOLINT(modernize-use-nullptr)
    };
    struct Server {
        QString name;
        Setting setting;
        Role role = Role::Follower;
        Term term;
        LogEnd logEnd;
        Index commitIndex;
    };

    std::vector<Server> servers;
    RuleSet brokenRules = {};
    bool hasViolation = false;
    QStringList waitingClients = {};

    [[nodiscard]] static PageFacts of(const Engine &engine);
    /// Returns the names of all servers, separated by spaces. Pass this as the `text` of a
    /// comparison below to make it cover every server.
    [[nodiscard]] QString serverNamesText() const;
    /// True if a page with the text `text` is assumed to fit `other` as well as these facts.
    /// Servers that the text does not name may swap roles. Unless they lead, they may also differ
    /// in their terms and logs. Only a leader's commitIndex is compared.
    [[nodiscard]] bool isEquivalentForPageText(const PageFacts &other, const QString &text) const;
    /// True if each server that is also in `other` has the same role and term there.
    [[nodiscard]] bool hasSameRolesAs(const PageFacts &other) const;
    /// True if two things hold. The same Raft rules are switched off as in `one` or in `other`. And
    /// each server that `text` names is up, down or paused as it is in `one` or in `other`.
    [[nodiscard]] bool hasFaultStateOfEither(const PageFacts &one, const PageFacts &other,
                                             const QString &text) const;
    /// Returns a message about the first fact that matches neither `one` nor `other`, or "" if
    /// there is none. It compares the Raft rules, and then the servers' faults, roles, log ends and
    /// commit indexes. A server that `one` or `other` lacks is skipped.
    [[nodiscard]] QString describeDifference(const PageFacts &one, const PageFacts &other,
                                             Instant now) const;
};

/// The facts of one page in the rehearsal, which is the run that the script produces without a
/// reader.
struct RehearsedPage {
    PageFacts factsWhenShown;
    /// The facts when the page's task is done. They equal `factsWhenShown` if the page has no task,
    /// or if the rehearsal fails during the task.
    PageFacts factsWhenSolved;
    QStringList answers; ///< The actions that solve the task, in the scenario language.
};

/// Plays `script` without a reader in the reference simulation, and returns the facts of each page
/// that it reaches within a limited number of events.
[[nodiscard]] std::vector<RehearsedPage> rehearsePages(const Script &script);

} // namespace flotilla
