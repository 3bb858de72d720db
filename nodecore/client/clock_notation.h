// SPDX-License-Identifier: GPL-3.0-or-later
// How ringctl and the window write a vector clock: "n1:3 n1':1 n3:4", with the real counters. Pure.
#pragma once

#include "nodecore/client/actor_names.h"
#include "nodecore/client/node_client.h"

#include <QHash>
#include <QList>
#include <QPair>
#include <QString>
#include <QStringList>

namespace ringmaster {

using NamesByActor = QHash<QString, QString>;

// Calls the first of a node's actors n2, and further ones n2' and n2''. So the names hold only among these
// actors, such as those of one key. The actors in `named` keep their names.
NamesByActor briefActorNames(const ActorNames& known, QStringList actors, NamesByActor named = {});

// The order of a clock's entries: n2, n2', n10.
bool isEntryBefore(const QString& name, const QString& other);

QString clockNotation(const NamesByActor& names, QList<QPair<QString, quint64>> clock);

// Writes a counter whose writer had not read the actor's writes after `readUpTo`, such as "1&3".
QString counterWithGap(quint64 readUpTo, quint64 counter);
// The clock of one of these siblings. If it has left an earlier sibling of its actor in place, that entry has
// a gap.
QString siblingNotation(const NamesByActor& names, const ClientSibling& sibling,
                        const QList<ClientSibling>& all);
// Returns the clock that a write sends for this text, which covers the gaps too.
QString withoutGaps(QString notation);

} // namespace ringmaster
