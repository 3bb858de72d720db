// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/commands.h"

#include <algorithm>
#include <array>

namespace ringmaster {

std::span<const RespCommandSpec> respCommands()
{
    static const std::vector<RespCommandSpec> all = [] {
        std::vector<RespCommandSpec> commands = respKeyCommands();
        for (const std::vector<RespCommandSpec>& more : {respRingCommands(), respServerCommands()})
            commands.insert(commands.end(), more.begin(), more.end());
        std::sort(commands.begin(), commands.end(),
                  [](const RespCommandSpec& a, const RespCommandSpec& b) { return a.name < b.name; });
        return commands;
    }();
    return all;
}

const RespCommandSpec* respCommand(QByteArrayView name)
{
    std::array<char, 32> lower{};
    if (name.size() > std::ssize(lower))
        return nullptr;
    std::ranges::transform(name, lower.begin(), [](char c) {
        return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    });
    const QByteArrayView wanted(lower.data(), name.size());
    const std::span<const RespCommandSpec> all = respCommands();
    const auto found =
        std::lower_bound(all.begin(), all.end(), wanted,
                         [](const RespCommandSpec& spec, QByteArrayView each) { return spec.name < each; });
    return found != all.end() && found->name == wanted ? &*found : nullptr;
}

std::vector<QByteArray> keysOf(const RespCommandSpec& command, const std::vector<QByteArray>& words)
{
    std::vector<QByteArray> keys;
    if (command.firstKey == 0)
        return keys;
    const int last = command.lastKey < 0 ? static_cast<int>(words.size()) + command.lastKey : command.lastKey;
    for (int at = command.firstKey; at <= last; at += command.keyStep)
        keys.push_back(words.at(static_cast<size_t>(at)));
    return keys;
}

RespError respErrorOf(const Error& error)
{
    switch (error.code) {
    case ErrorCode::QuorumNotMet:
        return {QByteArrayLiteral("NOREPLICAS"), error.message};
    case ErrorCode::Foreign:
        return {QByteArrayLiteral("NOPERM"), error.message};
    case ErrorCode::ReadOnly:
        return {QByteArrayLiteral("READONLY"), error.message};
    case ErrorCode::Unavailable:
    case ErrorCode::DeadlinePassed:
        return {QByteArrayLiteral("TRYAGAIN"), error.message};
    case ErrorCode::PreconditionFailed:
        return {QByteArrayLiteral("TRYAGAIN"),
                QStringLiteral("Other clients keep changing the key. Nothing was written.")};
    default:
        return {.message = error.message};
    }
}

void writeError(RespWriter& to, const RespError& error)
{
    to.error(error.word, error.message);
}

QByteArray errorReply(const RespCall& call, const QString& message)
{
    RespWriter reply = call.writer();
    writeError(reply, {.message = message});
    return reply.take();
}

} // namespace ringmaster
