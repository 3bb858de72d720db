// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/strict_commands.h"

#include "app/ringctl/lock/lock_command.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/base/decimal.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/member_calls.h"
#include "nodecore/protocol/words/strict_words.h"

#include <QDeadlineTimer>

#include <algorithm>
#include <chrono>
#include <optional>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

ExitCode listStrict(const Invocation& in)
{
    NodeClient client(in.nodes);
    const auto cluster =
        await<ClusterSnapshot>([&](QObject* context, auto done) { askForMembers(client, context, done); });
    if (!cluster)
        return fail(cluster.error(), in.json);
    if (in.json) {
        printJson({{strict_word::prefixes, strictPrefixesJson(cluster->strict)}});
        return ExitCode::Ok;
    }
    for (const QByteArray& prefix : cluster->strict.all())
        print(prefix.isEmpty() ? u"'' (all keys)"_s : shown(prefix));
    if (cluster->strict.isEmpty())
        note(u"No key is strict. Declare a prefix with \"ringctl strict add PREFIX\"."_s);
    return ExitCode::Ok;
}

ExitCode setStrict(const Invocation& in, bool isStrict)
{
    const QByteArray prefix = in.arguments.first().toUtf8();
    NodeClient client(in.nodes);
    const auto changed = await<QJsonObject>(
        [&](QObject* context, auto done) { client.setStrict(prefix, isStrict, context, done); });
    if (!changed)
        return fail(changed.error(), in.json);
    const auto covers = [&in](const QJsonValue& entry) {
        return entry[strict_word::prefix].isString() &&
               in.arguments.first().startsWith(entry[strict_word::prefix].toString());
    };
    const QJsonArray left = changed->value(strict_word::prefixes).toArray();
    if (in.json)
        printJson(*changed);
    else if (!isStrict && std::any_of(left.begin(), left.end(), covers))
        print(u"\"%1\" is removed, but its keys stay strict: a shorter prefix covers them."_s.arg(
            shown(prefix)));
    else if (!isStrict)
        print(u"\"%1\" is no strict prefix any more. Its keys have kept their values."_s.arg(shown(prefix)));
    else
        print(prefix.isEmpty() ? u"All keys are strict."_s
                               : u"The keys that begin with \"%1\" are strict."_s.arg(shown(prefix)));
    return ExitCode::Ok;
}

// While the outcome is unknown, repeats the request under its id, through each node in turn.
ClientResult<ClientValue> incrementOnce(QList<QUrl> nodes, KeyCall call, qint64 by, std::chrono::seconds ttl)
{
    constexpr int defaultTimeoutMs = 5000;
    const QDeadlineTimer deadline(call.options.timeoutMs.value_or(defaultTimeoutMs));
    for (std::optional<ClientError> doubt;; nodes.append(nodes.takeFirst())) {
        NodeClient client(nodes);
        auto sum = await<ClientValue>([&](QObject* context, auto done) {
            client.increment(call.key, by, ttl, call.options, context, done);
        });
        if (!sum && sum.error().mayExist)
            doubt = sum.error();
        if (sum || !doubt)
            return sum;
        pauseFor(std::chrono::milliseconds(50));
        call.options.timeoutMs = static_cast<int>(deadline.remainingTime());
        if (call.options.timeoutMs == 0) {
            doubt->message += u" Repeat the command with --id %1 to count it only once."_s.arg(
                QString::fromUtf8(call.options.idempotencyId));
            return std::unexpected(*doubt);
        }
    }
}

ExitCode increment(const Invocation& in)
{
    auto call = keyCallFrom(in);
    if (!call)
        return fail(call.error(), in.json);
    const std::optional<qint64> by = exactDecimal(in.value(u"by"_s).toUtf8());
    if (!by)
        return fail(ExitCode::Usage, u"usage"_s, u"--by needs a whole number of 64 bits, such as 5 or -1."_s,
                    in.json);
    const auto ttl = ttlGiven(in);
    const auto id = givenOrNewId(in);
    if (!ttl || !id)
        return fail(ExitCode::Usage, u"usage"_s, (ttl ? id.error() : ttl.error()).message, in.json);
    call->options.idempotencyId = *id;
    const ClientResult<ClientValue> sum = incrementOnce(in.nodes, *call, *by, *ttl);
    if (!sum)
        return fail(sum.error(), in.json);
    const QByteArray value = sum->siblings.value(0).value;
    QJsonObject answer{{u"value"_s, value.toLongLong()},
                       {u"version"_s, static_cast<qint64>(sum->version.value_or(0))}};
    setBytesField(answer, u"key"_s, call->key.bytes());
    if (in.json)
        printJson(answer);
    else
        print(shown(value));
    return ExitCode::Ok;
}

} // namespace

QString strictPrefixesLine(const StrictPrefixes& prefixes)
{
    return prefixes.covers({}) ? u"all keys are strict"_s
                               : u"strict prefixes: "_s + shown(prefixes.describe().toUtf8());
}

QList<Command> strictCommands()
{
    return {
        {.name = u"strict add"_s,
         .arguments = u"PREFIX"_s,
         .argumentCount = 1,
         .summary = u"Make the keys with a prefix strict; '' means all keys."_s,
         .help =
             u"A strict key is linearizable: it has no siblings, its versions have fencing numbers, and it fails without a majority of its primaries. Needs every member. Exit code 6 if keys exist under the prefix."_s,
         .options = {},
         .run = [](const Invocation& in) { return setStrict(in, true); }},
        {.name = u"strict list"_s,
         .arguments = {},
         .summary = u"List the strict prefixes."_s,
         .help = {},
         .options = {},
         .run = listStrict},
        {.name = u"strict remove"_s,
         .arguments = u"PREFIX"_s,
         .argumentCount = 1,
         .summary = u"Make the keys with a strict prefix ordinary again."_s,
         .help = u"The keys keep their values. Needs every member."_s,
         .options = {},
         .run = [](const Invocation& in) { return setStrict(in, false); }},
        {.name = u"incr"_s,
         .arguments = u"KEY"_s,
         .argumentCount = 1,
         .summary = u"Add to a strict key exactly once, and print the sum."_s,
         .help =
             u"An absent key counts as 0. Exit code 6 if the key is not strict, or its value is no whole number. \"ringctl counter add\" counts on any key, also in a split."_s,
         .options =
             {{u"by"_s, u"The number to add (default 1); may be negative."_s, u"N"_s, u"1"_s},
              {u"id"_s,
               u"The idempotency id: a command that repeats it adds nothing, and prints the first sum."_s,
               u"ID"_s},
              {u"ttl"_s, u"If this creates the key, let it expire after this time, such as 90s."_s,
               u"TIME"_s},
              timeoutOption(),
              keyBase64Option()},
         .run = increment},
        lockCommand()};
}

} // namespace ringmaster::ctl
