// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/probe_answers.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/server/access/after_engine.h"

#include <QJsonDocument>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds betweenProbeCommits{30};
constexpr std::chrono::seconds probeWorkTimeout{3};
constexpr std::chrono::seconds twoProbeRounds{11};

} // namespace

ProbeAnswers::ProbeAnswers(Ports ports)
    : m_ports(std::move(ports))
    , m_nextCommit(betweenProbeCommits) // the start has committed
{}

Route ProbeAnswers::route()
{
    return {.path = route::probe.data(),
            .permission = Permission::Read,
            .handler = [this](ApiRequest& request, const HttpReply& reply) { answer(request.http, reply); }};
}

QJsonObject ProbeAnswers::description() const
{
    QJsonObject all = m_ports.otherPorts();
    for (auto port = all.begin(); port != all.end(); ++port) {
        QJsonObject described = port->toObject();
        described.insert("reached"_L1, m_reached.contains(port.key()));
        *port = described;
    }
    all.insert(field::node, m_ports.node.config().name);
    return all;
}

void ProbeAnswers::answer(const HttpRequest& request, const HttpReply& reply)
{
    for (const QString& port : m_ports.otherPorts().keys()) {
        if (request.field(reachedField).value_or(QByteArrayView()).contains(port.toLatin1()))
            m_reached.insert(port);
    }
    m_probedUntil.setRemainingTime(twoProbeRounds);
    const auto end = [this, reply](const Result<void>& outcome) {
        if (outcome)
            reply.send({.body = QJsonDocument(description()).toJson(QJsonDocument::Compact)});
        else
            reply.fail(outcome.error());
    };
    const auto afterRead = [this, end](const RequestResult<GetResponse>& read) {
        if (!read)
            end(std::unexpected(read.error().error));
        else if (m_nextCommit.hasExpired())
            commit(end);
        else
            end({});
    };
    m_ports.node.requests().get(
        {.key = *Key::fromBytes(alertsKeyBytes.toByteArray()), .options = {.timeout = probeWorkTimeout}},
        afterEngine<GetResponse>(this, afterRead));
}

void ProbeAnswers::commit(const std::function<void(const Result<void>&)>& done)
{
    const auto end = [done](const Result<void>& outcome) {
        if (done)
            done(outcome);
    };
    if (m_commitDeadline && m_commitDeadline->hasExpired())
        return end(failure(ErrorCode::Unavailable, u"The disk has not finished a small write"_s));
    if (m_commitDeadline || !m_ports.node.status().isServing())
        return end({});
    m_commitDeadline.emplace(probeWorkTimeout);
    WriteBatch batch;
    batch.put(SideTable::Meta, "probed", QByteArray::number(QDateTime::currentSecsSinceEpoch()));
    m_ports.store.write(std::move(batch), [self = QPointer(this), end](const Result<void>& written) {
        if (!self)
            return;
        // A full disk has a finding of its own, and the other replicas take the node's writes.
        const bool isSound = written || written.error().code == ErrorCode::ReadOnly;
        if (!std::exchange(self->m_commitDeadline, {}).value_or(QDeadlineTimer()).hasExpired() && isSound)
            self->m_nextCommit.setRemainingTime(betweenProbeCommits);
        end(isSound ? Result<void>() : written);
    });
}

} // namespace ringmaster
