// SPDX-License-Identifier: GPL-3.0-or-later
// Words of the API for backup and restore.
#pragma once

#include "nodecore/engine/storage/restore/restore_plan.h"
#include "nodecore/engine/storage/restore/set_records.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/word.h"

namespace ringmaster {

template <>
inline constexpr auto wordsOf<Holding> = std::to_array<Word<Holding>>({
    {Holding::Hints, QLatin1StringView("hints")},
    {Holding::Unowned, QLatin1StringView("unowned")},
    {Holding::Owned, QLatin1StringView("owned")},
});

template <>
inline constexpr auto wordsOf<RestoreMode> = std::to_array<Word<RestoreMode>>({
    {RestoreMode::Merge, QLatin1StringView("merge")},
    {RestoreMode::Undelete, QLatin1StringView("undelete")},
    {RestoreMode::Replace, QLatin1StringView("replace")},
});

template <>
inline constexpr auto wordsOf<RestoreOutcome> = std::to_array<Word<RestoreOutcome>>({
    {RestoreOutcome::Written, QLatin1StringView("written")},
    {RestoreOutcome::Unchanged, QLatin1StringView("unchanged")},
    {RestoreOutcome::Newer, QLatin1StringView("newer")},
    {RestoreOutcome::Deleted, QLatin1StringView("deleted")},
});

} // namespace ringmaster

namespace ringmaster::field {

inline constexpr QLatin1StringView clusterIds("cluster_ids");
inline constexpr QLatin1StringView maxBodyBytes("max_body_bytes");
inline constexpr QLatin1StringView noSourceBecause("no_source_because");
inline constexpr QLatin1StringView readable("readable");
inline constexpr QLatin1StringView stamp("stamp");

} // namespace ringmaster::field

namespace ringmaster::parameter {

inline constexpr QLatin1StringView choice("choice");
inline constexpr QLatin1StringView foreign("foreign");
inline constexpr QLatin1StringView holding("holding");
inline constexpr QLatin1StringView mode("mode");
inline constexpr QLatin1StringView more("more");
inline constexpr QLatin1StringView offset("offset");
inline constexpr QLatin1StringView segment("segment");
inline constexpr QLatin1StringView stamp("stamp");
inline constexpr QLatin1StringView upload("upload");

} // namespace ringmaster::parameter
