// SPDX-License-Identifier: GPL-3.0-or-later
// Words of the API for requests.
#pragma once

#include "nodecore/engine/request/quorum_report.h"
#include "nodecore/engine/request/request_trace.h"
#include "nodecore/protocol/words/word.h"

namespace ringmaster {

template <>
inline constexpr auto wordsOf<ReplicaRole> = std::to_array<Word<ReplicaRole>>({
    {ReplicaRole::Primary, QLatin1StringView("primary")},
    {ReplicaRole::Fallback, QLatin1StringView("fallback")},
});

// Refused has no word; the API shows the replica's message instead.
template <>
inline constexpr auto wordsOf<MissingReason> = std::to_array<Word<MissingReason>>({
    {MissingReason::Unreachable, QLatin1StringView("unreachable")},
    {MissingReason::NoAnswer, QLatin1StringView("no answer")},
    {MissingReason::Overloaded, QLatin1StringView("overloaded")},
    {MissingReason::NotAsked, QLatin1StringView("not asked")},
});

template <>
inline constexpr auto wordsOf<RequestTrace::Kind> = std::to_array<Word<RequestTrace::Kind>>({
    {RequestTrace::Kind::Get, QLatin1StringView("get")},
    {RequestTrace::Kind::Put, QLatin1StringView("put")},
    {RequestTrace::Kind::Delete, QLatin1StringView("delete")},
});

template <>
inline constexpr auto wordsOf<RequestTrace::Outcome> = std::to_array<Word<RequestTrace::Outcome>>({
    {RequestTrace::Outcome::UnderWay, QLatin1StringView("under_way")},
    {RequestTrace::Outcome::Ok, QLatin1StringView("ok")},
    {RequestTrace::Outcome::Failed, QLatin1StringView("failed")},
});

template <>
inline constexpr auto wordsOf<TraceEvent> = std::to_array<Word<TraceEvent>>({
    {TraceEvent::Forwarded, QLatin1StringView("forwarded")},
    {TraceEvent::Minted, QLatin1StringView("minted")},
    {TraceEvent::Asked, QLatin1StringView("asked")},
    {TraceEvent::Answered, QLatin1StringView("answered")},
    {TraceEvent::Missing, QLatin1StringView("missing")},
    {TraceEvent::QuorumMet, QLatin1StringView("quorum_met")},
    {TraceEvent::Failed, QLatin1StringView("failed")},
    {TraceEvent::HintKept, QLatin1StringView("hint_kept")},
    {TraceEvent::HintReturned, QLatin1StringView("hint_returned")},
    {TraceEvent::Repaired, QLatin1StringView("repaired")},
});

} // namespace ringmaster
