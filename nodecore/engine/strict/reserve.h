// SPDX-License-Identifier: GPL-3.0-or-later
// Rations the room that a full store keeps for deletes.
//
// A proposal that was accepted before the disks filled must still be finished: otherwise its key could be
// neither read nor copied. Writing a value that this node holds already needs room only for a moment. Other
// values stay, so only a few of them are admitted until the store has room again.
#pragma once

#include <QtGlobal>

namespace ringmaster::strict {

class Reserve {
public:
    static constexpr qsizetype mostBytesInFlight = qsizetype{256} * 1024; // or one larger value
    static constexpr qsizetype mostBytesLent = qsizetype{512} * 1024;

    // Both return false if the write must not use the reserve now. Otherwise, call release() when it ends.
    [[nodiscard]] bool admitHeld(qsizetype bytes)
    {
        if (m_inFlight > 0 && m_inFlight + bytes > mostBytesInFlight)
            return false;
        m_inFlight += bytes;
        return true;
    }
    [[nodiscard]] bool admitNew(qsizetype bytes)
    {
        if (m_lent + bytes > mostBytesLent || !admitHeld(bytes))
            return false;
        m_lent += bytes;
        return true;
    }
    void release(qsizetype bytes) { m_inFlight -= bytes; }

    void storeHasRoom() { m_lent = 0; }

private:
    qsizetype m_inFlight = 0;
    qsizetype m_lent = 0;
};

} // namespace ringmaster::strict
