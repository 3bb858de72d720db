// SPDX-License-Identifier: GPL-3.0-or-later
// Where a cluster sends its alerts, and the rules for changing that. The URLs are secrets, so no error
// repeats one.
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/protocol/words/alert_words.h"

#include <QDateTime>
#include <QJsonObject>
#include <QUrl>

#include <chrono>
#include <optional>

namespace ringmaster {

class JsonReader;

inline constexpr qsizetype maxAlertUrlLength = 2048;
inline constexpr qsizetype maxAlertNameLength = 60;
inline constexpr std::chrono::days longestQuiet{7};

struct AlertTargets {
    QUrl webhook = {}; // empty: none
    AlertFormat format = AlertFormat::Slack;
    QString name = {};   // of the webhook, for everybody who may not see its URL; may be empty
    QUrl heartbeat = {}; // empty: none
    friend bool operator==(const AlertTargets&, const AlertTargets&) = default;
};

// A request names only what it changes. An empty text removes.
struct AlertChange {
    std::optional<QString> webhook = {}; // another URL gets the format that it suggests, and no name
    std::optional<AlertFormat> format = {};
    std::optional<QString> name = {};
    std::optional<QString> heartbeat = {};
};

// Until when the receivers have asked for no further request. UTC; invalid: they have not.
struct AlertPauses {
    QDateTime webhook = {};
    QDateTime heartbeat = {};
    friend bool operator==(const AlertPauses&, const AlertPauses&) = default;
};

// Each of the four parts counts its changes, so that a silence on one side of a split cannot undo a new URL
// on the other.
struct AlertSettings {
    AlertTargets targets = {};
    qint64 revision = 0;
    QDateTime quietUntil = {}; // UTC; invalid: no silence
    qint64 quietRevision = 0;
    AlertPauses pauses = {};
    qint64 pauseRevision = 0;
    QStringList dismissed = {}; // codes of findings; sorted
    qint64 dismissedRevision = 0;

    // Takes each part of `other` that has more changes.
    void merge(const AlertSettings& other);
    friend bool operator==(const AlertSettings&, const AlertSettings&) = default;
};

// The format that the URL suggests. Slack's is the default, because most chats take it.
AlertFormat alertFormatOf(const QUrl& webhook);
// False for the other chats that get Slack's format.
bool isOfSlack(const QUrl& webhook);
// "Slack", "Mattermost" or "Alertmanager".
QString titleOf(AlertFormat format);
// Fails with Malformed.
[[nodiscard]] Result<AlertTargets> changedTargets(AlertTargets targets, const AlertChange& change);

QJsonObject toJson(const AlertChange& change);
[[nodiscard]] Result<AlertChange> alertChangeFrom(const QByteArray& body);
// The stored form. It ignores fields of later releases.
QJsonObject toJson(const AlertSettings& settings);
std::optional<AlertSettings> alertSettingsFrom(const QJsonObject& object);

// A time is a text such as "2026-01-01T12:00:00Z". An invalid time is left out.
void setAlertTime(QJsonObject& object, QLatin1StringView name, const QDateTime& time);
QDateTime alertTimeFrom(JsonReader& from, QLatin1StringView name);

} // namespace ringmaster
