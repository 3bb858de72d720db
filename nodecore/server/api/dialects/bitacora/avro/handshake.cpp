// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/bitacora/avro/handshake.h"

#include "nodecore/server/api/dialects/bitacora/avro/datum.h"

namespace ringmaster {

namespace {

constexpr qsizetype hashBytes = 16;

// Positions in Avro's schemas.
enum class Match : quint8 { Both, Client, None }; // BOTH: the client knows this node's protocol, too
enum class Optional : quint8 { Null, Value };     // the branches of a union with null

struct Request {
    QByteArray clientHash;
    std::optional<QByteArray> clientProtocol;
    QByteArray serverHash; // of the protocol that the client expects here
};

bool hasValue(AvroReader& from)
{
    return from.number() == static_cast<qint64>(Optional::Value);
}

Request readRequest(AvroReader& from)
{
    Request request;
    request.clientHash = from.fixed(hashBytes);
    if (hasValue(from))
        request.clientProtocol = from.string();
    request.serverHash = from.fixed(hashBytes);
    if (hasValue(from))
        from.skipMap(); // metadata
    return request;
}

std::optional<ClientProtocol> protocolOf(const Request& request)
{
    static const ClientProtocol served(avroProtocolText());
    if (isServedProtocol(request.clientHash))
        return served;
    if (request.clientProtocol)
        return ClientProtocol(*request.clientProtocol);
    return std::nullopt;
}

QByteArray responseWith(Match match)
{
    AvroWriter response;
    response.number(static_cast<qint64>(match));
    const Optional own = match == Match::Both ? Optional::Null : Optional::Value;
    response.number(static_cast<qint64>(own));
    if (own == Optional::Value)
        response.string(avroProtocolText());
    response.number(static_cast<qint64>(own));
    if (own == Optional::Value)
        response.fixed(avroProtocolHash());
    response.number(static_cast<qint64>(Optional::Null)); // no metadata
    return response.take();
}

} // namespace

std::optional<AvroHandshake> shakeHands(AvroReader& from)
{
    const Request request = readRequest(from);
    if (from.failed())
        return std::nullopt;
    std::optional<ClientProtocol> client = protocolOf(request);
    const Match match = !client                                ? Match::None
                        : isServedProtocol(request.serverHash) ? Match::Both
                                                               : Match::Client;
    return AvroHandshake{responseWith(match), std::move(client)};
}

} // namespace ringmaster
