// SPDX-License-Identifier: GPL-3.0-or-later
// Asks the other members for what they hold of a damaged record, on behalf of the RecordHealer.
#pragma once

#include "nodecore/engine/node/member_directory.h"
#include "nodecore/engine/repair/record_healer.h"
#include "nodecore/engine/request/coordinator.h"

#include <functional>

namespace ringmaster {

// The references must outlive this object.
struct CopyCollector {
    using Answer = std::function<void(RecordHealer::Answers)>;

    Coordinator& coordinator;
    const MemberDirectory& peers;
    HintStore& hints;
    Partitioner partitioner;

    void askOthers(const Key& key, RecordHealer::Whom whom, Answer answer);
    // known: what is known already; the replicas' copies are added.
    void askReplicas(const Key& key, RecordHealer::Answers known, Answer answer);
};

} // namespace ringmaster
