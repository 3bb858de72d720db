// SPDX-License-Identifier: GPL-3.0-or-later
// Chooses tokens for a new node, and resolves conflicts with other nodes that claim the same tokens.
#pragma once

#include "nodecore/engine/membership/changes/replacement.h"

namespace ringmaster {

class Joining {
public:
    // All references must outlive this object.
    Joining(const MembershipConfig& config, MemberRecords& records, const ClusterPicture& picture,
            Replacement& replacement, Random& random, Log& log)
        : m_tokenCount(config.tokens)
        , m_tokenSlots(config.tokenSlots)
        , m_records(records)
        , m_picture(picture)
        , m_replacement(replacement)
        , m_random(random)
        , m_log(log)
    {}

    // Starts to join: the node becomes NEW, and takes these tokens, or chooses some if the list is empty.
    void begin(std::vector<Slot> tokens);

    // Call the following functions periodically, and whenever the cluster picture has changed.

    // Takes tokens if this node is NEW and it is its turn.
    void takeTokens();
    // Gives up tokens that belong to another member.
    void settleClaims();
    void joinAgainIfTokensAreTaken();

private:
    bool isNextToJoin() const;
    // Sets record.replaces if the tokens are those of a replaced member.
    std::vector<Slot> chooseTokens(Member& record) const;
    std::vector<Slot> slotsClaimedByOthers() const;

    int m_tokenCount;
    std::vector<Slot> m_tokenSlots; // placed by hand
    MemberRecords& m_records;
    const ClusterPicture& m_picture;
    Replacement& m_replacement;
    Random& m_random;
    Log& m_log;
};

} // namespace ringmaster
