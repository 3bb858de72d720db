// SPDX-License-Identifier: GPL-3.0-or-later
// The keys and bodies of the Dropwizard dialect's requests. Malformed with a sentence for the client if a
// member is missing or has the wrong type; unknown members are ignored, as the original did.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/server/http/request.h"

namespace ringmaster::dropwizard {

struct ReadBody {
    Key key;
    std::optional<int> minNumReads;
};

struct WriteBody {
    Key key;
    QByteArray value;
    QByteArray fromVersion; // empty: the client has read no version
    std::optional<int> minNumWrites;
};

[[nodiscard]] Result<Key> keyFromBase64(QByteArrayView text);

// mostReplicas: the largest quorum that a request may ask for.
[[nodiscard]] Result<ReadBody> parseReadBody(const HttpRequest& request, int mostReplicas);
[[nodiscard]] Result<WriteBody> parseWriteBody(const HttpRequest& request, int mostReplicas);

} // namespace ringmaster::dropwizard
