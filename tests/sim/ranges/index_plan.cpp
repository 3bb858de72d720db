// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/ranges/index_plan.h"

#include "tests/support/virtual_cluster.h"

#include <algorithm>
#include <chrono>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

// One index covers all keys for most of the run. The others lie within it, around it or beside it.
IndexPlan drawIndexPlan(quint64 seed, const QByteArray& stem, Duration within)
{
    SeededRandom random(seed ^ 0x696e6465786573ULL);
    const QByteArrayList prefixes{"", stem, stem + '1', stem + "10", stem + '2', "x"};
    IndexPlan plan{.stem = stem};
    const QByteArray& widest = prefixes[qsizetype(random.below(2))];
    if (random.chance(0.5))
        plan.founding.append(widest);
    else
        plan.acts.push_back({random.between(0ns, within / 2), widest});
    for (quint64 left = random.below(5); left > 0; --left) {
        const QByteArray& prefix =
            random.chance(0.3) ? widest : prefixes[qsizetype(random.below(quint64(prefixes.size())))];
        const IndexAct act{random.between(0ns, within), prefix, prefix != widest};
        plan.acts.push_back(act);
        const Duration undone = act.when + random.between(1us, random.chance(0.5) ? 20ms : 2s);
        if (undone < within && random.chance(0.8))
            plan.acts.push_back({undone, prefix, !act.adds});
    }
    std::ranges::stable_sort(plan.acts, {}, &IndexAct::when);
    return plan;
}

QString describe(const IndexAct& act)
{
    return u"the index \"%1\" is to be %2"_s.arg(QString::fromUtf8(act.prefix),
                                                 act.adds ? u"added"_s : u"removed"_s);
}

} // namespace ringmaster::sim
