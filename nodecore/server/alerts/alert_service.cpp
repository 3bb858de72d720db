// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_service.h"

#include "nodecore/base/utc.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/io/eventloop/system_worker.h"

#include <algorithm>

namespace ringmaster {

AlertService::AlertService(Node& node, const Clock& clock, Log& log, const QString& dataFolder,
                           AlertDelays delays)
    : m_clock(clock)
    , m_file(dataFolder, node.config().cluster, std::make_unique<SystemWorker>())
    , m_sender({.cluster = node.config().cluster, .node = node.config().name}, m_file.load(),
               std::make_unique<HttpAlertTransport>(), log, delays)
    , m_settings(
          node.requests(),
          [&node] {
              return std::min(node.requests().mostReplicas(),
                              static_cast<int>(node.status().ring().nodes().size()));
          },
          m_sender.memory().settings)
{
    QObject::connect(&m_settings, &AlertSettingsCache::changed, &m_settings, [this] {
        m_sender.setSettings(m_settings.settings());
        m_file.save(m_sender.memory());
    });
}

void AlertService::takeRound(AlertRound round)
{
    round.now = m_clock.now();
    round.time = time();
    m_sender.takeRound(std::move(round));
    m_file.save(m_sender.memory());
    // A read that fails leaves the copy as it is, and the findings tell why it has failed.
    if (m_settings.isIdle())
        m_settings.refresh([](const Result<void>&) {});
}

QDateTime AlertService::time() const
{
    const std::chrono::milliseconds sinceEpoch(m_clock.wallNow().msSinceEpoch);
    return QDateTime::fromSecsSinceEpoch(sinceEpoch / std::chrono::seconds(1), utcZone);
}

} // namespace ringmaster
