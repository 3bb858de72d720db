// SPDX-License-Identifier: GPL-3.0-or-later
// Records who did what, from where, as lines of JSON. resources/manual/operating/security.md lists the events
// and their fields.
//
// Never pass a value, a password or a token. On the node's thread; no call blocks. If the file takes lines
// too slowly, lines are dropped and counted, those about keys and refusals first.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/log.h"
#include "nodecore/engine/request/correlation_id.h"
#include "nodecore/server/access/attempt_limiter.h"
#include "nodecore/server/access/principal.h"

#include <QJsonObject>
#include <QObject>

namespace ringmaster {

class AuditFile;

struct AuditEvent {
    const char* event = ""; // a string literal
    CorrelationId correlation = {};
    QJsonObject details = {};
};

class AuditLog : public QObject {
public:
    struct Options {
        QString path;
        QString node; // its name
        bool recordsKeys = false;
    };

    // clock and log must outlive this object.
    AuditLog(const Options& options, const Clock& clock, Log& log);
    ~AuditLog() override;

    bool recordsKeys() const { return m_options.recordsKeys; }

    void recordChange(const Principal& who, const AuditEvent& event);
    // REQUIRES: recordsKeys().
    void recordKeyUse(const Principal& who, const AuditEvent& event);
    // Of each address, 100 at once and then one a second are recorded, so that nobody can fill the disk.
    void recordRefusal(const Principal& who, const AuditEvent& event);

private:
    void record(const Principal& who, const AuditEvent& event, qsizetype mostWaiting);

    Options m_options;
    const Clock& m_clock;
    AttemptLimiter m_refusals{100, std::chrono::seconds(1)};
    qint64 m_dropped = 0; // since the last line
    std::unique_ptr<AuditFile> m_file;
};

} // namespace ringmaster
