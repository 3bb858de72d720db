// SPDX-License-Identifier: GPL-3.0-or-later
// How ringctl and the window write a vector clock: "n1:3 n1':1 n3:4", with the real counters. Pure.
#pragma once

#include "nodecore/client/actor_names.h"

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

} // namespace ringmaster
