// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/recording/recording.h"

namespace ringmaster::recording {

QStringList nodesOf(const Event& event)
{
    QStringList nodes;
    if (!event.node.isEmpty())
        nodes.append(event.node);
    if (const auto* message = event.as<Message>())
        nodes.append(message->to);
    if (const auto* ring = event.as<Ring>()) {
        for (const Ring::Member& member : ring->members)
            nodes.append(member.node);
    }
    return nodes;
}

std::optional<int> requestOf(const Event& event)
{
    if (const auto* request = event.as<Request>())
        return request->id;
    const auto* answer = event.as<Answer>();
    return answer ? std::optional(answer->id) : std::nullopt;
}

} // namespace ringmaster::recording
