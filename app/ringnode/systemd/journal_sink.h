// SPDX-License-Identifier: GPL-3.0-or-later
// Writes a program's log to the systemd journal, with levels and fields:
//
//     MESSAGE=listening http=127.0.0.1:8101     PRIORITY=6     SYSLOG_IDENTIFIER=ringnode
//     RINGMASTER_NODE=n1     RINGMASTER_EVENT=listening     RINGMASTER_FIELD_HTTP=127.0.0.1:8101
#pragma once

#include "app/ringnode/log/log_sink.h"

#include <QByteArrayList>

namespace ringmaster::cli {

// True if systemd has connected standard error to the journal, and nobody has redirected it since
// (JOURNAL_STREAM in systemd.exec(5)).
bool standardErrorIsJournal();

// Returns the fields of the journal entry, each as NAME=value.
QByteArrayList journalFieldsOf(const LogEntry& entry, const QString& program, const QString& node);

// Replaces standard error, and like standard error it waits only if the journal has stopped reading.
// REQUIRES: hasJournalLibrary().
class JournalSink final : public LogSink {
public:
    JournalSink(QString program, QString node);
    void write(const LogLine& line) override;

private:
    QString m_program;
    QString m_node;
};

} // namespace ringmaster::cli
