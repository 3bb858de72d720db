// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the keys with siblings on all members.
#pragma once

#include "app/ringctl/parts/member_calls.h"

#include <QMap>

namespace ringmaster::ctl {

struct FoundConflict {
    int siblings = 0; // the largest number on any node
    QStringList nodes;
};

struct Conflicts {
    QMap<QByteArray, FoundConflict> byKey;
    QMap<QString, QString> silent; // nodes without an answer, and the reason
};

Conflicts conflictsOfAll(const Members& members);

} // namespace ringmaster::ctl
