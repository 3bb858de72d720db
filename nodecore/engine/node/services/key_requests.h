// SPDX-License-Identifier: GPL-3.0-or-later
// The entry of all requests for keys. A client's request is checked against its bounds and the node's
// readiness, is measured, and waits at the KeyGate. A write then waits while another node has the turn on its
// key, and a forwarded request may also wait as one of the EarlyRequests. At last the request goes to the
// Coordinator or to StrictKeys.
#pragma once

#include "nodecore/engine/node/early_requests.h"
#include "nodecore/engine/node/key_gate.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/engine/request/key_turns.h"

#include <functional>
#include <vector>

namespace ringmaster {

struct NodeParts;

class KeyRequests final : public KeyService {
public:
    // parts: must outlive this object.
    explicit KeyRequests(NodeParts& parts);

    void get(GetRequest request, GetCallback done) override;
    std::vector<LocalValue> getLocally(std::span<const Key> keys, const RequestOptions& options) override;
    void put(PutRequest request, PutCallback done) override;
    void placement(const Key& key, PlacementCallback done) override;
    void keys(const ListRequest& request, KeysCallback done) override;
    void range(RangeRequest request, RangeCallback done) override;
    const ClusterSecrets& secrets() const override;
    int mostReplicas() const override;
    bool isStrict(const Key& key) const override;
    void askForTurn(const Key& key, const std::function<void()>& begin) override;
    void endTurn(const Key& key) override { m_turns.end(key); }

    // For the node's own requests, which are not measured. route() waits neither at the gate nor for a turn.
    void getForNode(GetRequest request, GetCallback done);
    void route(PutRequest&& request, PutCallback&& done);
    // For the requests of peers.
    void handleInTurn(NodeId from, wire::ForwardRequest&& request);
    void handleInTurn(NodeId from, wire::LeadRequest&& request);

    // Reads what a request for the key will read; see Preloader.
    void rehearse(StoreReader& reader, const Key& key, KeyGate::Access access) const;
    KeyTurns& turns() { return m_turns; }
    // Returns for each key whether a running request forbids reaping it.
    std::vector<bool> areInFlight(const std::vector<Key>& keys);

private:
    // Begins the request's trace, and wraps its callback so that the answer is counted, timed and published.
    template <class Request, class Response>
    std::function<void(RequestResult<Response>)> metered(RequestTrace::Kind kind, Request& request,
                                                         std::function<void(RequestResult<Response>)> done);
    void route(GetRequest&& request, GetCallback&& done);
    void putInTurn(PutRequest&& request, PutCallback&& done);
    void beforeOverwrite(const Key& key);

    NodeParts& m_parts;
    KeyTurns m_turns;
    EarlyRequests m_early;
};

} // namespace ringmaster
