// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/inspection/replica_views.h"

namespace ringmaster {

bool hasSuperseded(const ClientCopy& copy, const QString& dot)
{
    const auto isThis = [&](const ClientSibling& sibling) { return sibling.dot == dot; };
    ClientVersion reader;
    reader.seen = copy.clock;
    ClientVersion version;
    version.dot = dot;
    return hadSeen(reader, version) && std::none_of(copy.siblings.begin(), copy.siblings.end(), isThis);
}

} // namespace ringmaster
