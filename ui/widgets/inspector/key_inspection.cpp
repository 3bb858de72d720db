// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/inspector/key_inspection.h"

#include "nodecore/base/utf8.h"
#include "nodecore/client/merging_value.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/widgets/updates/update_words.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostInCard = 4000;

QString keyText(const char* text)
{
    return QCoreApplication::translate("KeyInspection", text);
}

using Dots = QSet<QString>;

Dots dotsOf(const QList<ClientSibling>& siblings)
{
    Dots dots;
    for (const ClientSibling& sibling : siblings)
        dots.insert(versionIdOf(sibling));
    return dots;
}

// Returns the dots that a read of all replicas would return. Without a read, these are all dots on any
// replica.
Dots truth(const ClientPlacement& placement, const std::optional<ClientValue>& value)
{
    if (value)
        return dotsOf(value->siblings);
    Dots all;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        if (replica.siblings)
            all.unite(dotsOf(*replica.siblings));
    }
    return all;
}

Standing standingOf(const ClientPlacement::Replica& replica, const Dots& wanted)
{
    if (!replica.siblings)
        return replica.reachable && replica.error.isEmpty() ? Standing::Unasked : Standing::Unreachable;
    if (replica.siblings->isEmpty())
        return wanted.isEmpty() ? Standing::Unwritten : Standing::Empty;
    // For readers a key with only tombstones is absent: the read returns nothing, and the replica is up to
    // date.
    return wanted.isEmpty() || dotsOf(*replica.siblings) == wanted ? Standing::Current : Standing::Stale;
}

quint64 strictVersionOf(const QList<ClientSibling>& siblings)
{
    quint64 version = 0;
    for (const ClientSibling& sibling : siblings)
        version = std::max(version, sibling.dot.section(u':', 1).toULongLong());
    return version;
}

// The versions of a strict key are in one order, which includes those of deletes.
Standing standingOfStrictCopy(const QList<ClientSibling>& held, quint64 latest, bool isUndecided)
{
    if (strictVersionOf(held) < latest)
        return Standing::Stale;
    return isUndecided ? Standing::Undecided : Standing::Current;
}

PlacementRow rowFor(const ClusterFacts& facts, const QString& node)
{
    PlacementRow row;
    row.node = node;
    row.hue = facts.hues.hueOf(node);
    const MemberSnapshot* member = facts.member(node);
    row.down = member != nullptr && !member->reachable;
    return row;
}

// A node reports its hints by owner, not by key.
QString hintOwner(const ClusterFacts& facts, const ClientPlacement& placement, const QString& fallback)
{
    const MemberSnapshot* keeper = facts.member(fallback);
    QStringList owed;
    QStringList silent;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        if (replica.role != ReplicaRole::Primary)
            continue;
        if (keeper != nullptr && keeper->hints.value(replica.node) > 0)
            owed.append(replica.node);
        if (!replica.siblings)
            silent.append(replica.node);
    }
    const QStringList& owners = owed.isEmpty() ? silent : owed;
    return owners.size() == 1 ? owners.first() : QString();
}

QList<PlacementRow> answeredRows(const Key& key, const ClusterFacts& facts, const ClientPlacement& placement,
                                 const std::optional<ClientValue>& value)
{
    const Dots wanted = truth(placement, value);
    const quint64 latest = strictVersionOf(heldSiblings(placement) + value.value_or(ClientValue()).siblings);
    QList<PlacementRow> rows;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        // A fallback without data has nothing to do with the key.
        const bool primary = replica.role == ReplicaRole::Primary;
        if (!primary && (!replica.siblings || replica.siblings->isEmpty()))
            continue;
        PlacementRow row = rowFor(facts, replica.node);
        row.role = replica.role.text();
        row.standing = standingOf(replica, wanted);
        if (isStrict(facts, key) && replica.siblings && !replica.siblings->isEmpty())
            row.standing = standingOfStrictCopy(*replica.siblings, latest, isUndecided(facts, key));
        if (!primary) {
            row.standing = Standing::Hinted;
            row.hintFor = hintOwner(facts, placement, replica.node);
        }
        if (row.down)
            row.standing = Standing::Down;
        row.down = row.down || row.standing == Standing::Unreachable;
        row.note = replica.error;
        for (const ClientSibling& sibling : replica.siblings.value_or(QList<ClientSibling>()))
            row.versions.append(dotWords(facts, sibling.dot));
        rows.append(row);
    }
    return rows;
}

VersionCard cardOf(const ClientSibling& sibling, const ClusterFacts& facts)
{
    VersionCard card;
    card.name = dotWords(facts, sibling.dot);
    card.writer = facts.actors.nameOf(sibling.dot.section(u':', 0, 0)).node;
    card.bytes = sibling.value.size();
    card.bytesOfValue = sibling.value;
    card.writtenMs = sibling.writtenMs;
    card.deleted = sibling.deleted;
    card.expiresMs = sibling.expiresMs;
    card.contentType = UpdateWords::contentType(sibling.contentType);
    card.utf8 = isUtf8(sibling.value);
    const bool cut = sibling.value.size() > mostInCard;
    if (card.utf8)
        card.value = visibleLines(textFromUtf8(sibling.value).left(mostInCard));
    else
        card.value = visibleBytes(sibling.value.left(mostInCard));
    if (cut)
        card.value += QChar(0x2026);
    card.clock = clockWords(facts, sibling.clock);
    return card;
}

} // namespace

KeyInspection inspectKey(const Key& key, const ClusterFacts& facts,
                         const std::optional<ClientPlacement>& placement,
                         const std::optional<ClientValue>& value, const QList<LetteredVersion>& ofSides)
{
    KeyInspection inspection;
    inspection.key = visibleBytes(key.bytes());
    inspection.position = positionIn(facts, key);
    inspection.slot = slotOf(inspection.position);
    inspection.isStrict = isStrict(facts, key);
    inspection.kind = value ? commonCrdtType(value->siblings) : std::nullopt;
    inspection.strictSides = strictSidesWords(facts, key);
    inspection.rows = placement ? answeredRows(key, facts, *placement, value)
                                : expectedRows(facts, primariesOf(facts, key));
    if (placement && value && !ofSides.isEmpty()) {
        inspection.differs = true;
        inspection.siblingsAfterHeal = inspection.kind ? 1 : value->siblings.size();
        const QMap<QString, QString> letters = lettersByNode(*placement, ofSides);
        for (PlacementRow& row : inspection.rows)
            row.letters = letters.value(row.node);
        inspection.versions.emplace();
        for (const LetteredVersion& version : ofSides)
            inspection.versions->emplace_back(cardOf(version.sibling, facts)).letter = version.letter;
    } else if (value) {
        QList<VersionCard> cards;
        for (const ClientSibling& sibling : value->siblings)
            cards.append(cardOf(sibling, facts));
        if (inspection.kind && cards.size() == 1)
            cards.first().contentType.clear(); // the pane's head names the kind
        inspection.versions = cards;
    }
    return inspection;
}

QList<PlacementRow> withClocks(QList<PlacementRow> rows, const QMap<QString, QList<ShownClock>>& byNode)
{
    for (PlacementRow& row : rows)
        row.clocks = row.versions.isEmpty() ? QList<ShownClock>() : byNode.value(row.node);
    return rows;
}

void addOldCopies(KeyInspection& inspection, const QList<ClientSibling>& copies, const ClusterFacts& facts)
{
    for (const ClientSibling& copy : copies) {
        VersionCard card = cardOf(copy, facts);
        for (const PlacementRow& row : std::as_const(inspection.rows)) {
            if (row.versions.contains(card.name))
                card.oldCopyOn.append(row.node);
        }
        if (!card.oldCopyOn.isEmpty())
            inspection.oldCopies.append(card);
    }
}

QList<PlacementRow> expectedRows(const ClusterFacts& facts, const QList<int>& walk)
{
    QList<PlacementRow> rows;
    for (const int member : walk) {
        PlacementRow row = rowFor(facts, facts.snapshot.members.at(member).name);
        row.role = rows.size() < facts.ring.hashRing().replicas() ? u"primary"_s : u"fallback"_s;
        row.standing = row.down ? Standing::Down : Standing::Unasked;
        rows.append(row);
    }
    return rows;
}

QString standingWords(const PlacementRow& row)
{
    const QString hint = row.hintFor.isEmpty() ? keyText("hint") : keyText("hint for %1").arg(row.hintFor);
    if (!row.letters.isEmpty() && !row.down) {
        const QString version = keyText("version %1").arg(row.letters);
        return row.standing == Standing::Hinted ? hint + u" · "_s + version : version;
    }
    switch (row.standing) {
    case Standing::Hinted:
        return hint;
    case Standing::Down:
        return keyText("down");
    case Standing::Unasked:
        return {};
    case Standing::Current:
        return keyText("current");
    case Standing::Stale:
        return keyText("stale");
    case Standing::Undecided:
        return keyText("may be old");
    case Standing::Empty:
        return keyText("holds nothing");
    case Standing::Unwritten:
        return keyText("nothing written");
    case Standing::Unreachable:
        break;
    }
    return row.note.isEmpty() ? keyText("unreachable") : row.note;
}

} // namespace ringmaster
