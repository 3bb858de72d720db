// SPDX-License-Identifier: GPL-3.0-or-later
// Words of the API for looking into a replica: hash trees, copies, tombstones, hot and large keys.
#pragma once

#include "nodecore/engine/repair/reaping/reap_progress.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/word.h"

namespace ringmaster {

template <>
inline constexpr auto wordsOf<ReapStage> = std::to_array<Word<ReapStage>>({
    {ReapStage::Off, QLatin1StringView("off")},
    {ReapStage::Unnoticed, QLatin1StringView("unnoticed")},
    {ReapStage::Waiting, QLatin1StringView("waiting")},
    {ReapStage::FirstVote, QLatin1StringView("first_vote")},
    {ReapStage::Quiet, QLatin1StringView("quiet")},
    {ReapStage::SecondVote, QLatin1StringView("second_vote")},
});

} // namespace ringmaster

namespace ringmaster::field {

inline constexpr QLatin1StringView atLeast("at_least");
inline constexpr QLatin1StringView atMost("at_most");
inline constexpr QLatin1StringView children("children");
inline constexpr QLatin1StringView hash("hash");
inline constexpr QLatin1StringView levels("levels");
inline constexpr QLatin1StringView othersAtMost("others_at_most");

} // namespace ringmaster::field

namespace ringmaster::parameter {

inline constexpr QLatin1StringView first("first");
inline constexpr QLatin1StringView last("last");
inline constexpr QLatin1StringView peer("peer");

} // namespace ringmaster::parameter
