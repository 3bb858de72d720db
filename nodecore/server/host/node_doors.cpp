// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/node_doors.h"

#include "nodecore/io/os/sockets.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/server/access/login_watch.h"

#include <unistd.h>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// An address that cannot be parsed or resolved passes: listening on it fails later, with a better message.
Result<void> refuseOpenPorts(const NodeHostOptions& options)
{
    const std::pair<QString, QString> ports[] = {{u"--http"_s, options.node.httpAddress},
                                                 {u"--peer"_s, options.node.peerAddress},
                                                 {u"--redis"_s, options.redisAddress},
                                                 {u"--avro"_s, options.avroAddress}};
    for (const auto& [option, address] : ports) {
        const auto resolved = HostPort::parse(address).and_then(&HostPort::resolved);
        if (!resolved || resolved->isLoopback() || (options.tls && option == u"--peer"))
            continue;
        if (options.tls)
            return failure(
                ErrorCode::Malformed,
                u"%1 %2 can be reached from the network, and --anonymous lets in clients without "
                u"credentials. "
                "Add --insecure if everybody on that network may have this role."_s.arg(option, address));
        return failure(
            ErrorCode::Malformed,
            u"%1 %2 can be reached from the network, where anybody could read, change and delete all "
            u"data. "
            "Give the node a certificate with --tls-cert, --tls-key and --tls-ca (\"ringctl pki init "
            "--help\" shows how), or add --insecure if you trust everybody on that network."_s.arg(option,
                                                                                                   address));
    }
    return {};
}

QByteArray answerToPlainHttp()
{
    const QByteArray body = "This port uses TLS: use https:// instead of http://.\n";
    return "HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n"
           "Content-Length: " +
           QByteArray::number(body.size()) + "\r\n\r\n" + body;
}

} // namespace

std::vector<LogEntry> securityWarnings(const NodeSecurity& security, const QDateTime& now)
{
    std::vector<LogEntry> warnings;
    if (security.insecure)
        warnings.push_back(
            {Severity::Warning, "insecure",
             security.tls
                 ? u"this node runs with --insecure: it may serve clients from the network without credentials"_s
                 : u"this node runs with --insecure: nothing is encrypted, and whoever reaches its ports can "
                   "read, change and delete all data"_s});
    if (security.expiresSoon(now.toSecsSinceEpoch())) {
        const QDateTime expires = QDateTime::fromSecsSinceEpoch(security.certificateExpires);
        const bool hasExpired = expires < now;
        warnings.push_back(
            {hasExpired ? Severity::Error : Severity::Warning,
             hasExpired ? "certificate-expired" : "certificate-expires",
             (hasExpired ? u"this node's certificate expired on {expires}: new connections fail. "_s
                         : u"this node's certificate expires on {expires}. "_s) +
                 u"Renew it with \"ringctl pki renew\" and replace the file; no restart is needed"_s,
             {{"expires", certificateTimeText(expires)}}});
    }
    return warnings;
}

NodeDoors::NodeDoors(const NodeHostOptions& options, Log& log)
    : m_isInsecure(options.insecure)
    , m_servesOwnerOnly(options.servesOwnerOnly)
    , m_log(log)
{
    QObject::connect(&m_warningTimer, &QTimer::timeout, &m_warningTimer, [this] { warn(); });
}

Result<std::unique_ptr<NodeDoors>> NodeDoors::open(const NodeHostOptions& options, Log& log)
{
    std::unique_ptr<NodeDoors> doors(new NodeDoors(options, log));
    if (options.tls) {
        auto identity = TlsIdentity::load(*options.tls, options.node.name, log);
        if (!identity)
            return std::unexpected(identity.error());
        doors->m_identity = std::move(*identity);
    }
    if (!options.insecure && (!options.tls || options.access.anonymous != UserRole::None)) {
        if (const auto closed = refuseOpenPorts(options); !closed)
            return std::unexpected(closed.error());
    }
    return doors;
}

StreamMaker NodeDoors::door(TlsDoorRules rules)
{
    if (rules.admits == TlsDoorRules::Admits::Anybody && m_logins != nullptr)
        rules.refused = [logins = m_logins](const QHostAddress& client, const QString& why) {
            logins->noteRefusal({.user = {}, .reason = why, .address = client.toString()});
        };
    StreamMaker maker = m_identity ? m_identity->openDoor(std::move(rules)) : rules.makeCarrier;
    if (!m_servesOwnerOnly)
        return maker;
    return [this, maker = std::move(maker)](int descriptor, StreamSide side) {
        if (side == StreamSide::Accepted)
            dropUnlessOwn(descriptor);
        return maker(descriptor, side);
    };
}

void NodeDoors::dropUnlessOwn(int descriptor)
{
    const std::optional<uid_t> user = userAtOtherEnd(descriptor);
    if (user == ::geteuid() || user == uid_t{0})
        return;
    resetConnection(descriptor);
    if (user)
        m_log.write(
            {Severity::Warning,
             "other-account",
             u"refused a connection of the user {user}. The setting accounts=all lets other users in"_s,
             {{"user", qint64{*user}}}});
    else if (!std::exchange(m_hasLoggedUnknownUser, true))
        m_log.write(
            {Severity::Info, "unknown-account",
             u"refused a connection whose user the kernel does not name: it has ended, is from another machine, or the kernel lacks sock_diag. The setting accounts=all asks for no user"_s});
}

PeerTransportOptions NodeDoors::forPeers(PeerTransportOptions options)
{
    options.makeStream = door({.admits = TlsDoorRules::Admits::NodesOnly, .makeCarrier = options.makeStream});
    options.datagramKeys = m_identity ? &m_datagramKeys : nullptr;
    return options;
}

StreamMaker NodeDoors::forHttp()
{
    return door({.protocol = "http/1.1", .plainAnswer = answerToPlainHttp()});
}

StreamMaker NodeDoors::forRedis()
{
    return door({.plainAnswer = "-ERR this port uses TLS: connect with --tls or rediss://\r\n"});
}

StreamMaker NodeDoors::forAvro()
{
    return door({});
}

NodeSecurity NodeDoors::security() const
{
    return {.tls = m_identity != nullptr,
            .insecure = m_isInsecure,
            .certificateExpires = m_identity ? m_identity->context().expires().toSecsSinceEpoch() : 0};
}

QStringList NodeDoors::certifiedHosts() const
{
    return m_identity ? m_identity->context().certificate().hosts : QStringList();
}

void NodeDoors::startWarnings()
{
    warn();
    m_warningTimer.start(std::chrono::hours(1));
}

void NodeDoors::warn()
{
    for (const LogEntry& entry : securityWarnings(security(), QDateTime::currentDateTimeUtc()))
        m_log.write(entry);
}

void NodeDoors::reload()
{
    if (m_identity)
        m_identity->reload();
}

} // namespace ringmaster
