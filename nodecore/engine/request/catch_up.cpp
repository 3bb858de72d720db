// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/catch_up.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/version/crdt/reading.h"

#include <optional>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

std::optional<SiblingSet> ownCopyOf(const OperationPorts& ports, const Key& key)
{
    const Result<QByteArray> bytes = ports.replica.readWithHints(key);
    if (!bytes)
        return std::nullopt;
    return bytes->isEmpty() ? SiblingSet() : SiblingSet::decode(key, *bytes).value_or(SiblingSet());
}

} // namespace

CatchUp catchUpFor(const OperationPorts& ports, const PutRequest& write)
{
    const crdt::Mark mark = crdt::markOf(write.context);
    if ((!write.isUpdate && mark == crdt::Mark::None) || isMutant(Mutant::RemoveWithoutRead))
        return CatchUp::Needless;
    const crdt::Update update =
        write.isUpdate ? crdt::Update::decode(write.content.value_or(QByteArray())).value_or(crdt::Update())
                       : crdt::Update();
    std::optional<SiblingSet> own = ownCopyOf(ports, write.key);
    const bool isBehind = !own || !own->context().descends(write.context);
    const bool isUnread = write.context.isEmpty();
    if (update.removes() ? isBehind || isUnread : isBehind && mark == crdt::Mark::Seen && !write.replacesAll)
        return CatchUp::Required;
    if (isBehind || (isUnread && update.scope == crdt::Update::Scope::Whole))
        return CatchUp::Wanted;
    if (!write.isUpdate)
        return CatchUp::Needless;
    // One clock must not end a value, and one stale copy must not refuse a type.
    own->hideExpired(ports.clock.wallNow());
    const bool isInDoubt = own->hidesValue() || (own->hasValue() && crdt::soleTypeOf(*own) != update.type);
    return isInDoubt ? CatchUp::Wanted : CatchUp::Needless;
}

void catchUpWith(const OperationPorts& ports, const Key& key, const SiblingSet& read,
                 const Store::WriteDone& done)
{
    const NodeId self = ports.peers.self();
    const Slot slot = ports.replica.slot(key);
    if (ownCopyOf(ports, key).value_or(SiblingSet()).context().descends(read.context()))
        done({});
    else if (ports.peers.rings().holds(self, slot))
        ports.replica.merge(key, read.encoded(), done);
    else if (ports.peers.rings().isOutside(self))
        done(failure(ErrorCode::Unavailable, u"The node has left the ring."_s));
    else
        ports.hints.keep(ports.peers.ring().preferenceList(slot).front(), slot, key, read.encoded(),
                         {self, 0}, done);
}

RequestFailure notCaughtUp(const Error& why)
{
    return {.error = {ErrorCode::Unavailable,
                      u"A removal has to read the key first, and could not. Nothing was written. "_s +
                          why.message},
            .quorum = {}};
}

} // namespace ringmaster
