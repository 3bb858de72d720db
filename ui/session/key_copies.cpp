// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_copies.h"

#include "nodecore/client/merging_value.h"

#include <QSet>

#include <algorithm>

namespace ringmaster {
namespace {

// Returns no dots for a deleted key, because a read of a deleted key returns no tombstones.
QSet<QString> readableDots(const QList<ClientSibling>& siblings)
{
    QSet<QString> dots;
    bool hasValue = false;
    for (const ClientSibling& sibling : siblings) {
        dots.insert(versionIdOf(sibling));
        hasValue |= !sibling.deleted;
    }
    return hasValue ? dots : QSet<QString>();
}

bool hasVersion(const QList<ClientSibling>& siblings, const ClientSibling& version)
{
    return std::ranges::find(siblings, versionIdOf(version), versionIdOf) != siblings.end();
}

bool hasReplaced(const ClientValue& value, const ClientSibling& version)
{
    const auto isCovered = [&](const QPair<QString, quint64>& write) {
        const auto covers = [&](const auto& entry) {
            return entry.first == write.first && entry.second >= write.second;
        };
        return std::ranges::any_of(
            value.siblings, [&](const ClientSibling& one) { return std::ranges::any_of(one.clock, covers); });
    };
    return !hasVersion(value.siblings, version) &&
           isCovered({version.dot.section(u':', 0, 0), version.dot.section(u':', 1).toULongLong()}) &&
           (!version.crdtType() || std::ranges::all_of(version.clock, isCovered));
}

bool hasCopy(const SideAnswers& side)
{
    return side.placement && side.value &&
           std::ranges::any_of(side.placement->replicas,
                               [](const auto& replica) { return replica.siblings.has_value(); });
}

// A read does not return the tombstones of a deleted key, but the placement does.
QList<ClientSibling> versionsOn(const SideAnswers& side)
{
    if (!side.value->siblings.isEmpty())
        return side.value->siblings;
    QList<ClientSibling> tombstones = heldSiblings(*side.placement);
    tombstones.removeIf([](const ClientSibling& sibling) { return !sibling.deleted; });
    return tombstones;
}

// A to Z, then A2 and so on.
QString letterAt(qsizetype index)
{
    const QString letter(QLatin1Char(static_cast<char>('A' + index % 26)));
    return index < 26 ? letter : letter + QString::number(index / 26 + 1);
}

} // namespace

QList<ClientSibling> heldSiblings(const ClientPlacement& placement)
{
    QList<ClientSibling> held;
    for (const ClientPlacement::Replica& replica : placement.replicas)
        held += replica.siblings.value_or(QList<ClientSibling>());
    return held;
}

bool holdsNews(const ClientPlacement& placement, const ClientValue& value)
{
    QList<ClientSibling> held = heldSiblings(placement);
    held.removeIf([&](const ClientSibling& sibling) { return hasReplaced(value, sibling); });
    return readableDots(held) != readableDots(value.siblings);
}

std::optional<ClientPlacement> combinedPlacement(const QList<SideAnswers>& sides)
{
    std::optional<ClientPlacement> all;
    for (const SideAnswers& side : sides) {
        if (!side.placement)
            continue;
        if (!all) {
            all = side.placement;
            continue;
        }
        for (const ClientPlacement::Replica& replica : side.placement->replicas) {
            const auto same = std::ranges::find(all->replicas, replica.node, &ClientPlacement::Replica::node);
            if (same == all->replicas.end())
                all->replicas.append(replica);
            else if (!same->siblings && replica.reachable)
                *same = replica;
        }
    }
    return all;
}

std::optional<ClientValue> combinedValue(const QList<SideAnswers>& sides)
{
    if (sides.size() == 1)
        return sides.first().value;
    for (const SideAnswers& side : sides) {
        if (side.isDecided && side.value)
            return side.value;
    }
    const auto isReplaced = [&](const ClientSibling& sibling) {
        return std::ranges::any_of(
            sides, [&](const SideAnswers& side) { return side.value && hasReplaced(*side.value, sibling); });
    };
    std::optional<ClientValue> all;
    for (const SideAnswers& side : sides) {
        if (!side.value)
            continue;
        if (!all)
            all = ClientValue();
        for (const ClientSibling& sibling : side.value->siblings) {
            if (!hasVersion(all->siblings, sibling) && !isReplaced(sibling))
                all->siblings.append(sibling);
        }
        all->siblingCount = static_cast<int>(all->siblings.size());
    }
    return all;
}

QList<ClientSibling> replacedCopies(const QList<SideAnswers>& sides)
{
    const QList<ClientSibling> current = combinedValue(sides).value_or(ClientValue()).siblings;
    QList<ClientSibling> replaced;
    for (const SideAnswers& side : sides) {
        for (const ClientSibling& sibling : side.value.value_or(ClientValue()).siblings) {
            if (!hasVersion(current, sibling) && !hasVersion(replaced, sibling))
                replaced.append(sibling);
        }
    }
    return replaced;
}

QList<LetteredVersion> differingVersions(const QList<SideAnswers>& sides)
{
    QList<LetteredVersion> versions;
    QSet<QString> lettered;
    std::optional<QSet<QString>> previous;
    bool differs = false;
    for (const SideAnswers& side : sides) {
        if (!hasCopy(side))
            continue;
        const QSet<QString> dots = readableDots(side.value->siblings);
        differs |= previous && *previous != dots;
        previous = dots;
        for (const ClientSibling& sibling : versionsOn(side)) {
            if (!lettered.contains(versionIdOf(sibling)))
                versions.append({{}, sibling});
            lettered.insert(versionIdOf(sibling));
        }
    }
    const QList<ClientSibling> surviving = combinedValue(sides).value_or(ClientValue()).siblings;
    std::ranges::stable_sort(versions, {}, [&](const LetteredVersion& version) {
        return std::pair(!hasVersion(surviving, version.sibling), version.sibling.writtenMs);
    });
    for (qsizetype index = 0; index < versions.size(); ++index)
        versions[index].letter = letterAt(index);
    return differs ? versions : QList<LetteredVersion>();
}

QMap<QString, QString> lettersByNode(const ClientPlacement& placement, const QList<LetteredVersion>& versions)
{
    QMap<QString, QString> byNode;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        QStringList letters;
        for (const LetteredVersion& version : versions) {
            if (replica.siblings && hasVersion(*replica.siblings, version.sibling))
                letters.append(version.letter);
        }
        if (!letters.isEmpty())
            byNode.insert(replica.node, letters.join(u'+'));
    }
    return byNode;
}

} // namespace ringmaster
