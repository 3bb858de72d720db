// SPDX-License-Identifier: GPL-3.0-or-later
// The fields and words of the section "kafka" in /api/v1/stats (resources/manual/clients/http-api.md).
#pragma once

#include "nodecore/protocol/words/field.h"

#include <array>

namespace ringmaster::kafka_word {

inline constexpr QLatin1StringView section("kafka");
inline constexpr QLatin1StringView topic("topic");
inline constexpr QLatin1StringView problem("problem");
inline constexpr QLatin1StringView behindChanges("behind_changes");
inline constexpr QLatin1StringView behindBytes("behind_bytes");
inline constexpr QLatin1StringView waitingMs("waiting_ms");
inline constexpr QLatin1StringView produced("produced");
inline constexpr QLatin1StringView tooLarge("too_large");
inline constexpr QLatin1StringView damaged("damaged");
inline constexpr QLatin1StringView scans("scans");
inline constexpr QLatin1StringView scanSlotsLeft("scan_slots_left");

inline constexpr QLatin1StringView load("load");
inline constexpr QLatin1StringView recordsRead("records_read");
inline constexpr QLatin1StringView fromTopic("from_topic");
inline constexpr QLatin1StringView fromPeers("from_peers");
// In the order of TopicLoadStats::State.
inline constexpr std::array loadStates{QLatin1StringView("waiting"), QLatin1StringView("reading"),
                                       QLatin1StringView("confirming"), QLatin1StringView("done")};

} // namespace ringmaster::kafka_word
