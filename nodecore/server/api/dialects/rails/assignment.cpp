// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/rails/assignment.h"

#include "nodecore/engine/request/update_request.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/read_view.h"

#include <algorithm>
#include <optional>

namespace ringmaster::rails {

bool isAssignment(const PutRequest& write)
{
    return !write.replaces.empty() && crdt::typeOfContent(write.contentType);
}

PutRequest completeAssignment(PutRequest write, const SiblingSet& present)
{
    const std::optional<crdt::Type> type = crdt::soleTypeOf(present);
    if (!type)
        return write;
    const ReadView view = readView(present);
    if (type == crdt::typeOfContent(write.contentType) && write.content == view.siblings.front().value) {
        write.replaces.clear();
        write.precondition = Precondition::Present;
        setUpdate(write, {.type = *type, .scope = crdt::Update::Scope::ItemsAndTtl});
        return write;
    }
    // A clock has no seal, so it counts only as far as the read confirms it.
    for (const Dot dot : write.replaces)
        write.context.raise(dot.actor, std::min(dot.counter, view.context.counterOf(dot.actor)));
    write.context = crdt::withMark(write.context, crdt::Mark::Seen);
    return write;
}

} // namespace ringmaster::rails
