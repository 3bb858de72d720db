// SPDX-License-Identifier: GPL-3.0-or-later
// Avro's handshake: the first call on a connection begins with one, and so does its answer.
//
// Client and node name their protocols by MD5. A node that does not know the client's protocol answers NONE
// and leaves the call undone; the client then sends the call again, with the text of its protocol.
#pragma once

#include "nodecore/server/api/dialects/bitacora/avro/protocol.h"

#include <optional>

namespace ringmaster {

class AvroReader;

struct AvroHandshake {
    QByteArray response;                  // stands before the answer to the call
    std::optional<ClientProtocol> client; // nullopt: NONE. The response is all that is answered.
};

// Reads the client's part, and answers. Returns nothing if there is no handshake in the bytes.
std::optional<AvroHandshake> shakeHands(AvroReader& from);

} // namespace ringmaster
