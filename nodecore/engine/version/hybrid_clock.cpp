// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/hybrid_clock.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>
#include <chrono>

namespace ringmaster {

namespace {

constexpr qint64 farthestStamp = qint64{1} << 61; // leaves room to count on
constexpr qint64 overtakenAfterUs = 1'000'000;
constexpr qint64 leastLeapUs = 100'000;

qint64 microsecondsOf(MonoTime time)
{
    return std::chrono::floor<std::chrono::microseconds>(time.sinceStart).count();
}

} // namespace

QByteArray withStamp(QByteArrayView metadata, Stamp stamp)
{
    ByteWriter to(varintBytes(stamp));
    to.varint(stamp);
    return withMetadataField(metadata, metadata_tag::stamp, to.result());
}

Stamp stampIn(QByteArrayView metadata)
{
    ByteReader from(metadataField(metadata, metadata_tag::stamp).value_or(QByteArrayView()));
    const Stamp stamp = from.varint();
    return from.finished() ? stamp : 0;
}

void HybridClock::observe(Stamp stamp)
{
    const auto bounded = static_cast<qint64>(std::min<Stamp>(stamp, farthestStamp));
    m_offset = std::max(m_offset, bounded - microsecondsOf(m_clock.now()));
}

Stamp HybridClock::at(MonoTime time)
{
    observe(static_cast<Stamp>(std::clamp<qint64>(m_clock.wallNow().msSinceEpoch, 0, farthestStamp / 1000)) *
            1000);
    return static_cast<Stamp>(std::max<qint64>(m_offset + microsecondsOf(time), 0));
}

MonoTime HybridClock::timeOf(Stamp stamp)
{
    constexpr std::chrono::microseconds oldest = std::chrono::hours(1);
    observe(stamp);
    const MonoTime present = m_clock.now();
    const Stamp age = std::max(at(present), stamp) - stamp;
    return {present.sinceStart - std::chrono::microseconds(std::min<Stamp>(age, oldest.count()))};
}

Stamp HybridClock::stampFor(MonoTime began, Stamp seen)
{
    observe(seen);
    return std::max(at(began), seen + 1);
}

bool HybridClock::isOvertaken(MonoTime began, Stamp seen)
{
    observe(seen);
    return std::min<Stamp>(seen, farthestStamp) > at(began) + overtakenAfterUs;
}

bool HybridClock::takeLeap()
{
    now();
    if (m_offset < m_offsetAtLeap + leastLeapUs)
        return false;
    m_offsetAtLeap = m_offset;
    return true;
}

} // namespace ringmaster
