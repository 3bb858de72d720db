// SPDX-License-Identifier: GPL-3.0-or-later
// What a node writes into a registry, and what it reads there. Plain values.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QStringList>

#include <optional>
#include <vector>

namespace ringmaster {

// One node in a registry, stored as a JSON object.
struct RegistryEntry {
    static constexpr qsizetype maxBytes = 2048;

    QString cluster;
    QString name;
    QString peerAddress; // host:port
    QString httpAddress; // host:port
    // Distinguishes clusters of the same name that were founded separately: the public name of the cluster's
    // secret, as 8 hexadecimal digits. Empty while the node knows no ring.
    QString origin;

    QByteArray encoded() const;
    // Returns nothing unless every field is present and valid. Ignores unknown fields.
    static std::optional<RegistryEntry> decode(const QByteArray& bytes);

    friend bool operator==(const RegistryEntry&, const RegistryEntry&) = default;
};

// One answer of a registry.
struct Listing {
    static constexpr qsizetype maxEntries = 512;

    // etcd, Consul and ZooKeeper store entries and the founder mark.
    std::vector<RegistryEntry> entries;
    int unreadable = 0; // values that are no entries
    // The value of the key that only one node can create; see verdict.h.
    std::optional<QByteArray> founderMark;

    // A static list and DNS give only peer addresses.
    std::optional<QStringList> addresses;

    // Adds the value to `entries`, or counts it as unreadable.
    void add(const QByteArray& value);
    int size() const;
};

// Returns the error for an answer with more than Listing::maxEntries entries.
std::unexpected<Error> tooManyEntries();

// Returns true for "host:port" with a port other than 0.
bool isDialable(const QString& address);

} // namespace ringmaster
