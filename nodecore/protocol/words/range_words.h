// SPDX-License-Identifier: GPL-3.0-or-later
// The parameters and JSON fields of ranges and indexes.
#pragma once

#include "nodecore/engine/request/range_request.h"
#include "nodecore/protocol/words/word.h"

#include <array>

namespace ringmaster::range_word {

inline constexpr QLatin1StringView start("start");
inline constexpr QLatin1StringView end("end");
inline constexpr QLatin1StringView reverse("reverse");
inline constexpr QLatin1StringView items("items");
inline constexpr QLatin1StringView count("count");
inline constexpr QLatin1StringView indexes("indexes");
inline constexpr QLatin1StringView keysOnly("keys_only");
inline constexpr QLatin1StringView countOnly("count_only");
inline constexpr QLatin1StringView indexedPrefixes("indexed_prefixes");
inline constexpr QLatin1StringView mendedRows("mended_rows");

} // namespace ringmaster::range_word

namespace ringmaster {

template <>
inline constexpr auto wordsOf<IndexView::Stage> = std::to_array<Word<IndexView::Stage>>({
    {IndexView::Stage::Unreachable, QLatin1StringView("unreachable")},
    {IndexView::Stage::Building, QLatin1StringView("building")},
    {IndexView::Stage::DiskFull, QLatin1StringView("disk_full")},
    {IndexView::Stage::Complete, QLatin1StringView("complete")},
});

} // namespace ringmaster
