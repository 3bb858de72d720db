// SPDX-License-Identifier: GPL-3.0-or-later
// Consul, through the HTTP API of one agent. The node is a service instance with a TTL check; the founder
// mark and the ring are in the key-value store. resources/manual/operating/integrations.md lists the names.
#pragma once

#include "nodecore/server/discovery/registries/answers.h"
#include "nodecore/server/discovery/registries/registry_http.h"
#include "nodecore/server/discovery/registry.h"

namespace ringmaster {

class ConsulRegistry final : public Registry {
public:
    ConsulRegistry(const DiscoveryOptions& options, const RegistryEntry& self);

    void renew(const Registration& registration, Listed done) override;
    void watch(std::function<void()> changed) override { m_changed = std::move(changed); }
    void leave(std::function<void()> done) override;

private:
    // The steps of renew(), in order. Each one calls the next, or finish() with an error.
    void updateCheck();
    void registerService();
    void createMark();
    void readKeys();
    void publishRing();
    void list();
    void finish(const Result<Listing>& listing);

    // Calls `next` after an answer with status 200; otherwise calls finish().
    void put(const QString& target, const QByteArray& body, std::function<void()> next);
    // The same for a read, which also starts a blocking query for the next change. Status 404 is an empty
    // list.
    void readAndWatch(const QString& target, std::function<void(const QByteArray&)> next);

    std::chrono::seconds m_ttl;
    QString m_service;
    QString m_instance; // the service's id
    QString m_folder;   // "service/cluster/"
    Registration m_wanted;
    Listed m_done;
    std::function<void()> m_changed;
    std::optional<RegistryEntry> m_stored; // what Consul holds, as far as this node knows
    consul::Keys m_keys;
    int m_emptyLists = 0; // in a row
    RegistryHttp m_http;
};

} // namespace ringmaster
