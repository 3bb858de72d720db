// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/telemetry/syslog_message.h"

#include <algorithm>

namespace ringmaster {

namespace {

int syslogPriorityOf(Severity severity)
{
    constexpr int daemonFacility = 3 * 8;
    switch (severity) {
    case Severity::Debug:
        return daemonFacility + 7;
    case Severity::Info:
        return daemonFacility + 6;
    case Severity::Warning:
        return daemonFacility + 4;
    case Severity::Error:
        break;
    }
    return daemonFacility + 3;
}

// A field of the header: printable ASCII without spaces, or "-" for nothing.
QByteArray syslogWord(const QByteArray& text, qsizetype maxBytes)
{
    QByteArray word = text.left(maxBytes);
    std::replace_if(
        word.begin(), word.end(), [](uchar c) { return c <= ' ' || c > '~'; }, '_');
    return word.isEmpty() ? QByteArray("-") : word;
}

// Never cuts within a character.
QByteArray utf8Prefix(const QByteArray& text, qsizetype maxBytes)
{
    qsizetype size = std::min(text.size(), maxBytes);
    while (size > 0 && size < text.size() && (text[size] & 0xC0) == 0x80)
        --size;
    return text.left(size);
}

QByteArray syslogParameter(const char* name, const QString& value)
{
    constexpr qsizetype maxNameBytes = 32;
    constexpr qsizetype maxValueBytes = 256;
    QByteArray parameter = ' ' + syslogWord(name, maxNameBytes) + "=\"";
    for (const char c : utf8Prefix(value.toUtf8(), maxValueBytes)) {
        if (c == '"' || c == '\\' || c == ']')
            parameter += '\\';
        parameter += static_cast<uchar>(c) < ' ' ? ' ' : c;
    }
    return parameter + '"';
}

// Leaves out the fields that would make the element longer than maxBytes. 32473 is the enterprise number for
// examples (RFC 5612); the project has none of its own.
QByteArray syslogFields(const SyslogOrigin& origin, const LogEntry& entry, qsizetype maxBytes)
{
    QByteArray element = "[ringmaster@32473" + syslogParameter("cluster", origin.cluster) +
                         syslogParameter("node", origin.node);
    for (const LogField& field : entry.fields) {
        const QByteArray parameter = syslogParameter(field.name, textOf(field));
        if (element.size() + parameter.size() < maxBytes && !element.contains(parameter))
            element += parameter;
    }
    return element + ']';
}

} // namespace

QByteArray SyslogFormat::messageOf(const LogEntry& entry, const QDateTime& at, quint64 earlierMessages) const
{
    constexpr quint64 maxSequenceId = 2'147'483'647; // then 1 again
    const bool isDatagram = m_protocol == Destination::Protocol::Udp;
    const qsizetype maxBytes = isDatagram ? maxDatagramBytes : maxStreamBytes;
    QByteArray message = QByteArrayList{'<' + QByteArray::number(syslogPriorityOf(entry.severity)) + ">1",
                                        at.toUTC().toString(Qt::ISODateWithMs).toLatin1(),
                                        syslogWord(m_origin.hostName.toUtf8(), 255),
                                        "ringnode",
                                        QByteArray::number(m_origin.processId),
                                        syslogWord(entry.event, 32),
                                        "[meta sequenceId=\"" +
                                            QByteArray::number(earlierMessages % maxSequenceId + 1) + "\"]"}
                             .join(' ');
    message += syslogFields(m_origin, entry, maxBytes / 2) + ' ';
    const QString line = lineOf(entry);
    const QByteArray text = line.toUtf8();
    // UTF-8 must start with a byte order mark. ASCII goes without, because rsyslog writes the mark to its
    // files.
    if (text.size() != line.size())
        message += "\xEF\xBB\xBF";
    message = utf8Prefix(message + text, maxBytes);
    return isDatagram ? message : QByteArray(QByteArray::number(message.size()) + ' ' + message);
}

} // namespace ringmaster
