// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/resp/steps.h"

#include "nodecore/io/os/processor_deadline.h"
#include "nodecore/server/api/resp/scripts/script_commands.h"
#include "nodecore/server/api/resp/shared.h"

#include <memory>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t mostStepsInline = 16;
constexpr size_t mostWordsOfBrief = 4;
constexpr std::chrono::seconds mostTransactionTime{1};

// Fails if a transaction exceeds a limit.
Result<StepReplies> applySteps(RespCell& cell, const std::vector<RespStep>& steps, RespVersion version)
{
    // Making one costs a system call.
    const auto deadline =
        steps.size() > 1 ? std::optional(ProcessorDeadline(mostTransactionTime)) : std::nullopt;
    QByteArrayList replies;
    qsizetype bytes = 0;
    for (const RespStep& step : steps) {
        if (bytes > maxReplyOfCommand || (bytes > 0 && deadline && deadline->hasExpired()))
            return failure(
                ErrorCode::TooLarge,
                u"the transaction needs more than a second, or 64 MiB for its replies. Nothing was written"_s);
        RespWriter reply(version);
        applyStep(cell, step, reply);
        bytes += replies.emplaceBack(reply.take()).size();
    }
    return replies;
}

RespCell::Terms cellTermsOf(const RespCall& call)
{
    return {.prefixBytes = prefixOfDatabase(call.session.database).size(),
            .maxBytes = call.shared->maxValueBytes,
            .takesNewest = call.session.siblings == RespSiblings::Newest};
}

} // namespace

void applyStep(RespCell& cell, const RespStep& step, RespWriter& to)
{
    if (step.spec->ignoresSiblings || !cell.refusesSiblings(to))
        step.spec->apply(cell, step.words, to);
}

QSet<QByteArray> keysOf(std::span<const RespStep> steps)
{
    QSet<QByteArray> keys;
    for (const RespStep& step : steps) {
        for (const QByteArray& key : keysOf(*step.spec, step.words))
            keys.insert(key);
    }
    return keys;
}

QByteArray crossSlotReply(const QByteArray& advice)
{
    return "-CROSSSLOT Keys in request don't hash to the same slot: Ringmaster is atomic on one key, "
           "whatever its {tag}. Nothing was done" +
           advice + "\r\n";
}

void runSteps(const RespCall& call, std::vector<RespStep> steps, std::optional<RespTransaction::Watch> watch,
              std::function<void(const RequestResult<StepReplies>&)> done)
{
    CellUpdate update{.keys = call.ports.keys,
                      .key = {},
                      .isInLine = call.isInLine,
                      .needsNoValue = true,
                      .isCondition = steps.size() == 1 && steps.front().spec->isCondition,
                      .connection = call.session.id,
                      .isLong = steps.size() > mostStepsInline,
                      .isBrief = steps.size() == 1 && steps.front().spec->isBrief &&
                                 steps.front().words.size() <= mostWordsOfBrief,
                      .function = {},
                      .done = {}};
    for (const QByteArray& name : watch ? QSet{watch->key} : keysOf(steps)) {
        const Result<Key> key = Key::fromBytes(name);
        if (!key)
            return done(std::unexpected(RequestFailure{.error = key.error(), .quorum = {}}));
        update.key = *key;
    }
    for (RespStep& step : steps) {
        update.isWrite |= step.spec->isWrite && !keysOf(*step.spec, step.words).empty();
        update.isLong |= step.spec->isScript;
        if (step.spec->isScript)
            resolveScript(step, *call.shared);
    }
    const auto outcome = std::make_shared<Result<StepReplies>>();
    const bool isLookup = !update.isWrite && !keysOf(steps).isEmpty();
    const auto hasValue = std::make_shared<bool>();
    update.function = [outcome, hasValue, steps = std::move(steps), watch = std::move(watch),
                       version = call.session.version, terms = cellTermsOf(call)](Cell& cell) {
        *hasValue = cell.exists();
        cell.needsMajority |= watch.has_value();
        if (watch &&
            (cell.isChanged || watch->dots != cell.dots || watch->renewal != cell.read.lastRenewal())) {
            *outcome = StepReplies();
            return;
        }
        RespCell changed{cell, terms}; // A copy, so that steps which fail have no effect.
        *outcome = applySteps(changed, steps, version);
        if (*outcome)
            cell = std::move(changed);
    };
    update.done = [outcome, hasValue, lookups = isLookup ? call.shared->lookups : nullptr,
                   isWrite = update.isWrite,
                   done = std::move(done)](const RequestResult<PutResponse>& result) {
        if (result && lookups)
            lookups->count(*hasValue);
        if (result && *outcome)
            return done(**outcome);
        RequestFailure why =
            result ? RequestFailure{.error = outcome->error(), .quorum = {}} : result.error();
        why.mayExist = why.mayExist && isWrite; // a read may have shared its round with a write
        done(std::unexpected(std::move(why)));
    };
    call.shared->updates.run(std::move(update));
}

void answerOnCell(RespCall call)
{
    std::vector<RespStep> steps{{respCommand(call.words.front()), std::move(call.words)}};
    if (keysOf(steps).size() > 1)
        return call.done(crossSlotReply());
    runSteps(call, std::move(steps), {}, [done = call.done](const RequestResult<StepReplies>& replies) {
        done(replies ? replies->value_or(QByteArrayList()).join() : errorReply(replies.error()));
    });
}

} // namespace ringmaster
