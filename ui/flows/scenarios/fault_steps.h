// SPDX-License-Identifier: GPL-3.0-or-later
// Writes a change of what is broken as a step of a .ring script. Pure.
#pragma once

#include "ui/session/faults/fault_board.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace ringmaster {

struct ScriptStep {
    QString sentence;
    QStringList statements;

    QString text() const; // begins with an empty line
};

// The step has no statements if nothing has changed. The faults name their nodes, or roles such as "{A}".
ScriptStep faultStep(const QList<Fault>& before, const QList<Fault>& after);
// Returns a node or a role as a statement names it.
QString nodeInStatement(const QString& name);

} // namespace ringmaster
