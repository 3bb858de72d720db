// SPDX-License-Identifier: GPL-3.0-or-later
// The short way of KeyService::getLocally(). It answers what get() would, and checks once what does not
// depend on the key.
#pragma once

#include "nodecore/engine/node/services.h"

namespace ringmaster {

struct NodeParts;

std::vector<LocalValue> readOwnCopies(NodeParts& parts, std::span<const Key> keys,
                                      const RequestOptions& options);

} // namespace ringmaster
