// SPDX-License-Identifier: GPL-3.0-or-later
// The keys of a cluster of which no replica answers: every read and write fails with one error.
#pragma once

#include "nodecore/engine/node/services.h"

namespace ringmaster {

class SilentKeys final : public KeyService {
public:
    SilentKeys(ErrorCode code, const ClusterSecrets& secrets)
        : m_failure{{code, QStringLiteral("Nobody answered.")}, {}, false}
        , m_secrets(secrets)
    {}

    void get(GetRequest request, GetCallback done) override
    {
        lastOptions = request.options;
        done(std::unexpected(m_failure));
    }
    void put(PutRequest request, PutCallback done) override
    {
        lastOptions = request.options;
        done(std::unexpected(m_failure));
    }
    void placement(const Key&, PlacementCallback) override {}
    void range(RangeRequest, RangeCallback done) override { done(std::unexpected(m_failure)); }
    void keys(const ListRequest&, KeysCallback done) override { done(std::unexpected(m_failure)); }
    const ClusterSecrets& secrets() const override { return m_secrets; }
    int mostReplicas() const override { return 3; }

    RequestOptions lastOptions;

private:
    RequestFailure m_failure;
    const ClusterSecrets& m_secrets;
};

} // namespace ringmaster
