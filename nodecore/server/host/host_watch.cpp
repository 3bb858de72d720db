// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/host_watch.h"

#include "nodecore/server/host/node_host.h"

namespace ringmaster {

HostWatch::HostWatch(NodeHost& host, const Store& store, Log& log)
    : m_host(host)
    , m_store(store)
    , m_log(log)
{}

void HostWatch::look()
{
    lookAtStore();
    const Node& node = m_host.node();
    if (!m_wasServing && node.status().isServing()) {
        m_wasServing = true;
        Q_EMIT m_host.serving();
    }
    if (!m_wasRemoved && node.isDismissed()) {
        m_wasRemoved = true;
        Q_EMIT m_host.removed();
    }
    if (!m_wasRejected && node.storeVerdict() != StoreVerdict::Keep) {
        m_wasRejected = true;
        Q_EMIT m_host.storeRejected();
    }
}

void HostWatch::lookAtStore()
{
    const StoreHealth health = m_store.health();
    if (!health.damage.isEmpty() && !m_wasDamaged) {
        m_wasDamaged = true;
        logEvent(StoreDamaged{health.damage}, m_log);
        Q_EMIT m_host.storeDamaged();
    }
    if (health.state == m_lastHealth)
        return;
    m_lastHealth = health.state;
    const QString subject = QStringLiteral("the store");
    switch (health.state) {
    case StoreHealth::State::Ok:
        return m_log.write(
            {Severity::Info, "store-writable", QStringLiteral("the store takes writes again"), {}, subject});
    case StoreHealth::State::ReadOnly:
        return m_log.write({Severity::Warning,
                            "store-read-only",
                            QStringLiteral("the store takes no writes: {why}"),
                            {{"why", health.reason}},
                            subject});
    case StoreHealth::State::Failed:
        m_log.write({Severity::Error,
                     "store-failed",
                     QStringLiteral("the store failed: {why}"),
                     {{"why", health.reason}},
                     subject});
        if (m_wasDamaged)
            Q_EMIT m_host.storeRuined(health.reason);
        else
            Q_EMIT m_host.storeFailed(health.reason);
    }
}

} // namespace ringmaster
