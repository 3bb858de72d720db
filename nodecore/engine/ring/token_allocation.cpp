// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/ring/token_allocation.h"

#include "nodecore/engine/ring/ring_sketch.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace ringmaster {

namespace {

std::vector<Slot> spreadEvenly(int count)
{
    std::vector<Slot> tokens;
    for (int i = 1; i <= std::min(count, slotCount); ++i)
        tokens.push_back(Slot{static_cast<quint16>(qint64{i} * slotCount / std::min(count, slotCount) - 1)});
    return tokens;
}

// One run of allocateTokens on a ring that has tokens already: a greedy choice, token by token.
//
// Each token of the joiner splits a range of another node: the joiner takes the slots up to its token, the
// other node keeps the rest. For each token the allocator draws some ranges as candidates, tries a few cuts
// of each, and takes the cut that brings the primary and replica loads of all affected nodes closest to their
// shares.
//
// Most candidates are ranges of nodes that own too much. Some are ranges whose replicas are on the node that
// holds most replicas. Without them a node that owns its fair share but holds too many replicas would hardly
// ever be relieved.
class TokenAllocator {
public:
    // ring: made from `members`, not empty. random must outlive the allocator.
    TokenAllocator(const HashRing& ring, const std::vector<RingMember>& members, const RingMember& joiner,
                   int count, Random& random);

    std::vector<Slot> allocate();

private:
    bool cutNext(int tokensLeft);
    int spareOf(int node) const;
    std::vector<size_t> candidates(int size);
    std::vector<size_t> rangesOfGivers(int size, size_t wanted) const;
    std::vector<size_t> rangesOf(int size, double leastExcess) const;
    std::vector<size_t> rangesThatRelieve() const;
    void draw(std::vector<size_t>& pool, size_t wanted);
    // Returns by how much the cut worsens the balance. partDone: the fraction of its share that the joiner
    // should have by now.
    double costOf(const RangeCut& cut, const std::vector<ReplicaShift>& shifts, double partDone) const;

    RingSketch m_sketch;
    const int m_share; // slots that the joiner should own
    const int m_count; // number of its new tokens
    // Fraction of its share before the first cut; the joiner may already be on the ring.
    const double m_partHad;
    Random& m_random;
    std::vector<Slot> m_chosen;
};

// Candidates per token times replicas, because each candidate costs more with more replicas.
constexpr int candidateReplicas = 288;
constexpr int leastCandidates = 8;
constexpr int mostCandidates = 96;
constexpr int cutEighths[] = {4, 6, 8, 10, 12}; // fractions of the size that would be needed
// A node gives away slots if its excess is at least this fraction of the largest excess. If there are too few
// such nodes, the next fraction is used.
constexpr double givingExcess[] = {0.4, 0.1};
// A primary slot counts as much as this many replica slots, because primaries coordinate requests.
constexpr double primaryWeight = 2.0;
// A small reward for dividing long ranges. Otherwise a region of long ranges would remain forever: a token
// there would give its node more replicas than its share, so no node would choose one, and the owners of
// these ranges would exceed their shares more with each join.
constexpr double evennessWeight = 0.05;

// Returns by how much the load's distance from its share grows.
double worsening(double load, double growth, double share)
{
    const double before = load - share;
    const double after = before + growth;
    return (after * after - before * before) / share;
}

TokenAllocator::TokenAllocator(const HashRing& ring, const std::vector<RingMember>& members,
                               const RingMember& joiner, int count, Random& random)
    : m_sketch(ring, members, joiner)
    , m_share(std::max(1, static_cast<int>(std::round(m_sketch.loadOf(m_sketch.joiner()).primaryShare))))
    , m_count(std::min(count, m_share)) // each token takes at least one slot
    , m_partHad(m_sketch.loadOf(m_sketch.joiner()).primary / m_share)
    , m_random(random)
{}

std::vector<Slot> TokenAllocator::allocate()
{
    for (int left = m_count; left > 0 && cutNext(left); --left) {
    }
    std::sort(m_chosen.begin(), m_chosen.end());
    return m_chosen;
}

bool TokenAllocator::cutNext(int tokensLeft)
{
    const double missing = m_share - m_sketch.loadOf(m_sketch.joiner()).primary;
    if (missing < 1)
        return false;
    const int size = std::max(1, static_cast<int>(std::round(missing / tokensLeft)));
    const double partDone = 1.0 - (1.0 - m_partHad) * (tokensLeft - 1) / m_count;
    RangeCut best;
    double least = std::numeric_limits<double>::infinity();
    for (const size_t range : candidates(size)) {
        const std::vector<ReplicaShift>& shifts = m_sketch.shiftsOf(range);
        for (const int eighths : cutEighths) {
            // The last token makes the share exact.
            const int wanted = tokensLeft == 1 ? size : size * eighths / 8;
            const int most = std::min(m_sketch.lengthOf(range) - 1, spareOf(m_sketch.ownerOf(range)));
            if (most < 1)
                continue;
            const RangeCut cut{range, std::clamp(wanted, 1, most)};
            const double cost = costOf(cut, shifts, partDone);
            if (cost < least) {
                least = cost;
                best = cut;
            }
        }
    }
    if (best.size == 0)
        return false;
    m_chosen.push_back(m_sketch.make(best));
    return true;
}

// Returns how many slots a node can give away. A new node may take any. A node that is already on the ring
// takes only what others have in excess.
int TokenAllocator::spareOf(int node) const
{
    const NodeLoad& load = m_sketch.loadOf(node);
    return m_partHad > 0 ? static_cast<int>(load.primary - load.primaryShare) : slotCount;
}

std::vector<size_t> TokenAllocator::candidates(int size)
{
    const auto wanted = static_cast<size_t>(
        std::clamp(candidateReplicas / std::max(1, m_sketch.replicas()), leastCandidates, mostCandidates));
    std::vector<size_t> drawn = rangesOfGivers(size, wanted);
    draw(drawn, wanted);
    std::vector<size_t> relieving = rangesThatRelieve();
    draw(relieving, wanted / 2);
    drawn.insert(drawn.end(), relieving.begin(), relieving.end());
    return drawn;
}

// Returns ranges longer than `size` of the nodes with a large excess. If there are too few, includes nodes
// with a smaller excess, and finally all ranges that can be divided.
std::vector<size_t> TokenAllocator::rangesOfGivers(int size, size_t wanted) const
{
    double most = 0;
    for (int node = 0; node < m_sketch.nodes(); ++node)
        most = std::max(most, node == m_sketch.joiner() ? 0 : m_sketch.loadOf(node).primaryExcess());
    std::vector<size_t> ranges;
    for (const double part : givingExcess) {
        ranges = rangesOf(m_partHad > 0 ? 1 : size, most * part);
        if (ranges.size() >= wanted)
            break;
    }
    return ranges.empty() ? rangesOf(1, -1) : ranges;
}

// Returns ranges longer than `size` that do not belong to the joiner.
std::vector<size_t> TokenAllocator::rangesOf(int size, double leastExcess) const
{
    // Select nodes first: there are many more ranges than nodes, and every token examines all of them.
    std::vector<char> gives(static_cast<size_t>(m_sketch.nodes()), 0);
    for (int node = 0; node < m_sketch.nodes(); ++node) {
        const bool isGiver =
            node != m_sketch.joiner() && m_sketch.loadOf(node).primaryExcess() >= leastExcess;
        gives[static_cast<size_t>(node)] = isGiver ? 1 : 0;
    }
    std::vector<size_t> ranges;
    for (size_t range = 0; range < m_sketch.ranges(); ++range) {
        if (gives[static_cast<size_t>(m_sketch.ownerOf(range))] != 0 && m_sketch.lengthOf(range) > size)
            ranges.push_back(range);
    }
    return ranges;
}

// Returns the ranges just behind the tokens of the node with the most replicas relative to its share. A cut
// there removes this node from the end of their preference lists.
std::vector<size_t> TokenAllocator::rangesThatRelieve() const
{
    int fullest = 0;
    double most = 0;
    for (int node = 0; node < m_sketch.nodes(); ++node) {
        const NodeLoad& load = m_sketch.loadOf(node);
        if (node != m_sketch.joiner() && load.replica / load.replicaShare > most) {
            most = load.replica / load.replicaShare;
            fullest = node;
        }
    }
    std::vector<size_t> ranges;
    const size_t all = m_sketch.ranges();
    const size_t behind = std::min(all, static_cast<size_t>(std::max(1, m_sketch.replicas())));
    for (size_t token = 0; token < all; ++token) {
        for (size_t i = 1; i < behind && m_sketch.ownerOf(token) == fullest; ++i) {
            const size_t range = (token + all - i) % all;
            const int owner = m_sketch.ownerOf(range);
            const bool gives = owner != m_sketch.joiner() && m_sketch.loadOf(owner).primaryExcess() > 0;
            if (gives && m_sketch.lengthOf(range) > 1)
                ranges.push_back(range);
        }
    }
    return ranges;
}

// Keeps a random selection of `wanted` elements.
void TokenAllocator::draw(std::vector<size_t>& pool, size_t wanted)
{
    const size_t drawn = std::min(pool.size(), wanted);
    for (size_t i = 0; i < drawn; ++i)
        std::swap(pool[i], pool[i + m_random.below(pool.size() - i)]);
    pool.resize(drawn);
}

double TokenAllocator::costOf(const RangeCut& cut, const std::vector<ReplicaShift>& shifts,
                              double partDone) const
{
    const NodeLoad& owner = m_sketch.loadOf(m_sketch.ownerOf(cut.range));
    const NodeLoad& joiner = m_sketch.loadOf(m_sketch.joiner());
    double cost = primaryWeight * worsening(owner.primary, -cut.size, owner.primaryShare) +
                  primaryWeight * worsening(joiner.primary, cut.size, joiner.primaryShare * partDone);
    // Change of the sum of the squared range lengths.
    const double cutFromSquares = 2.0 * cut.size * (m_sketch.lengthOf(cut.range) - cut.size);
    cost -= evennessWeight * cutFromSquares * m_count / joiner.primaryShare;
    for (const ReplicaShift& shift : shifts) {
        const NodeLoad& load = m_sketch.loadOf(shift.node);
        const double share = load.replicaShare * (shift.node == m_sketch.joiner() ? partDone : 1.0);
        cost += worsening(load.replica, shift.slots(cut), share);
    }
    return cost;
}

} // namespace

std::vector<Slot> allocateTokens(const std::vector<RingMember>& members, const RingMember& joiner, int count,
                                 int replicas, Random& random)
{
    const HashRing ring(members, replicas);
    if (ring.isEmpty())
        return spreadEvenly(count);
    return TokenAllocator(ring, members, joiner, count, random).allocate();
}

} // namespace ringmaster
