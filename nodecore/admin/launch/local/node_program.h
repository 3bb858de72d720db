// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the ringnode that runs the nodes on this machine.
#pragma once

#include <QString>

namespace ringmaster {

// given: the user's choice; empty: next to this program, or in PATH.
QString findNodeProgram(const QString& given = {});

} // namespace ringmaster
