// SPDX-License-Identifier: GPL-3.0-or-later
// Commands that Redis does not have: versions, contexts and places on the ring.
#include "nodecore/engine/version/context_token.h"
#include "nodecore/engine/version/read_view.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/secret_refusal.h"
#include "nodecore/server/modify/shown_value.h"

namespace ringmaster {

namespace {

void writeVersions(RespWriter& to, const SiblingSet& set, const Key& key, const TokenIssuer& tokens)
{
    const ReadView view = readView(set);
    to.map(2);
    to.string("context");
    to.string(tokens.tokenOf(view.context, set, key));
    to.string("versions");
    to.array(static_cast<qsizetype>(view.siblings.size()));
    for (const Sibling& sibling : view.siblings) {
        to.map(2);
        to.string("value");
        sibling.tombstone ? to.null() : to.string(sibling.value);
        to.string("written_ms"); // since 1970, by the clock of the node that took the write
        to.number(sibling.written.msSinceEpoch);
    }
}

void ringGet(RespCall call)
{
    const Result<Key> key = Key::fromBytes(call.words[1]);
    if (!key)
        return call.done(errorReply(call, key.error().message));
    call.ports.keys.get({*key, {}},
                        [ports = call.ports, key = *key, reply = call.writer(),
                         done = std::move(call.done)](const RequestResult<GetResponse>& result) mutable {
                            const std::optional<Error> refused = refusedWithoutSecret(ports.keys.secrets());
                            if (!result || refused)
                                writeError(reply, respErrorOf(refused ? *refused : result.error().error));
                            else if (!showsAnyValue(result->siblings))
                                reply.null();
                            else
                                writeVersions(reply, result->siblings, key, ports.keys.tokens());
                            done(reply.take());
                        });
}

// RING.SET key value [CONTEXT context]
void ringSet(RespCall call)
{
    const bool hasContext = call.words.size() == 5 && call.words[3].toUpper() == "CONTEXT";
    if (call.words.size() != 3 && !hasContext)
        return call.done(
            errorReply(call, QStringLiteral("syntax error: RING.SET key value [CONTEXT context]")));
    const Result<Key> key = Key::fromBytes(call.words[1]);
    if (!key)
        return call.done(errorReply(call, key.error().message));
    const Result<VersionVector> context =
        decodeContextToken(hasContext ? call.words[4] : QByteArray(), *key, call.ports.keys.secrets());
    if (!context)
        return call.done(errorReply(call, context.error().message));
    call.ports.keys.put({*key, std::move(call.words[2]), *context, {}},
                        [ports = call.ports, key = *key, reply = call.writer(),
                         done = std::move(call.done)](const RequestResult<PutResponse>& result) mutable {
                            if (result)
                                writeVersions(reply, result->siblings, key, ports.keys.tokens());
                            else
                                writeError(reply, respErrorOf(result.error()));
                            done(reply.take());
                        });
}

void ringPlacement(RespCall call)
{
    const Result<Key> key = Key::fromBytes(call.words[1]);
    if (!key)
        return call.done(errorReply(call, key.error().message));
    call.ports.keys.placement(*key, [ports = call.ports, reply = call.writer(), done = std::move(call.done)](
                                        const Result<PlacementView>& found) mutable {
        if (!found) {
            writeError(reply, respErrorOf(found.error()));
            return done(reply.take());
        }
        const PlacementView& view = *found;
        reply.map(2);
        reply.string("slot");
        reply.number(view.slot.value);
        reply.string("replicas");
        reply.array(static_cast<qsizetype>(view.preferenceList.size()));
        for (const PlacementReplica& replica : view.preferenceList) {
            reply.map(3);
            reply.string("node");
            reply.text(ports.node.nameOf(replica.node));
            reply.string("reachable");
            reply.number(replica.reachable ? 1 : 0);
            reply.string("versions"); // null: the node did not answer
            replica.siblings ? reply.number(static_cast<qint64>(replica.siblings->size())) : reply.null();
        }
        done(reply.take());
    });
}

} // namespace

std::vector<RespCommandSpec> respRingCommands()
{
    return {
        {"ring.get", 2, false, 1, 1, 1, ringGet},
        {"ring.set", -3, true, 1, 1, 1, ringSet},
        {"ring.placement", 2, false, 1, 1, 1, ringPlacement},
    };
}

} // namespace ringmaster
