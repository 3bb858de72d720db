// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/launch/local/health_probe.h"

#include "nodecore/protocol/route.h"

namespace ringmaster {

namespace {

constexpr std::chrono::milliseconds intervalWhileStarting{50};
constexpr std::chrono::milliseconds intervalWhileServing{2000};
constexpr std::chrono::milliseconds answerTimeout{1000};
constexpr int missesBeforeDown = 2; // tolerate one late answer

} // namespace

HealthProbe::HealthProbe(QUrl url, QString name, QObject* parent)
    : QObject(parent)
    , m_url(std::move(url))
    , m_name(std::move(name))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &HealthProbe::ask);
}

void HealthProbe::start()
{
    m_running = true;
    m_serving = false;
    m_health = {};
    m_misses = 0;
    m_timer.setTimerType(Qt::CoarseTimer);
    m_timer.start(0);
}

void HealthProbe::stop()
{
    m_running = false;
    m_serving = false;
    m_timer.stop();
}

void HealthProbe::ask()
{
    if (m_asking || !m_running)
        return;
    m_asking = true;
    m_pool.send(
        m_url, {"GET", route::health.data(), {}, {}}, answerTimeout, [this](const NodeResult& result) {
            m_asking = false;
            const ClientHealth health = result ? healthFrom(result->status, result->body) : ClientHealth{};
            if (m_running)
                update(health.node == m_name ? health : ClientHealth{});
        });
}

void HealthProbe::update(const ClientHealth& health)
{
    m_misses = health.serving ? 0 : m_misses + 1;
    const bool now = health.serving || (m_serving && m_misses < missesBeforeDown);
    const bool isAnswer = !health.node.isEmpty() || m_misses >= missesBeforeDown;
    const ClientHealth& latest = isAnswer ? health : m_health;
    const bool isNews =
        now != m_serving || latest.state != m_health.state || latest.trouble != m_health.trouble;
    m_serving = now;
    m_health = latest;
    // The probes of all serving nodes share one wake-up of the program.
    m_timer.setTimerType(health.serving ? Qt::VeryCoarseTimer : Qt::CoarseTimer);
    m_timer.start(health.serving ? intervalWhileServing : m_serving ? answerTimeout : intervalWhileStarting);
    if (isNews)
        Q_EMIT changed();
}

} // namespace ringmaster
