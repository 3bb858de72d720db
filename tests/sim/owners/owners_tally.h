// SPDX-License-Identifier: GPL-3.0-or-later
// How much of their work the clients that own their keys could judge.
#pragma once

#include <QtGlobal>

namespace ringmaster::sim {

struct OwnersTally {
    quint64 writes = 0;  // acknowledged
    quint64 judged = 0;  // keys that were compared with their model
    quint64 inDoubt = 0; // keys with a write that may or may not have happened, or that met the end of a TTL
    quint64 excused = 0; // keys with a write to which a named exception applies

    void add(const OwnersTally& other)
    {
        writes += other.writes;
        judged += other.judged;
        inDoubt += other.inDoubt;
        excused += other.excused;
    }
};

} // namespace ringmaster::sim
