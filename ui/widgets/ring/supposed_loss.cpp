// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/supposed_loss.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

QString lossText(const char* text)
{
    return QCoreApplication::translate("SupposedLoss", text);
}

} // namespace

QString shareLeft(int slotsLost)
{
    const double percent = 100.0 * (slotCount - slotsLost) / slotCount;
    if (slotsLost > 0 && percent > 99)
        return lossText("almost all");
    return lossText("%1 %").arg(QString::number(percent, 'f', percent > 0 && percent < 1 ? 1 : 0));
}

LossForecast lossForecast(const QStringList& lost, const ClusterFacts& facts)
{
    QList<int> members;
    for (qsizetype i = 0; i < facts.snapshot.members.size(); ++i) {
        if (lost.contains(facts.snapshot.members.at(i).name))
            members.append(static_cast<int>(i));
    }
    return forecastWithout(members, facts.snapshot, facts.ring);
}

RingPicture pictureWithout(const QStringList& lost, ClusterFacts facts)
{
    for (MemberSnapshot& member : facts.snapshot.members) {
        if (!lost.contains(member.name))
            continue;
        member.reachable = false;
        member.isAwaited = false;
    }
    facts.availability = availabilityOf(facts.snapshot, facts.ring);
    return ringPicture(facts);
}

} // namespace ringmaster
