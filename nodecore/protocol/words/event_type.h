// SPDX-License-Identifier: GPL-3.0-or-later
// The types of events that a node sends to listeners (resources/manual/clients/http-api.md).
#pragma once

#include "nodecore/protocol/words/word.h"

namespace ringmaster {

enum class EventType : quint8 {
    Hello,
    Members,
    Ring,
    Request,
    Hints,
    Removal,
    Transfers,
    Stats,
    Lagged,
    Changes
};

template <>
inline constexpr auto wordsOf<EventType> = std::to_array<Word<EventType>>({
    {EventType::Hello, QLatin1StringView("hello")},
    {EventType::Members, QLatin1StringView("members")},
    {EventType::Ring, QLatin1StringView("ring")},
    {EventType::Request, QLatin1StringView("request")},
    {EventType::Hints, QLatin1StringView("hints")},
    {EventType::Removal, QLatin1StringView("removal")},
    {EventType::Transfers, QLatin1StringView("transfers")},
    {EventType::Stats, QLatin1StringView("stats")},
    {EventType::Lagged, QLatin1StringView("lagged")},
    {EventType::Changes, QLatin1StringView("changes")},
});

} // namespace ringmaster
