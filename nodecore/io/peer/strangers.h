// SPDX-License-Identifier: GPL-3.0-or-later
// Who may become a link of a closed node, and what the log says about the others. Plain values.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/engine/wire/hello.h"
#include "nodecore/io/stream/byte_stream.h"

#include <QSet>

#include <chrono>

namespace ringmaster {

// Returns why the certificate does not prove that its holder is the node of this hello; nothing if it does.
// certificate: null if none was shown.
std::optional<QString> whyStranger(const RemoteCertificate* certificate, const Hello& hello);

// Gives each host and reason one line in a period, and all strangers together a limited number of lines.
class StrangerLog {
public:
    static constexpr std::chrono::minutes period{10};
    static constexpr qsizetype linesPerPeriod = 32;

    // Returns nothing if the refusal is not to be logged.
    std::optional<LogEntry> refused(const QString& host, const QString& why,
                                    std::chrono::steady_clock::time_point now);

private:
    std::chrono::steady_clock::time_point m_periodEnd;
    QSet<QString> m_logged; // in this period
};

} // namespace ringmaster
