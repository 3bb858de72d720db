// SPDX-License-Identifier: GPL-3.0-or-later
// Calls and their answers as bytes, without handshake and frame.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/server/api/dialects/bitacora/avro/protocol.h"

#include <optional>

namespace ringmaster {

class AvroReader;

struct AvroCall {
    AvroMessage message;
    Key key;
    QByteArray value; // of SetValue
};

// Returns nothing for a call without a name: clients send one to test the connection, and expect an empty
// answer. Malformed if the client's protocol, or what it sends, does not fit.
[[nodiscard]] Result<std::optional<AvroCall>> readCall(AvroReader& from, const ClientProtocol& client);

QByteArray emptyAnswer();
QByteArray valueAnswer(const std::optional<QByteArray>& value);
// The client throws an exception with this message.
QByteArray errorAnswer(const QString& message);

} // namespace ringmaster
