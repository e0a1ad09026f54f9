#pragma once

#include "model/view.h"

#include <set>
#include <string>
#include <vector>

namespace flotilla {

/// The names of hints. The settings store them, so they must not change.
using HintTopics = std::set<std::string>;

/// Returns the names of all hints, the most urgent one first.
[[nodiscard]] std::vector<std::string> hintTopics();

/// Returns the words that explain one part of the picture to a newcomer, in the user's language;
/// "" if the cluster does not show that part now.
[[nodiscard]] std::string hintOn(const std::string &topic, const ClusterView &view);

/// Returns the topic that a newcomer needs next; "" if the cluster shows none that is new.
[[nodiscard]] std::string nextHintTopic(const ClusterView &view, const HintTopics &seen);

/// True if all hints about a cluster without faults have been seen.
[[nodiscard]] bool isGuideOver(const HintTopics &seen);

} // namespace flotilla
