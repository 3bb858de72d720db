// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/scenarios/free_key.h"

#include "ui/session/access/permissions.h"
#include "ui/session/session.h"

#include <QByteArrayList>

#include <algorithm>

namespace ringmaster {
namespace {

bool isHeldByNobody(const ClientPlacement& placement)
{
    return !placement.replicas.isEmpty() &&
           std::ranges::all_of(placement.replicas, [](const ClientPlacement::Replica& replica) {
               return replica.siblings && replica.siblings->isEmpty();
           });
}

void findFreeKeyAmong(Session& session, QByteArrayList candidates, QObject* context,
                      const std::function<void(const std::optional<Key>&)>& done)
{
    // A write without a context would replace the value of a strict key.
    candidates.removeIf([&session](const QByteArray& name) {
        return !Key::fromBytes(name) || session.facts().snapshot.strict.covers(name) ||
               !whyNotWrite(session.source(), name).isEmpty();
    });
    if (candidates.isEmpty())
        return done(std::nullopt);
    const Key key = *Key::fromBytes(candidates.takeFirst());
    session.source().client().placement(
        key, context,
        [&session, key, candidates, context, done](const ClientResult<ClientPlacement>& placement) {
            if (placement && isHeldByNobody(*placement))
                done(key);
            else
                findFreeKeyAmong(session, candidates, context, done);
        });
}

} // namespace

void findFreeKey(Session& session, const QByteArray& wanted, QObject* context,
                 const std::function<void(const std::optional<Key>&)>& done)
{
    QByteArrayList candidates{wanted};
    for (char digit = '2'; digit <= '9'; ++digit)
        candidates.append(wanted + digit);
    candidates.append("demo-" + wanted);
    findFreeKeyAmong(session, candidates, context, done);
}

} // namespace ringmaster
