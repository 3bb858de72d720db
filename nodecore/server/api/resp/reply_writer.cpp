// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/reply_writer.h"

#include <charconv>

namespace ringmaster {

void RespWriter::status(QByteArrayView word)
{
    m_out += '+';
    m_out += word;
    m_out += "\r\n";
}

void RespWriter::error(QByteArrayView word, const QString& message)
{
    m_out += '-';
    m_out += word;
    m_out += ' ';
    m_out += message.toUtf8().replace('\r', ' ').replace('\n', ' ');
    m_out += "\r\n";
}

void RespWriter::number(qint64 number)
{
    counted(':', number);
}

void RespWriter::string(QByteArrayView bytes)
{
    if (m_out.isEmpty())
        m_out.reserve(bytes.size() + 16);
    counted('$', bytes.size());
    m_out += bytes;
    m_out += "\r\n";
}

void RespWriter::null()
{
    m_out += m_version == RespVersion::Three ? "_\r\n" : "$-1\r\n";
}

void RespWriter::array(qsizetype elements)
{
    counted('*', elements);
}

void RespWriter::map(qsizetype pairs)
{
    if (m_version == RespVersion::Three)
        counted('%', pairs);
    else
        counted('*', 2 * pairs);
}

void RespWriter::counted(char sign, qint64 number)
{
    char line[24] = {sign};
    char* end = std::to_chars(line + 1, std::end(line) - 2, number).ptr;
    *end++ = '\r';
    *end++ = '\n';
    m_out.append(line, end - line);
}

} // namespace ringmaster
