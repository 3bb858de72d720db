// SPDX-License-Identifier: GPL-3.0-or-later
// A destination of a program's log besides standard error, such as a syslog server.
#pragma once

#include "app/ringnode/log/repeated_lines.h"

namespace ringmaster::cli {

class LogSink {
public:
    virtual ~LogSink() = default;
    // Receives each line that passes the log's level and its suppression of repeats. Must not wait and must
    // not log. May be called on any thread, because Qt's own messages come from any thread.
    virtual void write(const LogLine& line) = 0;
};

} // namespace ringmaster::cli
