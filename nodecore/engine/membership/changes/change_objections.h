// SPDX-License-Identifier: GPL-3.0-or-later
// Reasons to refuse a change of the ring unless an operator accepts its consequences (Force).
#pragma once

#include "nodecore/engine/membership/changes/absences.h"
#include "nodecore/engine/membership/rules/force.h"
#include "nodecore/engine/membership/rules/plan.h"

namespace ringmaster {

class ChangeObjections {
public:
    // All references must outlive this object.
    ChangeObjections(const ClusterPicture& picture, const Absences& absences, Random& random)
        : m_picture(picture)
        , m_absences(absences)
        , m_random(random)
    {}

    // Plans the change on this table. Fails like planChange().
    [[nodiscard]] Result<ChangeRisk> riskOf(const ChangeWish& wish, const MemberTable& table) const;
    // Returns Conflict if the new ring would lack data, quorums or replicas (ChangeRisk::consequence). act:
    // see refusalOf().
    [[nodiscard]] Result<void> refuseForItsConsequence(const ChangeWish& wish, const QString& act) const;
    // Returns Conflict unless a majority of the ring's members reports that the member is unreachable. The
    // caller should then ask all members, so that a later attempt can succeed.
    [[nodiscard]] Result<void> refuseWithoutVotes(const Member& gone) const;
    // Returns Conflict if the member holds the only copy of some slots.
    [[nodiscard]] Result<void> refuseLastCopies(const Member& gone) const;

private:
    const ClusterPicture& m_picture;
    const Absences& m_absences;
    Random& m_random;
};

} // namespace ringmaster
