// SPDX-License-Identifier: GPL-3.0-or-later
// The paths of the native HTTP API. A node registers its routes with them, and clients call them. Each is a
// whole literal, so data() ends with a zero byte.
#pragma once

#include <QByteArray>
#include <QString>

namespace ringmaster::route {

// Keys
inline constexpr QLatin1StringView value("/api/v1/kv/{key}");
inline constexpr QLatin1StringView raw("/api/v1/raw/{key}");
inline constexpr QLatin1StringView increment("/api/v1/incr/{key}");
inline constexpr QLatin1StringView keys("/api/v1/keys");
inline constexpr QLatin1StringView range("/api/v1/range");
inline constexpr QLatin1StringView ttl("/api/v1/ttl/{key}");
inline constexpr QLatin1StringView batch("/api/v1/batch");
inline constexpr QLatin1StringView bulkContexts("/api/v1/bulk/contexts");
inline constexpr QLatin1StringView bulkValues("/api/v1/bulk/values");
inline constexpr QLatin1StringView placement("/api/v1/placement/{key}");
inline constexpr QLatin1StringView changes("/api/v1/changes");

// The cluster
inline constexpr QLatin1StringView findings("/api/v1/findings");
inline constexpr QLatin1StringView findingsHistory("/api/v1/findings/history");
inline constexpr QLatin1StringView dismissedFinding("/api/v1/findings/dismissed/{code}");
inline constexpr QLatin1StringView members("/api/v1/members");
inline constexpr QLatin1StringView ring("/api/v1/ring");
inline constexpr QLatin1StringView events("/api/v1/events");
inline constexpr QLatin1StringView redisDatabases("/api/v1/redis/databases");
inline constexpr QLatin1StringView strict("/api/v1/strict");
inline constexpr QLatin1StringView strictSkip("/api/v1/strict/skip");
inline constexpr QLatin1StringView indexes("/api/v1/indexes");

// Changes of the ring
inline constexpr QLatin1StringView plan("/api/v1/cluster/plan");
inline constexpr QLatin1StringView progress("/api/v1/cluster/progress");
inline constexpr QLatin1StringView whatIf("/api/v1/cluster/whatif");
inline constexpr QLatin1StringView join("/api/v1/cluster/join");
inline constexpr QLatin1StringView leave("/api/v1/cluster/leave");
inline constexpr QLatin1StringView move("/api/v1/cluster/move");
inline constexpr QLatin1StringView remove("/api/v1/cluster/remove");
inline constexpr QLatin1StringView settings("/api/v1/cluster/settings");
inline constexpr QLatin1StringView cancel("/api/v1/cluster/cancel");

// Upgrades
inline constexpr QLatin1StringView versions("/api/v1/cluster/versions");
inline constexpr QLatin1StringView finalize("/api/v1/cluster/finalize");
inline constexpr QLatin1StringView restart("/api/v1/restart");

// The work of one node
inline constexpr QLatin1StringView health("/health");
inline constexpr QLatin1StringView metrics("/metrics");
inline constexpr QLatin1StringView openApi("/openapi.json");
inline constexpr QLatin1StringView stats("/api/v1/stats");
inline constexpr QLatin1StringView report("/api/v1/report");
inline constexpr QLatin1StringView probe("/api/v1/probe");
inline constexpr QLatin1StringView log("/api/v1/log");
inline constexpr QLatin1StringView traces("/api/v1/traces");
inline constexpr QLatin1StringView trace("/api/v1/traces/{id}");
inline constexpr QLatin1StringView hints("/api/v1/hints");
inline constexpr QLatin1StringView repair("/api/v1/repair");
inline constexpr QLatin1StringView scrub("/api/v1/scrub");
inline constexpr QLatin1StringView faults("/api/v1/faults");

// The data of one node
inline constexpr QLatin1StringView conflicts("/api/v1/conflicts");
inline constexpr QLatin1StringView history("/api/v1/history/{key}");
inline constexpr QLatin1StringView density("/api/v1/density");
inline constexpr QLatin1StringView tree("/api/v1/tree");
inline constexpr QLatin1StringView copies("/api/v1/copies");
inline constexpr QLatin1StringView tombstones("/api/v1/tombstones");
inline constexpr QLatin1StringView reaping("/api/v1/reaping/{key}");
inline constexpr QLatin1StringView largest("/api/v1/largest");
inline constexpr QLatin1StringView hot("/api/v1/hot");
inline constexpr QLatin1StringView store("/api/v1/store");
inline constexpr QLatin1StringView acceptLoss("/api/v1/store/accept-loss");
inline constexpr QLatin1StringView mergeStore("/api/v1/store/merge");

// Backups
inline constexpr QLatin1StringView backup("/api/v1/backup");
inline constexpr QLatin1StringView backupHashes("/api/v1/backup/hashes");
inline constexpr QLatin1StringView backupSets("/api/v1/backup/sets");
inline constexpr QLatin1StringView restore("/api/v1/restore");

// Accounts
inline constexpr QLatin1StringView whoAmI("/api/v1/whoami");
inline constexpr QLatin1StringView users("/api/v1/users");
inline constexpr QLatin1StringView user("/api/v1/users/{name}");
inline constexpr QLatin1StringView grants("/api/v1/users/{name}/grants");
inline constexpr QLatin1StringView grant("/api/v1/users/{name}/grants/{prefix}");
inline constexpr QLatin1StringView tokens("/api/v1/tokens");
inline constexpr QLatin1StringView token("/api/v1/tokens/{id}");

// Returns the path with its parameter filled in: filled(trace, "7f") is "/api/v1/traces/7f". REQUIRES: the
// path ends with its only parameter, and `segment` is percent-encoded.
inline QByteArray filled(QLatin1StringView path, const QByteArray& segment)
{
    return QByteArray(path.data(), path.indexOf(QLatin1Char('{'))) + segment;
}

inline QString filled(QLatin1StringView path, const QString& segment)
{
    return path.first(path.indexOf(QLatin1Char('{'))) + segment;
}

} // namespace ringmaster::route
