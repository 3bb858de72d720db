// SPDX-License-Identifier: GPL-3.0-or-later
// The port to a registry: a place where nodes find each other's addresses.
//
// All calls and callbacks happen on the node's thread, and no call blocks. Callbacks come from the event
// loop, and never after the registry is destroyed. The caller starts renew() or leave() only when the
// previous call has finished.
#pragma once

#include "nodecore/server/discovery/discovery_options.h"
#include "nodecore/server/discovery/listing.h"

#include <functional>
#include <memory>

namespace ringmaster {

// What this node wants the registry to hold. Cluster, name and addresses never change.
struct Registration {
    RegistryEntry entry;
    bool isServing = false;      // clients may be sent to the node
    QString avroAddress = {};    // for Bitacora's clients; may be empty
    QByteArray founderMark = {}; // if not empty: create the founder mark with this value, unless it exists
    QByteArray ring = {};        // if not empty: the ring that this node publishes for its cluster, as JSON

    friend bool operator==(const Registration&, const Registration&) = default;
};

class Registry {
public:
    // The message of an error is a clause, such as "Connection refused".
    using Listed = std::function<void(Result<Listing>)>;

    virtual ~Registry() = default;

    // Registers the node or renews its registration, restores whatever the registry has lost of it, and then
    // lists the nodes. Calls done exactly once, also if the registry does not answer.
    virtual void renew(const Registration& registration, Listed done) = 0;
    // After a successful renew(), `changed` is called when the listing may have changed. Calls may be missing
    // or needless. Call this before the first renew().
    virtual void watch(std::function<void()> /*changed*/) {}
    // Removes the registration, except for the founder mark. Calls done also if that fails, and possibly
    // before this function returns.
    virtual void leave(std::function<void()> done) { done(); }
};

// Returns Malformed if the program was built without the library for this kind of registry.
[[nodiscard]] Result<void> checkIsBuiltIn(RegistrySource::Kind kind);
// Does not contact the registry yet. REQUIRES: checkIsBuiltIn() succeeds.
std::unique_ptr<Registry> makeRegistry(const DiscoveryOptions& options, const RegistryEntry& self);

} // namespace ringmaster
