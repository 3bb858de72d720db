// SPDX-License-Identifier: GPL-3.0-or-later
// Combines what the sides of a cluster say about one key. A cluster that is not split has one side. Pure.
#pragma once

#include "nodecore/client/node_client.h"

#include <QMap>

namespace ringmaster {

struct SideAnswers {
    std::optional<ClientPlacement> placement; // includes the side's fallbacks that keep a hint for the key
    std::optional<ClientValue> value;
    bool isDecided = false; // the value is that of a strict key's majority, so no other side can change it
};

// Returns the siblings of all replicas that have answered.
QList<ClientSibling> heldSiblings(const ClientPlacement& placement);
// Returns true if a read may return something else than this value. A replica that is only behind does not
// count.
bool holdsNews(const ClientPlacement& placement, const ClientValue& value);

// Takes each replica from the side that reaches it. Returns nothing if no side has a placement.
std::optional<ClientPlacement> combinedPlacement(const QList<SideAnswers>& sides);
// Returns the siblings that no other side has replaced. The value of several sides has no context,
// unless one of them has decided it.
std::optional<ClientValue> combinedValue(const QList<SideAnswers>& sides);
// Returns the values that a side still holds, although combinedValue() does not have them.
QList<ClientSibling> replacedCopies(const QList<SideAnswers>& sides);

struct LetteredVersion {
    QString letter;
    ClientSibling sibling;
};
// Returns the versions of all sides: those that outlast a heal first, and with the letters that they will
// have as siblings of a conflict. Returns none if the sides that have a replica or a hint agree.
QList<LetteredVersion> differingVersions(const QList<SideAnswers>& sides);
// Returns "A" or "A+B" for each node that holds some of these versions.
QMap<QString, QString> lettersByNode(const ClientPlacement& placement,
                                     const QList<LetteredVersion>& versions);

} // namespace ringmaster
