// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/node_option_specs.h"

#include "nodecore/protocol/words/dialect_names.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QList<OptionSpec> usualSpecs()
{
    return {
        {u"name"_s, u"NAME"_s, u"the node's name, unique in the cluster: 1 to 64 of a-z A-Z 0-9 . _ -"_s},
        {u"data"_s, u"DIR"_s, u"the node's data folder; created if missing"_s},
        {u"http"_s, u"HOST:PORT"_s,
         u"address for clients (default 127.0.0.1:8101); port 0 picks a free port"_s},
        {u"peer"_s, u"HOST:PORT"_s,
         u"address for other nodes (default 127.0.0.1:7101); port 0 picks a free port"_s},
        {u"join"_s, u"HOST:PORT,..."_s,
         u"peer addresses of members of the cluster; without this option and --discover the node founds a new cluster"_s},
        {u"redis"_s, u"HOST:PORT"_s,
         u"address for clients of Redis, such as redis-cli (default: none); port 0 picks a free port"_s},
        {u"tls-cert"_s, u"FILE"_s,
         u"the node's certificate, as \"ringctl pki issue\" makes it. Turns on TLS and authentication on every port; needs --tls-key and --tls-ca. The node loads the three files again when they change, and on SIGHUP"_s},
        {u"tls-key"_s, u"FILE"_s, u"the private key of --tls-cert"_s},
        {u"tls-ca"_s, u"FILE"_s,
         u"the certificate of the cluster's authority, which vouches for nodes and users; the file may hold several"_s},
        {u"config"_s, u"FILE"_s, u"a file with more options, in lines such as: http = 127.0.0.1:8101"_s},
    };
}

QList<OptionSpec> addressSpecs()
{
    return {
        {u"advertise"_s, u"HOST"_s,
         u"host that the node announces to others, if it differs from the host in --http and --peer"_s},
        {u"advertise-http"_s, u"HOST:PORT"_s,
         u"address that the node announces to clients, if its port is mapped, as in a container"_s},
        {u"advertise-peer"_s, u"HOST:PORT"_s, u"the same for other nodes; map both TCP and UDP"_s},
        {u"advertise-redis"_s, u"HOST:PORT"_s,
         u"the same for clients of Redis, which ask the node as a sentinel, and for ringctl proxy"_s},
        {u"allow-host"_s, u"HOST,..."_s,
         u"additional host names that clients may send in the HTTP Host header"_s},
        {u"drain-delay"_s, u"DURATION"_s,
         u"before a stop or restart, keep serving this long while /health fails, so that a load balancer stops using the node first (default 0s; at most 1m)"_s},
    };
}

QList<OptionSpec> foundingSpecs()
{
    return {
        {u"cluster"_s, u"NAME"_s,
         u"the cluster's name (default ringmaster); the node refuses nodes of other clusters"_s},
        {u"replicas"_s, u"N"_s,
         u"nodes that hold each key (default: the cluster's N; 3 in a new cluster). With auto, a new cluster begins with 1, so that one node can serve, and N grows to 3 as nodes join"_s},
        {u"read-quorum"_s, u"R"_s,
         u"replicas that must answer a read, 1 to N (default: the cluster's R; a majority in a new cluster)"_s},
        {u"write-quorum"_s, u"W"_s,
         u"replicas that must store a write, 1 to N (default: the cluster's W; a majority in a new cluster)"_s},
        {u"keep-settings"_s,
         {},
         u"use --replicas, --read-quorum and --write-quorum only to found a cluster; an existing cluster keeps its own N, R and W"_s},
        {u"strict"_s, u"PREFIXES"_s,
         u"found the cluster with these strict prefixes, separated by commas; '' makes all keys strict. Later use \"ringctl strict\""_s},
        {u"index"_s, u"PREFIXES"_s,
         u"keep the keys with these prefixes in order, for ranges; separated by commas. '' means all keys; a variable must contain the two quotes. Later use \"ringctl index\""_s},
        {u"partitioner"_s, u"md5|md5-mod-10000"_s,
         u"maps keys to positions on the ring (default md5); must be the same on all nodes"_s},
    };
}

QList<OptionSpec> membershipSpecs()
{
    return {
        {u"zone"_s, u"ZONE"_s,
         u"the node's failure zone; replicas of a key go to distinct zones first. It cannot change while the node has tokens"_s},
        {u"capacity"_s, u"C"_s,
         u"the node's share of the load, from its join or the next rebalance: 2 takes twice the load of 1 (default 1; 0.01 to 100)"_s},
        {u"tokens"_s, u"T"_s,
         u"number of tokens to choose when joining, multiplied by --capacity (default 64)"_s},
        {u"token-positions"_s, u"P,..."_s,
         u"join with exactly these tokens: slots 0..65535, or 0..9999 with md5-mod-10000"_s},
        {u"standby"_s,
         {},
         u"a new node waits outside the ring and only forwards requests until \"ringctl cluster join\""_s},
        {u"replace"_s, u"NAME"_s,
         u"a new node takes over the tokens of the dead member NAME. It waits as STANDBY until a majority of the ring's members cannot reach NAME"_s},
        {u"auto-remove-after"_s, u"DURATION"_s,
         u"remove a member after this node and a majority of the ring's members have seen it down for this long, such as 30m (at least 10s; default: never). Before that time is over, a node that reaches less than half of the ring's members stops acknowledging requests"_s},
        {u"removed-may-return"_s, u"DURATION"_s,
         u"how long the cluster waits for a removed member to return and hand over its data (default 24h); no tombstone is reaped meanwhile"_s},
    };
}

QList<OptionSpec> accessSpecs()
{
    return {
        {u"insecure"_s,
         {},
         u"listen on other addresses than loopback without TLS: whoever reaches the node can read, change and delete all data"_s},
        {u"accounts"_s, u"all|own"_s,
         u"who may connect: everybody (default), or only processes on this machine of the node's user and of root (default in a local cluster)"_s},
        {u"anonymous"_s, u"reader|writer"_s,
         u"with TLS: the role of clients without credentials (default: they are refused); on other addresses than loopback it needs --insecure"_s},
        {u"access-grace"_s, u"DURATION"_s,
         u"how long the node trusts its copy of the users while it cannot read them from a quorum (at least 5s; default 5m)"_s},
        {u"max-unauthenticated"_s, u"N"_s,
         u"with TLS: how many connections that have not authenticated one address may hold; a further one closes the oldest (default 256; 0: no limit, as for 127.0.0.1 and ::1)"_s},
        {u"allow-origin"_s, u"ORIGIN,..."_s,
         u"web pages that may use the API, such as https://app.example.org (default: only the node's own page)"_s},
        {u"trusted-proxy"_s, u"ADDRESS,..."_s,
         u"with TLS: numeric addresses of load balancers whose X-Forwarded-For names the client, for the limits on wrong passwords and for the audit log; --max-unauthenticated does not limit their HTTP connections"_s},
        {u"audit-log"_s, u"FILE"_s,
         u"append who changed the cluster or its users, as lines of JSON (default with TLS or --audit-keys: audit.log in the data folder)"_s},
        {u"audit-keys"_s, {}, u"also audit every read and write of a key"_s},
    };
}

QList<OptionSpec> storageSpecs()
{
    return {
        {u"durability"_s, u"fsync|relaxed"_s,
         u"fsync (default): acknowledged writes survive a power failure. relaxed: faster, but a power failure may lose the latest acknowledged writes"_s},
        {u"history"_s, u"VERSIONS"_s,
         u"superseded versions of each key to keep on disk, for the window and \"ringctl history\" (default 0; at most 100). They are removed after 7 days"_s},
        {u"change-log"_s, u"SIZE"_s,
         u"disk space for a log of the latest changes, such as 256M, for \"ringctl watch\" and GET /api/v1/changes (default 0: no log; an earlier one is deleted)"_s},
        {u"max-value-bytes"_s, u"BYTES"_s,
         u"largest value that clients may write (default 1048576; at most 16 MiB)"_s},
        {u"cache-mb"_s, u"MIB"_s,
         u"memory for recently used records (default: a 32nd of the machine's memory, or an eighth of a container's, at most 1024, shared by the cluster's nodes on this machine, and at least 64)"_s},
        {u"client-memory"_s, u"MIB"_s,
         u"memory for the buffered requests and answers of all clients (default 256); above it the node closes the slowest connections"_s},
        {u"transfer-limit"_s, u"MIB"_s,
         u"MiB per second that repair may receive, and may send (default 0: no limit)"_s},
        {u"scrub-days"_s, u"DAYS"_s,
         u"read the whole disk once in this many days to find damage (default 7); 0: never"_s},
        {u"reap-after"_s, u"SECONDS"_s,
         u"minimum age of a tombstone before it is reaped (default 600); 0: never reap"_s},
        {u"reap-quiet"_s, u"SECONDS"_s,
         u"pause between the two checks of all replicas that precede a reap (default 10); under a backlog it counts from the end of --reap-after"_s},
    };
}

QList<OptionSpec> protocolSpecs()
{
    return {
        {u"redis-multi"_s, u"one-key|key-by-key"_s,
         u"a MULTI with several keys gets CROSSSLOT (default), or runs key by key, which is not atomic"_s},
        {u"redis-siblings"_s, u"refuse|newest"_s,
         u"what GET on the Redis port answers for a key with siblings: an error (default), or the newest one"_s},
        {u"dialects"_s, u"NAME,...|none"_s,
         u"HTTP APIs of older systems to serve beside the native one (default: all): "_s +
             dialectNames().join(u", "_s)},
        {u"avro"_s, u"HOST:PORT"_s,
         u"address for clients that speak the Avro protocol of Bitacora (default: none); port 0 picks a free port"_s},
    };
}

QList<OptionSpec> telemetrySpecs()
{
    return {
        {u"log-format"_s, u"text|json"_s, u"format of the log (default text)"_s},
        {u"log-level"_s, u"debug|info|warning"_s, u"lowest level that is logged (default info)"_s},
        {u"syslog"_s, u"URL"_s,
         u"also send the log to a syslog server (RFC 5424): udp://HOST:PORT, tcp://HOST:PORT or tls://HOST:PORT. Lines wait in a queue while the server is away"_s},
        {u"syslog-ca"_s, u"FILE"_s,
         u"the authority that has signed the certificate of a tls:// server (default: the system's authorities)"_s},
        {u"graphite"_s, u"HOST:PORT"_s,
         u"send the metrics to Graphite's carbon, as plain text over TCP (its usual port is 2003)"_s},
        {u"graphite-prefix"_s, u"PATH"_s,
         u"start of this node's paths in Graphite (default ringmaster.CLUSTER.NAME)"_s},
        {u"graphite-interval"_s, u"DURATION"_s, u"time between two reports to Graphite (default 10s)"_s},
    };
}

QList<OptionSpec> kafkaSpecs()
{
    return {
        {u"log"_s, u"kafka:BROKERS/TOPIC"_s,
         u"also write every change of a key to a topic of Kafka. BROKERS is HOST:PORT,...; if it is empty, $BROKER_LIST or 127.0.0.1:9092. While the brokers are away, changes wait in the change log (then 1G by default)"_s},
        {u"kafka-properties"_s, u"FILE"_s,
         u"properties of librdkafka, one name=value a line, for example for TLS and SASL"_s},
        {u"kafka-load"_s, u"DURATION"_s,
         u"a node without data first reads the topic, for at most this long, and takes from it what the other members confirm (default: it gets everything from the members)"_s},
    };
}

QList<OptionSpec> oneStartSpecs()
{
    return {
        {u"first-start"_s,
         {},
         u"this node has never run, so it is no member that has lost its disk: without --join it founds a cluster at once, and no other cluster can claim it. Use it for one start only"_s},
        {u"rejoin"_s,
         {},
         u"for a removed node: hand its data to the current owners, then join again as a new member with the same name and data folder. Also sets aside a data folder that the node says is outdated or damaged, or holds a cluster that it has founded by mistake. Use it for one start only"_s},
        {u"rebuild"_s,
         {},
         u"copy what can still be read of a damaged store into a new one, and set the damaged one aside. Writes may be missing, and deleted values may return. If other members have the keys, prefer --rejoin. Use it for one start only"_s},
        {u"trust-copy"_s,
         {},
         u"serve from a data folder that is older than the one that this node ran with last, because no newer one exists; deleted values may return. Without this option the node sets such a folder aside when the other members can refill it. A folder that was only moved needs no option. Use it for one start only"_s},
    };
}

QList<OptionSpec> testSpecs()
{
    return {
        {u"enable-fault-injection"_s,
         {},
         u"let clients cut links, fill the disk and pause the node (POST /api/v1/faults); for demos and tests"_s},
        {u"offer-protocol"_s, u"VERSION"_s,
         u"offer other nodes no newer peer protocol than this, as an older ringnode does; for tests of upgrades"_s},
        {u"alert-delay"_s, u"DURATION"_s,
         u"begin an alert when its finding has held this long, and end it when the finding has been gone this long (default: 45s and 30s; at most 10m); for trying a receiver"_s},
        {u"allow-clear-cache"_s,
         {},
         u"let clients delete everything that the node holds with GET /clear_cache, as the Flask store did; for test clusters"_s},
    };
}

} // namespace

const QList<OptionSpec>& discoverySpecs()
{
    static const QList<OptionSpec> specs{
        {u"discover"_s, u"REGISTRY"_s,
         u"find the other nodes in a registry, and found a cluster only if there is none: "
         u"static:HOST:PORT,..., dns:NAME:PORT, etcd:URL,...[/PREFIX], consul:URL[/SERVICE] or "
         u"zookeeper:[HOST:PORT,...][/CHROOT]"_s},
        {u"discover-expect"_s, u"NODES"_s,
         u"new nodes that must be present before one founds the cluster (default 1; 3 with dns:); 0: this "
         u"node never founds one"_s},
        {u"discover-ttl"_s, u"DURATION"_s,
         u"how long a dead node stays in the registry, and how long new nodes look for members before they "
         u"found a cluster (default 10s; at least 3s); the same on all nodes"_s},
        {u"discover-secret"_s, u"FILE"_s,
         u"a file with Consul's ACL token, or with USER:PASSWORD for etcd or ZooKeeper"_s},
        {u"discover-ca"_s, u"FILE"_s,
         u"the authority that has signed the certificate of an https:// registry (default: the system's "
         u"authorities)"_s},
        {u"discover-cert"_s, u"FILE"_s,
         u"a certificate to show to an https:// registry; its key is in the same file, or in NAME.key "
         u"beside NAME.crt"_s},
    };
    return specs;
}

QList<OptionGroup> nodeOptionGroups()
{
    return {
        {u"Usual options"_s, usualSpecs()},
        {u"Addresses behind NAT, in containers and behind load balancers"_s, addressSpecs()},
        {u"Settings of the cluster"_s, foundingSpecs()},
        {u"The node's place on the ring"_s, membershipSpecs()},
        {u"Finding the other nodes in a registry"_s, discoverySpecs()},
        {u"Access and audit"_s, accessSpecs()},
        {u"Disk and memory"_s, storageSpecs()},
        {u"Clients of Redis and of older systems"_s, protocolSpecs()},
        {u"Log and metrics"_s, telemetrySpecs()},
        {u"Kafka"_s, kafkaSpecs()},
        {u"For one start only"_s, oneStartSpecs()},
        {u"For demos and tests"_s, testSpecs()},
    };
}

const QList<OptionSpec>& nodeOptionSpecs()
{
    static const QList<OptionSpec> specs = [] {
        QList<OptionSpec> all;
        for (const OptionGroup& group : nodeOptionGroups())
            all += group.specs;
        return all;
    }();
    return specs;
}

} // namespace ringmaster
