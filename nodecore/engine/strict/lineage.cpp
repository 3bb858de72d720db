// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/lineage.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/request/write_terms.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/engine/version/strict_prefixes.h"
#include "nodecore/engine/wire/fields.h"

#include <algorithm>

namespace ringmaster::strict {

namespace {

quint32 fingerprintOf(const PutRequest& write)
{
    if (write.increment)
        return static_cast<quint32>(checksumOf("increment", static_cast<quint64>(*write.increment)));
    return write.content ? static_cast<quint32>(checksumOf(*write.content)) : 0;
}

quint32 hashOfTerms(const PutRequest& write)
{
    return std::max(static_cast<quint32>(checksumOf(encodedTermsOf(write))), quint32{1});
}

} // namespace

quint64 receiptNameOf(const PutRequest& write)
{
    return checksumOf(write.idempotencyId, checksumOf(write.key.bytes()));
}

wire::Receipt receiptOf(const PutRequest& write, quint64 version)
{
    if (write.idempotencyId.isEmpty() || isMutant(Mutant::ApplyRetriesAgain))
        return {.version = version};
    return {.name = receiptNameOf(write),
            .fingerprint = fingerprintOf(write),
            .version = version,
            .terms = hashOfTerms(write)};
}

bool isReceiptFor(const wire::Receipt& receipt, const PutRequest& write)
{
    return receipt.fingerprint == fingerprintOf(write) &&
           (receipt.terms == 0 || receipt.terms == hashOfTerms(write));
}

Result<Lineage> Lineage::in(QByteArrayView metadata)
{
    ByteReader from(metadataField(metadata, metadata_tag::lineage).value_or(QByteArrayView()));
    Lineage lineage;
    lineage.m_proposers = wire::readList<Proposed>(from, 9, maxProposers, [](ByteReader& entry) {
        return Proposed{.by = NodeId{entry.u64()}, .version = entry.varint()};
    });
    lineage.m_receipts = wire::readReceipts(from, maxReceipts);
    for (wire::Receipt& receipt : lineage.m_receipts)
        receipt.terms = from.remaining() > 0 ? from.u32() : 0;
    if (from.failed())
        return failure(ErrorCode::Damaged,
                       QStringLiteral("The lineage of a decided version cannot be read."));
    return lineage;
}

Lineage Lineage::lostUpTo(quint64 version)
{
    Lineage lineage;
    if (version > 0)
        lineage.proposedBy({}, version);
    return lineage;
}

QByteArray Lineage::addedTo(QByteArrayView metadata) const
{
    ByteWriter to;
    wire::writeList(to, m_proposers, [&to](Proposed proposed) {
        to.u64(proposed.by.value);
        to.varint(proposed.version);
    });
    wire::writeReceipts(to, m_receipts);
    for (const wire::Receipt& receipt : m_receipts)
        to.u32(receipt.terms);
    return withMetadataField(metadata, metadata_tag::lineage, to.result());
}

const wire::Receipt* Lineage::find(const wire::Receipt& receipt,
                                   std::span<const wire::Receipt> recalled) const
{
    if (receipt.name == 0)
        return nullptr;
    for (const auto known : {std::span<const wire::Receipt>(m_receipts), recalled}) {
        if (const auto earlier = std::ranges::find(known, receipt.name, &wire::Receipt::name);
            earlier != known.end())
            return &*earlier;
    }
    return nullptr;
}

void Lineage::add(const wire::Receipt& receipt)
{
    if (receipt.name != 0)
        m_receipts.push_back(receipt);
    if (m_receipts.size() > maxReceipts)
        m_receipts.erase(m_receipts.begin());
}

void Lineage::proposedBy(NodeId proposer, quint64 version)
{
    std::erase_if(m_proposers, [proposer](Proposed proposed) { return proposed.by == proposer; });
    if (m_proposers.size() == maxProposers)
        m_proposers.erase(m_proposers.begin());
    m_proposers.push_back({.by = proposer, .version = version});
}

std::optional<quint64> Lineage::lastProposedBy(NodeId proposer, quint64 since) const
{
    if (const auto own = std::ranges::find(m_proposers, proposer, &Proposed::by); own != m_proposers.end())
        return own->version >= since ? own->version : 0;
    if (m_proposers.empty())
        return 0;
    const Proposed& oldest = m_proposers.front();
    const bool isLost = oldest.by == NodeId() ? oldest.version >= since
                                              : m_proposers.size() == maxProposers && oldest.version > since;
    return isLost ? std::nullopt : std::optional<quint64>(0);
}

Result<ProposalContents> contentsOfProposal(const Key& key, const QByteArray& set)
{
    Result<SiblingSet> siblings = SiblingSet::decode(key, set);
    if (!siblings)
        return std::unexpected(siblings.error());
    const auto with = [&](Lineage lineage) {
        return ProposalContents{.decoded = {set, *std::move(siblings)}, .lineage = std::move(lineage)};
    };
    for (const Sibling& version : siblings->allSiblings()) {
        if (version.dot.actor == strictActor || isMajorityActor(version.dot.actor))
            return Lineage::in(version.metadata).transform(with);
    }
    if (SiblingSet::counterIn(set, ballotActor, lastMajorityActor) == 0)
        return failure(ErrorCode::Damaged, QStringLiteral("The proposal has no number."));
    return with({});
}

} // namespace ringmaster::strict
