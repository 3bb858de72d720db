// SPDX-License-Identifier: GPL-3.0-or-later
// resolve: shows the siblings of a key and replaces them by one value.
#include "app/ringctl/keys/resolve_by_rule.h"
#include "app/ringctl/keys/sibling_editor.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/version_text.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/client_ttl.h"
#include "nodecore/client/rewrite.h"

#include <QElapsedTimer>
#include <QJsonArray>

#include <cstdio>
#include <iostream>
#include <limits>
#include <string>
#include <unistd.h>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// The siblings that the user decides about.
struct ShownConflict {
    KeyCall call;
    ClientValue seen;
    QElapsedTimer sinceRead;
    std::optional<QByteArray> givenType; // of --content-type
};

struct Decision {
    std::optional<ValueChange> change; // see rewrite(); nothing: the key is deleted
    QString what;                      // for the report
    std::optional<crdt::Type> takenType = {};
    QString takenDot = {};
};

std::unexpected<Error> noSuchSibling(const QString& given, qsizetype count)
{
    return failure(
        ErrorCode::Malformed,
        u"There is no sibling \"%1\": give a number from 1 to %2, or a dot. Nothing was written."_s.arg(given)
            .arg(count));
}

Result<Decision> take(const QString& which, const QList<ClientSibling>& siblings)
{
    for (qsizetype i = 0; i < siblings.size(); ++i) {
        const ClientSibling& sibling = siblings.at(i);
        const std::optional<crdt::Type> type = sibling.crdtType();
        if (which != QString::number(i + 1) && which != sibling.dot &&
            !(type && which == crdt::nameOf(*type)))
            continue;
        Decision decision{.change = {}, .what = u"took sibling %1"_s.arg(i + 1), .takenDot = sibling.dot};
        if (!sibling.deleted) {
            decision.change = ValueChange::to(sibling.whole());
            decision.takenType = type;
        }
        return decision;
    }
    return noSuchSibling(which, siblings.size());
}

Result<Decision> merged(const Result<QByteArray>& value)
{
    if (!value)
        return std::unexpected(value.error());
    return Decision{ValueChange{.bytes = *value},
                    u"wrote the merged value, %1"_s.arg(counted(value->size(), u"byte"_s))};
}

Decision deletion()
{
    return {std::nullopt, u"deleted"_s};
}

QStringList decidingOptions(const Invocation& in)
{
    QStringList set;
    for (const QString& name : {u"take"_s, u"value"_s, u"file"_s, u"edit"_s, u"delete"_s}) {
        if (in.isSet(name))
            set.append(name);
    }
    return set;
}

Result<Decision> decisionFrom(const Invocation& in, const QString& option,
                              const QList<ClientSibling>& siblings)
{
    if (option == "take"_L1)
        return take(in.value(option), siblings);
    if (option == "value"_L1)
        return merged(valueFrom(in.value(option)));
    if (option == "file"_L1)
        return merged(valueOfFile(in.value(option)));
    if (option == "edit"_L1)
        return merged(editSiblings(siblings));
    return deletion();
}

// Returns nothing if the user decides to keep the siblings.
std::optional<Result<Decision>> ask(const QList<ClientSibling>& siblings)
{
    printRaw(
        u"Keep which sibling? 1 to %1; e: merge in an editor; d: delete the key; Enter: change nothing: "_s
            .arg(siblings.size())
            .toUtf8());
    std::fflush(stdout);
    std::string line;
    std::getline(std::cin, line);
    const QString answer = QString::fromStdString(line).trimmed();
    if (answer.isEmpty() || answer == "q"_L1)
        return std::nullopt;
    if (answer == "e"_L1)
        return merged(editSiblings(siblings));
    if (answer == "d"_L1)
        return Result<Decision>(deletion());
    return take(answer, siblings);
}

QJsonObject resolvedJson(const Key& key, const QList<ClientSibling>& replaced, const ClientValue* written)
{
    QJsonObject object;
    setBytesField(object, u"key"_s, key.bytes());
    QJsonArray siblings;
    for (const ClientSibling& sibling : replaced)
        siblings.append(siblingJson(sibling));
    object.insert(written != nullptr ? u"replaced"_s : u"siblings"_s, siblings);
    if (written != nullptr) {
        object.insert(u"sibling_count"_s, written->siblingCount);
        object.insert(u"context"_s, QString::fromLatin1(written->context));
        object.insert(u"quorum"_s, quorumJson(written->quorum));
    }
    return object;
}

// Returns the change with the user's content type, and with the TTL that is left after the time to decide.
ValueChange finalChange(const ShownConflict& conflict, ValueChange change)
{
    if (conflict.givenType)
        change.contentType = conflict.givenType;
    const WholeValue value = change.appliedTo(keptValueOf(conflict.seen.siblings));
    change.ttl = ttlAfter(value.ttl, std::chrono::milliseconds(conflict.sinceRead.elapsed()));
    change.expiresMs = value.expiresMs;
    return change;
}

void warnOfLostTypes(const ShownConflict& conflict, const ValueChange& change)
{
    if (!change.contentType && haveDifferentTypes(conflict.seen.siblings))
        note(
            u"The siblings had different content types, and the value has one of them. --content-type sets another."_s);
}

void printTypeAndExpiry(const Invocation& in, const WholeValue& value, const QList<ClientSibling>& replaced)
{
    if (!typeText(in, value.contentType).isEmpty())
        print(u"The value has the content type %1."_s.arg(QString::fromLatin1(value.contentType)));
    else if (value.contentType.isEmpty() && !typeText(in, keptValueOf(replaced).contentType).isEmpty())
        print(u"The value has no content type."_s);
    if (value.ttl.count() > 0)
        print(u"The value expires in %1."_s.arg(ttlText(value.ttl)));
    else if (std::ranges::any_of(replaced, [](const ClientSibling& each) { return each.ttl.count() > 0; }))
        print(u"The value does not expire."_s);
}

// Returns the plain values beside a counter, set or map that is taken as it is, and otherwise none. Deleting
// only these works while updates go on, and adds no member again.
QList<ClientSibling> strayValues(const ShownConflict& conflict, const Decision& decision)
{
    QList<ClientSibling> plain = conflict.seen.siblings;
    const qsizetype merging =
        plain.removeIf([](const ClientSibling& each) { return each.crdtType().has_value(); });
    return decision.takenType && !conflict.givenType && merging == 1 ? plain : QList<ClientSibling>();
}

ClientResult<ClientValue> removeBeside(NodeClient& client, const KeyCall& call,
                                       const QList<ClientSibling>& siblings)
{
    ClientResult<ClientValue> last;
    for (const ClientSibling& sibling : siblings) {
        last = await<ClientValue>([&](QObject* context, auto done) {
            client.remove(call.key, sibling.context, call.options, context, done);
        });
        if (!last || last->siblingCount <= 1) // a context also covers the older siblings of its actor
            break;
    }
    return last;
}

ExitCode carryOut(const Invocation& in, NodeClient& client, const ShownConflict& conflict, Decision decision)
{
    const KeyCall& call = conflict.call;
    const ClientValue& seen = conflict.seen;
    // The output does not show the siblings after the write, so its context must not cover them.
    ClientOptions options = call.options;
    options.returnSiblings = false;
    if (decision.change)
        decision.change = finalChange(conflict, *decision.change);
    const auto replaceAll = [&](QObject* context, auto done) {
        if (decision.change)
            rewrite(client, call.key, seen, *decision.change, options, context, done);
        else
            client.remove(call.key, seen.context, options, context, done);
    };
    const QList<ClientSibling> stray = strayValues(conflict, decision);
    const QList<ClientSibling>& replaced = stray.isEmpty() ? seen.siblings : stray;
    const auto written =
        stray.isEmpty() ? await<ClientValue>(replaceAll) : removeBeside(client, {call.key, options}, stray);
    if (!written)
        return fail(written.error(), in.json);
    if (decision.change)
        warnOfLostTypes(conflict, *decision.change);
    if (in.json) {
        printJson(resolvedJson(call.key, replaced, &*written));
        return ExitCode::Ok;
    }
    QStringList dots;
    for (const ClientSibling& sibling : replaced)
        dots.append(sibling.dot);
    if (!in.isBrief() && !decision.takenDot.isEmpty())
        decision.what += u" (%1)"_s.arg(decision.takenDot);
    print(
        u"%1: %2 (%3)"_s.arg(shown(call.key.bytes()), decision.what, confirmationText(in, written->quorum)));
    if (!in.isBrief())
        print(u"replaced: %1"_s.arg(dots.join(u", "_s)));
    if (decision.change)
        printTypeAndExpiry(in, decision.change->appliedTo(keptValueOf(seen.siblings)), seen.siblings);
    if (seen.siblingsLeft > 0)
        print(siblingsLeftText(seen.siblingsLeft));
    else if (written->siblingCount > 1)
        print(u"The key has %1 siblings again because of a concurrent write. Resolve it once more."_s.arg(
            written->siblingCount));
    return ExitCode::Ok;
}

// For a call without a decidingOptions option: asks on a terminal.
ExitCode askOnTerminal(const Invocation& in, NodeClient& client, const ShownConflict& conflict)
{
    const bool isAskable = ::isatty(STDIN_FILENO) == 1 && in.isOnTerminal;
    if (!isAskable) {
        note(u"Nothing was written. Choose one of --take N, --value TEXT, --file F, --edit and --delete."_s);
        return ExitCode::Conflict;
    }
    const auto decision = ask(conflict.seen.siblings);
    if (!decision) {
        print(u"Nothing was changed."_s);
        return ExitCode::Conflict;
    }
    return *decision ? carryOut(in, client, conflict, **decision) : fail(decision->error(), in.json);
}

ExitCode resolveKey(const Invocation& in)
{
    const auto call = keyCallFrom(in);
    if (!call)
        return fail(call.error(), in.json);
    const QStringList options = decidingOptions(in);
    if (options.size() > 1)
        return fail(ExitCode::Usage, u"usage"_s,
                    u"--%1 and --%2 cannot be combined."_s.arg(options.at(0), options.at(1)), in.json);
    const auto type = contentTypeGiven(in);
    if (!type)
        return fail(ExitCode::Usage, u"usage"_s, type.error().message, in.json);
    NodeClient client(in.nodes);
    const auto seen = readBeforeWrite(client, *call);
    if (!seen)
        return fail(seen.error(), in.json);
    ShownConflict conflict{.call = *call, .seen = *seen, .sinceRead = {}, .givenType = *type};
    conflict.sinceRead.start();
    const QString name = shown(call->key.bytes());
    if (seen->siblings.isEmpty())
        return fail(ExitCode::Absent, u"absent"_s, u"There is no key %1."_s.arg(name), in.json);
    const bool isConflict = seen->siblings.size() + seen->siblingsLeft > 1;
    if (!in.json && isConflict && in.isOnTerminal)
        print(siblingsTitle(call->key, *seen));
    else if (!in.json)
        print(isConflict ? u"%1 has %2 siblings from concurrent writes:"_s.arg(name).arg(
                               seen->siblings.size() + seen->siblingsLeft)
                         : u"%1 has only one value. Nothing was written."_s.arg(name));
    if (!in.json && isConflict)
        print(siblingsText(in, seen->siblings));
    if (!in.json && seen->siblingsLeft > 0)
        print(siblingsLeftText(seen->siblingsLeft));
    if (in.json && (!isConflict || options.isEmpty()))
        printJson(resolvedJson(call->key, seen->siblings, nullptr));
    if (!isConflict)
        return ExitCode::Ok;
    if (options.isEmpty())
        return in.json ? ExitCode::Conflict : askOnTerminal(in, client, conflict);
    const auto decision = decisionFrom(in, options.first(), seen->siblings);
    return decision ? carryOut(in, client, conflict, *decision) : fail(decision.error(), in.json);
}

ExitCode resolve(const Invocation& in)
{
    if (in.isSet(u"rule"_s))
        return resolveByRule(in);
    for (const QString& option : {u"all"_s, u"prefix"_s, u"dry-run"_s, u"retry-seconds"_s}) {
        if (in.isSet(option))
            return fail(ExitCode::Usage, u"usage"_s, u"--%1 needs --rule."_s.arg(option), in.json);
    }
    if (in.arguments.size() != 1)
        return fail(ExitCode::Usage, u"usage"_s,
                    u"\"ringctl resolve\" needs KEY, and takes several only with --rule."_s, in.json);
    return resolveKey(in);
}

} // namespace

QList<Command> resolveCommands()
{
    return {
        {u"resolve"_s,
         u"[KEY...]"_s,
         0,
         u"Show the siblings of a key and replace them by one value."_s,
         u"Replaces exactly the siblings that it shows; a concurrent write becomes a sibling again. Without "
         "an option it asks on the terminal. The column CLOCK (SEEN in a pipe) has the number of the "
         "sibling's write at the node that took it, and for each other node that of the last replaced write. "
         "No sibling includes another one, even if its number is higher. Exit code 6 if the key keeps its "
         "siblings.\nA sibling that is taken keeps its content type and the rest of its "
         "TTL. A merged value "
         "gets the latest content type, and the longest TTL of the siblings, or none if one of them has none."
         "\nWith --rule, it shows what the rule makes of many keys, asks for confirmation, and leaves alone each key that has changed meanwhile. union unites JSON objects or arrays, unless the siblings disagree on a member. newest trusts the nodes' clocks. node:NAME keeps the newest sibling that this node wrote."_s,
         {{u"take"_s,
           u"Keep the sibling with this number or dot. Use the dot in scripts: numbers can change. Each update changes the dot of a counter, set or map, so give the word counter, set or map."_s,
           u"N|DOT"_s},
          {u"value"_s, u"Write this merged value, or with - the standard input."_s, u"TEXT"_s},
          {u"file"_s, u"Write the content of a file, or with - the standard input."_s, u"F"_s},
          {u"edit"_s, u"Merge the siblings in $VISUAL or $EDITOR."_s},
          {u"delete"_s, u"Delete the key."_s},
          contentTypeOption(u"Give the value this content type; '' for none."_s),
          {u"rule"_s, u"Resolve by a rule: union, newest or node:NAME."_s, u"RULE"_s},
          {u"prefix"_s, u"With --rule: the keys with siblings that begin with P."_s, u"P"_s},
          {u"all"_s, u"With --rule: all keys with siblings."_s},
          {u"dry-run"_s, u"With --rule: only show what would be written."_s},
          retryOption(u"With --rule: "_s),
          yesOption(u"With --rule: do not ask for confirmation."_s),
          quorumOption(u"W"_s),
          timeoutOption(),
          keyBase64Option()},
         resolve,
         std::numeric_limits<int>::max()}};
}

} // namespace ringmaster::ctl
