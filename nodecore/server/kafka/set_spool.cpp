// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/set_spool.h"

#include "nodecore/engine/storage/store.h"
#include "nodecore/engine/version/checksum.h"

#include <QStorageInfo>

#include <unistd.h>

namespace ringmaster {

Result<std::unique_ptr<SetSpool>> SetSpool::create(const QString& folder, SpoolLimits limits)
{
    std::unique_ptr<SetSpool> spool(new SetSpool);
    // Qt opens the file with O_TMPFILE, as long as nobody asks for its name.
    spool->m_file = std::make_unique<QTemporaryFile>(folder + QStringLiteral("/topic-XXXXXX"));
    if (!spool->m_file->open())
        return failure(
            ErrorCode::Unavailable,
            QStringLiteral("no file can be made in %1: %2").arg(folder, spool->m_file->errorString()));
    limits.bytes = std::min(limits.bytes, QStorageInfo(folder).bytesAvailable() / 4);
    spool->m_limits = limits;
    return spool;
}

Result<void> SetSpool::add(Slot slot, const KeyedSet& found)
{
    const quint64 name = checksumOf(found.key.bytes());
    const Place place{recordHash(found.key, found.set), m_bytes, found.set.size()};
    const auto known = m_places.constFind(name);
    const bool isNew = known == m_places.cend();
    if (!isNew && known->hash == place.hash)
        return {}; // another replica's record of the same set
    if ((isNew && keys() >= m_limits.keys) || m_bytes + place.size > m_limits.bytes)
        return failure(ErrorCode::TooLarge, QStringLiteral("the node keeps at most %1 keys and %2 MiB of it")
                                                .arg(m_limits.keys)
                                                .arg(m_limits.bytes >> 20));
    if (::pwrite(m_file->handle(), found.set.constData(), size_t(place.size), place.offset) != place.size)
        return failure(ErrorCode::Unavailable, QStringLiteral("the data folder takes no more of it"));
    m_bytes += place.size;
    m_places.insert(name, place);
    m_slots.set(slot.value);
    return {};
}

QByteArray SetSpool::find(const Key& key, quint64 hash) const
{
    const auto place = m_places.constFind(checksumOf(key.bytes()));
    if (place == m_places.cend() || place->hash != hash)
        return {};
    QByteArray set(place->size, Qt::Uninitialized);
    const bool isRead =
        ::pread(m_file->handle(), set.data(), size_t(set.size()), place->offset) == set.size();
    return isRead ? set : QByteArray();
}

} // namespace ringmaster
