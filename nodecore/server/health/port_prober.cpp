// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/port_prober.h"

#include "nodecore/base/env/worker.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/io/httpclient/node_connection.h"
#include "nodecore/io/stream/address.h"
#include "nodecore/protocol/health/health_json.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/server/health/probe_answers.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds probeTimeout{4};
constexpr std::chrono::seconds probesFreshFor{1};
constexpr qsizetype longestProbeProblem = 200;

NodeFailure failureOfRequest(const QString& text)
{
    return {.kind = NodeFailure::Kind::BadAnswer, .detail = text.left(longestProbeProblem).trimmed()};
}

} // namespace

std::vector<Member> membersToProbe(const MembersView& view)
{
    std::vector<const Member*> serving;
    QStringList hosts;
    for (const MemberView& each : view.members) {
        if (each.member.state != MemberState::Ready || (!each.reachable && each.member.id != view.self))
            continue;
        serving.push_back(&each.member);
        hosts.append(HostPort::parse(each.member.httpAddress).value_or(HostPort()).host);
    }
    std::vector<Member> targets;
    const qsizetype count = hosts.size();
    for (qsizetype target = 0; target < count; ++target) {
        qsizetype step = 1;
        while (step < count && hosts.at((target + step) % count) == hosts.at(target))
            ++step;
        if (serving[(target + (step < count ? step : 1)) % count]->id == view.self)
            targets.push_back(*serving[target]);
    }
    return targets;
}

PortProber::PortProber(const ClusterSight& cluster, std::function<QString()> ownAddress,
                       std::optional<TlsFiles> tls, Worker& worker)
    : m_cluster(cluster)
    , m_ownAddress(std::move(ownAddress))
    , m_tls(std::move(tls))
    , m_worker(worker)
{
    m_patience.setSingleShot(true);
    m_patience.callOnTimeout([this] { endWaits(); });
}

void PortProber::probeAfter(std::chrono::milliseconds age)
{
    if (m_sinceRound.isValid() && !m_sinceRound.hasExpired(age.count()))
        return;
    m_sinceRound.start();
    const std::vector<Member> targets = membersToProbe(m_cluster.members());
    forget([&targets](const PortName& name) {
        return !std::ranges::contains(targets, name.first, &Member::name);
    });
    for (const Member& target : targets) {
        if (!begin({target.name, client_port::http},
                   target.id == m_cluster.id() ? m_ownAddress() : target.httpAddress))
            continue;
        if (!m_tls) {
            probeHttp(target.name, SharedCredentials());
            continue;
        }
        const auto loaded = std::make_shared<Result<SharedCredentials>>();
        m_worker.run([loaded, tls = *m_tls, name = target.name] { *loaded = Credentials::ofNode(tls, name); },
                     [this, loaded, name = target.name] { probeHttp(name, *loaded); });
    }
}

void PortProber::refresh(std::function<void()> then)
{
    probeAfter(probesFreshFor);
    m_waiting.push_back(std::move(then));
    if (isIdle())
        endWaits();
    else if (!m_patience.isActive())
        m_patience.start(probesFreshFor);
}

QList<PortProbe> PortProber::probes() const
{
    QList<PortProbe> probes;
    for (const auto& [name, port] : m_ports) {
        // The firewall admits the clients, and was never meant to admit this node.
        if (port.hasClients && !port.latest.hasEverPassed)
            continue;
        probes.append(port.latest);
        probes.last().hasPassed &= !port.isOutstanding;
    }
    return probes;
}

// Returns false if the port's last probe has not ended.
bool PortProber::begin(const PortName& name, const QString& address)
{
    Port& port =
        m_ports.try_emplace(name, Port{.latest = {.node = name.first, .port = name.second}}).first->second;
    port.latest.address = address;
    return !std::exchange(port.isOutstanding, true);
}

void PortProber::probeHttp(const QString& node, const Result<SharedCredentials>& credentials)
{
    const PortName name(node, client_port::http);
    if (!credentials || !m_ports.contains(name)) // this node's own files say nothing about the member's port
        return forget([&node](const PortName& each) { return each.first == node; });
    QByteArrayList reached;
    for (const auto& [each, port] : m_ports) {
        if (each.first == node && port.latest.hasPassed)
            reached.append(each.second.toLower().toLatin1());
    }
    auto* connection = new NodeConnection(urlOf(name), this);
    connection->send({.method = "GET",
                      .target = route::probe.data(),
                      .headers = {{ProbeAnswers::reachedField, reached.join(' ')}},
                      .body = {}},
                     *credentials, probeTimeout,
                     [this, node, connection, used = *credentials](const NodeResult& result) {
                         connection->deleteLater();
                         takeHttp(node, result, used);
                     });
}

// The answer names the node's other ports.
void PortProber::takeHttp(const QString& node, const NodeResult& result, const SharedCredentials& credentials)
{
    const PortName name(node, client_port::http);
    const QJsonObject answer = result ? documentFrom(result->body).object() : QJsonObject();
    for (const QLatin1StringView kind : {client_port::redis, client_port::avro}) {
        const PortName other(node, kind);
        const QJsonValue told = answer[other.second.toLower()];
        if (!told.isObject() || !m_ports.contains(name)) {
            m_ports.erase(other);
        } else if (begin(other, health_json::text(told["address"_L1]))) {
            Port& port = m_ports.at(other);
            port.hasClients = told["in_use"_L1].toBool();
            port.latest.hasEverPassed |= told["reached"_L1].toBool();
            probeOther(other, credentials);
        }
    }
    const bool isOfNode = answer.contains(field::error);
    const bool isOfOlderNode = isOfNode && result->status == 404;
    if (!result)
        take(name, result.error());
    else if (answer[field::node].toString() == node || isOfOlderNode)
        take(name, {});
    else if (isOfNode)
        take(name, failureOfRequest(health_json::text(answer[field::message])));
    else
        take(name, NodeFailure{.detail = u"another program answers there"_s});
}

void PortProber::probeOther(const PortName& name, const SharedCredentials& credentials)
{
    auto* socket = new NodeSocket(urlOf(name), credentials);
    socket->setParent(this);
    auto* timer = new QTimer(socket);
    const auto end = [this, name, socket, timer](const std::optional<NodeFailure>& failure) {
        timer->stop();
        socket->disconnect(this);
        socket->deleteLater();
        take(name, failure);
    };
    connect(socket, &NodeSocket::ready, this, [name, socket, end] {
        if (name.second == client_port::redis)
            socket->write("PING\r\n");
        else
            end({});
    });
    connect(socket, &NodeSocket::readyRead, this, [socket, end] {
        const QByteArray reply = socket->readAll();
        end(reply.startsWith('+') ? std::nullopt : std::optional(failureOfRequest(QString::fromUtf8(reply))));
    });
    connect(socket, &NodeSocket::ended, this, [socket, end] {
        end(socket->tlsFailure().value_or(NodeFailure{.detail = socket->errorString()}));
    });
    timer->callOnTimeout(this, [end] { end(NodeFailure{.detail = u"no answer in time"_s}); });
    timer->start(probeTimeout);
    socket->open();
}

void PortProber::take(const PortName& name, const std::optional<NodeFailure>& failure)
{
    // The members' certificates have findings of their own.
    const bool isOfCertificate = failure && (failure->tls == TlsProblem::NodeCertificate ||
                                             failure->tls == TlsProblem::ClientCertificate);
    if (!m_ports.contains(name) || isOfCertificate)
        return forget([&name](const PortName& each) { return each == name; });
    Port& port = m_ports.at(name);
    if (!failure)
        port.sinceFirstFailure.invalidate();
    else if (!port.sinceFirstFailure.isValid())
        port.sinceFirstFailure.start();
    using enum NodeFailure::Kind;
    port.isOutstanding = false;
    port.latest.hasPassed = !failure;
    port.latest.hasEverPassed |= !failure;
    port.latest.isClosed = failure && (failure->kind == NotConnected || failure->kind == Broken);
    port.latest.failingMs = failure ? port.sinceFirstFailure.elapsed() : 0;
    port.latest.problem = failure ? failure->detail : QString();
    if (isIdle())
        endWaits();
}

void PortProber::forget(const std::function<bool(const PortName&)>& condition)
{
    if (std::erase_if(m_ports, [&](const auto& each) { return condition(each.first); }) > 0 && isIdle())
        endWaits();
}

QUrl PortProber::urlOf(const PortName& name) const
{
    return {(m_tls ? u"https://"_s : u"http://"_s) + m_ports.at(name).latest.address};
}

bool PortProber::isIdle() const
{
    return std::ranges::none_of(m_ports, [](const auto& each) { return each.second.isOutstanding; });
}

void PortProber::endWaits()
{
    m_patience.stop();
    for (const std::function<void()>& then : std::exchange(m_waiting, {}))
        then();
}

} // namespace ringmaster
