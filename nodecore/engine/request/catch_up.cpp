// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/catch_up.h"

#include "nodecore/base/mutant.h"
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
    if (write.priorRead && write.priorRead->context().descends(write.context))
        return CatchUp::Needless;
    const crdt::Update update =
        write.isUpdate ? crdt::Update::decode(write.content.value_or(QByteArray())).value_or(crdt::Update())
                       : crdt::Update();
    std::optional<SiblingSet> own = ownCopyOf(ports, write.key);
    const bool isBehind = !own || !own->context().descends(write.context);
    const bool isUnread = write.context.isEmpty();
    if (!write.isUpdate) {
        const bool deletesStates = !write.content && mark == crdt::Mark::Seen && !write.replacesAll;
        return !isBehind ? CatchUp::Needless : deletesStates ? CatchUp::Required : CatchUp::Wanted;
    }
    if ((update.removes() || update.scope == crdt::Update::Scope::Whole) && (isBehind || isUnread))
        return CatchUp::Required;
    if (!own)
        return CatchUp::Wanted;
    own->hideExpired(ports.clock.wallNow());
    if (own->hidesValue()) // this node's clock alone must not end a value
        return CatchUp::Required;
    const bool wouldRefuse = own->hasValue() && crdt::soleTypeOf(*own) != update.type;
    return isBehind || wouldRefuse ? CatchUp::Wanted : CatchUp::Needless;
}

RequestFailure notCaughtUp(RequestFailure ofRead)
{
    ofRead.error.message.prepend(
        u"This write has to read the key first, and could not. Nothing was written. "_s);
    return ofRead;
}

std::shared_ptr<const SiblingSet> PriorReads::add(const Key& key, const SiblingSet& read)
{
    while (!m_reads.empty() && m_reads.front().second.expired())
        m_reads.pop_front();
    auto prior = std::make_shared<const SiblingSet>(read);
    m_reads.emplace_back(key, prior);
    return prior;
}

void PriorReads::addKeysTo(QSet<Key>& keys) const
{
    for (const auto& [key, read] : m_reads) {
        if (!read.expired())
            keys.insert(key);
    }
}

} // namespace ringmaster
