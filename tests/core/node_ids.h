#pragma once

#include "core/types.h"

namespace flotilla::test {

inline constexpr NodeId S1{0};
inline constexpr NodeId S2{1};
inline constexpr NodeId S3{2};
inline constexpr NodeId S4{3};
inline constexpr NodeId S5{4};
inline constexpr NodeId C1{NodeId::kFirstClient};

} // namespace flotilla::test
