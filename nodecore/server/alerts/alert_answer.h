// SPDX-License-Identifier: GPL-3.0-or-later
// What the answer of a webhook or of a heartbeat's service means. Pure.
#pragma once

#include <QByteArray>
#include <QDateTime>
#include <QString>
#include <QUrl>

#include <chrono>

namespace ringmaster {

inline constexpr std::chrono::seconds longestAlertPause{3600};

struct AlertAnswer {
    int status = 0;
    QByteArray body = {};       // its beginning
    QByteArray retryAfter = {}; // these two are the fields of the head
    QByteArray date = {};
};

struct AlertOutcome {
    QString problem = {}; // part of a sentence, without anything of the URL or of the body. Empty: delivered
    std::chrono::seconds pause{0}; // that the receiver asks for, up to longestAlertPause
    QDateTime receiversTime = {};  // may be invalid
};

// url: of the request. time: now; it counts only if the answer has no date.
AlertOutcome alertOutcomeOf(const AlertAnswer& answer, const QUrl& url, const QDateTime& time);

} // namespace ringmaster
