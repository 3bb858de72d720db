// SPDX-License-Identifier: GPL-3.0-or-later
// What jobs do through the API of the nodes, for local clusters and for those on servers. Calls block.
#pragma once

#include "nodecore/admin/changes/change_request.h"
#include "nodecore/admin/servers/jobs/job.h"
#include "nodecore/client/member_calls.h"

namespace ringmaster {

// Fails if the node's process has ended, and says why. The steps call it about once a second while they wait.
using ProcessCheck = std::function<Result<void>()>;

[[nodiscard]] Result<ClusterSnapshot> membersAt(const Job& job, const QList<QUrl>& cluster);

// Waits until the node serves, or stands by in contact with the members.
[[nodiscard]] Result<void> awaitNode(const Step& step, const QString& name, const QUrl& url,
                                     const ProcessCheck& check);

// Returns what the change moves, as "about 1 200 keys move". Fails if the change could not end, or if it
// leaves keys with fewer replicas and the job is not forced.
[[nodiscard]] Result<QString> checkRingChange(const Job& job, const QList<QUrl>& cluster,
                                              const ChangeRequest& change);
// Begins the change unless it has begun, and waits for its end. Fails if it stands still for a minute while
// a member is down.
[[nodiscard]] Result<void> changeRing(const Step& step, const QList<QUrl>& cluster,
                                      const ChangeRequest& change);

// The same two for members that are down. They are removed together, because the removal of each would wait
// for the others.
[[nodiscard]] Result<QString> checkRemovals(Job& job, const QList<QUrl>& cluster, const QStringList& nodes);
[[nodiscard]] Result<void> removeMembers(const Step& step, const QList<QUrl>& cluster,
                                         const QStringList& nodes);

// The members with a place on the ring that the node which was asked cannot reach.
QStringList membersDown(const MemberList& members);
// True if the other members are enough to agree that those which are down are gone.
bool hasReachableMajority(const MemberList& members);

} // namespace ringmaster
