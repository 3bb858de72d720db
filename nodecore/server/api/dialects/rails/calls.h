// SPDX-License-Identifier: GPL-3.0-or-later
// Reads the calls of the Rails dialect. Everything in them comes from outside.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/request/correlation_id.h"
#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/version/version_vector.h"

#include <optional>
#include <vector>

namespace ringmaster::rails {

struct ReadCall {
    Key key = Key::placeholder();
    std::optional<int> quorum; // from 1; may exceed the number of replicas
    CorrelationId correlation; // empty: none was given
    bool hasFacts = false;     // the call has the field "facts", which the original lacks
};

struct WriteCall {
    Key key = Key::placeholder();
    QByteArray value; // UTF-8
    std::optional<int> quorum;
    CorrelationId correlation;
    // The entries of the vector clock. A clock's entry (actor, count) is the dot of the sibling that the
    // clock belongs to, or of a version that this sibling has replaced. So those dots that still have a
    // sibling name exactly the one that the client wants to replace. Dots that were made up name nothing.
    std::vector<Dot> replaces;
    bool hasFacts = false; // as in ReadCall; the field holds the next two
    Ttl ttl = noTtl;
    QByteArray contentType;
};

// All fail with Malformed or TooLarge and say what is wrong.
[[nodiscard]] Result<ReadCall> readCallIn(QByteArrayView query);
// contentType: empty if the client sent none. A body that begins with a brace is JSON even if it is sent as a
// form, as curl does.
[[nodiscard]] Result<WriteCall> writeCallIn(QByteArrayView contentType, const QByteArray& body);

} // namespace ringmaster::rails
