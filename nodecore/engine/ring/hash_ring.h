// SPDX-License-Identifier: GPL-3.0-or-later
// The hash ring: which node owns each slot, and which nodes hold its replicas.
//
// A token lies at the end of a slot. Its node owns the range (previous token, token], clockwise and around
// the top; a range is a whole number of slots. If two nodes claim the same token, the smaller NodeId gets it,
// so all members decide alike without asking each other. A HashRing is an immutable value that any thread may
// read; each change of the ring creates a new one. A look-up searches only the tokens of one block of 256
// slots. Creating a ring is also cheap, because every node does so after each change of a member record.
#pragma once

#include "nodecore/base/types.h"
#include "nodecore/engine/ring/preference_walk.h"

#include <QByteArray>
#include <QString>

#include <array>
#include <vector>

namespace ringmaster {

struct Token {
    Slot slot;
    NodeId node;
    friend auto operator<=>(const Token&, const Token&) = default;
};

// A member's properties that determine the ring.
struct RingMember {
    NodeId node;
    std::vector<Slot> tokens;
    QString zone; // replicas are placed in distinct zones first; empty: a zone of its own
    double capacity = 1.0;
};

// The slots from `first` to `last` inclusive, clockwise. first > last if the range wraps around.
struct SlotRange {
    Slot first;
    Slot last;
    int slots() const { return static_cast<quint16>(last.value - first.value) + 1; }
    friend bool operator==(SlotRange, SlotRange) = default;
};

class HashRing {
public:
    // Creates a ring without tokens, in which no slot has an owner.
    HashRing();
    // replicas: length of the preference lists, if there are enough nodes.
    HashRing(const std::vector<RingMember>& members, int replicas);

    bool isEmpty() const { return m_tokens.empty(); }
    // Ascending by slot, at most one per slot.
    const std::vector<Token>& tokens() const { return m_tokens; }
    // Nodes with at least one token, ascending.
    const std::vector<NodeId>& nodes() const { return m_nodes; }
    int replicas() const { return m_replicas; }

    // Return the range that contains the slot, and its owner. The ring must not be empty.
    SlotRange rangeOf(Slot slot) const;
    NodeId ownerOf(Slot slot) const;
    // Returns the range that ends in tokens()[index].
    SlotRange rangeOfToken(size_t index) const;
    // Returns the index in tokens() of the token that ends the slot's range. The ring must not be empty.
    size_t tokenIndexOf(Slot slot) const;

    // Returns the primaries of a slot: the first replicas() distinct nodes on a clockwise walk, with nodes of
    // new zones before further nodes of the same zone. Contains fewer if there are fewer nodes, none if the
    // ring is empty. The reference is valid as long as the ring.
    const std::vector<NodeId>& preferenceList(Slot slot) const;
    bool isPrimary(NodeId node, Slot slot) const;
    // Returns all nodes in the order in which a request for the slot asks them: first primaries, then
    // fallbacks. Slow, because it walks around the ring until it has met every node.
    std::vector<NodeId> walk(Slot slot) const;

    // The numbers of slots that the node owns and replicates. Counted once, when the ring is created.
    int primarySlots(NodeId node) const;
    int replicaSlots(NodeId node) const;

    // Equal for equal tokens, zones and replicas, on every machine. The text has 16 hexadecimal digits.
    quint64 digestNumber() const;
    QString digest() const;

private:
    static constexpr int slotBlocks = 256;

    void takeTokens(const std::vector<RingMember>& members);
    void takeNodes(const std::vector<RingMember>& members);
    void indexBlocks();
    void fillPreferenceLists();
    void countSlots();
    int countOf(NodeId node, const std::vector<int>& ofNodes) const;
    std::vector<NodeId> nodesOf(const std::vector<int>& indexes) const;

    int m_replicas = 0;
    std::vector<Token> m_tokens;
    std::vector<NodeId> m_nodes;
    std::vector<QString> m_zones;       // parallel to m_nodes
    ZoneIndex m_zoneIndex;              // parallel to m_nodes
    std::vector<quint16> m_nodeOfToken; // parallel to m_tokens: index into m_nodes
    // For each block of slots, the index of the first token in it or after it. The last entry is the number
    // of tokens.
    std::array<quint32, slotBlocks + 1> m_tokenOfBlock{};
    std::vector<std::vector<NodeId>> m_primaries; // parallel to m_tokens
    std::vector<int> m_primarySlots;              // parallel to m_nodes
    std::vector<int> m_replicaSlots;              // parallel to m_nodes
};

} // namespace ringmaster
