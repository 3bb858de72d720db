// SPDX-License-Identifier: GPL-3.0-or-later
// Maps uniform numbers to ranks 0, 1, 2, ..., of which rank i has a chance proportional to 1 / (i + 1)^0.99,
// as in YCSB. Exact, by a search in the sums of the chances; takes 8 bytes a rank.
#pragma once

#include <algorithm>
#include <cmath>
#include <vector>

namespace ringmaster {

class ZipfRanks {
public:
    // REQUIRES: count > 0.
    explicit ZipfRanks(int count)
    {
        constexpr double exponent = 0.99;
        m_sums.reserve(static_cast<size_t>(count));
        double sum = 0;
        for (int rank = 1; rank <= count; ++rank)
            m_sums.push_back(sum += std::pow(rank, -exponent));
    }

    // uniform: 0 to 1.
    int rankOf(double uniform) const
    {
        return static_cast<int>(std::ranges::lower_bound(m_sums, uniform * m_sums.back()) - m_sums.begin());
    }

private:
    std::vector<double> m_sums;
};

} // namespace ringmaster
