// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/stamp_lead.h"

#include "nodecore/engine/storage/checked_bytes.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

namespace {

constexpr QByteArrayView leadEntry = "stamp lead";
constexpr Stamp leastChangeUs = 50'000;

} // namespace

Stamp StampLead::wallStamp() const
{
    return static_cast<Stamp>(std::max<qint64>(m_clock.wallNow().msSinceEpoch, 0)) * 1000;
}

void StampLead::load()
{
    const auto stored = m_store.side(SideTable::Meta, leadEntry.toByteArray());
    if (!stored || !*stored)
        return;
    ByteReader from = checkedReader(leadEntry, **stored);
    const Stamp lead = from.varint();
    m_stored = from.failed() ? 0 : lead;
    m_stamps.observe(wallStamp() + m_stored);
}

void StampLead::storeIfChanged()
{
    const Stamp now = m_stamps.now();
    const Stamp lead = now - std::min(now, wallStamp());
    if (std::max(lead, m_stored) - std::min(lead, m_stored) < leastChangeUs)
        return;
    ByteWriter entry;
    entry.varint(lead);
    WriteBatch batch;
    batch.put(SideTable::Meta, leadEntry.toByteArray(), withChecksum(leadEntry, entry));
    m_store.write(std::move(batch), [this, lead](const Result<void>& stored) {
        if (stored)
            m_stored = lead;
    });
}

} // namespace ringmaster
