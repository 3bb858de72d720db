// SPDX-License-Identifier: GPL-3.0-or-later
// The source's side of a Pull.
#pragma once

#include "nodecore/engine/strict/acceptor.h"

#include <optional>

namespace ringmaster::strict {

// Returns one bounded page of the proposals for the keys of which `asker` is a primary. Leaves out the slots
// that the asker holds with the same hash. Returns nothing in another view, or if the store cannot be read.
std::optional<wire::PullReply> answerPull(const Ports& ports, const Voter& voter, NodeId asker,
                                          const wire::PullRequest& request);
// Its rehearsal; see Preloader.
void rehearsePull(StoreReader& reader, const Voter& voter, NodeId asker, const wire::PullRequest& request);

} // namespace ringmaster::strict
