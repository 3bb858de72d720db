// SPDX-License-Identifier: GPL-3.0-or-later
// get, put, delete, placement: commands on one key.
#include "app/ringctl/inspect/trace_lookup.h"
#include "app/ringctl/keys/delete_prefix.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/version_text.h"
#include "nodecore/client/call_options.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/merging_value.h"
#include "nodecore/client/old_cluster.h"
#include "nodecore/protocol/route.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QCommandLineOption contextOption()
{
    return {u"context"_s,
            u"The context of an earlier read: the write replaces exactly the siblings of that read."_s,
            u"CONTEXT"_s};
}

QJsonObject valueJson(const Key& key, const ClientValue& value, const std::optional<Timeline>& timeline)
{
    QJsonObject object = keyJson(key, value);
    object.insert(u"quorum"_s, quorumJson(value.quorum));
    object.insert(u"took_ms"_s, value.tookMs);
    if (timeline)
        object.insert(u"trace"_s, timelineJson(*timeline));
    return object;
}

constexpr qsizetype maxOnTerminal = 4096;

bool printsBytes(const Invocation& in)
{
    return in.isSet(u"raw"_s) || !in.isOnTerminal;
}

void noteTypeAndExpiry(const ClientSibling& value)
{
    if (const auto type = value.crdtType())
        note(u"(a %1)"_s.arg(crdt::nameOf(*type)));
    else if (!value.contentType.isEmpty() && !isDefaultOfCurl(value.contentType))
        note(u"(content type %1)"_s.arg(QString::fromLatin1(value.contentType)));
    if (value.ttl.count() > 0)
        note(u"(expires in %1)"_s.arg(ttlText(value.ttl)));
}

// A pipe must not take the list for the value.
ExitCode printSiblings(const Invocation& in, const Key& key, const ClientValue& value)
{
    QStringList lines{siblingsTitle(key, value), siblingsText(in, value.siblings)};
    if (value.siblingsLeft > 0)
        lines << siblingsLeftText(value.siblingsLeft);
    lines << (in.isBrief() ? u"To choose one or to merge them: %1\nTo overwrite them: %2"_s.arg(
                                 nextCommandOnKey(in, u"resolve"_s),
                                 nextCommandOnKey(in, u"put"_s, u"VALUE --replace"_s))
                           : u"Merge them with \"%1\", or with: %2 --context %3"_s.arg(
                                 in.nextCommand(u"resolve KEY"_s), in.nextCommand(u"put KEY VALUE"_s),
                                 QString::fromLatin1(value.context)));
    if (printsBytes(in))
        return fail(ExitCode::Conflict, u"conflict"_s, lines.join(u'\n'), in.json);
    print(lines.join(u'\n'));
    return ExitCode::Ok;
}

ExitCode printValue(const Invocation& in, const Key& key, const ClientValue& value)
{
    if (value.siblings.size() + value.siblingsLeft > 1)
        return printSiblings(in, key, value);
    const QByteArray& bytes = value.siblings.first().value;
    if (printsBytes(in))
        printRaw(bytes);
    else if (bytes.size() > maxOnTerminal)
        print(u"%1\n(%2 bytes; --raw prints all of them)"_s.arg(preview(bytes, maxOnTerminal))
                  .arg(bytes.size()));
    else
        print(shown(bytes));
    if (!in.isSet(u"raw"_s))
        noteTypeAndExpiry(value.siblings.first());
    return ExitCode::Ok;
}

ExitCode printRead(const Invocation& in, const Key& key, const ClientValue& value)
{
    const bool absent = value.siblings.isEmpty();
    if (in.isSet(u"context-only"_s)) {
        print(QString::fromLatin1(value.context));
        return absent ? ExitCode::Absent : ExitCode::Ok;
    }
    if (absent)
        return fail(ExitCode::Absent, u"absent"_s, u"There is no key %1."_s.arg(shown(key.bytes())), in.json);
    return printValue(in, key, value);
}

// The trace of the request if --trace is set.
std::optional<Timeline> timelineFor(const Invocation& in, const ClientQuorum& quorum,
                                    const std::optional<ClientTrace>& fromAnswer)
{
    return in.isSet(u"trace"_s) ? traceOfRequestNow(in, quorum.trace, fromAnswer) : std::nullopt;
}

// Prints the trace after the answer; to stderr if the answer may go to a pipe.
void printTimeline(const Invocation& in, const std::optional<Timeline>& timeline, bool isAnswerBare = false)
{
    if (!timeline)
        return;
    const QString text = u'\n' + withNamedDots(in, timelineText(*timeline));
    if (isAnswerBare)
        note(text);
    else
        print(text);
}

// Reports a failed request, with its trace if --trace is set.
ExitCode failWithTrace(const Invocation& in, const ClientError& error)
{
    ClientError shown = error;
    const auto timeline = error.quorum ? timelineFor(in, *error.quorum, std::nullopt) : std::nullopt;
    if (timeline && in.json)
        shown.body.insert(u"trace"_s, timelineJson(*timeline));
    const ExitCode code = fail(shown, in.json);
    if (timeline && !in.json)
        note(u'\n' + withNamedDots(in, timelineText(*timeline)));
    return code;
}

// Of siblings the node chooses, because the first answer may lack some of them.
ClientResult<ClientValue> readNewest(NodeClient& client, const KeyCall& call)
{
    ClientResult<ClientValue> all = read(client, call);
    if (!all || all->siblings.size() + all->siblingsLeft <= 1)
        return all;
    const QByteArray target = route::filled(route::value, pathSegment(call.key.bytes())) + "?newest=true" +
                              queryOf(call.options, false).replace('?', '&');
    const auto newest = await<QJsonObject>(
        [&](QObject* context, auto done) { client.json(QString::fromLatin1(target), context, done); });
    return parsedAnswer(newest, readFrom).transform([&all](ClientValue value) {
        value.tookMs = all->tookMs;
        return value;
    });
}

ExitCode get(const Invocation& in)
{
    const auto call = keyCallFrom(in);
    if (!call)
        return fail(call.error(), in.json);
    NodeClient client(in.nodes);
    const auto value = in.isSet(u"newest"_s) ? readNewest(client, *call) : read(client, *call);
    if (!value)
        return failWithTrace(in, value.error());
    const auto timeline = timelineFor(in, value->quorum, value->trace);
    if (in.json) {
        printJson(valueJson(call->key, *value, timeline));
        return value->siblings.isEmpty() ? ExitCode::Absent : ExitCode::Ok;
    }
    const ExitCode code = printRead(in, call->key, *value);
    printTimeline(in, timeline, printsBytes(in) || in.isSet(u"context-only"_s));
    return code;
}

// What a write takes the place of.
struct Replaced {
    QByteArray context = {};
    bool isEverything = false;
    std::optional<crdt::Type> type = {}; // if a read has found a counter, a set or a map
    bool hadNoValue = false;             // as a read has found
};

// From --context, from a new read if readFirst is true, or nothing. A write after that read must not fail
// because the key is busy: a strict key would take the context as a condition, and an increment outdates it.
ClientResult<Replaced> replacedBy(const Invocation& in, NodeClient& client, const KeyCall& call,
                                  bool readFirst)
{
    if (in.isSet(u"context"_s))
        return Replaced{in.value(u"context"_s).toLatin1()};
    if (!readFirst)
        return Replaced();
    return readBeforeWrite(client, call).transform([](const ClientValue& present) {
        const bool isCondition = traitsOfKey(present.isStrict()).contextIsCondition;
        const bool isEverything = !isCondition && mayCount(present.siblings);
        return Replaced{.context = isCondition || isEverything ? QByteArray() : present.context,
                        .isEverything = isEverything,
                        .type = commonCrdtType(present.siblings),
                        .hadNoValue = present.siblingsLeft == 0 &&
                                      std::ranges::all_of(present.siblings, &ClientSibling::deleted)};
    });
}

// An empty context is no condition, so a script that has failed to take a lock would release it.
std::optional<ExitCode> refuseEmptyCondition(const Invocation& in, NodeClient& client, const KeyCall& call)
{
    if (!in.isSet(u"context"_s) || !in.value(u"context"_s).isEmpty())
        return std::nullopt;
    const auto present = read(client, KeyCall{call.key, {}});
    if (!present || !present->version)
        return std::nullopt;
    return fail(ExitCode::Usage, u"usage"_s,
                u"--context is empty, but for a strict key it must name a version. Nothing was written."_s,
                in.json);
}

// Tells a person why the key has siblings after their write, and what to do.
QString siblingsAdvice(const Invocation& in, const Key& key, const ClientValue& written)
{
    const QString name = shown(key.bytes());
    const QString count = QString::number(written.siblingCount);
    const QString resolve = u"To choose one or to merge them: "_s + nextCommandOnKey(in, u"resolve"_s);
    const bool isPut = in.arguments.size() > 1;
    if (!isPut || in.isSet(u"context"_s) || in.isSet(u"replace"_s))
        return u"%1 now has %2 siblings, because this command replaced only the versions that had been read.\n%3"_s
            .arg(name, count, resolve);
    const auto deletes = std::ranges::count_if(written.siblings, &ClientSibling::deleted);
    if (in.isSet(u"if-absent"_s) || deletes == written.siblingCount - 1)
        return u"%1 now has %2 siblings, because this write had not seen the others.\n%3"_s.arg(name, count,
                                                                                                resolve);
    const QString repeat = u"To keep only your value, repeat the command with --replace."_s;
    return u"%1 already had a value. A put without --replace keeps it, so the key now has %2 siblings.\n%3\n%4"_s
        .arg(name, count, repeat, resolve);
}

// what: "wrote %1", where %1 is the key.
ExitCode reportWrite(const Invocation& in, const Key& key, const ClientValue& value, const QString& what)
{
    const auto timeline = timelineFor(in, value.quorum, value.trace);
    if (in.json) {
        printJson(valueJson(key, value, timeline));
        return ExitCode::Ok;
    }
    const QString version = value.version ? u"version %1; "_s.arg(*value.version) : QString();
    print(u"%1 (%2%3)"_s.arg(what.arg(shown(key.bytes())), version, confirmationText(in, value.quorum)));
    if (value.siblingCount > 1 && in.isOnTerminal)
        print(siblingsAdvice(in, key, value));
    else if (value.siblingCount > 1)
        print(u"The key now has %1 siblings, because this write did not cover the others. Merge them with "
              "\"%2\"."_s.arg(QString::number(value.siblingCount), in.nextCommand(u"resolve"_s)));
    printTimeline(in, timeline);
    return ExitCode::Ok;
}

// Returns the value that --content-type and --ttl describe, without its bytes.
Result<WholeValue> valueOfOptions(const Invocation& in)
{
    const auto type = contentTypeGiven(in);
    if (!type)
        return std::unexpected(type.error());
    const auto ttl = ttlGiven(in);
    if (!ttl)
        return std::unexpected(ttl.error());
    return WholeValue{.contentType = type->value_or(QByteArray()), .ttl = *ttl};
}

ExitCode put(const Invocation& in)
{
    const auto call = keyCallFrom(in);
    if (!call)
        return fail(call.error(), in.json);
    auto value = valueOfOptions(in);
    if (!value)
        return fail(ExitCode::Usage, u"usage"_s, value.error().message, in.json);
    const auto bytes = valueFrom(in.arguments.at(1));
    if (!bytes)
        return fail(bytes.error(), in.json);
    value->bytes = *bytes;
    if (in.isSet(u"if-absent"_s) && (in.isSet(u"replace"_s) || in.isSet(u"context"_s)))
        return fail(ExitCode::Usage, u"usage"_s,
                    u"--if-absent replaces nothing, so it cannot be combined with --replace or --context."_s,
                    in.json);
    ClientOptions options = call->options;
    options.ifAbsent = in.isSet(u"if-absent"_s);
    options.isNewValue = true;
    NodeClient client(in.nodes);
    if (const auto refused = refuseEmptyCondition(in, client, *call))
        return *refused;
    if (!value->contentType.isEmpty()) {
        const auto versions = await<QJsonObject>(
            [&](QObject* context, auto done) { client.json(route::versions, context, done); });
        if (const Result<void> keepsTypes = checkProtocolInUse(versions.value_or(QJsonObject())); !keepsTypes)
            return fail(keepsTypes.error(), in.json);
    }
    const auto replaced = replacedBy(in, client, *call, in.isSet(u"replace"_s));
    if (!replaced)
        return fail(replaced.error(), in.json);
    options.overwrites = replaced->isEverything;
    const auto written = await<ClientValue>([&](QObject* context, auto done) {
        client.put(call->key, *value, replaced->context, options, context, done);
    });
    if (!written)
        return failWithTrace(in, written.error());
    if (replaced->type && !crdt::typeOfContent(value->contentType))
        note(u"The key was a %1, and now holds a plain value. To write a %1 as JSON, add --content-type %2."_s
                 .arg(crdt::nameOf(*replaced->type),
                      QString::fromLatin1(crdt::contentTypeOf(*replaced->type))));
    const QString what =
        value->ttl.count() > 0 ? u"wrote %1, which expires in "_s + ttlText(value->ttl) : u"wrote %1"_s;
    return reportWrite(in, call->key, *written, what);
}

ExitCode remove(const Invocation& in)
{
    if (in.isSet(u"prefix"_s) == !in.arguments.isEmpty())
        return fail(ExitCode::Usage, u"usage"_s,
                    u"\"ringctl delete\" takes either a KEY or --prefix P. See \"ringctl delete --help\"."_s,
                    in.json);
    if (in.isSet(u"prefix"_s))
        return deletePrefix(in);
    for (const QString& option : {u"receipt"_s, u"dry-run"_s, u"retry-seconds"_s}) {
        if (in.isSet(option))
            return fail(ExitCode::Usage, u"usage"_s,
                        u"--%1 needs --prefix. Nothing was deleted."_s.arg(option), in.json);
    }
    const auto call = keyCallFrom(in);
    if (!call)
        return fail(call.error(), in.json);
    NodeClient client(in.nodes);
    if (const auto refused = refuseEmptyCondition(in, client, *call))
        return *refused;
    const auto replaced = replacedBy(in, client, *call, true);
    if (!replaced)
        return fail(replaced.error(), in.json);
    ClientOptions options = call->options;
    options.overwrites = replaced->isEverything;
    const auto removed = await<ClientValue>([&](QObject* context, auto done) {
        client.remove(call->key, replaced->context, options, context, done);
    });
    if (!removed)
        return failWithTrace(in, removed.error());
    if (replaced->hadNoValue && !in.json)
        note(u"No value was found under this key. To delete the keys that begin with it, use --prefix."_s);
    const QString what = in.isSet(u"context"_s) && !removed->version
                             ? u"deleted the siblings of %1 that the context covers"_s
                         : replaced->hadNoValue && in.isOnTerminal ? u"marked %1 as deleted"_s
                                                                   : u"deleted %1"_s;
    return reportWrite(in, call->key, *removed, what);
}

QString heldText(const ClientPlacement::Replica& replica, const ClockNames& names)
{
    if (!replica.siblings)
        return replica.error.isEmpty() ? u"unknown"_s : u"unknown: "_s + replica.error;
    if (replica.siblings->isEmpty())
        return u"nothing"_s;
    QStringList dots;
    for (const ClientSibling& sibling : *replica.siblings)
        dots.append(names.dotText(sibling.dot) + (sibling.deleted ? u" (deleted)"_s : QString()));
    return dots.join(u", "_s);
}

ExitCode placement(const Invocation& in)
{
    const auto key = keyFrom(in);
    if (!key)
        return fail(key.error(), in.json);
    NodeClient client(in.nodes);
    if (in.json) {
        const QString path = route::filled(route::placement, QString::fromLatin1(pathSegment(key->bytes())));
        const auto answer =
            await<QJsonObject>([&](QObject* context, auto done) { client.json(path, context, done); });
        if (!answer)
            return fail(answer.error(), true);
        printJson(*answer);
        return ExitCode::Ok;
    }
    const auto placed =
        await<ClientPlacement>([&](QObject* context, auto done) { client.placement(*key, context, done); });
    if (!placed)
        return fail(placed.error(), false);
    const QString position = in.isBrief() ? QString() : u"position 0x%1, "_s.arg(placed->position.toString());
    print(u"%1: %2slot %3 of %4"_s.arg(shown(key->bytes()), position, QString::number(placed->slot.value),
                                       QString::number(slotCount)));
    QStringList dots;
    for (const ClientPlacement::Replica& replica : placed->replicas) {
        for (const ClientSibling& sibling : replica.siblings.value_or(QList<ClientSibling>()))
            dots.append(sibling.dot);
    }
    const ClockNames names(in, dots);
    QList<QStringList> rows;
    for (const ClientPlacement::Replica& replica : placed->replicas)
        rows.append({replica.node, replica.role.text(), replica.reachable ? u"up"_s : u"unreachable"_s,
                     heldText(replica, names)});
    print(table({u"NODE"_s, u"ROLE"_s, u"STATE"_s, u"HOLDS"_s}, rows));
    return ExitCode::Ok;
}

} // namespace

QList<Command> keyCommands()
{
    const QCommandLineOption replace(u"replace"_s, u"Read the key first and replace its current value."_s);
    return {
        {u"get"_s,
         u"KEY"_s,
         1,
         u"Read a key."_s,
         u"A pipe or a file gets the exact bytes, or exit code 6 if the key has siblings. On a terminal, "
         u"control characters are escaped, "
         "a value that is not UTF-8 is shown in base64, and one over 4 KiB is shortened. A content type and "
         "a TTL go to "
         "standard error. A counter, a set or a map is printed as JSON. Exit code 3 if the key does not exist."_s,
         {quorumOption(u"R"_s),
          timeoutOption(),
          keyBase64Option(),
          traceOption(),
          {u"stale"_s, u"Ask only one replica, also for a strict key. The value may be outdated."_s},
          {u"newest"_s,
           u"Of siblings, show only the value with the latest timestamp. The context covers all."_s},
          {u"raw"_s, u"Print only the bytes of the value, also on a terminal."_s},
          {u"context-only"_s, u"Print only the context, for a later put or delete."_s}},
         get},
        {u"put"_s,
         u"KEY VALUE"_s,
         2,
         u"Write a key. If VALUE is -, read it from standard input."_s,
         u"To overwrite a key, add --replace. Without --replace or --context, an earlier "
         "value stays, as a sibling of the new value. A strict key is always replaced, and an outdated --context gives exit code 6. The new value has only the TTL and the content type that you give. Put \"--\" before KEY if VALUE begins with a dash."_s,
         {quorumOption(u"W"_s),
          contextOption(),
          replace,
          {u"if-absent"_s, u"Write only if the key has no value. Exit code 6 if it has one."_s},
          {u"ttl"_s, u"Let the value expire after this time, such as 90s, 10m, 2h or 7d."_s, u"TIME"_s},
          contentTypeOption(u"Store this content type with the value, such as text/html."_s),
          timeoutOption(),
          keyBase64Option(),
          traceOption()},
         put},
        {u"delete"_s,
         u"[KEY]"_s,
         0,
         u"Delete a key, or all keys with a prefix."_s,
         u"Reads the key and deletes exactly the siblings it has read; a concurrent write survives. A "
         u"counter or a map is deleted with the updates that arrive meanwhile. With "
         "--context '' the delete covers nothing: its tombstone becomes a sibling.\nWith --prefix, ringctl "
         "counts the keys, asks for confirmation, and deletes each key in the same way. After Ctrl-C, run "
         "the command again to delete the remaining keys."_s,
         {{u"prefix"_s, u"Delete all keys that begin with P, instead of one KEY."_s, u"P"_s},
          yesOption(u"With --prefix: do not ask for confirmation."_s),
          {u"receipt"_s,
           u"With --prefix: append the deleted keys to this file, for \"ringctl undo\" on nodes with --history."_s,
           u"F"_s},
          {u"dry-run"_s, u"With --prefix: read the keys, and delete nothing."_s},
          retryOption(u"With --prefix: "_s),
          quorumOption(u"W"_s),
          contextOption(),
          {u"read-context"_s, u"Read the context first (the default)."_s},
          timeoutOption(),
          keyBase64Option(),
          traceOption()},
         remove,
         1},
        {u"placement"_s,
         u"KEY"_s,
         1,
         u"Show a key's position on the ring and what each replica holds."_s,
         {},
         {keyBase64Option()},
         placement}};
}

} // namespace ringmaster::ctl
