// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/repair_answers.h"

#include "nodecore/engine/wire/message.h"

#include <numeric>

namespace ringmaster::sim {

namespace {

struct BytesBeforeLast {
    template <class Item>
    qsizetype sum(const std::vector<Item>& items) const
    {
        if (items.empty())
            return 0;
        return std::accumulate(items.begin(), items.end() - 1, qsizetype{0},
                               [](qsizetype bytes, const Item& item) {
                                   return bytes + item.key.bytes().size() + item.set.size();
                               });
    }
    qsizetype operator()(const wire::SlotsReply& reply) const { return sum(reply.items); }
    qsizetype operator()(const wire::SyncReply& reply) const { return sum(reply.items); }
    template <class Other>
    qsizetype operator()(const Other&) const
    {
        return 0;
    }
};

bool isAnswerOfRepair(const QByteArray& message)
{
    static const char slots = wire::encode(wire::SlotsReply{}).at(0); // the type byte
    static const char sync = wire::encode(wire::SyncReply{}).at(0);
    return message.at(0) == slots || message.at(0) == sync;
}

} // namespace

std::optional<QString> checkTransferLimit(const QByteArray& message, qint64 bytesPerSecond)
{
    if (bytesPerSecond == 0 || !isAnswerOfRepair(message))
        return std::nullopt;
    const std::optional<wire::Message> answer = wire::decode(message);
    const qsizetype bytes = answer ? std::visit(BytesBeforeLast(), *answer) : 0;
    if (bytes <= bytesPerSecond)
        return std::nullopt;
    return QStringLiteral("an answer of repair has %1 bytes, and the limit is %2 per second")
        .arg(bytes)
        .arg(bytesPerSecond);
}

} // namespace ringmaster::sim
