// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/ring/ring_words.h"

#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {

namespace {

constexpr qsizetype mostNames = 4;

QString ringText(const char* text)
{
    return QCoreApplication::translate("RingWords", text);
}

struct UpAndDown {
    QStringList up;
    QStringList down;
    QStringList full; // up, but without accepting writes
};

UpAndDown sorted(const ClusterSnapshot& snapshot)
{
    UpAndDown names;
    for (const MemberSnapshot& member : snapshot.members) {
        if (hasLeftRing(member))
            continue;
        if (member.isAwaited)
            continue; // the state is unknown
        (member.reachable ? names.up : names.down).append(member.name);
        if (member.reachable && !member.takesWrites)
            names.full.append(member.name);
    }
    return names;
}

// Returns the names, or their number where there are many.
QString whoWords(const QStringList& names, const QString& word)
{
    return names.size() > mostNames ? ringText("%1 nodes").arg(names.size()) : listed(names, word);
}

QString downWords(const UpAndDown& names, bool answered)
{
    const bool isOne = names.down.size() == 1;
    const QString down = whoWords(names.down, ringText("and"));
    if (!answered)
        return (isOne ? ringText("%1 is down") : ringText("%1 are down")).arg(down);
    const QString others =
        names.up.size() > mostNames ? ringText("the others") : listed(names.up, ringText("and"));
    if (names.up.size() == 1)
        return (isOne ? ringText("%1 is down; %2 answers for it")
                      : ringText("%1 are down; %2 answers for them"))
            .arg(down, others);
    return (isOne ? ringText("%1 is down; %2 answer for it") : ringText("%1 are down; %2 answer for them"))
        .arg(down, others);
}

// "That" is the line above, which says that the nodes are up or that others answer.
QString criticalWords(const QStringList& critical, const UpAndDown& names)
{
    const QString who =
        critical.size() > mostNames ? ringText("any further node") : listed(critical, ringText("or"));
    if (!names.full.isEmpty())
        return ringText("Losing %1 as well would make requests fail").arg(who);
    return (names.down.isEmpty() ? ringText("Losing %1 would end that")
                                 : ringText("Losing %1 as well would end that"))
        .arg(who);
}

} // namespace

QList<RingLine> availabilityLines(const Availability& availability, const ClusterSnapshot& snapshot)
{
    QList<RingLine> lines;
    const UpAndDown names = sorted(snapshot);
    const bool whole = availability.isWhole();
    if (!snapshot.connected)
        lines.append({snapshot.problem, Health::Bad});
    else if (names.down.isEmpty())
        lines.append({names.up.size() == 1 ? ringText("The only node is up")
                                           : ringText("All %1 nodes are up").arg(names.up.size()),
                      Health::Unknown});
    else
        lines.append({downWords(names, whole), whole ? Health::Warning : Health::Bad});
    if (!names.full.isEmpty())
        lines.append({(names.full.size() == 1 ? ringText("%1 takes no writes: its disk is full")
                                              : ringText("%1 take no writes: their disks are full"))
                          .arg(whoWords(names.full, ringText("and"))),
                      whole ? Health::Warning : Health::Bad});
    if (whole && !availability.critical.isEmpty())
        lines.append({criticalWords(availability.critical, names), Health::Unknown});
    return lines;
}

Health healthOf(const Availability& availability)
{
    switch (availability.level) {
    case Availability::Level::Full:
        return Health::Good;
    case Availability::Level::Fragile:
        return Health::Warning;
    case Availability::Level::Degraded:
    case Availability::Level::None:
        return Health::Bad;
    case Availability::Level::Unknown:
        break;
    }
    return Health::Unknown;
}

QString shownSlotsWords(const RingViewport& view)
{
    const SlotRange shown = view.slots();
    return QCoreApplication::translate("RingWords", "slots %1 to %2")
        .arg(grouped(shown.first.value), grouped(shown.last.value));
}

} // namespace ringmaster
