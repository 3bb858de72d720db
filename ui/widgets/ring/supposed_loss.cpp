// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/supposed_loss.h"

#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

QString lossText(const char* text)
{
    return QCoreApplication::translate("SupposedLoss", text);
}

QString strictWords(const LossOutcome& now)
{
    const QString readable = shareLeft(now.losses.strictlyUnreadable);
    const QString writable = shareLeft(now.losses.strictlyUnwritable);
    const QString words =
        readable == writable
            ? lossText("By primaries alone: %1 of the keys.").arg(readable)
            : lossText("By primaries alone: %1 readable, %2 writable.").arg(readable, writable);
    const int copies = now.fewestCopies();
    return words + QLatin1Char(' ') +
           (copies == 0 ? lossText("Some keys have no copy left.")
                        : lossText("Copies left of each key: at least %1.").arg(copies));
}

QString strictKeysWords(const LossForecast& forecast)
{
    if (!forecast.availability.strictSlots)
        return {};
    const SlotLosses& losses = forecast.outcomes.front().losses;
    return lossText("Strict keys: %1 readable, %2 writable.")
        .arg(shareLeft(losses.strictKeysUnreadable), shareLeft(losses.strictKeysUnwritable));
}

// Returns the other settings under which more or fewer requests would succeed.
QString settingsWords(const std::vector<LossOutcome>& outcomes)
{
    QStringList changes;
    for (size_t i = 1; i < outcomes.size(); ++i) {
        const SlotLosses& then = outcomes[i].losses;
        if (then.unreadable == outcomes[0].losses.unreadable &&
            then.unwritable == outcomes[0].losses.unwritable)
            continue;
        changes.append(lossText("With %1: %2 readable, %3 writable.")
                           .arg(describe(outcomes[i].replication), shareLeft(then.unreadable),
                                shareLeft(then.unwritable)));
    }
    return changes.join(QLatin1Char(' '));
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

ClusterFacts factsWithout(const QStringList& lost, ClusterFacts facts)
{
    for (MemberSnapshot& member : facts.snapshot.members) {
        if (!lost.contains(member.name))
            continue;
        member.reachable = false;
        member.isAwaited = false;
    }
    facts.availability = availabilityOf(facts.snapshot, facts.ring);
    return facts;
}

RingPicture pictureWithout(const QStringList& lost, const ClusterFacts& facts)
{
    const ClusterFacts then = factsWithout(lost, facts);
    RingPicture picture = ringPicture(then);
    // One text, so that the answer never stands there without its condition.
    picture.headline =
        lossText("Without %1:\n%2").arg(listed(lost, lossText("and")), then.availability.headline);
    picture.lines.clear();
    return picture;
}

QStringList lossDetails(const QStringList& lost, const ClusterFacts& facts)
{
    const LossForecast forecast = lossForecast(lost, facts);
    QStringList lines{strictWords(forecast.outcomes.front()), strictKeysWords(forecast),
                      forecast.next.sentence, settingsWords(forecast.outcomes)};
    lines.removeAll(QString());
    return lines;
}

} // namespace ringmaster
