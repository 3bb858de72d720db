// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/staleness/forecast.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

namespace ringmaster::staleness {

namespace {

// Times count from when the client sent the write.
struct SimulatedWrite {
    std::vector<double> durableAt; // by index in the preference list
    double acknowledgedAt = 0;     // at the client
};

// Times count from when the client sent the read.
struct SimulatedRead {
    std::vector<std::pair<size_t, double>> lookedAt; // index in the preference list, and when it was read
    double answeredAt = 0;
};

class RequestSimulator {
public:
    RequestSimulator(const Samples& samples, const Layout& layout)
        : m_samples(samples)
        , m_layout(layout)
    {}

    const std::vector<int>& drawKey() { return pick(m_layout.preferenceLists); }

    // The coordinator stores the write first, and then sends it to all other replicas.
    SimulatedWrite write(const std::vector<int>& replicas, int quorum)
    {
        const int entry = pick(m_layout.nodes);
        const int coordinator = replicas[nearestFirst(entry, replicas).front()];
        const double clientTrip = drawFrom(m_samples.clientMs, m_random) / 2 + oneWay(entry, coordinator);
        const double minted = clientTrip + m_samples.writes.draw(coordinator, coordinator, m_random);
        SimulatedWrite result;
        std::vector<double> acknowledgements;
        for (const int replica : replicas) {
            const double roundTrip =
                replica == coordinator ? 0 : m_samples.writes.draw(coordinator, replica, m_random);
            const double wayBack = std::min(oneWay(coordinator, replica), roundTrip / 2);
            result.durableAt.push_back(minted + roundTrip - wayBack);
            acknowledgements.push_back(minted + roundTrip);
        }
        std::ranges::sort(acknowledgements);
        result.acknowledgedAt = acknowledgements[size_t(quorum - 1)] + clientTrip;
        return result;
    }

    // The coordinator asks only `quorum` replicas: itself if it is one, and the fastest others.
    SimulatedRead read(const std::vector<int>& replicas, int quorum)
    {
        const int entry = pick(m_layout.nodes);
        std::vector<size_t> order = nearestFirst(entry, replicas);
        order.resize(size_t(quorum));
        const double clientTrip = drawFrom(m_samples.clientMs, m_random) / 2;
        SimulatedRead result;
        for (const size_t index : order) {
            const double roundTrip = m_samples.drawRead(entry, replicas[index], m_random);
            result.lookedAt.emplace_back(index, clientTrip + roundTrip / 2);
            result.answeredAt = std::max(result.answeredAt, 2 * clientTrip + roundTrip);
        }
        return result;
    }

private:
    // Returns indices into replicas. One drawn time stands for what the node has measured of a link.
    std::vector<size_t> nearestFirst(int from, const std::vector<int>& replicas)
    {
        std::vector<double> times;
        for (const int replica : replicas)
            times.push_back(replica == from ? -1 : oneWay(from, replica));
        std::vector<size_t> order(replicas.size());
        std::iota(order.begin(), order.end(), size_t{0});
        std::ranges::shuffle(order, m_random);
        std::ranges::stable_sort(order, {}, [&times](size_t index) { return times[index]; });
        return order;
    }

    template <class T>
    const T& pick(const std::vector<T>& items)
    {
        return items[m_random() % items.size()];
    }
    double oneWay(int from, int to) { return from == to ? 0 : m_samples.drawRead(from, to, m_random) / 2; }

    const Samples& m_samples;
    const Layout& m_layout;
    std::mt19937_64 m_random; // with the default seed, so that a forecast does not flicker
};

double shortestFreshWait(const SimulatedWrite& write, const SimulatedRead& read)
{
    double wait = std::numeric_limits<double>::infinity();
    for (const auto& [replica, lookedAt] : read.lookedAt)
        wait = std::min(wait, write.durableAt[replica] - write.acknowledgedAt - lookedAt);
    return std::max(0.0, wait);
}

double quantile(const std::vector<double>& sorted, double share)
{
    const double rank = std::ceil(std::clamp(share, 0.0, 1.0) * static_cast<double>(sorted.size()));
    return sorted[static_cast<size_t>(std::max(1.0, rank)) - 1];
}

Latency latencyOf(std::vector<double> times)
{
    std::ranges::sort(times);
    return {quantile(times, 0.5), quantile(times, 0.99)};
}

bool canForecast(const Samples& samples, const Layout& layout, Quorums quorums)
{
    const auto fits = [quorums](const std::vector<int>& replicas) {
        return std::min(quorums.read, quorums.write) >= 1 &&
               std::max(quorums.read, quorums.write) <= std::ssize(replicas);
    };
    const bool hasLinks = layout.nodes.size() > 1;
    return !layout.nodes.empty() && !layout.preferenceLists.empty() &&
           std::ranges::all_of(layout.preferenceLists, fits) && samples.writes.hasLocal() &&
           (!hasLinks || samples.reads.hasRemote()) &&
           (layout.preferenceLists.front().size() == 1 || samples.writes.hasRemote());
}

} // namespace

std::optional<Forecast> Forecast::make(const Samples& samples, const Layout& layout, Quorums quorums)
{
    if (!canForecast(samples, layout, quorums))
        return std::nullopt;
    RequestSimulator simulator(samples, layout);
    Forecast forecast;
    std::vector<double> readTimes;
    std::vector<double> writeTimes;
    for (int trial = 0; trial < trials; ++trial) {
        const std::vector<int>& replicas = simulator.drawKey();
        const SimulatedWrite write = simulator.write(replicas, quorums.write);
        const SimulatedRead read = simulator.read(replicas, quorums.read);
        forecast.m_waits.push_back(shortestFreshWait(write, read));
        writeTimes.push_back(write.acknowledgedAt);
        readTimes.push_back(read.answeredAt);
    }
    std::ranges::sort(forecast.m_waits);
    forecast.m_read = latencyOf(std::move(readTimes));
    forecast.m_write = latencyOf(std::move(writeTimes));
    return forecast;
}

double Forecast::freshChance(double ms) const
{
    return static_cast<double>(std::ranges::upper_bound(m_waits, ms) - m_waits.begin()) / trials;
}

double Forecast::waitFor(double chance) const
{
    return quantile(m_waits, chance);
}

} // namespace ringmaster::staleness
