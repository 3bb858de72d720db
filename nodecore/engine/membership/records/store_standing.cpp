// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/store_standing.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/wire/fields.h"

namespace ringmaster {

QByteArray StoreStanding::encoded() const
{
    ByteWriter to;
    to.u8(static_cast<quint8>(whyUnfilled));
    to.u8(isOutdated ? 1 : 0);
    to.u32(lostSlots);
    to.u8(isClusterIdOpen ? 1 : 0);
    to.u8(isFoundedOnPurpose ? 1 : 0);
    to.u8(isClaimed ? 1 : 0);
    to.text(claimantAddress);
    to.u64(process);
    lineage.encode(to);
    return to.take();
}

Result<StoreStanding> StoreStanding::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    StoreStanding standing{.whyUnfilled = static_cast<StoreCondition>(from.u8()),
                           .isOutdated = wire::readFlag(from),
                           .lostSlots = from.u32(),
                           .isClusterIdOpen = wire::readFlag(from),
                           .isFoundedOnPurpose = wire::readFlag(from),
                           .isClaimed = wire::readFlag(from),
                           .claimantAddress = from.text(Member::maxAddressBytes),
                           .process = from.u64()};
    if (!from.failed() && !from.finished())
        standing.lineage = RecordLineage::decode(from);
    if (from.failed() || standing.whyUnfilled == StoreCondition::Complete ||
        standing.whyUnfilled > StoreCondition::Emptied)
        return failure(ErrorCode::Damaged, QStringLiteral("The standing of the data folder cannot be read."));
    return standing;
}

} // namespace ringmaster
