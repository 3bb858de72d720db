// SPDX-License-Identifier: GPL-3.0-or-later
// Writes what the journal has kept as a .ring script.
//
// Nodes become the roles of the most used key, so the story has the same replicas on any cluster. The
// sentences say only what was done. What came of it, the slides take from the run.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/journal.h"

#include <QList>
#include <QString>

namespace ringmaster {

// Returns an empty text if nothing has happened that a script can repeat.
QString storyOfJournal(const QList<Journal::Entry>& entries, const ClusterFacts& facts, const QString& title);

} // namespace ringmaster
