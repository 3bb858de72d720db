// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/wire/hello.h"

#include "nodecore/engine/wire/fields.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr quint32 helloMagic = 0x524e474d;   // "RNGM"
constexpr quint32 refusalMagic = 0x524e4752; // "RNGR"
constexpr quint32 updateMagic = 0x524e474f;  // "RNGO"
constexpr qsizetype maxTextBytes = 256;
constexpr qsizetype maxMessageBytes = 1024;

ProtocolOffer readOffer(ByteReader& from)
{
    const ProtocolOffer offer{from.u16(), from.u16(), from.u64()};
    if (offer.oldest > offer.newest)
        from.fail();
    return offer;
}

void writeOffer(ByteWriter& to, const ProtocolOffer& offer)
{
    to.u16(offer.newest);
    to.u16(offer.oldest);
    to.u64(offer.flags);
}

QString nameOf(const Hello& node)
{
    return node.name.isEmpty() ? QStringLiteral("its peer") : node.name;
}

QString versionsOf(const ProtocolOffer& offer)
{
    if (offer.oldest == offer.newest)
        return QString::number(offer.newest);
    return QStringLiteral("%1 to %2").arg(offer.oldest).arg(offer.newest);
}

void writeStoreClaim(ByteWriter& to, const StoreClaim& claim)
{
    wire::writeList(to, claim.clusterIds, [&to](quint64 id) { to.u64(id); });
    to.u8(claim.isClusterIdOpen ? 1 : 0);
    to.varint(claim.votedRound);
    to.varint(claim.reapedRound);
    to.u8(claim.adoptsRounds ? 1 : 0);
    to.u8(claim.isOutdated ? 1 : 0);
    wire::writeList(to, claim.missing, [&to](const StoreClaim::MissingMember& member) {
        to.u64(member.id.value);
        to.u8(member.holdsTokens ? 1 : 0);
        to.u8(member.isCovered ? 1 : 0);
    });
}

StoreClaim readStoreClaim(ByteReader& from)
{
    using Missing = StoreClaim::MissingMember;
    const auto id = [](ByteReader& reader) { return reader.u64(); };
    const auto missing = [](ByteReader& reader) {
        return Missing{NodeId{reader.u64()}, wire::readFlag(reader), wire::readFlag(reader)};
    };
    return {.clusterIds = wire::readList<quint64>(from, 8, StoreClaim::maxClusterIds, id),
            .isClusterIdOpen = wire::readFlag(from),
            .votedRound = from.varint(),
            .reapedRound = from.varint(),
            .adoptsRounds = wire::readFlag(from),
            .isOutdated = wire::readFlag(from),
            .missing = wire::readList<Missing>(from, 10, StoreClaim::maxMissing, missing)};
}

} // namespace

const StoreClaim::MissingMember* StoreClaim::findMissing(NodeId id) const
{
    const auto found = std::find_if(missing.begin(), missing.end(),
                                    [id](const MissingMember& member) { return member.id == id; });
    return found == missing.end() ? nullptr : &*found;
}

std::optional<LinkTerms> commonTerms(const ProtocolOffer& a, const ProtocolOffer& b)
{
    const quint16 newest = std::min(a.newest, b.newest);
    const quint16 oldest = std::max(a.oldest, b.oldest);
    if (newest < oldest)
        return std::nullopt;
    return LinkTerms{a.namesVersionInUse() || b.namesVersionInUse() ? oldest : newest};
}

Error noCommonVersion(const Hello& self, const Hello& peer)
{
    const bool isPeerNewer = peer.offer.oldest > self.offer.newest;
    return {isPeerNewer ? ErrorCode::Newer : ErrorCode::Conflict,
            QStringLiteral("%1 speaks peer protocol %2, %3 speaks %4. Upgrade ringnode on %5.")
                .arg(nameOf(self), versionsOf(self.offer), nameOf(peer), versionsOf(peer.offer),
                     nameOf(isPeerNewer ? self : peer))};
}

QByteArray Hello::encoded() const
{
    ByteWriter to(128);
    to.u32(helloMagic);
    writeOffer(to, offer);
    to.text(cluster);
    to.u64(node.value);
    to.text(name);
    to.u32(generation);
    to.u64(actor.value);
    to.u64(process);
    to.text(peerAddress);
    to.text(httpAddress);
    to.u8(partitioner);
    to.u64(settingsVersion);
    to.u8(replicas);
    to.u8(readQuorum);
    to.u8(writeQuorum);
    to.u8(store ? 1 : 0);
    if (store)
        writeStoreClaim(to, *store);
    return to.take();
}

Result<Hello> Hello::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    if (from.u32() != helloMagic || from.failed()) {
        return failure(ErrorCode::Malformed,
                       QStringLiteral("The other side does not speak Ringmaster's peer protocol. Check that "
                                      "this is a peer address, not an HTTP address."));
    }
    Hello hello;
    hello.offer = readOffer(from);
    hello.cluster = from.text(maxTextBytes);
    hello.node = NodeId{from.u64()};
    hello.name = from.text(maxTextBytes);
    hello.generation = from.u32();
    hello.actor = ActorId{from.u64()};
    hello.process = from.u64();
    hello.peerAddress = from.text(maxTextBytes);
    hello.httpAddress = from.text(maxTextBytes);
    hello.partitioner = from.u8();
    hello.settingsVersion = from.u64();
    hello.replicas = from.u8();
    hello.readQuorum = from.u8();
    hello.writeQuorum = from.u8();
    if (wire::readFlag(from))
        hello.store = readStoreClaim(from);
    // A link with such a node would finalize its cluster, and lock its older members out.
    const quint16 used = hello.offer.namesVersionInUse() ? hello.offer.oldest : hello.offer.newest;
    if (used > 0 && used < oldestProtocolVersion) {
        hello.offer = {used, used, 0};
        hello.store.reset();
    } else if (from.failed()) {
        return failure(ErrorCode::Malformed, QStringLiteral("The other side sent an invalid handshake."));
    }
    return hello;
}

QByteArray OfferUpdate::encoded() const
{
    ByteWriter to(16);
    to.u32(updateMagic);
    writeOffer(to, offer);
    return to.take();
}

std::optional<OfferUpdate> OfferUpdate::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    if (from.u32() != updateMagic)
        return std::nullopt;
    const ProtocolOffer offer = readOffer(from);
    return from.finished() ? std::optional(OfferUpdate{offer}) : std::nullopt;
}

QByteArray Refusal::encoded() const
{
    ByteWriter to(64);
    to.u32(refusalMagic);
    to.u8(static_cast<quint8>(code));
    to.bytes(message.toUtf8().left(maxMessageBytes));
    return to.take();
}

std::optional<Refusal> Refusal::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    const bool ours = from.u32() == refusalMagic;
    Refusal refusal;
    const quint8 code = from.u8();
    // Decode leniently: the message may have been cut inside a character.
    refusal.message = QString::fromUtf8(from.view(maxMessageBytes));
    if (!ours || !from.finished())
        return std::nullopt;
    refusal.code = code <= static_cast<quint8>(ErrorCode::PreconditionFailed) ? static_cast<ErrorCode>(code)
                                                                              : ErrorCode::Internal;
    return refusal;
}

} // namespace ringmaster
