// SPDX-License-Identifier: GPL-3.0-or-later
// The keys as one client may use them. Every door reaches the KeyService through this handle, so grants, the
// reserved keys and the audit of keys have one home. A refusal is ErrorCode::Foreign, which the API words as
// "forbidden".
//
// Cheap to copy, and valid as long as the service. A new handle belongs to a stranger and refuses every key:
// code that forgets forClient() fails, instead of letting everybody in.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/server/access/principal.h"

namespace ringmaster {

// Who has sent a request, and when; see RequestOptions::receivedAt.
struct Caller {
    PrincipalPtr principal;
    std::optional<MonoTime> receivedAt = {};
};

class ClientKeys {
public:
    struct Listing {
        Partitioner partitioner; // the cluster's
        ObjectCursor from;
        QByteArray prefix;
        int limit = 0;
        Slot last = lastSlot;
        bool allowsGaps = false; // see ListRequest
    };

    ClientKeys(KeyService& service)
        : m_service(&service)
    {}

    ClientKeys forClient(PrincipalPtr client) const { return forClient(Caller{std::move(client)}); }
    ClientKeys forClient(Caller caller) const;
    std::optional<MonoTime> receivedAt() const { return m_receivedAt; }

    // Returns why the client may not use this key as a reader or as a writer; nothing if the client may.
    std::optional<Error> refusalOf(QByteArrayView key, UserRole role) const;

    // As in KeyService.
    void get(GetRequest request, GetCallback done) const;
    std::vector<LocalValue> getLocally(std::span<const Key> keys) const;
    void put(PutRequest request, PutCallback done) const;
    void placement(const Key& key, std::function<void(const Result<PlacementView>&)> done) const;
    // The client must be allowed to read all keys with the prefix.
    void keys(const Listing& listing, KeysCallback done) const;
    // The client must be allowed to read all keys of the interval.
    void range(RangeRequest request, RangeCallback done) const;
    // Call this when the client begins to follow the changes of keys with the prefix; it is audited like a
    // listing. Returns what refusalOf() returns for a reader.
    std::optional<Error> beginWatch(const QByteArray& prefix) const;
    const ClusterSecrets& secrets() const { return m_service->secrets(); }
    TokenIssuer tokens() const { return m_service->tokens(); }
    bool isStrict(const Key& key) const { return m_service->isStrict(key); }
    const KindTraits& traitsOf(const Key& key) const { return traitsOfKey(isStrict(key)); }
    void askForTurn(const Key& key, const std::function<void()>& begin) const
    {
        m_service->askForTurn(key, begin);
    }
    void endTurn(const Key& key) const { m_service->endTurn(key); }
    // True if each use of a key gets a line in the audit log.
    bool isAudited() const;
    int mostReplicas() const { return m_service->mostReplicas(); }

private:
    std::optional<Error> refusalOf(const Listing& listing) const;
    void list(const Listing& listing, KeysCallback done) const;

    KeyService* m_service;
    PrincipalPtr m_client = strangerPrincipal();
    std::optional<MonoTime> m_receivedAt;
};

// The error for a client that names a reserved key.
Error reservedKeyRefusal();

} // namespace ringmaster
