// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/storage/changelog/log_lineage.h"

#include "nodecore/engine/storage/changelog/log_records.h"

#include <algorithm>

namespace ringmaster {

// An epoch without changes is never returned, except the first one. So a position that was given out does not
// depend on a commit that may still be lost.
std::vector<LogLineage::Epoch>::const_iterator LogLineage::epochBefore(quint64 position) const
{
    const auto beginsBefore = [position](const Epoch& epoch) { return epoch.first < position; };
    return std::partition_point(m_epochs.begin() + 1, m_epochs.end(), beginsBefore) - 1;
}

FeedPosition LogLineage::positionAt(quint64 number) const
{
    return {epochBefore(number)->id, number};
}

std::optional<LogLineage::Exception> LogLineage::exceptionAt(quint64 number) const
{
    const auto found = std::ranges::upper_bound(m_exceptions, number, {}, &Exception::end);
    return found != m_exceptions.end() && found->first <= number ? std::optional(*found) : std::nullopt;
}

quint64 LogLineage::refusedFrom(quint64 number) const
{
    quint64 refused = 0;
    for (const Exception& each : m_exceptions) {
        if (each.kind == Exception::Kind::Refused && each.end > number)
            refused += each.end - std::max(each.first, number);
    }
    return refused;
}

void LogLineage::beginEpoch(quint64 id, quint64 first)
{
    if (m_epochs.size() > 1 && m_epochs.back().first == first)
        m_epochs.pop_back(); // it has no changes
    if (m_epochs.size() == mostRemembered)
        m_epochs.erase(m_epochs.begin());
    m_epochs.push_back({id, first});
}

void LogLineage::add(Exception exception)
{
    if (m_exceptions.size() == mostRemembered)
        m_exceptions.erase(m_exceptions.begin());
    m_exceptions.push_back(exception);
}

void LogLineage::forgetBefore(quint64 number)
{
    m_epochs.erase(m_epochs.begin(), epochBefore(number));
    std::erase_if(m_exceptions, [number](const Exception& each) { return each.end <= number; });
}

QByteArray LogLineage::encoded() const
{
    ByteWriter to;
    to.u64(m_logId);
    to.varint(m_epochs.size());
    for (const Epoch& epoch : m_epochs) {
        to.u64(epoch.id);
        to.varint(epoch.first);
    }
    to.varint(m_exceptions.size());
    for (const Exception& each : m_exceptions) {
        to.u8(static_cast<quint8>(each.kind));
        to.varint(each.first);
        to.varint(each.end);
    }
    return withLogChecksum(to);
}

std::optional<LogLineage> LogLineage::decode(QByteArrayView bytes)
{
    ByteReader from = checkedLogReader(bytes);
    LogLineage lineage(from.u64());
    lineage.m_epochs.resize(from.count(9, mostRemembered));
    for (Epoch& epoch : lineage.m_epochs)
        epoch = {from.u64(), from.varint()};
    lineage.m_exceptions.resize(from.count(3, mostRemembered));
    for (Exception& each : lineage.m_exceptions)
        each = {static_cast<Exception::Kind>(from.u8()), from.varint(), from.varint()};
    if (!from.finished() || lineage.m_epochs.empty())
        return std::nullopt;
    return lineage;
}

} // namespace ringmaster
