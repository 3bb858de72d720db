// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/systemd/journal_sink.h"

#include "app/ringnode/systemd/journal_library.h"

#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

namespace ringmaster::cli {

namespace {

int priorityOf(Severity severity)
{
    switch (severity) {
    case Severity::Debug:
        return LOG_DEBUG;
    case Severity::Info:
        return LOG_INFO;
    case Severity::Warning:
        return LOG_WARNING;
    case Severity::Error:
        break;
    }
    return LOG_ERR;
}

// The journal drops a field whose name has other characters than capitals, digits and '_'.
QByteArray journalNameOf(const LogField& field)
{
    QByteArray name = QByteArray(field.name).toUpper();
    for (char& c : name) {
        if ((c < 'A' || c > 'Z') && (c < '0' || c > '9'))
            c = '_';
    }
    return "RINGMASTER_FIELD_" + name;
}

} // namespace

bool standardErrorIsJournal()
{
    struct stat stream {};
    return ::fstat(STDERR_FILENO, &stream) == 0 &&
           qgetenv("JOURNAL_STREAM") ==
               QByteArray::number(quint64{stream.st_dev}) + ':' + QByteArray::number(quint64{stream.st_ino});
}

QByteArrayList journalFieldsOf(const LogEntry& entry, const QString& program, const QString& node)
{
    QByteArrayList fields{"MESSAGE=" + lineOf(entry).toUtf8(),
                          "PRIORITY=" + QByteArray::number(priorityOf(entry.severity)),
                          "SYSLOG_IDENTIFIER=" + program.toUtf8(), "RINGMASTER_NODE=" + node.toUtf8(),
                          "RINGMASTER_EVENT=" + QByteArray(entry.event)};
    for (const LogField& field : entry.fields)
        fields.append(journalNameOf(field) + '=' + textOf(field).toUtf8());
    return fields;
}

JournalSink::JournalSink(QString program, QString node)
    : m_program(std::move(program))
    , m_node(std::move(node))
{}

void JournalSink::write(const LogLine& line)
{
    sendToJournal(journalFieldsOf(line.entry, m_program, m_node));
}

} // namespace ringmaster::cli
