// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/write_load.h"

#include <algorithm>

namespace ringmaster::scenario {

WriteLoad::WriteLoad(QByteArray prefix, std::function<NodeClient*()> nextNode)
    : m_prefix(std::move(prefix))
    , m_nextNode(std::move(nextNode))
{
    m_beat.setInterval(std::chrono::milliseconds(10));
    connect(&m_beat, &QTimer::timeout, this, &WriteLoad::writeNext);
}

void WriteLoad::writeNext()
{
    NodeClient* node = m_inFlight < mostInFlight ? m_nextNode() : nullptr;
    if (node == nullptr)
        return;
    const qint64 number = ++m_turns;
    const qsizetype index = (number - 1) % keyCount;
    if (index == m_written.size())
        m_written.append({*Key::fromBytes(m_prefix + QByteArray::number(index))});
    if (std::exchange(m_written[index].isInFlight, true))
        return;
    const auto done = [this, index, number](const ClientResult<ClientValue>& answer) {
        --m_inFlight;
        m_written[index].isInFlight = false;
        if (!answer) {
            ++m_failed;
            m_lastError = answer.error().message;
            return;
        }
        ++m_acknowledged;
        m_written[index].context = answer->context;
        m_written[index].number = number;
    };
    ++m_inFlight;
    const Written& target = m_written.at(index);
    node->put(target.key, {.bytes = QByteArray::number(number)}, target.context, {}, this, done);
}

bool WriteLoad::isKept(const Written& written, const ClientValue& read)
{
    return written.number == 0 ||
           std::any_of(read.siblings.begin(), read.siblings.end(), [&](const ClientSibling& sibling) {
               return sibling.value.toLongLong() >= written.number;
           });
}

} // namespace ringmaster::scenario
