// SPDX-License-Identifier: GPL-3.0-or-later
// Admits the requests of a node's clients: checks their bounds and the node's readiness, and measures them.
#pragma once

#include "nodecore/engine/node/services.h"

namespace ringmaster {

struct NodeParts;

class KeyRequests final : public KeyService {
public:
    // parts: must outlive this object.
    explicit KeyRequests(NodeParts& parts)
        : m_parts(parts)
    {}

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
    void endTurn(const Key& key) override;

private:
    // Begins the request's trace, and wraps its callback so that the answer is counted, timed and published.
    template <class Request, class Response>
    std::function<void(RequestResult<Response>)> metered(RequestTrace::Kind kind, Request& request,
                                                         std::function<void(RequestResult<Response>)> done);

    NodeParts& m_parts;
};

} // namespace ringmaster
