// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/options/node_options.h"

#include "app/common/nearest_word.h"
#include "app/common/prefix_options.h"
#include "app/common/value_reader.h"
#include "app/common/written_path.h"
#include "app/ringnode/options/tls_plugin.h"
#include "nodecore/base/typed_text.h"
#include "nodecore/engine/membership/rules/absence_watch.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/io/os/this_process.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/protocol/node_option_specs.h"
#include "nodecore/server/discovery/listing.h"

#include <QDir>
#include <QHostAddress>
#include <QRegularExpression>

#include <algorithm>

namespace ringmaster::cli {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 mib = 1024 * 1024;
constexpr qint64 maxValueMib = 16;
constexpr qint64 leastClientMib = 64; // an answer may hold 32 MiB of values in base64
constexpr qint64 maxClientMib = 1024 * 1024;
constexpr qint64 maxCacheMib = 1024 * 1024;
constexpr qint64 maxTransferMib = 1024 * 1024;
constexpr qint64 maxReplicas = 64;
constexpr qint64 maxScrubDays = 10LL * 365;
constexpr qint64 maxReapSeconds = 10LL * 365 * 24 * 3600;

bool isHost(const QString& text)
{
    return HostPort::parse(HostPort{text, 1}.toString()).has_value();
}

void readIdentity(ValueReader& from, NodeOptions& to)
{
    NodeConfig& node = to.host.node;
    from.require(QStringLiteral("name"), QStringLiteral("give the node a name, for example --name n1."));
    from.require(QStringLiteral("data"),
                 QStringLiteral("give the node a folder for its data, for example --data ./n1."));
    const QString nameRule = QStringLiteral("a name: 1 to 64 of a-z A-Z 0-9 . _ -");
    node.name = from.checked(QStringLiteral("name"), {}, isValidNodeName, nameRule);
    node.cluster = from.checked(QStringLiteral("cluster"), node.cluster, isValidNodeName, nameRule);
    node.zone = from.checked(QStringLiteral("zone"), {}, isValidNodeName, nameRule);
    node.capacity =
        from.real(QStringLiteral("capacity"), node.capacity, Member::leastCapacity, Member::mostCapacity);
    to.store.directory = from.text(QStringLiteral("data"));
}

void readAddresses(ValueReader& from, NodeOptions& to)
{
    const QString http = QStringLiteral("http");
    const QString peer = QStringLiteral("peer");
    NodeConfig& node = to.host.node;
    node.httpAddress = from.address(http, QStringLiteral("127.0.0.1:8101"));
    node.peerAddress = from.address(peer, QStringLiteral("127.0.0.1:7101"));
    const bool isSame =
        node.httpAddress == node.peerAddress && !node.httpAddress.endsWith(QStringLiteral(":0"));
    if (isSame)
        from.fail(from.has(peer) ? peer : http,
                  QStringLiteral("--http and --peer cannot both be %1.").arg(node.peerAddress));
    const QString avro = QStringLiteral("avro");
    if (from.has(avro))
        to.host.avroAddress = from.address(avro, {});
    const QString redis = QStringLiteral("redis");
    if (from.has(redis))
        to.host.redisAddress = from.address(redis, {});
    to.host.splitsRedisTransactions =
        from.choice(QStringLiteral("redis-multi"), {QStringLiteral("one-key"), QStringLiteral("key-by-key")},
                    0) == 1;
    to.host.redisSiblings = static_cast<RespSiblings>(
        from.choice(QStringLiteral("redis-siblings"), {QStringLiteral("refuse"), QStringLiteral("newest")},
                    static_cast<int>(RespSiblings::Refuse)));
    for (const QString& text : from.list(QStringLiteral("join"))) {
        const auto member = HostPort::parse(text);
        if (!member || member->port == 0)
            from.fail(
                QStringLiteral("join"),
                QStringLiteral("\"%1\" is not the address of a member, such as 127.0.0.1:7101.").arg(text));
        else
            node.join.append(member->toString());
    }
    to.drainDelay = from.duration(QStringLiteral("drain-delay"), {}, {}, std::chrono::minutes(1));
}

// The names and ports under which others reach the node.
void readPublicAddresses(ValueReader& from, NodeOptions& to)
{
    to.host.advertisedHost = from.checked(
        QStringLiteral("advertise"), {}, isHost,
        QStringLiteral(
            "a host name or address. For a mapped port use --advertise-http and --advertise-peer."));
    const auto hasPort = [](const QString& text) {
        return HostPort::parse(text).value_or(HostPort{}).port != 0;
    };
    const QString example = QStringLiteral("an address such as db1.example.org:18101.");
    to.host.advertisedHttp = from.checked(QStringLiteral("advertise-http"), {}, hasPort, example);
    to.host.advertisedPeer = from.checked(QStringLiteral("advertise-peer"), {}, hasPort, example);
    to.host.advertisedRedis = from.checked(QStringLiteral("advertise-redis"), {}, hasPort, example);
    for (const QString& text : from.list(QStringLiteral("allow-host"))) {
        const QString host = HostPort::parse(text).value_or(HostPort{text, 0}).host; // allowed with any port
        if (!isHost(host.startsWith(u"*.") ? host.sliced(2) : host))
            from.fail(QStringLiteral("allow-host"), QStringLiteral("\"%1\" is not a host name.").arg(text));
        to.host.http.allowedHosts.append(host);
    }
}

void readDialects(ValueReader& from, NodeOptions& to)
{
    const QString option = QStringLiteral("dialects");
    if (!from.has(option))
        return;
    const QString none = QStringLiteral("none");
    const QStringList known = dialectNames();
    const QStringList given = typedList(from.text(option).toLower());
    to.host.http.dialects = given == QStringList{none} ? QStringList() : given;
    const QString choices =
        QStringLiteral("choose from %1, separated by commas, or none").arg(known.join(QStringLiteral(", ")));
    if (given.isEmpty())
        from.fail(option, choices + QLatin1Char('.'));
    for (const QString& name : to.host.http.dialects) {
        if (name == none)
            from.fail(option, QStringLiteral("none cannot be combined with other names."));
        else if (!known.contains(name))
            from.fail(option, QStringLiteral("\"%1\" is not a dialect: %2%3")
                                  .arg(name.left(20), choices, suggestion(name, known)));
    }
}

void readTls(ValueReader& from, NodeOptions& to)
{
    const QStringList names{QStringLiteral("tls-cert"), QStringLiteral("tls-key"), QStringLiteral("tls-ca")};
    to.host.insecure = from.flag(QStringLiteral("insecure"));
    to.host.servesOwnerOnly =
        from.choice(QStringLiteral("accounts"), {QStringLiteral("all"), QStringLiteral("own")}, 0) == 1;
    if (std::none_of(names.begin(), names.end(), [&from](const QString& name) { return from.has(name); }))
        return;
    for (const QString& name : names)
        from.require(name, QStringLiteral("TLS needs all of --tls-cert, --tls-key and --tls-ca."));
    to.host.tls = TlsFiles{from.text(names[0]), from.text(names[1]), from.text(names[2])};
}

// Returns nothing if the option is not set: the cluster's quorum applies. maxQuorum: the largest N that the
// cluster may have.
std::optional<int> readQuorum(ValueReader& from, const QString& name, int maxQuorum)
{
    if (!from.has(name))
        return std::nullopt;
    const auto quorum = static_cast<int>(from.number(name, 1, 0, maxReplicas));
    if (quorum < 1 || quorum > maxQuorum)
        from.fail(name, QStringLiteral(
                            "%2 replicas cannot form a quorum of %1: choose 1 to %2, or change --replicas.")
                            .arg(quorum)
                            .arg(maxQuorum));
    return quorum;
}

void readPlacement(ValueReader& from, NodeOptions& to)
{
    NodeConfig& node = to.host.node;
    const QString replicas = QStringLiteral("replicas");
    node.growsReplicas = from.has(replicas) && from.text(replicas) == autoReplicas;
    if (from.has(replicas) && !node.growsReplicas)
        node.replicas = static_cast<int>(from.number(replicas, 1, 1, maxReplicas));
    const bool isToldByOthers = !node.replicas && !node.join.isEmpty();
    const int most = isToldByOthers ? maxReplicas : node.replicas.value_or(Replication().replicas);
    node.readQuorum = readQuorum(from, QStringLiteral("read-quorum"), most);
    node.writeQuorum = readQuorum(from, QStringLiteral("write-quorum"), most);
    if (const QString strict = QStringLiteral("strict"); from.has(strict)) {
        if (const Result<StrictPrefixes> prefixes = strictPrefixesIn(from.text(strict)))
            node.strict = *prefixes;
        else
            from.fail(strict, prefixes.error().message);
    }
    if (const QString index = QStringLiteral("index"); from.has(index)) {
        if (const Result<QByteArrayList> prefixes = indexedPrefixesIn(from.text(index)))
            node.indexed = *prefixes;
        else
            from.fail(index, prefixes.error().message);
    }
    node.keepsSettings = from.flag(QStringLiteral("keep-settings"));
    const QList<Partitioner> partitioners{Partitioner::Md5, Partitioner::Md5Mod10000};
    QStringList names;
    for (const Partitioner partitioner : partitioners)
        names.append(nameOf(partitioner));
    node.partitioner = partitioners[from.choice(QStringLiteral("partitioner"), names, 0)];
}

void readTokens(ValueReader& from, NodeOptions& to)
{
    const QString tokens = QStringLiteral("tokens");
    const QString positions = QStringLiteral("token-positions");
    NodeConfig& node = to.host.node;
    constexpr auto most = static_cast<qint64>(Member::maxTokens);
    node.tokens = static_cast<int>(from.number(tokens, 64, 1, most));
    if (from.has(tokens) && from.has(positions))
        from.fail(positions, QStringLiteral("cannot be combined with %1: the first sets the positions of the "
                                            "tokens, the second only their number.")
                                 .arg(from.where(tokens)));
    const QStringList texts = from.list(positions);
    if (from.has(positions) && (texts.isEmpty() || texts.size() > most))
        from.fail(positions, QStringLiteral("give 1 to %1 positions, separated by commas.").arg(most));
    for (const QString& text : texts) {
        bool isNumber = false;
        const auto slot = slotOfHandPlacedToken(node.partitioner, text.toULongLong(&isNumber));
        if (!isNumber || !slot)
            return from.fail(positions,
                             QStringLiteral("\"%1\" is not a position: use 0 to %2 with --partitioner %3.")
                                 .arg(text.left(20))
                                 .arg(node.partitioner == Partitioner::Md5 ? 65535 : 9999)
                                 .arg(nameOf(node.partitioner)));
        if (std::find(node.tokenSlots.begin(), node.tokenSlots.end(), *slot) != node.tokenSlots.end())
            return from.fail(positions, QStringLiteral("position %1 is given twice.").arg(text));
        node.tokenSlots.push_back(*slot);
    }
    std::sort(node.tokenSlots.begin(), node.tokenSlots.end());
}

void readJoining(ValueReader& from, NodeOptions& to)
{
    const QString replace = QStringLiteral("replace");
    NodeConfig& node = to.host.node;
    node.standby = from.flag(QStringLiteral("standby"));
    node.replaces = from.checked(replace, {}, isValidNodeName,
                                 QStringLiteral("a member's name: 1 to 64 of a-z A-Z 0-9 . _ -"));
    if (!node.replaces.isEmpty() && node.replaces == node.name)
        from.fail(
            replace,
            QStringLiteral(
                "%1 cannot replace itself. To restart %1 with an empty data folder, leave this option out.")
                .arg(node.name));
    for (const QString& tokens : {QStringLiteral("tokens"), QStringLiteral("token-positions")}) {
        if (from.has(replace) && from.has(tokens))
            from.fail(
                replace,
                QStringLiteral(
                    "cannot be combined with %1: the node takes the tokens of the member that it replaces.")
                    .arg(from.where(tokens)));
    }
    const bool isAlone = node.join.isEmpty() && !from.has(QStringLiteral("discover"));
    if (isAlone && (node.standby || from.has(replace)))
        from.fail(from.has(replace) ? replace : QStringLiteral("standby"),
                  QStringLiteral("the node needs the address of a member: add --join."));
}

void readAbsence(ValueReader& from, NodeOptions& to)
{
    using std::chrono::duration_cast;
    using std::chrono::seconds;
    const auto least = duration_cast<seconds>(AbsenceWatch::leastRemoveAfter);
    to.host.node.autoRemoveAfter =
        from.duration(QStringLiteral("auto-remove-after"), seconds(0), least, std::chrono::days(365));
    to.host.node.removedMayReturn = from.duration(QStringLiteral("removed-may-return"),
                                                  std::chrono::hours(24), seconds(1), std::chrono::days(365));
}

constexpr qint64 leastDefaultCacheMib = 64;

// The system's file cache serves the misses.
qint64 defaultCacheMib()
{
    const MemoryLimits limits = memoryLimits();
    const qint64 bytes = std::min(limits.ofMachine / 32, limits.ofGroup.value_or(limits.ofMachine) / 8);
    return std::clamp<qint64>(bytes / mib, leastDefaultCacheMib, 1024);
}

void readStorage(ValueReader& from, NodeOptions& to)
{
    const QStringList words{QStringLiteral("fsync"), QStringLiteral("relaxed")};
    const bool isRelaxed = from.choice(QStringLiteral("durability"), words, 0) == 1;
    to.store.durability = isRelaxed ? Durability::Relaxed : Durability::Fsync;
    to.store.cacheBytes = from.number(QStringLiteral("cache-mb"), defaultCacheMib(), 0, maxCacheMib) * mib;
    to.leastCacheBytes =
        from.has(QStringLiteral("cache-mb")) ? to.store.cacheBytes : leastDefaultCacheMib * mib;
    to.host.changeLogBytes = from.size(QStringLiteral("change-log"), 0);
    to.host.node.maxValueBytes = from.number(QStringLiteral("max-value-bytes"), mib, 1, maxValueMib * mib);
    to.host.http.maxBodyBytes = to.host.node.maxValueBytes;
    to.host.http.memory =
        from.number(QStringLiteral("client-memory"), 256, leastClientMib, maxClientMib) * mib;
}

void readUpkeep(ValueReader& from, NodeOptions& to)
{
    const qint64 limit = from.number(QStringLiteral("transfer-limit"), 0, 0, maxTransferMib);
    to.host.node.transferBytesPerSecond = limit * mib;
    const auto days = from.number(QStringLiteral("scrub-days"), 7, 0, maxScrubDays);
    to.host.node.scrubWithin = std::chrono::hours(24 * days);
    to.host.node.history.versions =
        static_cast<int>(from.number(QStringLiteral("history"), 0, 0, HistoryLimits::mostVersions));
}

void readFlags(ValueReader& from, NodeOptions& to)
{
    to.host.faultInjection = from.flag(QStringLiteral("enable-fault-injection"));
    to.host.http.mayBeCleared = from.flag(QStringLiteral("allow-clear-cache"));
    to.rejoin = from.flag(QStringLiteral("rejoin"));
    to.rebuild = from.flag(QStringLiteral("rebuild"));
    to.host.node.isFirstStart = from.flag(QStringLiteral("first-start"));
    to.host.node.trustsCopy = from.flag(QStringLiteral("trust-copy"));
}

void readProtocol(ValueReader& from, NodeOptions& to)
{
    to.host.peers.speaks.newest = static_cast<quint16>(from.number(
        QStringLiteral("offer-protocol"), protocolVersion, oldestProtocolVersion, protocolVersion));
}

void readAlertDelay(ValueReader& from, NodeOptions& to)
{
    using std::chrono::seconds;
    AlertDelays& delays = to.host.alertDelays;
    for (seconds* delay : {&delays.beginsAfter, &delays.endsAfter})
        *delay = from.duration(QStringLiteral("alert-delay"), *delay, seconds(1), std::chrono::minutes(10));
}

void readReaping(ValueReader& from, NodeOptions& to)
{
    using std::chrono::duration_cast;
    using std::chrono::seconds;
    ReapRules& reap = to.host.node.reap;
    const auto read = [&from](const QString& name, Duration byDefault, qint64 least) {
        const qint64 given = duration_cast<seconds>(byDefault).count();
        return seconds(from.number(name, given, least, maxReapSeconds));
    };
    reap.after = read(QStringLiteral("reap-after"), reap.after, 0);
    reap.quiet = read(QStringLiteral("reap-quiet"), reap.quiet, 1);
}

void readLogging(ValueReader& from, NodeOptions& to)
{
    const QStringList formats{QStringLiteral("text"), QStringLiteral("json")};
    const QStringList levels{QStringLiteral("debug"), QStringLiteral("info"), QStringLiteral("warning")};
    to.logFormat = static_cast<EventLog::Format>(from.choice(QStringLiteral("log-format"), formats, 0));
    to.logLevel = static_cast<Severity>(from.choice(QStringLiteral("log-level"), levels, 1));
}

void readAllowedOrigins(ValueReader& from, NodeOptions& to)
{
    static const QRegularExpression form(uR"(^https?://([a-zA-Z0-9._-]+|\[[0-9a-fA-F:]+\])(:\d{1,5})?$)"_s);
    to.host.http.allowedOrigins = from.list(u"allow-origin"_s);
    for (const QString& origin : to.host.http.allowedOrigins) {
        if (!form.match(origin).hasMatch())
            from.fail(u"allow-origin"_s,
                      u"\"%1\" is not an origin such as https://app.example.org, without a path."_s.arg(
                          origin.left(64)));
    }
}

void readTrustedProxies(ValueReader& from, NodeOptions& to)
{
    const QString option = u"trusted-proxy"_s;
    for (const QString& text : from.list(option)) {
        const QHostAddress address(text);
        if (address.isNull())
            from.fail(option, u"\"%1\" is not a numeric address such as 10.0.0.9."_s.arg(text.left(64)));
        else if (!to.host.tls)
            from.fail(option,
                      u"without TLS the node does not identify its clients: leave this option out, or "
                      "add --tls-cert, --tls-key and --tls-ca."_s);
        to.host.access.trustedProxies.append(address);
    }
}

// Who may do what, and the audit log. Call this after the data folder and the options of TLS are read.
void readAccessOptions(ValueReader& from, NodeOptions& to)
{
    using std::chrono::seconds;
    AccessOptions& access = to.host.access;
    const bool isClosed = to.host.tls.has_value();
    if (const QString anonymous = u"anonymous"_s; from.has(anonymous)) {
        const bool isWriter = from.choice(anonymous, {u"reader"_s, u"writer"_s}, 0) == 1;
        access.anonymous = isWriter ? UserRole::Writer : UserRole::Reader;
        if (!isClosed)
            from.fail(anonymous, u"without TLS every client may do everything: add --tls-cert, --tls-key "
                                 "and --tls-ca."_s);
    }
    access.grace = from.duration(u"access-grace"_s, std::chrono::duration_cast<seconds>(access.grace),
                                 seconds(5), std::chrono::days(7));
    access.maxUnauthenticated =
        static_cast<int>(from.number(u"max-unauthenticated"_s, access.maxUnauthenticated, 0, 1'000'000));
    access.auditsKeys = from.flag(u"audit-keys"_s);
    const bool isAudited = isClosed || access.auditsKeys;
    access.auditFile =
        from.text(u"audit-log"_s, isAudited ? QDir(to.store.directory).filePath(u"audit.log"_s) : QString());
    if (from.has(u"audit-log"_s) && access.auditFile.isEmpty())
        from.fail(u"audit-log"_s, u"is empty. Name a file, or /dev/null for no audit."_s);
    readAllowedOrigins(from, to);
    readTrustedProxies(from, to);
}

// A name server may list only the nodes that it has heard of so far.
constexpr int expectedWithDns = 3;

bool keepsSecretsPrivate(const QUrl& server)
{
    return usesTls(server) || server.host() == u"localhost" || QHostAddress(server.host()).isLoopback();
}

void readRegistrySecret(ValueReader& from, const ReadFile& readFile, DiscoveryOptions& to)
{
    static const QRegularExpression token(uR"(\A[!-~]{1,4096}\z)"_s);
    static const QRegularExpression password(uR"(\A[^:\n]{1,256}:.{1,1024}\z)"_s);
    const QString option = u"discover-secret"_s;
    if (!from.has(option))
        return;
    if (!to.source.storesEntries())
        return from.fail(option, u"has no effect with %1:."_s.arg(to.source.kindName()));
    if (!std::ranges::all_of(to.source.servers, keepsSecretsPrivate))
        return from.fail(option, u"needs https://, unless the registry is on this machine."_s);
    const auto content = readFile(from.text(option));
    if (!content)
        return from.fail(option, content.error().message);
    const bool isToken = to.source.kind == RegistrySource::Kind::Consul;
    if (!(isToken ? token : password).match(content->trimmed()).hasMatch())
        return from.fail(option, u"%1 must contain one line: %2."_s.arg(
                                     from.text(option), isToken ? u"an ACL token"_s : u"USER:PASSWORD"_s));
    to.secret = content->trimmed().toUtf8();
}

void readRegistryTls(ValueReader& from, DiscoveryOptions& to)
{
    if (std::ranges::any_of(to.source.servers, usesTls) && !requireTlsPlugin(from, u"discover"_s))
        return;
    const QString authority = u"discover-ca"_s;
    const QString certificate = u"discover-cert"_s;
    const QString given = from.has(certificate) ? certificate : authority;
    if (!from.has(given))
        return;
    if (std::ranges::none_of(to.source.servers, usesTls))
        return from.fail(given, u"has no effect without a registry at https://."_s);
    const auto loaded = Credentials::load({from.text(authority), from.text(certificate), {}});
    if (!loaded)
        return from.fail(given, loaded.error().message);
    to.tls = *loaded;
}

// --discover and the options that go with it. REQUIRES: --join, --standby and --replace have been read into
// `to`.
void readDiscovery(ValueReader& from, const QMap<QString, QString>& environment, const ReadFile& readFile,
                   NodeHostOptions& to)
{
    const QString discover = u"discover"_s;
    if (!from.has(discover)) {
        for (const OptionSpec& spec : discoverySpecs()) {
            if (from.has(spec.name))
                from.fail(spec.name, u"has no effect without --discover."_s);
        }
        return;
    }
    const auto source = RegistrySource::parse(from.text(discover), environment.value(u"ZOOKEEPER_HOSTS"_s));
    if (!source)
        return from.fail(discover, source.error().message);

    DiscoveryOptions options{.source = *source};
    options.ttl =
        from.duration(u"discover-ttl"_s, options.ttl, std::chrono::seconds(3), std::chrono::hours(1));
    const int byDefault = source->kind == RegistrySource::Kind::Dns ? expectedWithDns : options.expected;
    options.expected = static_cast<int>(from.number(u"discover-expect"_s, byDefault, 0, Listing::maxEntries));
    if (!to.node.join.isEmpty() || to.node.standby || !to.node.replaces.isEmpty())
        options.expected = 0; // each of these options says that a cluster exists
    readRegistrySecret(from, readFile, options);
    readRegistryTls(from, options);
    to.discovery = std::move(options);
}

// Call this after the data folder and the change log's size have been read.
void readKafkaOptions(ValueReader& from, const QMap<QString, QString>& environment, const ReadFile& readFile,
                      NodeOptions& to)
{
    using namespace std::chrono_literals;
    const QString log = u"log"_s;
    const QString properties = u"kafka-properties"_s;
    const QString load = u"kafka-load"_s;
    const QString changeLog = u"change-log"_s;
    for (const QString& option : {properties, load}) {
        if (from.has(option) && !from.has(log))
            from.fail(option, u"has no effect without --log kafka:BROKERS/TOPIC."_s);
    }
    if (!from.has(log))
        return;
    Result<KafkaOptions> kafka = parseKafkaTarget(from.text(log), environment.value(u"BROKER_LIST"_s));
    if (!kafka)
        return from.fail(log, kafka.error().message);
    if (from.has(properties)) {
        const auto parsed = readFile(from.text(properties)).and_then(parseKafkaProperties);
        if (!parsed)
            return from.fail(properties, parsed.error().message);
        kafka->properties = *parsed;
    }
    kafka->loadWithin = from.duration(load, 0s, 1s, 24h);
    kafka->spoolFolder = to.store.directory;
    to.host.kafka = *kafka;

    if (!from.has(changeLog))
        to.host.changeLogBytes = qint64{1} << 30;
    else if (to.host.changeLogBytes == 0)
        from.fail(changeLog, u"cannot be 0 with --log: changes wait there for the brokers."_s);
}

// Compose files and units set a variable to nothing if its source is unset, so an empty one counts as unset.
OptionValues readEnvironment(const QMap<QString, QString>& environment, QStringList& warnings)
{
    QStringList unknown;
    OptionValues values =
        optionsFromEnvironment(environment, QStringLiteral("RINGNODE"), nodeOptionSpecs(), &unknown);
    for (const QString& variable : unknown)
        warnings.append(
            QStringLiteral("the variable %1 is set, but ringnode has no such option").arg(variable));
    for (const QString& name : values.keys()) {
        const bool indexesAllKeys = name == u"index" && environment.value(values[name].where) == u"''";
        if (values[name].text.trimmed().isEmpty() && !indexesAllKeys)
            warnings.append(QStringLiteral("the variable %1 is empty, and counts as not set")
                                .arg(values.take(name).where));
    }
    return values;
}

// --join "$SEEDS" with an unset variable must not silently cancel the file's line.
void refuseEmptyOverrides(ValueReader& from, const OptionValues& overridden)
{
    for (const auto& [name, value] : overridden.asKeyValueRange()) {
        if (typedList(from.text(name)).isEmpty() && from.where(name) != value.where && !value.text.isEmpty())
            from.fail(name,
                      QStringLiteral("is empty, and would cancel %1. Remove one of them.").arg(value.where));
    }
}

// Only the command line and the environment may name the file.
Result<OptionValues> readConfigFile(const OptionValues& given, const ReadFile& readFile)
{
    const QString config = QStringLiteral("config");
    if (!given.contains(config))
        return OptionValues{};
    const OptionValue& path = given[config];
    const auto content = readFile(path.text);
    if (!content)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("%1: %2").arg(path.where, content.error().message));
    auto values = optionsFromFile(*content, path.text, nodeOptionSpecs());
    if (values && values->contains(config))
        return failure(ErrorCode::Malformed,
                       values->value(config).where +
                           QStringLiteral(": a configuration file cannot name another one."));
    return values;
}

} // namespace

Result<NodeCommand> parseNodeCommand(const QStringList& arguments, const QMap<QString, QString>& environment,
                                     const ReadFile& readFile)
{
    NodeCommand command;
    if (arguments.contains(QStringLiteral("--help")) || arguments.contains(QStringLiteral("-h"))) {
        command.action = NodeCommand::Action::ShowHelp;
        return command;
    }
    if (QStringList rest = arguments; rest.removeAll(QStringLiteral("--check")) > 0) {
        rest.removeAll(QStringLiteral("--version")); // see NextProgram::check
        auto checked = parseNodeCommand(rest, environment, readFile);
        if (checked)
            checked->action = NodeCommand::Action::Check;
        return checked;
    }
    if (arguments.contains(QStringLiteral("--version"))) {
        command.action = NodeCommand::Action::ShowVersion;
        return command;
    }
    const auto fromArguments = optionsFromArguments(arguments, nodeOptionSpecs());
    if (!fromArguments)
        return std::unexpected(fromArguments.error());
    const OptionValues fromEnvironment = readEnvironment(environment, command.warnings);
    const OptionValues given = mergedOptions({*fromArguments, fromEnvironment});
    const auto fromFile = readConfigFile(given, readFile);
    if (!fromFile)
        return std::unexpected(fromFile.error());

    const OptionValues values = mergedOptions({given, *fromFile});
    ValueReader reader(values);
    for (const OptionSpec& spec : nodeOptionSpecs()) {
        const QString path = namesPath(spec.argument) ? reader.text(spec.name) : QString();
        if (const Result<void> plain = checkNeedsNoShell(path); !plain)
            reader.fail(spec.name, plain.error().message);
    }
    refuseEmptyOverrides(reader, mergedOptions({fromEnvironment, *fromFile}));
    readIdentity(reader, command.options);
    readAddresses(reader, command.options);
    readPublicAddresses(reader, command.options);
    readTls(reader, command.options);
    readDialects(reader, command.options);
    readPlacement(reader, command.options);
    readTokens(reader, command.options);
    readJoining(reader, command.options);
    readDiscovery(reader, environment, readFile, command.options.host);
    readAbsence(reader, command.options);
    readStorage(reader, command.options);
    readKafkaOptions(reader, environment, readFile, command.options);
    readReaping(reader, command.options);
    readUpkeep(reader, command.options);
    readFlags(reader, command.options);
    readProtocol(reader, command.options);
    readAlertDelay(reader, command.options);
    readLogging(reader, command.options);
    readAccessOptions(reader, command.options);
    command.options.telemetry = readTelemetry(reader, readFile);
    if (reader.error())
        return std::unexpected(*reader.error());
    return command;
}

} // namespace ringmaster::cli
