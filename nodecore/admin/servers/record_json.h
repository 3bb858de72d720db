// SPDX-License-Identifier: GPL-3.0-or-later
// A ClusterRecord and its parts as JSON.
#pragma once

#include "nodecore/admin/servers/cluster_record.h"

namespace ringmaster {

// Without the fields of this machine.
QJsonObject recordJson(const ClusterRecord& record);
// A copy comes from a server, so all that becomes a path or an argument of ssh is validated. Returns nothing
// if it is invalid.
std::optional<ClusterRecord> recordFrom(const QJsonObject& object);

QJsonObject textMapJson(const QMap<QString, QString>& map);
QMap<QString, QString> textMapFrom(const QJsonValue& value);

// True for 1 to 64 letters, digits, dots, underscores and hyphens that begin with neither a dot nor a hyphen.
bool isFolderName(const QString& name);

} // namespace ringmaster
