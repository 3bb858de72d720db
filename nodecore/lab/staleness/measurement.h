// SPDX-License-Identifier: GPL-3.0-or-later
// How many of a number of real reads were fresh.
#pragma once

#include <algorithm>
#include <cmath>

namespace ringmaster::staleness {

struct Measurement {
    struct Interval {
        double low = 0;
        double high = 1;
    };

    int reads = 0;
    int fresh = 0;

    // REQUIRES: reads > 0.
    double freshShare() const { return static_cast<double>(fresh) / reads; }
    // Returns Wilson's score interval for the true chance, at 95 % confidence. REQUIRES: reads > 0.
    Interval interval() const
    {
        constexpr double z = 1.96;
        const double centre = fresh + z * z / 2;
        const double radius = z * std::sqrt(fresh * (1 - freshShare()) + z * z / 4);
        const double weight = reads + z * z;
        return {std::max(0.0, (centre - radius) / weight), std::min(1.0, (centre + radius) / weight)};
    }
};

} // namespace ringmaster::staleness
