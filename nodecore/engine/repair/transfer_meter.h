// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the progress of the copying between this node and each peer. A plain value; time is passed in.
//
// A transfer begins with the first object copied in either direction, and ends when nothing has been copied
// or compared for a while. The remaining keys are estimated from the slots still to compare, with as many
// keys per slot as so far.
#pragma once

#include "nodecore/base/types.h"

#include <array>
#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

struct TransferView {
    struct Moved {
        quint64 keys = 0;
        quint64 bytes = 0; // keys and encoded sets
    };
    NodeId peer;
    Moved taken; // received from the peer since the transfer began
    Moved given; // sent to the peer
    quint64 keysLeft = 0;
    double keysPerSecond = 0; // average of the last seconds
    double bytesPerSecond = 0;
    std::optional<Duration> timeLeft; // nullopt: the rate is not known
};

class TransferMeter {
public:
    // A transfer ends after this time without progress.
    static constexpr Duration idleTimeout = std::chrono::seconds(3);
    // Fewer keys than this are not shown as a transfer: clients may have written them just now.
    static constexpr quint64 minKeys = 100;

    void taken(NodeId peer, TransferView::Moved moved, MonoTime now) { count(peer, moved, true, now); }
    void given(NodeId peer, TransferView::Moved moved, MonoTime now) { count(peer, moved, false, now); }
    // done: slots compared since the last call. left: slots still to compare.
    void compared(NodeId peer, quint64 done, quint64 left, MonoTime now);

    // The transfers in progress, by peer.
    std::vector<TransferView> view(MonoTime now) const;

private:
    static constexpr int rateSeconds = 5;
    struct Second {
        qint64 number = -1; // of the clock
        TransferView::Moved moved;
    };
    struct Transfer {
        TransferView::Moved taken;
        TransferView::Moved given;
        MonoTime began{};
        MonoTime last{}; // last progress
        quint64 slotsDone = 0;
        quint64 slotsLeft = 0;
        std::array<Second, rateSeconds> seconds;

        quint64 keys() const { return taken.keys + given.keys; }
    };
    // The peer's transfer in progress, or a new one.
    Transfer& current(NodeId peer, MonoTime now);
    void count(NodeId peer, TransferView::Moved moved, bool isTaken, MonoTime now);
    static TransferView viewOf(NodeId peer, const Transfer& transfer, MonoTime now);

    std::map<NodeId, Transfer> m_transfers;
};

} // namespace ringmaster
