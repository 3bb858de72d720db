// SPDX-License-Identifier: GPL-3.0-or-later
// Which registry a node uses, and how. Plain values.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/io/httpclient/credentials.h"

#include <QStringList>
#include <QUrl>

#include <chrono>

namespace ringmaster {

// The value of --discover.
struct RegistrySource {
    enum class Kind { Static, Dns, Etcd, Consul, ZooKeeper };

    Kind kind = Kind::Static;
    // host:port. Static: the peers. Dns: one name with the peer port. ZooKeeper: its servers.
    QStringList addresses = {};
    // Etcd and Consul: the servers, with scheme, host and port only. They are tried in turn.
    QList<QUrl> servers = {};
    // Empty, or "/a/b". Etcd: the prefix of the keys. Consul: the service. ZooKeeper: the chroot.
    QString path = {};

    // zookeeperHosts: the variable ZOOKEEPER_HOSTS, for "zookeeper:" without hosts. Returns Malformed with an
    // example of the correct form. The message never repeats the text, which might contain a password.
    [[nodiscard]] static Result<RegistrySource> parse(const QString& text,
                                                      const QString& zookeeperHosts = {});

    QString kindName() const; // as in --discover
    // False for a static list and DNS, in which a node cannot register.
    bool storesEntries() const { return kind != Kind::Static && kind != Kind::Dns; }
};

struct DiscoveryOptions {
    RegistrySource source;
    // How long the entry of a dead node stays. A new node also listens this long before it founds a cluster.
    std::chrono::seconds ttl{10};
    // The least number of new nodes, this one included, with which it founds a cluster. 0: it never does.
    int expected = 1;
    // For https. Null: the system's authorities, and no certificate.
    SharedCredentials tls = {};
    // Consul: an ACL token. Etcd and ZooKeeper: "user:password". May be empty.
    QByteArray secret = {};

    // The time between two renewals of an entry, so that one renewal may fail.
    std::chrono::milliseconds renewalInterval() const { return std::chrono::milliseconds(ttl) / 3; }
};

} // namespace ringmaster
