#pragma once

#include "formats/scenario/script.h"
#include "model/raft_facts.h"

#include <QString>
#include <QStringList>

#include <cstddef>
#include <vector>

namespace flotilla {

class Engine;

/// What a page of a lesson may state about a cluster.
struct PageFacts {
    /// What only an action changes.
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
    /// Returns a text that names all servers.
    [[nodiscard]] QString serverNamesText() const;
    /// True if a text that is true of one is taken to be true of the other. Followers that the text
    /// does not name may differ in their logs, and servers that it does not name may change places.
    [[nodiscard]] bool isEquivalentForPageText(const PageFacts &other, const QString &text) const;
    /// True if the servers that both have are in the same role and term.
    [[nodiscard]] bool hasSameRolesAs(const PageFacts &other) const;
    /// True if the rules and each server that a text names are set as in one of the two.
    [[nodiscard]] bool hasFaultStateOfEither(const PageFacts &one, const PageFacts &other,
                                             const QString &text) const;
    /// Names the most visible fact that is as in neither of the two; "" if there is none.
    [[nodiscard]] QString describeDifference(const PageFacts &one, const PageFacts &other,
                                             Instant now) const;
};

/// A page as it is in the run that the script plays without a reader.
struct RehearsedPage {
    PageFacts factsWhenShown;
    PageFacts factsWhenSolved; ///< when its task is done
    QStringList answers;       ///< the actions that do its task, in the scenario language
};

/// Plays a script in the reference simulation. Pages that it does not reach are left out.
[[nodiscard]] std::vector<RehearsedPage> rehearsePages(const Script &script);

} // namespace flotilla
