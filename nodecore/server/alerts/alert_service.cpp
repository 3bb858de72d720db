// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/alerts/alert_service.h"

#include "nodecore/base/utc.h"
#include "nodecore/engine/node/node.h"
#include "nodecore/io/eventloop/system_worker.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

AlertService::AlertService(Node& node, const Clock& clock, Log& log, const QString& dataFolder,
                           AlertDelays delays)
    : m_clock(clock)
    , m_file(dataFolder, node.config().cluster, std::make_unique<SystemWorker>())
    , m_sender({.cluster = node.config().cluster, .node = node.config().name}, m_file.load(),
               {.transport = std::make_unique<HttpAlertTransport>(),
                .log = log,
                .time = [this] { return time(); },
                .sharePause = [this](const QUrl& url, const QDateTime& until) { sharePause(url, until); }},
               delays)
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

// The settings come first, so that a node which takes the lead knows of a pause. A read that fails leaves the
// copy as it is, and the findings tell why it has failed.
void AlertService::takeRound(AlertRound round)
{
    m_round = std::move(round);
    if (m_settings.isIdle())
        m_settings.refresh([this](const Result<void>&) { passRound(); });
    else
        passRound();
}

void AlertService::passRound()
{
    std::optional<AlertRound> round = std::exchange(m_round, {});
    if (!round)
        return;
    round->now = m_clock.now();
    round->time = time();
    m_sender.takeRound(*std::move(round));
    m_file.save(m_sender.memory());
}

void AlertService::sharePause(const QUrl& url, const QDateTime& until)
{
    const auto note = [url, until](AlertSettings& settings) -> Result<void> {
        if (url == settings.targets.webhook)
            settings.pauses.webhook = until;
        if (url == settings.targets.heartbeat)
            settings.pauses.heartbeat = until;
        return {};
    };
    m_settings.change(note, [](const Result<void>&) {});
}

QDateTime AlertService::time() const
{
    const std::chrono::milliseconds sinceEpoch(m_clock.wallNow().msSinceEpoch);
    return QDateTime::fromSecsSinceEpoch(sinceEpoch / std::chrono::seconds(1), utcZone);
}

} // namespace ringmaster
