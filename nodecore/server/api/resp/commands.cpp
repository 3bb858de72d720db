// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/commands.h"

#include "nodecore/base/decimal.h"
#include "nodecore/server/api/resp/steps.h"

#include <algorithm>
#include <array>

namespace ringmaster {

RespCommandSpec RespCommandSpec::answeredBy(void (*handler)(RespCall)) const
{
    RespCommandSpec spec = *this;
    spec.handle = handler;
    return spec;
}

RespCommandSpec RespCommandSpec::withManyKeys(void (*handler)(RespCall), int step) const
{
    RespCommandSpec spec = *this;
    spec.handle = handler;
    spec.lastKey = -1;
    spec.keyStep = step;
    return spec;
}

RespCommandSpec RespCommandSpec::asCondition() const
{
    RespCommandSpec spec = *this;
    spec.isCondition = true;
    return spec;
}

RespCommandSpec RespCommandSpec::brief() const
{
    RespCommandSpec spec = *this;
    spec.isBrief = true;
    return spec;
}

RespCommandSpec RespCommandSpec::despiteSiblings() const
{
    RespCommandSpec spec = *this;
    spec.ignoresSiblings = true;
    return spec;
}

RespCommandSpec RespCommandSpec::onDatabase() const
{
    RespCommandSpec spec = alone();
    spec.coversDatabase = true;
    return spec;
}

RespCommandSpec RespCommandSpec::alone() const
{
    RespCommandSpec spec = *this;
    spec.runsAlone = true;
    return spec;
}

Permission RespCommandSpec::neededPermission(const RespWords& words) const
{
    if (firstKey != 0)
        return isWrite ? Permission::WriteKeys : Permission::ReadKeys;
    const bool isNodeWide = !nodeWideVerb.isEmpty() && words.size() > 1 && words[1].toLower() == nodeWideVerb;
    return isNodeWide ? Permission::Write : permission;
}

RespCommandSpec cellReader(QByteArrayView name, int arity, CellFunction apply)
{
    return {
        .name = name, .arity = arity, .firstKey = 1, .lastKey = 1, .handle = answerOnCell, .apply = apply};
}

RespCommandSpec cellWriter(QByteArrayView name, int arity, CellFunction apply)
{
    RespCommandSpec spec = cellReader(name, arity, apply);
    spec.isWrite = true;
    return spec;
}

RespCommandSpec keylessFunction(QByteArrayView name, int arity, CellFunction apply)
{
    RespCommandSpec spec = plainCommand(name, arity, answerOnCell).despiteSiblings();
    spec.apply = apply;
    return spec;
}

RespCommandSpec plainCommand(QByteArrayView name, int arity, void (*handle)(RespCall), Permission permission)
{
    return {.name = name, .arity = arity, .handle = handle, .permission = permission};
}

std::span<const RespCommandSpec> respCommands()
{
    static const std::vector<RespCommandSpec> all = [] {
        std::vector<RespCommandSpec> commands = respStringCommands();
        for (const std::vector<RespCommandSpec>& more :
             {respCounterCommands(), respExpiryCommands(), respItemCommands(), respRandomCommands(),
              respKeyspaceCommands(), respTransactionCommands(), respScriptCommands(), respRingCommands(),
              respServerCommands(), respInfoCommands(), respMemoryCommands(), respSentinelCommands(),
              respSubscribeCommands()})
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

namespace {

template <class Words, class Visit>
void forEachKeyWord(const RespCommandSpec& command, Words& words, Visit visit)
{
    if (const qint64 count = command.isScript ? exactDecimal(words[2]).value_or(0) : 0;
        count > 0 && count <= std::ssize(words) - 3)
        std::for_each_n(words.begin() + 3, count, visit);
    if (command.firstKey == 0)
        return;
    const int last = command.lastKey < 0 ? static_cast<int>(words.size()) + command.lastKey : command.lastKey;
    // MEMORY has a key only after some of its subcommands.
    for (int at = command.firstKey; at <= last && at < std::ssize(words); at += command.keyStep)
        visit(words.at(static_cast<size_t>(at)));
}

} // namespace

std::vector<QByteArray> keysOf(const RespCommandSpec& command, const std::vector<QByteArray>& words)
{
    std::vector<QByteArray> keys;
    forEachKeyWord(command, words, [&keys](const QByteArray& key) { keys.push_back(key); });
    return keys;
}

void prefixKeys(const RespCommandSpec& command, std::vector<QByteArray>& words, const QByteArray& prefix)
{
    forEachKeyWord(command, words, [&prefix](QByteArray& key) { key.prepend(prefix); });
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
    default:
        return {.message = error.message};
    }
}

RespError respErrorOf(const RequestFailure& failure)
{
    return failure.mayExist ? RespError{inDoubtWord.toByteArray(), failure.error.message}
                            : respErrorOf(failure.error);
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

QByteArray errorReply(const Error& error)
{
    return errorReply(RequestFailure{.error = error, .quorum = {}});
}

QByteArray errorReply(const RequestFailure& failure)
{
    RespWriter reply(RespVersion::Two);
    writeError(reply, respErrorOf(failure));
    return reply.take();
}

QByteArray okReply()
{
    return QByteArrayLiteral("+OK\r\n");
}

} // namespace ringmaster
