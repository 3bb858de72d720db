// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dropwizard/version.h"

#include "nodecore/base/bytes.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/server/api/dialects/any_base64.h"

#include <map>

namespace ringmaster::dropwizard {

namespace {

constexpr quint8 partMark = 240;
constexpr qsizetype entryBytes = 16;
constexpr qsizetype partBytes = 12;
constexpr auto tokenBase64 = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;

constexpr quint8 summaryMark = 255;
constexpr qsizetype comparablePartBytes = 11;
constexpr qsizetype mostEntries = 10;
// Clients' entries are not sealed, so they share a few fixed actors, and cannot make a history grow. The
// counter is the entry's number and then its address. Histories store both, so they must never change.
constexpr quint64 firstClientActor = 0x64726f7077697a00;
constexpr quint64 clientActors = 61;

using ClientEntries = std::map<quint32, quint32>; // numbers by address

quint64 checksumOfEntries(const ClientEntries& entries)
{
    ByteWriter all;
    for (const auto& [address, number] : entries) {
        all.u32(address);
        all.u32(number);
    }
    return entries.empty() ? 0 : checksumOf(all.result());
}

std::unexpected<Error> notAVersion()
{
    return failure(ErrorCode::Malformed,
                   QStringLiteral("\"fromVersion\" is not a version. Nothing was written. Read the key again "
                                  "and send the version of that read."));
}

} // namespace

bool isOfClient(const VersionVector::Entry& entry)
{
    return entry.actor.value - firstClientActor < clientActors;
}

QByteArray versionOf(const VersionVector& context, const SiblingSet& siblings, const Key& key,
                     const TokenIssuer& tokens)
{
    VersionVector ofNodes;
    for (const VersionVector::Entry& entry : context.entries()) {
        if (!isOfClient(entry))
            ofNodes.raise(entry.actor, entry.counter, entry.minted);
    }
    const QByteArray text = tokens.tokenOf(ofNodes, siblings, key);
    const QByteArray token = QByteArray::fromBase64(text, tokenBase64);
    const qsizetype parts = (token.size() + comparablePartBytes - 1) / comparablePartBytes;
    const qsizetype room = mostEntries - 1 - parts;
    if (token.isEmpty() || room < 1)
        return encodeVersion(text);
    ClientEntries clients;
    quint64 writes = 0;
    for (const VersionVector::Entry& entry : siblings.context().entries()) {
        if (!isOfClient(entry))
            writes += entry.counter;
        else if (std::ssize(clients) < room)
            clients.emplace(static_cast<quint32>(entry.counter), static_cast<quint32>(entry.counter >> 32));
    }
    ByteWriter to;
    for (qsizetype index = 0; index < parts; ++index) {
        to.u8(static_cast<quint8>(partMark + 1 + index));
        to.raw(
            token.mid(index * comparablePartBytes, comparablePartBytes).leftJustified(entryBytes - 1, '\0'));
    }
    to.u32(quint32{summaryMark} << 24);
    to.u64(checksumOfEntries(clients) << 8 | static_cast<quint8>(token.size()));
    to.u32(static_cast<quint32>(std::min<quint64>(writes, std::numeric_limits<qint32>::max())));
    for (const auto& [address, number] : clients) {
        to.u32(address);
        to.u64(quint64{1} << 63); // the earliest time: a client with eleven entries drops one of these
        to.u32(number);
    }
    return to.take().toBase64();
}

QByteArray encodeVersion(const QByteArray& contextToken)
{
    const QByteArray token = QByteArray::fromBase64(contextToken, tokenBase64);
    ByteWriter to(2 * token.size());
    for (quint16 index = 0; index * partBytes < token.size(); ++index) {
        const QByteArray part = token.mid(index * partBytes, partBytes);
        to.u8(partMark);
        to.u8(static_cast<quint8>(part.size()));
        to.u16(index);
        to.raw(part.leftJustified(partBytes, '\0'));
    }
    return to.take().toBase64();
}

Result<Version> decodeVersion(QByteArrayView text, const Key& key, const ClusterSecrets& secrets)
{
    const std::optional<QByteArray> entries = fromAnyBase64(text);
    if (!entries || entries->size() % entryBytes != 0)
        return notAVersion();
    ClientEntries clients;
    quint64 summary = 0;
    std::map<quint16, QByteArrayView> parts;
    for (qsizetype offset = 0; offset < entries->size(); offset += entryBytes) {
        const QByteArrayView entry = QByteArrayView(*entries).sliced(offset, entryBytes);
        ByteReader from(entry);
        if (const quint8 mark = from.u8(); mark != partMark) {
            if (mark == summaryMark)
                summary = ByteReader(entry.sliced(4)).u64();
            else if (mark > partMark)
                parts.emplace(mark, entry.sliced(1, comparablePartBytes));
            else if (std::ssize(clients) < mostEntries)
                clients.emplace(ByteReader(entry).u32(), ByteReader(entry.last(4)).u32());
            continue;
        }
        const qsizetype length = from.u8();
        if (length == 0 || length > partBytes)
            return notAVersion();
        parts.emplace(from.u16(), entry.last(partBytes).first(length));
    }
    QByteArray token;
    for (const auto& [index, part] : parts)
        token.append(part);
    if (summary != 0)
        token.truncate(static_cast<quint8>(summary));
    Result<ClientContext> context = decodeClientContext(token.toBase64(tokenBase64), key, secrets);
    if (!context)
        return std::unexpected(context.error());
    const bool isRaised = checksumOfEntries(clients) << 8 != summary >> 8 << 8;
    if (crdt::markOf(context->seen) !=
        crdt::Mark::None) // such a key would wait for the writes of these actors
        clients.clear();
    for (const auto& [address, number] : clients) {
        const quint64 counter = quint64{number} << 32 | address;
        if (isRaised && number > 0 && counter < SiblingSet::maxContextCounter)
            context->seen.raise(ActorId{firstClientActor + address % clientActors}, counter);
    }
    return Version{std::move(context->seen), isRaised, context->expiry};
}

} // namespace ringmaster::dropwizard
