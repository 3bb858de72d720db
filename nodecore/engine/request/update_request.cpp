// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/update_request.h"

#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/limits.h"

#include <utility>

namespace ringmaster {

void setUpdate(PutRequest& write, const crdt::Update& update)
{
    write.content = update.encoded();
    write.contentType.clear();
    write.isUpdate = true;
    write.replacesAll |= update.scope != crdt::Update::Scope::Whole;
}

Result<void> admitUpdate(PutRequest& write, qsizetype maxValueBytes)
{
    const std::optional<crdt::Type> assigned = crdt::typeOfContent(write.contentType);
    if (!write.content || (!write.isUpdate && !assigned))
        return {};
    Result<crdt::Update> update =
        assigned ? crdt::valueFromJson(*assigned, *write.content).transform(crdt::Update::assigning)
                 : crdt::Update::decode(*write.content);
    if (!update)
        return std::unexpected(update.error());
    if (update->changes.size() > crdt::maxItems && !crdt::isCopy(write.contentType))
        return std::unexpected(crdt::tooManyItems());
    update->maxValueBytes = crdt::maxBytesOf(write.contentType, maxValueBytes);
    update->original = std::exchange(write.originalState, {});
    setUpdate(write, *update);
    return {};
}

} // namespace ringmaster
