// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/scripts/script_commands.h"

#include "nodecore/server/api/resp/scripts/lua_script.h"
#include "nodecore/server/api/resp/shared.h"

#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace ringmaster {

namespace {

void cacheScript(const QByteArray& source, RespShared& shared)
{
    constexpr qsizetype entryBytes = 256;
    if (source.size() <= maxScriptBytes)
        shared.scripts.insert(sha1Hex(source), new QByteArray(source), source.size() + entryBytes);
}

std::optional<size_t> keyCountIn(const RespWords& words, RespWriter& to)
{
    const std::optional<qint64> count = integerIn(words[2], to);
    if (!count)
        return std::nullopt;
    if (*count >= 0 && *count <= std::ssize(words) - 3)
        return *count;
    to.error(*count < 0 ? "ERR Number of keys can't be negative"
                        : "ERR Number of keys can't be greater than number of args");
    return std::nullopt;
}

void applyEval(RespCell& cell, const RespWords& words, RespWriter& to)
{
    const std::optional<size_t> count = keyCountIn(words, to);
    if (!count)
        return;
    cell.needsMajority = true;
    const RespWords keys(*count, cell.key.mid(cell.terms.prefixBytes));
    runScript({.source = words[1], .keys = keys, .arguments = std::span(words).subspan(3 + *count)}, cell,
              to);
}

void applyUnknownSha(RespCell&, const RespWords& words, RespWriter& to)
{
    if (keyCountIn(words, to))
        to.error("NOSCRIPT No matching script. Please use EVAL.");
}

void loadScript(const RespCall& call)
{
    const auto problem = std::make_shared<QByteArray>();
    const QByteArray source = call.words[2];
    call.shared->updates.run({.keys = call.ports.keys,
                              .key = {},
                              .connection = call.session.id,
                              .isLong = true,
                              .function = [problem, source](Cell&) { *problem = compileError(source); },
                              .done =
                                  [problem, source, shared = call.shared, reply = call.writer(),
                                   done = call.done](const RequestResult<PutResponse>& result) mutable {
                                      if (!result)
                                          return done(errorReply(result.error().error));
                                      if (problem->isEmpty()) {
                                          cacheScript(source, *shared);
                                          reply.string(sha1Hex(source));
                                      } else {
                                          reply.error(*problem);
                                      }
                                      done(reply.take());
                                  }});
}

void answerScript(RespCall call)
{
    const QByteArray what = call.words[1].toUpper();
    RespWriter reply = call.writer();
    if (what == "LOAD" && call.words.size() == 3)
        return loadScript(call);
    if (what == "EXISTS" && call.words.size() > 2) {
        reply.array(std::ssize(call.words) - 2);
        for (const QByteArray& sha : std::span(call.words).subspan(2))
            reply.number(call.shared->scripts.contains(sha.toLower()) ? 1 : 0);
    } else if (what == "FLUSH" && call.words.size() <= 3) {
        call.shared->scripts.clear();
        reply.ok();
    } else {
        reply.error(
            "ERR SCRIPT knows LOAD script, EXISTS sha..., and FLUSH. A script ends by itself after a second");
    }
    call.done(reply.take());
}

RespCommandSpec scriptCommand(QByteArrayView name, CellFunction apply)
{
    RespCommandSpec spec = keylessFunction(name, -3, apply);
    spec.permission = Permission::WriteKeys;
    spec.isWrite = spec.isScript = true;
    return spec;
}

} // namespace

void resolveScript(RespStep& step, RespShared& shared)
{
    if (step.spec->apply == applyEval) {
        cacheScript(step.words[1], shared);
    } else if (const QByteArray* source = shared.scripts.object(step.words[1].toLower())) {
        step.spec = respCommand("eval");
        step.words[1] = *source;
    }
}

std::vector<RespCommandSpec> respScriptCommands()
{
    RespCommandSpec script = plainCommand("script", -2, answerScript, Permission::WriteKeys).alone();
    script.nodeWideVerb = "flush";
    return {scriptCommand("eval", applyEval), scriptCommand("evalsha", applyUnknownSha), script};
}

} // namespace ringmaster
