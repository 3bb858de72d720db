// SPDX-License-Identifier: GPL-3.0-or-later
// Which writes a cluster will refuse, as far as that is known before a write. For dry runs and previews.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/protocol/rights.h"

#include <functional>
#include <optional>

class QObject;

namespace ringmaster {

class NodeClient;

// What is not known refuses nothing.
struct WriteLimits {
    std::optional<qint64> maxValueBytes = {}; // older nodes do not tell it
    std::optional<AccessRights> rights = {};
    StrictPrefixes strict = {};
    std::optional<bool> hasRedisDatabases = {};
    QStringList awayMembers = {};
    QString problem = {}; // why no node has told its limits

    [[nodiscard]] Result<void> checkKey(const QByteArray& key) const;
    [[nodiscard]] Result<void> check(const Record& record) const;
};

// Calls `done` once, unless `context` is destroyed first. `client` must outlive `context`.
void askWriteLimits(NodeClient& client, QObject* context, std::function<void(const WriteLimits&)> done);

} // namespace ringmaster
