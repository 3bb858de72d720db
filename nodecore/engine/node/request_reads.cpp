// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/node/request_reads.h"

#include "nodecore/engine/index/indexed_store.h"
#include "nodecore/engine/node/message_rules.h"
#include "nodecore/engine/request/local_listing.h"

#include <variant>

namespace ringmaster {

void RequestReads::operator()(StoreReader& reader, const Key& key, KeyGate::Access access) const
{
    const bool isWrite = access == KeyGate::Access::Write;
    if (isWrite)
        replica.rehearseWrite(reader, key);
    else
        replica.rehearseRead(reader, key);
    if (peers.isOrdinary(key.bytes()))
        return;
    if (isWrite)
        std::ignore = reader.side(SideTable::Votes, key.bytes());
    else
        ExpiryIndex::rehearseKey(reader, key); // a voter says whether the TTL is over
}

void RequestReads::operator()(StoreReader& reader, const wire::Message& message) const
{
    using namespace wire;
    using Access = KeyGate::Access;
    const auto rehearse = [&]<class M>(const M& m) {
        if constexpr (isAnyOf<M, ReadRequest>) {
            (*this)(reader, m.key, Access::Read);
        } else if constexpr (isAnyOf<M, WriteRequest, ForwardRequest>) {
            (*this)(reader, m.key, Access::Write);
        } else if constexpr (isAnyOf<M, LeadRequest>) {
            (*this)(reader, m.write.key, m.isRead ? Access::Read : Access::Write);
        } else if constexpr (isAnyOf<M, ReadBatchRequest, ReapCheckRequest, ReapRequest>) {
            for (const auto& item : m.items)
                (*this)(reader, item.key, Access::Read);
        } else if constexpr (isAnyOf<M, WriteBatchRequest, SyncRequest, SyncReply, HandoffRequest,
                                     PullReply>) {
            for (const auto& item : m.items)
                (*this)(reader, item.key, Access::Write);
        } else if constexpr (isAnyOf<M, VoteRequest>) {
            for (const auto& item : m.items)
                (*this)(reader, item.key, item.phase == Phase::Read ? Access::Read : Access::Write);
        } else if constexpr (isAnyOf<M, ExpiryCheckRequest>) {
            const bool isFull = !peers.takesValues(peers.self());
            for (const auto& item : m.items) {
                ExpiryIndex::rehearseKey(reader, item.key);
                if (isFull)
                    replica.rehearseRead(reader, item.key);
            }
        } else if constexpr (isAnyOf<M, KeysRequest>) {
            rehearseListKeys(reader, hints, m);
            strictKeys.rehearseListing(reader, m);
        } else if constexpr (isAnyOf<M, NamesRequest>) {
            IndexedStore::rehearseNames(reader, m);
        } else if constexpr (isAnyOf<M, SlotsReply>) {
            antiEntropy.rehearse(reader, m);
        }
    };
    std::visit(rehearse, message);
}

} // namespace ringmaster
