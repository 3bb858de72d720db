// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/write_terms.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/metadata.h"

namespace ringmaster {

namespace {

// Only the context of a decided condition is sure to name an expiry, if its value has one.
bool keepsExpiry(const PutRequest& write)
{
    if (write.replacesAll || write.isUpdate || !write.content)
        return write.keepsExpiry;
    const bool isDecided = write.needsMajority && write.precondition == Precondition::Unchanged;
    return write.endsAt == write.contextExpiry && (write.endsAt || (isDecided && write.ttl == noTtl));
}

} // namespace

QByteArray encodedTermsOf(const PutRequest& write)
{
    ByteWriter terms;
    const auto add = [&terms](ActorId actor, quint64 counter) {
        terms.u64(actor.value);
        terms.varint(counter);
    };
    const bool mayBeAdded = write.precondition == Precondition::Unchanged;
    terms.u8(static_cast<quint8>(mayBeAdded ? Precondition::None : write.precondition));
    terms.u8((write.content ? 1 : 0) + (write.isUpdate ? 1 : 0));
    terms.u8(write.replacesAll ? 1 : 0);
    terms.varint(static_cast<quint64>(write.ttl.count()));
    terms.bytes(write.contentType);
    terms.varint(write.replaces.size());
    for (const Dot& dot : write.replaces)
        add(dot.actor, dot.counter);
    // The context of an overwrite comes from a read by a node, and differs from one attempt to the next.
    if (write.replacesAll) {
        terms.varint(0);
        return terms.take();
    }
    terms.varint(write.context.entries().size());
    for (const VersionVector::Entry& entry : write.context.entries())
        add(entry.actor, entry.counter);
    return terms.take();
}

Edit editOf(const PutRequest& write, MonoTime now)
{
    const QByteArray metadata = write.isExpiry ? withExpiredMark({}) : withTtl({}, write.ttl);
    return {.content = write.content,
            .context = write.context,
            .replaces = write.replaces,
            .precondition = write.precondition,
            .metadata = withContentType(metadata, write.contentType),
            .replacesAll = write.replacesAll,
            .wantsOwnContext = write.wantsOwnContext,
            .endsAt = write.endsAt,
            .isUpdate = write.isUpdate,
            .priorRead = write.priorRead,
            .mayLackWrites = write.mayLackWrites,
            .renews = write.renews,
            .seenRenewal = write.seenRenewal,
            .began = write.options.beganAt.value_or(now),
            .keepsExpiry = keepsExpiry(write)};
}

} // namespace ringmaster
