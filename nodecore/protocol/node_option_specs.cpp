// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/node_option_specs.h"

#include "nodecore/protocol/words/dialect_names.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

const QList<OptionSpec>& clusterSpecs()
{
    static const QList<OptionSpec> specs{
        {QStringLiteral("name"), QStringLiteral("NAME"),
         QStringLiteral("the node's name, unique in the cluster: 1 to 64 of a-z A-Z 0-9 . _ -")},
        {QStringLiteral("data"), QStringLiteral("DIR"),
         QStringLiteral("the node's data folder; created if missing")},
        {QStringLiteral("http"), QStringLiteral("HOST:PORT"),
         QStringLiteral("address for clients (default 127.0.0.1:8101); port 0 picks a free port")},
        {QStringLiteral("peer"), QStringLiteral("HOST:PORT"),
         QStringLiteral("address for other nodes (default 127.0.0.1:7101); port 0 picks a free port")},
        {QStringLiteral("advertise"), QStringLiteral("HOST"),
         QStringLiteral(
             "host that the node announces to others, if it differs from the host in --http and --peer")},
        {u"advertise-http"_s, u"HOST:PORT"_s,
         u"address that the node announces to clients, if its port is mapped, as in a container"_s},
        {u"advertise-peer"_s, u"HOST:PORT"_s, u"the same for other nodes; map both TCP and UDP"_s},
        {u"advertise-redis"_s, u"HOST:PORT"_s,
         u"the same for clients of Redis, which ask the node as a sentinel, and for ringctl proxy"_s},
        {QStringLiteral("join"), QStringLiteral("HOST:PORT,..."),
         QStringLiteral("peer addresses of members of the cluster; without this option and --discover the "
                        "node founds a new cluster")},
        {QStringLiteral("cluster"), QStringLiteral("NAME"),
         QStringLiteral("the cluster's name (default ringmaster); the node refuses nodes of other clusters")},
        {QStringLiteral("replicas"), QStringLiteral("N"),
         QStringLiteral("nodes that hold each key (default: the cluster's N; 3 in a new cluster)")},
        {QStringLiteral("read-quorum"), QStringLiteral("R"),
         QStringLiteral("replicas that must answer a read, 1 to N (default: the cluster's R; a majority in a "
                        "new cluster)")},
        {QStringLiteral("write-quorum"), QStringLiteral("W"),
         QStringLiteral("replicas that must store a write, 1 to N (default: the cluster's W; a majority in a "
                        "new cluster)")},
        {QStringLiteral("strict"), QStringLiteral("PREFIXES"),
         QStringLiteral("found the cluster with these strict prefixes, separated by commas; '' makes all "
                        "keys strict. Later use \"ringctl strict\"")},
        {QStringLiteral("index"), QStringLiteral("PREFIXES"),
         QStringLiteral(
             "keep the keys with these prefixes in order, for ranges; separated by commas. '' means "
             "all keys; a variable must contain the two quotes. Later use \"ringctl index\"")},
        {QStringLiteral("keep-settings"),
         {},
         QStringLiteral("use --replicas, --read-quorum and --write-quorum only to found a cluster; an "
                        "existing cluster keeps its own N, R and W")},
        {QStringLiteral("partitioner"), QStringLiteral("md5|md5-mod-10000"),
         QStringLiteral("maps keys to positions on the ring (default md5); must be the same on all nodes")},
    };
    return specs;
}

const QList<OptionSpec>& membershipSpecs()
{
    static const QList<OptionSpec> specs{
        {QStringLiteral("tokens"), QStringLiteral("T"),
         QStringLiteral("number of tokens to choose when joining, multiplied by --capacity (default 64)")},
        {QStringLiteral("token-positions"), QStringLiteral("P,..."),
         QStringLiteral("join with exactly these tokens: slots 0..65535, or 0..9999 with md5-mod-10000")},
        {QStringLiteral("standby"),
         {},
         QStringLiteral(
             "a new node waits outside the ring and only forwards requests until \"ringctl cluster join\"")},
        {QStringLiteral("replace"), QStringLiteral("NAME"),
         QStringLiteral("a new node takes over the tokens of the dead member NAME. It waits as STANDBY until "
                        "a majority of the ring's members cannot reach NAME")},
        {QStringLiteral("rejoin"),
         {},
         QStringLiteral(
             "for a removed node: hand its data to the current owners, then join again as a new "
             "member with the same name and data folder. Also sets aside a data folder that the node says is "
             "outdated or damaged, or holds a cluster that it has founded by mistake. Use it for one start "
             "only")},
        {QStringLiteral("rebuild"),
         {},
         QStringLiteral("copy what can still be read of a damaged store into a new one, and set the damaged "
                        "one aside. Writes may be missing, and deleted values may return. If other members "
                        "have the keys, "
                        "prefer --rejoin. Use it for one start only")},
        {QStringLiteral("trust-copy"),
         {},
         QStringLiteral("serve from a data folder that is older than the one that this node ran with last, "
                        "because no newer one exists; deleted values may return. Without this option the "
                        "node sets such a folder aside when the other members can refill it. A folder that "
                        "was only moved needs no option. Use it for one start only")},
        {QStringLiteral("first-start"),
         {},
         QStringLiteral(
             "this node has never run, so it is no member that has lost its disk: without --join it founds a "
             "cluster at once, and no other cluster can claim it. Use it for one start only")},
        {QStringLiteral("auto-remove-after"), QStringLiteral("DURATION"),
         QStringLiteral(
             "remove a member after this node and a majority of the ring's members have seen it down for "
             "this long, such as 30m (at least 10s; default: never). Before that time is over, a node that "
             "reaches less than half of the ring's members stops acknowledging requests")},
        {QStringLiteral("removed-may-return"), QStringLiteral("DURATION"),
         QStringLiteral("how long the cluster waits for a removed member to return and hand over its data "
                        "(default 24h); no tombstone is reaped meanwhile")},
        {QStringLiteral("zone"), QStringLiteral("ZONE"),
         QStringLiteral("the node's failure zone; replicas of a key go to distinct zones first. It cannot "
                        "change while the node has tokens")},
        {QStringLiteral("capacity"), QStringLiteral("C"),
         QStringLiteral(
             "the node's share of the load, from its join or the next rebalance: 2 takes twice the load of 1 "
             "(default 1; 0.01 to 100)")},
    };
    return specs;
}

const QList<OptionSpec>& tlsSpecs()
{
    static const QList<OptionSpec> specs{
        {QStringLiteral("tls-cert"), QStringLiteral("FILE"),
         QStringLiteral(
             "the node's certificate, as \"ringctl pki issue\" makes it. Turns on TLS and "
             "authentication on every port; needs --tls-key and --tls-ca. The node loads the three "
             "files again when they change, and on SIGHUP")},
        {QStringLiteral("tls-key"), QStringLiteral("FILE"), QStringLiteral("the private key of --tls-cert")},
        {QStringLiteral("tls-ca"), QStringLiteral("FILE"),
         QStringLiteral("the certificate of the cluster's authority, which vouches for nodes and users; the "
                        "file may hold several")},
        {QStringLiteral("insecure"),
         {},
         QStringLiteral("listen on other addresses than loopback without TLS: whoever reaches the node can "
                        "read, change and delete all data")},
    };
    return specs;
}

const QList<OptionSpec>& processSpecs()
{
    static const QList<OptionSpec> specs{
        {QStringLiteral("durability"), QStringLiteral("fsync|relaxed"),
         QStringLiteral("fsync (default): acknowledged writes survive a power failure. relaxed: faster, but "
                        "a power failure may lose the latest acknowledged writes")},
        {QStringLiteral("reap-after"), QStringLiteral("SECONDS"),
         QStringLiteral("minimum age of a tombstone before it is reaped (default 600); 0: never reap")},
        {QStringLiteral("reap-quiet"), QStringLiteral("SECONDS"),
         QStringLiteral("pause between the two checks of all replicas that precede a reap (default 10); "
                        "under a backlog it counts from the end of --reap-after")},
        {QStringLiteral("scrub-days"), QStringLiteral("DAYS"),
         QStringLiteral("read the whole disk once in this many days to find damage (default 7); 0: never")},
        {QStringLiteral("history"), QStringLiteral("VERSIONS"),
         QStringLiteral("superseded versions of each key to keep on disk, for the window and \"ringctl "
                        "history\" (default 0; at most 100). They are removed after 7 days")},
        {QStringLiteral("change-log"), QStringLiteral("SIZE"),
         QStringLiteral("disk space for a log of the latest changes, such as 256M, for \"ringctl watch\" and "
                        "GET /api/v1/changes (default 0: no log; an earlier one is deleted)")},
        {QStringLiteral("max-value-bytes"), QStringLiteral("BYTES"),
         QStringLiteral("largest value that clients may write (default 1048576; at most 16 MiB)")},
        {QStringLiteral("cache-mb"), QStringLiteral("MIB"),
         QStringLiteral("memory for recently used records (default: a 32nd of the machine's memory, or an "
                        "eighth of a container's, from 64 to 1024)")},
        {QStringLiteral("client-memory"), QStringLiteral("MIB"),
         QStringLiteral("memory for the buffered requests and answers of all clients (default 256); above it "
                        "the node closes the slowest connections")},
        {QStringLiteral("transfer-limit"), QStringLiteral("MIB"),
         QStringLiteral("MiB per second that repair may receive, and may send (default 0: no limit)")},
        {QStringLiteral("allow-host"), QStringLiteral("HOST,..."),
         QStringLiteral("additional host names that clients may send in the HTTP Host header")},
        {QStringLiteral("drain-delay"), QStringLiteral("DURATION"),
         QStringLiteral(
             "before a stop or restart, keep serving this long while /health fails, so that a load "
             "balancer stops using the node first (default 0s; at most 1m)")},
        {QStringLiteral("dialects"), QStringLiteral("NAME,...|none"),
         QStringLiteral("HTTP APIs of older systems to serve beside the native one (default: all): ") +
             dialectNames().join(QStringLiteral(", "))},
        {QStringLiteral("avro"), QStringLiteral("HOST:PORT"),
         QStringLiteral(
             "address for clients that speak the Avro protocol of Bitacora (default: none); port 0 "
             "picks a free port")},
        {QStringLiteral("redis"), QStringLiteral("HOST:PORT"),
         QStringLiteral(
             "address for clients of Redis, such as redis-cli (default: none); port 0 picks a free "
             "port")},
        {QStringLiteral("redis-multi"), QStringLiteral("one-key|key-by-key"),
         QStringLiteral(
             "a MULTI with several keys gets CROSSSLOT (default), or runs key by key, which is not atomic")},
        {QStringLiteral("redis-siblings"), QStringLiteral("refuse|newest"),
         QStringLiteral("what GET on the Redis port answers for a key with several versions: an error "
                        "(default), or the newest one")},
        {QStringLiteral("enable-fault-injection"),
         {},
         QStringLiteral("let clients cut links, fill the disk and pause the node (POST /api/v1/faults); for "
                        "demos and tests")},
        {QStringLiteral("offer-protocol"), QStringLiteral("VERSION"),
         QStringLiteral("offer other nodes no newer peer protocol than this, as an older ringnode does; for "
                        "tests of upgrades")},
        {QStringLiteral("allow-clear-cache"),
         {},
         QStringLiteral(
             "let clients delete everything that the node holds with GET /clear_cache, as the Flask "
             "store did; for test clusters")},
        {QStringLiteral("config"), QStringLiteral("FILE"),
         QStringLiteral("a file with more options, in lines such as: http = 127.0.0.1:8101")},
        {QStringLiteral("log-format"), QStringLiteral("text|json"),
         QStringLiteral("format of the log (default text)")},
        {QStringLiteral("log-level"), QStringLiteral("debug|info|warning"),
         QStringLiteral("lowest level that is logged (default info)")},
    };
    return specs;
}

const QList<OptionSpec>& accessSpecs()
{
    static const QList<OptionSpec> specs{
        {QStringLiteral("anonymous"), QStringLiteral("reader|writer"),
         QStringLiteral(
             "with TLS: the role of clients without credentials (default: they are refused); on other "
             "addresses than loopback it needs --insecure")},
        {QStringLiteral("access-grace"), QStringLiteral("DURATION"),
         QStringLiteral("how long the node trusts its copy of the users while it cannot read them from a "
                        "quorum (at least 5s; default 5m)")},
        {QStringLiteral("max-unauthenticated"), QStringLiteral("N"),
         QStringLiteral(
             "with TLS: how many connections that have not authenticated one address may hold; a "
             "further one closes the oldest (default 256; 0: no limit, as for 127.0.0.1 and ::1)")},
        {QStringLiteral("allow-origin"), QStringLiteral("ORIGIN,..."),
         QStringLiteral("web pages that may use the API, such as https://app.example.org (default: only the "
                        "node's own page)")},
        {QStringLiteral("trusted-proxy"), QStringLiteral("ADDRESS,..."),
         QStringLiteral(
             "with TLS: numeric addresses of load balancers whose X-Forwarded-For names the client, "
             "for the limits on wrong passwords and for the audit log; --max-unauthenticated does not "
             "limit their HTTP connections")},
        {QStringLiteral("audit-log"), QStringLiteral("FILE"),
         QStringLiteral("append who changed the cluster or its users, as lines of JSON (default with TLS or "
                        "--audit-keys: audit.log in the data folder)")},
        {QStringLiteral("audit-keys"), {}, QStringLiteral("also audit every read and write of a key")},
    };
    return specs;
}

const QList<OptionSpec>& telemetrySpecs()
{
    static const QList<OptionSpec> specs{
        {QStringLiteral("syslog"), QStringLiteral("URL"),
         QStringLiteral(
             "also send the log to a syslog server (RFC 5424): udp://HOST:PORT, tcp://HOST:PORT or "
             "tls://HOST:PORT. Lines wait in a queue while the server is away")},
        {QStringLiteral("syslog-ca"), QStringLiteral("FILE"),
         QStringLiteral("the authority that has signed the certificate of a tls:// server (default: the "
                        "system's authorities)")},
        {QStringLiteral("graphite"), QStringLiteral("HOST:PORT"),
         QStringLiteral(
             "send the metrics to Graphite's carbon, as plain text over TCP (its usual port is 2003)")},
        {QStringLiteral("graphite-prefix"), QStringLiteral("PATH"),
         QStringLiteral("start of this node's paths in Graphite (default ringmaster.CLUSTER.NAME)")},
        {QStringLiteral("graphite-interval"), QStringLiteral("DURATION"),
         QStringLiteral("time between two reports to Graphite (default 10s)")},
    };
    return specs;
}

const QList<OptionSpec>& kafkaSpecs()
{
    static const QList<OptionSpec> specs{
        {u"log"_s, u"kafka:BROKERS/TOPIC"_s,
         u"also write every change of a key to a topic of Kafka. BROKERS is HOST:PORT,...; if it is empty, "
         "$BROKER_LIST or 127.0.0.1:9092. While the brokers are away, changes wait in the change log (then "
         "1G by default)"_s},
        {u"kafka-properties"_s, u"FILE"_s,
         u"properties of librdkafka, one name=value a line, for example for TLS and SASL"_s},
        {u"kafka-load"_s, u"DURATION"_s,
         u"a node without data first reads the topic, for at most this long, and takes from it what the "
         "other members confirm (default: it gets everything from the members)"_s},
    };
    return specs;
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

const QList<OptionSpec>& nodeOptionSpecs()
{
    static const QList<OptionSpec> specs = clusterSpecs() + discoverySpecs() + tlsSpecs() + accessSpecs() +
                                           membershipSpecs() + processSpecs() + telemetrySpecs() +
                                           kafkaSpecs();
    return specs;
}

} // namespace ringmaster
