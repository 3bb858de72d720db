// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/rolling/quorum_warning.h"

#include "nodecore/client/availability.h"
#include "nodecore/engine/ring/reach/key_shares.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

SlotLosses slotLossesWithout(const QStringList& lost, const ClusterSnapshot& snapshot,
                             const ClusterRing& ring)
{
    QList<int> indices;
    for (int i = 0; i < snapshot.members.size(); ++i) {
        if (lost.contains(snapshot.members.at(i).name))
            indices.append(i);
    }
    const LossForecast forecast = forecastWithout(indices, snapshot, ring);
    return forecast.outcomes.empty() ? SlotLosses() : forecast.outcomes.front().losses;
}

} // namespace

QString quorumWarning(const ClusterSnapshot& snapshot, const QString& member, const QStringList& alsoDown)
{
    if (!snapshot.connected || snapshot.tokens.isEmpty())
        return {};
    const ClusterRing ring(snapshot);
    const SlotLosses now = slotLossesWithout(alsoDown, snapshot, ring);
    const SlotLosses then = slotLossesWithout(alsoDown + QStringList{member}, snapshot, ring);
    QStringList sentences;
    if (then.unreadable > now.unreadable)
        sentences << u"Reads fail for %1."_s.arg(shareOfKeys(then.unreadable));
    if (then.unwritable > now.unwritable)
        sentences << u"Writes fail for %1."_s.arg(shareOfKeys(then.unwritable));
    if (then.strictKeysUnwritable > now.strictKeysUnwritable ||
        then.strictKeysUnreadable > now.strictKeysUnreadable)
        sentences << u"Requests fail for %1."_s.arg(shareOfStrictKeys(then.strictKeysUnwritable));
    if (then.unlistable > now.unlistable && !snapshot.indexed.isEmpty())
        sentences << u"Ranges fail, because they cannot see %1."_s.arg(shareOfKeys(then.unlistable));
    if (sentences.isEmpty())
        return {};
    return u"Without %1 the cluster loses a quorum. %2"_s.arg(member, sentences.join(u' '));
}

} // namespace ringmaster
