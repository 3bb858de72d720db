// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/native/key_calls.h"

#include "nodecore/engine/version/context_token.h"
#include "nodecore/protocol/words/field.h"
#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"
#include "nodecore/server/api/node_json.h"
#include "nodecore/server/modify/shown_value.h"

#include <algorithm>

namespace ringmaster {

const QuorumNames ofReads{parameter::r, parameter::pr};
const QuorumNames ofWrites{parameter::w, parameter::pw};

std::vector<ParameterRule> quorumParameters(const QuorumNames& names, const KeyService& keys)
{
    const auto most = [&keys] { return keys.mostReplicas(); };
    return {numberParameter(names.quorum, 1, most), numberParameter(names.primaryQuorum, 0, most)};
}

std::vector<ParameterRule> requestParameters(const QuorumNames& names, const KeyService& keys)
{
    std::vector<ParameterRule> rules = quorumParameters(names, keys);
    rules.push_back(flagParameter(parameter::sloppy));
    rules.push_back(deadlineParameter(parameter::timeoutMs, maxRequestTimeout));
    rules.push_back(flagParameter(parameter::trace));
    return rules;
}

bool wantsNewest(const ApiRequest& request)
{
    return request.parameters.flag(verb_word::newest).value_or(false);
}

RequestOptions optionsOf(const ApiRequest& request, const QuorumNames& names)
{
    const Parameters& given = request.parameters;
    return {.quorum = given.number(names.quorum),
            .primaryQuorum = given.number(names.primaryQuorum),
            .sloppy = given.flag(parameter::sloppy).value_or(true),
            .timeout = request.timeout,
            .wantsTrace = given.flag(parameter::trace).value_or(false),
            .correlation = request.correlation,
            .demandsSloppy = given.flag(parameter::sloppy).value_or(false),
            .allowsStale = given.flag(parameter::stale).value_or(false)};
}

namespace {

std::unexpected<Error> malformed(const char* why)
{
    return failure(ErrorCode::Malformed, QLatin1String(why) + QStringLiteral(" Nothing was written."));
}

// Accepts only visible ASCII.
bool isIdempotencyId(QByteArrayView id)
{
    const bool isVisible = std::all_of(id.begin(), id.end(), [](char c) { return c > ' ' && c < '\x7f'; });
    return !id.isEmpty() && id.size() <= maxIdempotencyIdBytes && isVisible;
}

} // namespace

Result<void> applyTerms(const WriteTerms& terms, const ClusterSecrets& secrets, PutRequest& to)
{
    if (terms.noneMatch) {
        if (*terms.noneMatch != "*" || terms.match)
            return malformed("If-None-Match has to be *, and without If-Match.");
        to.precondition = Precondition::Absent;
    }
    std::optional<QByteArrayView> seen = terms.context;
    if (terms.match && *terms.match == "*") {
        to.precondition = Precondition::Present;
    } else if (terms.match) {
        QByteArrayView tag = *terms.match;
        if (tag.size() >= 2 && tag.startsWith('"') && tag.endsWith('"'))
            tag = tag.sliced(1, tag.size() - 2);
        if (seen && *seen != tag)
            return malformed("If-Match and X-Ring-Context name different contexts.");
        seen = tag;
        to.precondition = Precondition::Unchanged;
    }
    if (seen) {
        Result<ClientContext> context = decodeClientContext(*seen, to.key, secrets);
        if (!context)
            return std::unexpected(context.error());
        to.context = std::move(context->seen);
        if (to.precondition == Precondition::Unchanged || terms.isContextCondition || to.endsAt)
            to.contextExpiry = context->expiry;
    }
    // A delete that names nothing means whatever the key holds.
    to.replacesAll = terms.overwrites || (terms.isDelete && !seen && to.precondition == Precondition::None);
    // A write with `If-Match: *` and a context keeps what it has not seen, so several such writes may
    // succeed.
    const bool keepsSiblings = to.precondition == Precondition::Present && !to.context.isEmpty();
    if (to.precondition != Precondition::None && !to.options.demandsSloppy) {
        to.needsMajority = !keepsSiblings;
        to.options.sloppy = to.options.sloppy && !keepsSiblings;
    }
    if (terms.overwrites &&
        (terms.noneMatch || to.precondition == Precondition::Unchanged || !to.context.isEmpty()))
        return malformed("An overwrite replaces whatever the key holds, so it takes no context, and no "
                         "condition but If-Match: *.");
    if (!terms.idempotencyId)
        return {};
    if (!isIdempotencyId(*terms.idempotencyId))
        return failure(
            ErrorCode::Malformed,
            QStringLiteral("Idempotency-Key has to be 1 to %1 visible ASCII characters. Nothing was "
                           "written.")
                .arg(maxIdempotencyIdBytes));
    to.idempotencyId = terms.idempotencyId->toByteArray();
    return {};
}

namespace {

void writeTraceIfWanted(JsonWriter& json, const QuorumReport& quorum, AnswerParts with, const KeyPorts& ports)
{
    if (!with.trace)
        return;
    if (const std::optional<RequestTrace> trace = ports.traces.trace(quorum.trace)) {
        json.name(field::trace);
        writeTrace(json, *trace, ports.names, true);
    }
}

// Earlier releases store content types without showing them. The flag tells a client that none is hidden.
void writeValues(JsonWriter& json, const ShownSet& shown)
{
    writeSiblings(json, shown);
    json.booleanField(field::showsContentTypes, true);
}

void writeSiblingsAndContext(JsonWriter& json, const SiblingSet& set, const Key& key, const KeyPorts& ports)
{
    const ShownSet shown{key, set, ports.keys.tokens(), readView(set)};
    writeValues(json, shown);
    writeContext(json, shown);
}

void writeVersionIfStrict(JsonWriter& json, const SiblingSet& found, const Key& key, const KeyPorts& ports)
{
    if (ports.keys.isStrict(key))
        json.countField(field::version, found.hasValue() ? found.counterOf(strictActor) : 0);
}

void writeQuorumParts(JsonWriter& json, const QuorumReport& quorum, AnswerParts with, const KeyPorts& ports)
{
    if (with.quorum)
        writeQuorum(json, quorum, ports.names);
    writeTraceIfWanted(json, quorum, with, ports);
}

} // namespace

ReadView viewOfRead(const SiblingSet& found, AnswerParts with)
{
    const std::optional<Sibling> newest = with.onlyNewest ? latestValue(found) : std::nullopt;
    return newest ? ReadView{.siblings = {*newest}, .context = contextOfAll(found)} : readView(found);
}

int beginRead(JsonWriter& json, const GetResponse& response, const Key& key, AnswerParts with,
              const KeyPorts& ports)
{
    const ShownSet shown{key, response.siblings, ports.keys.tokens(), viewOfRead(response.siblings, with)};
    const bool isAbsent =
        with.onlyNewest ? !latestValue(response.siblings) : !showsAnyValue(response.siblings);
    if (isAbsent) {
        beginError(json, ErrorWord::Absent, QStringLiteral("Nothing is stored under this key."));
        writeKey(json, key);
    } else {
        json.beginObject();
        writeKey(json, key);
        writeValues(json, shown);
        if (with.onlyNewest)
            json.countField(field::siblingCount, response.siblings.siblingCount());
    }
    writeVersionIfStrict(json, response.siblings, key, ports);
    writeContext(json, shown);
    writeQuorumParts(json, response.quorum, with, ports);
    return isAbsent ? httpStatusOf(ErrorWord::Absent) : 200;
}

int beginWritten(JsonWriter& json, const PutResponse& response, const Key& key, const VersionVector& sent,
                 AnswerParts with, const KeyPorts& ports)
{
    json.beginObject();
    writeKey(json, key);
    json.name(field::dot);
    json.hexAndCount(response.dot.actor.value, response.dot.counter);
    if (response.dot.actor == strictActor)
        json.countField(field::version, response.dot.counter);
    json.countField(field::siblingCount, response.siblings.siblingCount());
    if (with.siblings) {
        writeSiblingsAndContext(json, response.siblings, key, ports);
    } else {
        const VersionVector known = contextAfterWrite(response.siblings, response.dot, sent);
        json.textField(field::context, ports.keys.tokens().tokenOf(known, response.siblings, key));
    }
    writeQuorumParts(json, response.quorum, with, ports);
    return 200;
}

int beginFailure(JsonWriter& json, const RequestFailure& failure, const Key* written, AnswerParts with,
                 const KeyPorts& ports)
{
    const ErrorWord word = errorWordOf(failure.error.code);
    beginError(json, word, failure.error.message);
    const bool isAboutQuorum =
        failure.error.code == ErrorCode::QuorumNotMet || failure.error.code == ErrorCode::DeadlinePassed;
    if (isAboutQuorum)
        writeQuorum(json, failure.quorum, ports.names);
    if (written && (isAboutQuorum || failure.mayExist))
        json.booleanField(field::mayExist, failure.mayExist);
    if (written && failure.present && with.present)
        writeSiblingsAndContext(json, *failure.present, *written, ports);
    if (written && failure.present)
        writeVersionIfStrict(json, *failure.present, *written, ports);
    writeTraceIfWanted(json, failure.quorum, with, ports);
    return httpStatusOf(word);
}

} // namespace ringmaster
