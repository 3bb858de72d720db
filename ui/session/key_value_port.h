// SPDX-License-Identifier: GPL-3.0-or-later
// The interface through which forms and inspector read and write single keys. Tests replace it by a fake.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/protocol/words/field.h"

#include <memory>
#include <optional>

namespace ringmaster {

// A running request. Deleting it cancels the wait, and the callback never runs. A write that was already sent
// may still be carried out.
using PendingCall = std::unique_ptr<QObject>;

struct WriteOrder {
    Key key;
    WholeValue value;
    // Empty: a concurrent write, which replaces nothing. A strict key refuses it unless ifAbsent is set.
    QByteArray context = {};
    std::optional<int> quorum = {};
    QByteArray idempotencyId = {}; // identifies this write; a retry uses the same id
    bool ifAbsent = false;         // fails with PreconditionFailed if the key has a value
    // The values that the context covers, for the question and the undo of KeyWriter; nothing: not known.
    std::optional<QList<WholeValue>> replaced = {};
    friend bool operator==(const WriteOrder&, const WriteOrder&) = default;
};

struct ReadOrder {
    Key key;
    std::optional<int> quorum = {};
    bool isStale = false; // reads the copies of a strict key, without a majority
};

// Each call runs its callback once, on the caller's thread, and never before the call has returned.
class KeyValuePort {
public:
    virtual ~KeyValuePort() = default;
    [[nodiscard]] virtual PendingCall write(const WriteOrder& order, ClientCallback<ClientValue> done) = 0;
    [[nodiscard]] virtual PendingCall read(const ReadOrder& order, ClientCallback<ClientValue> done) = 0;
    [[nodiscard]] virtual PendingCall placement(const Key& key, ClientCallback<ClientPlacement> done) = 0;
};

// The real implementation.
class NodeClientPort : public KeyValuePort {
public:
    // client: must outlive the port.
    explicit NodeClientPort(NodeClient& client)
        : m_client(client)
    {}
    PendingCall write(const WriteOrder& order, ClientCallback<ClientValue> done) override;
    PendingCall read(const ReadOrder& order, ClientCallback<ClientValue> done) override;
    PendingCall placement(const Key& key, ClientCallback<ClientPlacement> done) override;

private:
    NodeClient& m_client;
};

// Returns the id of the request's trace; empty if the answer does not name one.
inline QString traceIdOf(const ClientResult<ClientValue>& result)
{
    if (result)
        return result->quorum.trace;
    const ClientError& error = result.error();
    return error.quorum ? error.quorum->trace : error.body[field::trace][field::id].toString();
}

// Ends a call from within its own callback. Deleting it at once would destroy the running callback.
inline void finish(PendingCall& call)
{
    if (call)
        call.release()->deleteLater();
}

} // namespace ringmaster
