// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/inspect/undo_command.h"

#include "app/ringctl/inspect/history_lookup.h"
#include "app/ringctl/keys/undo_receipt.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/version_text.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/undo.h"

#include <QJsonArray>

#include <algorithm>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype undoPreviewBytes = 1024;

Error errorFor(NoUndo why)
{
    const QString choose =
        u"\"ringctl history KEY --verbose\" lists the versions that are kept; choose one with --to DOT."_s;
    switch (why) {
    case NoUndo::NoHistory:
        return {ErrorCode::Absent,
                u"The nodes keep no earlier values. With --history 16 they keep those that "
                "are replaced from then on."_s};
    case NoUndo::NeverWritten:
        return {ErrorCode::Absent, u"No node holds or remembers a version of this key."_s};
    case NoUndo::NothingReplaced:
        return {ErrorCode::Absent, u"The last write of this key replaced no value."_s};
    case NoUndo::NotKept:
        return {ErrorCode::Absent,
                u"The history does not keep the value that the last write replaced. "_s + choose};
    case NoUndo::Ambiguous:
        return {ErrorCode::Conflict, u"Several values could come back. "_s + choose};
    case NoUndo::TooLarge:
        break;
    }
    return {ErrorCode::Conflict, u"The key has more siblings than one read returns. Resolve them first."_s};
}

Result<ClientVersion> valueToRestore(const Invocation& in, const KeyPast& past)
{
    if (const auto kept = earlierValues(past);
        past.present.version && !in.isSet(u"to"_s) && !kept.isEmpty()) {
        const ClientVersion latest = std::ranges::max(kept, {}, &ClientVersion::writtenMs);
        return failure(
            ErrorCode::Conflict,
            u"The history of a strict key does not say which value a write has replaced. Choose one with --to; the latest that is kept is %1."_s
                .arg(latest.dot));
    }
    if (!in.isSet(u"to"_s) || past.present.siblingsLeft > 0)
        return lastReplacedValue(past).transform_error(errorFor);
    const QString dot = in.value(u"to"_s);
    for (const ClientVersion& version : earlierValues(past)) {
        if (version.dot == dot)
            return version;
    }
    return failure(ErrorCode::Absent,
                   u"The history keeps no earlier value with the dot %1."_s.arg(shown(dot.toUtf8())));
}

void printUndo(const Invocation& in, const Key& key, const KeyPast& past, const ClientVersion& earlier)
{
    if (past.present.siblings.isEmpty())
        print(u"This undoes the delete of %1."_s.arg(shown(key.bytes())));
    else
        print(u"This replaces the present value of %1:\n%2"_s.arg(shown(key.bytes()),
                                                                  siblingsText(in, past.present.siblings)));
    const QString dot = in.isBrief() ? QString() : earlier.dot + u", "_s;
    print(u"\nIt writes the value of %1 again (%2%3):\n%4"_s.arg(timeText(earlier.writtenMs), dot,
                                                                 counted(earlier.value.size(), u"byte"_s),
                                                                 preview(earlier.value, undoPreviewBytes)));
    if (!typeText(in, earlier.contentType).isEmpty())
        print(u"Its content type is %1."_s.arg(QString::fromLatin1(earlier.contentType)));
    if (earlier.ttl.count() > 0)
        print(u"The value gets its TTL of %1 again."_s.arg(ttlText(earlier.ttl)));
}

QJsonObject undoJson(const Key& key, const KeyPast& past, const ClientVersion& earlier)
{
    QJsonObject restores{{u"dot"_s, earlier.dot}, {u"written_ms"_s, earlier.writtenMs}};
    setBytesField(restores, u"value"_s, earlier.value);
    setContentTypeField(restores, earlier.contentType);
    QJsonArray replaces;
    for (const ClientSibling& sibling : past.present.siblings)
        replaces.append(siblingJson(sibling));
    QJsonObject object{{u"restores"_s, restores}, {u"replaces"_s, replaces}, {u"written"_s, false}};
    setBytesField(object, u"key"_s, key.bytes());
    return object;
}

ExitCode carryOutUndo(const Invocation& in, NodeClient& client, const KeyCall& call, const KeyPast& past,
                      const ClientVersion& earlier)
{
    ClientOptions options = call.options;
    options.idempotencyId = newWriteName();
    const auto written = await<ClientValue>([&](QObject* context, auto done) {
        writeUndo(client, call.key, past, earlier, options, context, done);
    });
    if (!written && written.error().word == ErrorWord::PreconditionFailed)
        return fail(ExitCode::Conflict, written.error().word.text(),
                    u"The key has changed meanwhile. Nothing was written. Run the command again to see its "
                    "present value."_s,
                    in.json);
    if (!written)
        return fail(written.error(), in.json);
    if (in.json) {
        QJsonObject report = undoJson(call.key, past, earlier);
        report.insert(u"written"_s, true);
        report.insert(u"sibling_count"_s, written->siblingCount);
        report.insert(u"quorum"_s, quorumJson(written->quorum));
        printJson(report);
        return ExitCode::Ok;
    }
    print(u"\n%1: written (%2)"_s.arg(shown(call.key.bytes()), confirmationText(in, written->quorum)));
    if (written->siblingCount > 1)
        print(u"Another client wrote at the same time. Its value is kept as a sibling."_s);
    return ExitCode::Ok;
}

ExitCode undoKey(const Invocation& in)
{
    const auto call = keyCallFrom(in);
    if (!call)
        return fail(call.error(), in.json);
    const auto type = contentTypeGiven(in);
    if (!type)
        return fail(ExitCode::Usage, u"usage"_s, type.error().message, in.json);
    const auto members = membersToAsk(in);
    if (!members)
        return fail(members.error(), in.json);
    NodeClient client(in.nodes);
    const auto present = readBeforeWrite(client, *call);
    if (!present)
        return fail(present.error(), in.json);
    const History history = historyFrom(*members, call->key);
    for (const QString& silent : history.silent)
        note(u"%1: the history may be incomplete."_s.arg(silent));
    const KeyPast past{*present, history.versions, history.keeps};
    Result<ClientVersion> earlier = valueToRestore(in, past);
    if (!earlier) {
        const bool isAbsent = earlier.error().code == ErrorCode::Absent;
        return fail(isAbsent ? ExitCode::Absent : ExitCode::Conflict,
                    textOf(isAbsent ? ErrorWord::Absent : ErrorWord::Conflict),
                    u"Nothing was written. "_s + earlier.error().message, in.json);
    }
    if (*type)
        earlier->contentType = **type;
    if (!in.json)
        printUndo(in, call->key, past, *earlier);
    if (in.isSet(u"dry-run"_s)) {
        if (in.json)
            printJson(undoJson(call->key, past, *earlier));
        return ExitCode::Ok;
    }
    if (const auto declined = confirm(in))
        return *declined;
    return carryOutUndo(in, client, *call, past, *earlier);
}

ExitCode undo(const Invocation& in)
{
    if (in.isSet(u"receipt"_s) == !in.arguments.isEmpty())
        return fail(ExitCode::Usage, u"usage"_s,
                    u"\"ringctl undo\" needs KEY or --receipt F, and not both."_s, in.json);
    return in.isSet(u"receipt"_s) ? undoReceipt(in) : undoKey(in);
}

} // namespace

Command undoCommand()
{
    return {
        u"undo"_s,
        u"[KEY]"_s,
        0,
        u"Bring back the value that a delete or an overwrite has replaced."_s,
        u"Shows what would be undone, asks for confirmation, and writes the earlier value as a new version, "
        u"with its content type and its whole TTL. "
        "It replaces only what it has shown. The value comes from the history, so the nodes must run with "
        "--history. Exit code 3 if the history does not keep the value; 6 if several values could come "
        "back, or if the key has changed meanwhile.\nWith --receipt, it brings back what \"ringctl delete --prefix\" has deleted, with siblings, content types and the rest of each TTL. A key that was written since is left alone. Exit code 6 if a key stays away; 1 if another run may bring it back."_s,
        {{u"receipt"_s, u"Undo the deletes in this file, instead of one KEY."_s, u"F"_s},
         {u"to"_s, u"Bring back the value with this dot; see \"ringctl history KEY --verbose\"."_s, u"DOT"_s},
         contentTypeOption(u"Give the value this content type instead of its own; '' for none."_s),
         {u"dry-run"_s, u"Only show what would be undone."_s},
         retryOption(u"With --receipt: "_s),
         yesOption(),
         quorumOption(u"W"_s),
         timeoutOption(),
         keyBase64Option()},
        undo,
        1};
}

} // namespace ringmaster::ctl
