// SPDX-License-Identifier: GPL-3.0-or-later
// etcd 3.4 and later, through its JSON gateway. The node's key is bound to a lease, and a transaction creates
// the founder mark. resources/manual/operating/integrations.md lists the keys.
#pragma once

#include "nodecore/server/discovery/registries/registry_http.h"
#include "nodecore/server/discovery/registry.h"

#include <QJsonObject>

namespace ringmaster {

class EtcdRegistry final : public Registry {
public:
    EtcdRegistry(const DiscoveryOptions& options, const RegistryEntry& self);

    void renew(const Registration& registration, Listed done) override;
    void watch(std::function<void()> changed) override { m_changed = std::move(changed); }
    void leave(std::function<void()> done) override;

private:
    // The steps of renew(), in order. Each one calls the next, or finish() with an error.
    void signIn();
    void keepLease();
    void grantLease();
    void putEntry();
    void createMark();
    void list();
    void finish(const Result<Listing>& listing);

    // Calls `next` with the body of an answer with status 200; otherwise signs in again or calls finish().
    void call(const char* path, const QJsonObject& request, std::function<void(const QByteArray&)> next);
    void takeRefusal(const RegistryAnswer& answer);
    QJsonObject folderRange() const;

    DiscoveryOptions m_options;
    QByteArray m_folder; // "/prefix/cluster/"
    Registration m_wanted;
    Listed m_done;
    std::function<void()> m_changed;
    bool m_isSignedIn = false;
    bool m_maySignInAgain = false;         // once in a renewal that began with an earlier token
    QString m_lease;                       // empty: none
    std::optional<RegistryEntry> m_stored; // what etcd holds under this lease, as far as this node knows
    RegistryHttp m_http;
};

} // namespace ringmaster
