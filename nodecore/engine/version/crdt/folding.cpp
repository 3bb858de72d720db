// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/version/crdt/folding.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/metadata.h"

#include <algorithm>

namespace ringmaster::crdt {

namespace {

constexpr quint8 foldOrderTag = 127; // far above the stored tags

// One for each version that is a state.
std::vector<Folding> foldingsOf(const SiblingSet& set)
{
    std::vector<Folding> foldings;
    for (const Sibling& version : set.allSiblings()) {
        if (labelIn(version.metadata))
            foldings.push_back(State::foldingIn(version.value));
    }
    return foldings;
}

// Empty unless the set has exactly one state. Of several states one could expire or be replaced alone, which
// would remove a part of the sealed subtotals.
VersionVector soleSealOf(const SiblingSet& set)
{
    const std::vector<Folding> foldings = foldingsOf(set);
    return foldings.size() == 1 ? foldings.front().sealed : VersionVector();
}

quint64 digestOfSeal(const VersionVector& seal)
{
    ByteWriter dots;
    for (const VersionVector::Entry& last : seal.entries()) {
        dots.u64(last.actor.value);
        dots.u64(last.counter);
    }
    return checksumOf(dots.result()) | 1U;
}

} // namespace

void addFoldOrder(Edit& edit, const FoldOrder& order)
{
    ByteWriter field;
    field.u32(static_cast<quint32>(order.leastBytes));
    field.u64(order.provenSeal);
    edit.metadata = withMetadataField(edit.metadata, foldOrderTag, field.result());
}

std::optional<FoldOrder> takeFoldOrder(Edit& edit)
{
    const std::optional<QByteArrayView> field = metadataField(edit.metadata, foldOrderTag);
    if (!field)
        return std::nullopt;
    ByteReader from(*field);
    const FoldOrder order{.leastBytes = from.u32(), .provenSeal = from.u64()};
    edit.metadata = withoutMetadataField(edit.metadata, foldOrderTag);
    return order;
}

void carryOut(const FoldOrder& order, State& state, ActorId writer)
{
    if (state.folding().isPending() && digestOfSeal(state.folding().sealed) == order.provenSeal)
        state.fold();
    // A new seal would end the running proof.
    if (!state.folding().isPending() && state.foldableBytes(writer) >= order.leastBytes)
        state.seal(writer);
}

bool hasSeal(const SiblingSet& set)
{
    return set.hasStates() && std::ranges::any_of(set.allSiblings(), [](const Sibling& version) {
               return !State::foldingIn(encodedStateIn(version)).sealed.isEmpty();
           });
}

bool awaitsFold(const SiblingSet& set)
{
    return std::ranges::any_of(foldingsOf(set), &Folding::isPending);
}

bool FoldProof::holdsFor(const SiblingSet& copy) const
{
    return soleSealOf(copy) == m_seal && copy.context().descends(m_known);
}

bool FoldProof::addRound(const std::vector<SiblingSet>& copies)
{
    if (m_rounds == 0 && !copies.empty())
        m_seal = soleSealOf(copies.front());
    if (m_seal.isEmpty() ||
        !std::ranges::all_of(copies, [this](const SiblingSet& copy) { return holdsFor(copy); }))
        return false;
    ++m_rounds;
    if (!isComplete()) {
        for (const SiblingSet& copy : copies)
            m_known.merge(copy.context());
    }
    return true;
}

quint64 FoldProof::provenSealOf(const SiblingSet& copy) const
{
    return isComplete() && holdsFor(copy) ? digestOfSeal(m_seal) : 0;
}

} // namespace ringmaster::crdt
