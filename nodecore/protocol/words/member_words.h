// SPDX-License-Identifier: GPL-3.0-or-later
// Words of the API for the states and changes of members. The engine defines some of them, because it also
// logs them.
#pragma once

#include "nodecore/engine/membership/rules/plan.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/storage/store.h"
#include "nodecore/protocol/words/word.h"

namespace ringmaster {

// nameOf(MemberState) defines the words, for example "READY".
template <>
inline QString textOf<MemberState>(MemberState state)
{
    return nameOf(state);
}

template <>
inline std::optional<MemberState> valueOf<MemberState>(QStringView word)
{
    using enum MemberState;
    for (const MemberState state : {Starting, Standby, New, Pending, Ready, Leaving, Left, Removed}) {
        if (word == nameOf(state))
            return state;
    }
    return std::nullopt;
}

// Shown instead of the state if no member accepts the node.
inline constexpr QLatin1StringView refusedState("REFUSED");

enum class HealthStatus : quint8 { Ok, Degraded };

template <>
inline constexpr auto wordsOf<HealthStatus> = std::to_array<Word<HealthStatus>>({
    {HealthStatus::Ok, QLatin1StringView("ok")},
    {HealthStatus::Degraded, QLatin1StringView("degraded")}, // the node serves with restrictions
});

template <>
inline constexpr auto wordsOf<StoreHealth::State> = std::to_array<Word<StoreHealth::State>>({
    {StoreHealth::State::Ok, QLatin1StringView("ok")},
    {StoreHealth::State::ReadOnly, QLatin1StringView("read_only")},
    {StoreHealth::State::Failed, QLatin1StringView("failed")},
});

// A planned or running change of the ring.
template <>
inline constexpr auto wordsOf<ChangeWish::Kind> = std::to_array<Word<ChangeWish::Kind>>({
    {ChangeWish::Kind::Join, QLatin1StringView("join")},
    {ChangeWish::Kind::Leave, QLatin1StringView("leave")},
    {ChangeWish::Kind::Remove, QLatin1StringView("remove")},
    {ChangeWish::Kind::Move, QLatin1StringView("move")},
    {ChangeWish::Kind::Replace, QLatin1StringView("replace")},
    {ChangeWish::Kind::Rebalance, QLatin1StringView("rebalance")},
    {ChangeWish::Kind::Settings, QLatin1StringView("settings")},
});

} // namespace ringmaster
