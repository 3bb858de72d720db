// SPDX-License-Identifier: GPL-3.0-or-later
// The routes, fields and words of the API for alerts (resources/manual/operating/alerts.md).
#pragma once

#include "nodecore/protocol/words/word.h"

#include <cstdint>

namespace ringmaster {

enum class AlertFormat : std::uint8_t { Slack, Mattermost, Alertmanager };

template <>
inline constexpr auto wordsOf<AlertFormat> = std::to_array<Word<AlertFormat>>({
    {AlertFormat::Slack, QLatin1StringView("slack")},
    {AlertFormat::Mattermost, QLatin1StringView("mattermost")},
    {AlertFormat::Alertmanager, QLatin1StringView("alertmanager")},
});

namespace route {

inline constexpr QLatin1StringView alerts("/api/v1/alerts");
inline constexpr QLatin1StringView alertsQuiet("/api/v1/alerts/quiet");
inline constexpr QLatin1StringView alertsTest("/api/v1/alerts/test");

} // namespace route

namespace alert_word {

inline constexpr QLatin1StringView delivered("delivered");
inline constexpr QLatin1StringView dismissed("dismissed");
inline constexpr QLatin1StringView dismissedRevision("dismissed_revision");
inline constexpr QLatin1StringView format("format");
inline constexpr QLatin1StringView heartbeat("heartbeat");
inline constexpr QLatin1StringView heartbeatUrl("heartbeat_url");
inline constexpr QLatin1StringView lastSent("last_sent");
inline constexpr QLatin1StringView problem("problem");
inline constexpr QLatin1StringView quietRevision("quiet_revision");
inline constexpr QLatin1StringView quietUntil("quiet_until");
inline constexpr QLatin1StringView revision("revision");
inline constexpr QLatin1StringView sends("sends");
inline constexpr QLatin1StringView url("url");
inline constexpr QLatin1StringView waiting("waiting");
inline constexpr QLatin1StringView webhook("webhook");
inline constexpr QLatin1StringView webhookUrl("webhook_url");

} // namespace alert_word

} // namespace ringmaster
