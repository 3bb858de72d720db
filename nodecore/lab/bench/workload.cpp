// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/bench/workload.h"

#include <limits>

namespace ringmaster {

std::optional<LoadSpec> withYcsbMix(LoadSpec spec, const QString& name)
{
    for (const auto& [letter, readRatio] : {std::pair{u'A', 0.5}, {u'B', 0.95}, {u'C', 1.0}, {u'F', 0.5}}) {
        if (name.toUpper() == QChar(letter)) {
            spec.order = KeyDistribution::Zipf;
            spec.readRatio = readRatio;
            spec.readsBeforeWrite = letter == u'F';
            return spec;
        }
    }
    return std::nullopt;
}

LoadSpec fillOf(LoadSpec spec)
{
    spec.order = KeyDistribution::Fill;
    spec.readsBeforeWrite = false;
    spec.rate = 0;
    spec.seconds = std::numeric_limits<double>::infinity();
    return spec;
}

Workload::Workload(const LoadSpec& spec)
    : m_spec(spec)
    , m_random(spec.seed)
    , m_isBeingWritten(static_cast<size_t>(spec.keys))
{
    if (spec.order == KeyDistribution::Zipf)
        m_ranks.emplace(spec.keys);
}

// The distributions of the standard library differ between implementations.
double Workload::nextShare()
{
    return static_cast<double>(m_random() >> 11) * 0x1.0p-53;
}

std::optional<Workload::Request> Workload::next(int connection)
{
    if (m_spec.order == KeyDistribution::Fill)
        return m_filled < m_spec.keys ? std::optional(Request{.key = m_filled++, .isWrite = true})
                                      : std::nullopt;
    const bool wantsWrite = nextShare() >= m_spec.readRatio;
    return m_ranks ? skewedRequest(*m_ranks, wantsWrite) : uniformRequest(connection, wantsWrite);
}

// A write takes the nearest key that only this connection writes. A connection without such a key reads.
Workload::Request Workload::uniformRequest(int connection, bool wantsWrite)
{
    const int drawn = static_cast<int>(m_random() % static_cast<quint64>(m_spec.keys));
    int own = drawn - drawn % m_spec.connections + connection;
    if (own >= m_spec.keys)
        own -= m_spec.connections;
    return wantsWrite && own >= 0 ? Request{.key = own, .isWrite = true} : Request{.key = drawn};
}

// A write draws again while its key is being written, and reads if hardly any key is free.
Workload::Request Workload::skewedRequest(const ZipfRanks& ranks, bool wantsWrite)
{
    constexpr int mostDraws = 32;
    for (int draws = 0; wantsWrite && draws < mostDraws; ++draws) {
        const int key = ranks.rankOf(nextShare());
        if (!m_isBeingWritten[static_cast<size_t>(key)]) {
            m_isBeingWritten[static_cast<size_t>(key)] = true;
            return {.key = key, .isWrite = true};
        }
    }
    return {.key = ranks.rankOf(nextShare())};
}

} // namespace ringmaster
