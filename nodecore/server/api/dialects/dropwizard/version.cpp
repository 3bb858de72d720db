// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dropwizard/version.h"

#include "nodecore/base/bytes.h"
#include "nodecore/server/api/dialects/any_base64.h"

#include <map>

namespace ringmaster::dropwizard {

namespace {

constexpr quint8 partMark = 240;
constexpr qsizetype entryBytes = 16;
constexpr qsizetype partBytes = 12;
constexpr auto tokenBase64 = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;

tl::unexpected<Error> notAVersion()
{
    return failure(ErrorCode::Malformed,
                   QStringLiteral("\"fromVersion\" is not a version. Nothing was written. Read the key again "
                                  "and send the version of that read."));
}

} // namespace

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
    bool isRaised = false;
    std::map<quint16, QByteArrayView> parts;
    for (qsizetype offset = 0; offset < entries->size(); offset += entryBytes) {
        const QByteArrayView entry = QByteArrayView(*entries).sliced(offset, entryBytes);
        ByteReader from(entry);
        if (from.u8() != partMark) {
            isRaised = true;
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
    Result<ClientContext> context = decodeClientContext(token.toBase64(tokenBase64), key, secrets);
    if (!context)
        return tl::make_unexpected(context.error());
    return Version{std::move(context->seen), isRaised, context->expiry};
}

} // namespace ringmaster::dropwizard
