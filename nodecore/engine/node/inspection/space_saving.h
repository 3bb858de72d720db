// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the most frequent items of a stream in constant memory: the Space-Saving algorithm (Metwally,
// Agrawal, El Abbadi: "Efficient Computation of Frequent and Top-k Elements in Data Streams", ICDT 2005).
// Summaries are merged as in Cafaro, Pulimeno, Tempesta: "A parallel space saving algorithm for frequent
// items" (2016).
//
// With k counters and n items, no count is more than n / k too high, and every item that occurred more than
// n / k times has a counter. Plain values.
#pragma once

#include <QHashFunctions>

#include <algorithm>
#include <array>
#include <map>
#include <vector>

namespace ringmaster {

template <class Item>
struct FrequentItems {
    // The item occurred at least count - error times, and at most count times.
    struct Entry {
        Item item;
        quint64 count = 0;
        quint64 error = 0;
    };
    std::vector<Entry> entries;
    quint64 total = 0;        // length of the stream
    quint64 othersAtMost = 0; // no item without an entry occurred more often
};

// Returns the summary of all streams together: at most `most` entries, the largest count first.
template <class Item>
FrequentItems<Item> mergedFrequentItems(const std::vector<FrequentItems<Item>>& parts, size_t most)
{
    FrequentItems<Item> merged;
    for (const FrequentItems<Item>& part : parts) {
        merged.total += part.total;
        merged.othersAtMost += part.othersAtMost;
    }
    struct Bounds {
        quint64 least = 0;
        quint64 most = 0;
    };
    std::map<Item, Bounds> sums;
    for (const FrequentItems<Item>& part : parts) {
        for (const auto& entry : part.entries) {
            Bounds& sum = sums.try_emplace(entry.item, Bounds{0, merged.othersAtMost}).first->second;
            sum.least += entry.count - entry.error;
            sum.most = sum.most - part.othersAtMost + entry.count;
        }
    }
    for (const auto& [item, sum] : sums)
        merged.entries.push_back({item, sum.most, sum.most - sum.least});
    std::stable_sort(merged.entries.begin(), merged.entries.end(),
                     [](const auto& a, const auto& b) { return a.count > b.count; });
    while (merged.entries.size() > most) {
        merged.othersAtMost = std::max(merged.othersAtMost, merged.entries.back().count);
        merged.entries.pop_back();
    }
    return merged;
}

// Item needs ==, < and qHash. The counters are few, so they lie in arrays and are searched one by one.
template <class Item, size_t counters>
class SpaceSaving {
public:
    void add(const Item& item)
    {
        ++m_total;
        const size_t hash = qHash(item, 0);
        const size_t used = m_items.size();
        for (size_t i = 0; i < used; ++i) {
            if (m_hashes[i] == hash && m_items[i] == item) {
                ++m_counts[i];
                return;
            }
        }
        const size_t at = used < counters ? used : nextSmallest();
        if (at == used)
            m_items.push_back(item);
        else
            m_items[at] = item;
        m_hashes[at] = hash;
        m_errors[at] = m_counts[at]++;
    }

    // The entries are in no order.
    FrequentItems<Item> summary() const
    {
        FrequentItems<Item> summary{{}, m_total, *std::min_element(m_counts.begin(), m_counts.end())};
        for (size_t i = 0; i < m_items.size(); ++i)
            summary.entries.push_back({m_items[i], m_counts[i], m_errors[i]});
        return summary;
    }

private:
    // Returns a counter with the smallest count. Counts only grow, so one sweep finds all counters with the
    // count m_smallest; the next sweep looks for a count that is larger by one. There are at most n / k
    // sweeps of k steps, which is one step for each item of the stream.
    size_t nextSmallest()
    {
        while (m_counts[m_sweep] != m_smallest) {
            if (++m_sweep == counters) {
                m_sweep = 0;
                ++m_smallest;
            }
        }
        return m_sweep;
    }

    std::vector<Item> m_items; // parallel to the arrays
    std::array<size_t, counters> m_hashes{};
    std::array<quint64, counters> m_counts{};
    std::array<quint64, counters> m_errors{};
    quint64 m_total = 0;
    quint64 m_smallest = 1; // no count is smaller, once all counters are in use
    size_t m_sweep = 0;
};

} // namespace ringmaster
