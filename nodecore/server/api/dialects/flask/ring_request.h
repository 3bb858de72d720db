// SPDX-License-Identifier: GPL-3.0-or-later
// What clients of the Flask store ask of the ring, as steps from the ring as it is. Nodes are named by their
// HTTP addresses, tokens by their positions (--token-positions).
#pragma once

#include "nodecore/engine/node/node_view.h"
#include "nodecore/engine/ring/partitioner.h"

namespace ringmaster {

struct RingStep {
    enum class Kind : quint8 { Join, Move, Leave };
    Kind kind = Kind::Join;
    NodeId member;
    QString httpAddress;      // of the member
    std::vector<Slot> tokens; // ascending; none to leave
};

// Whom a request may name, and where their tokens may lie.
struct RingScene {
    Partitioner partitioner = Partitioner::Md5;
    MembersView members;
};

// place: "POSITION/ip:port", percent-encoded.
[[nodiscard]] Result<RingStep> parseAddNode(QByteArrayView place, const RingScene& scene);
// address: "ip:port", percent-encoded.
[[nodiscard]] Result<RingStep> parseRemoveNode(QByteArrayView address, const RingScene& scene);
// json: {"nodes": [{"ip": "ip:port", "key": 3000}, ...]}, the whole ring. A node that is named more than once
// gets as many tokens. First the named nodes join or move, then the others leave; but a node that takes
// another node's position waits for that node's step. Fails if no such order exists. No steps: the ring is so
// already.
[[nodiscard]] Result<std::vector<RingStep>> parseWholeRing(const QByteArray& json, const RingScene& scene);

} // namespace ringmaster
