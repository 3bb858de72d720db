// SPDX-License-Identifier: GPL-3.0-or-later
// Decides whether an address that does not answer belongs to the cluster of those that do. Members announce
// one address each, and people give others for them: host names, or ports that a container publishes.
#pragma once

#include "nodecore/client/cluster_agreement.h"

#include <QHash>
#include <QHostAddress>

namespace ringmaster {

// By host name, in lower case. The list is empty if the name does not resolve.
using ResolvedHosts = QHash<QString, QList<QHostAddress>>;

enum class SilentAddress {
    OfMember, // a member has this host and port, perhaps under another name
    // A member is down, and the address cannot be compared with that member's: the name does not resolve, as
    // that of a stopped container, or the other addresses are not the announced ones either.
    LikelyOfMember,
    Unknown, // may belong to another cluster
};

// REQUIRES: at least one node of `asked` has answered.
SilentAddress classifySilent(const QUrl& silent, const QList<AskedNode>& asked, const ResolvedHosts& hosts);

// Resolves the names that classifySilent() needs; none if each silent address is one that a member announces.
// Calls done once, from the event loop, within two seconds. Never calls it after `context` is destroyed.
void resolveHosts(const QList<AskedNode>& asked, QObject* context, std::function<void(ResolvedHosts)> done);

} // namespace ringmaster
