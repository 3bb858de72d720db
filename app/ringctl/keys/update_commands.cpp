// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/update_commands.h"

#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/base/decimal.h"
#include "nodecore/base/json_document.h"
#include "nodecore/engine/version/kinds.h"
#include "nodecore/protocol/words/crdt_words.h"

#include <chrono>
#include <limits>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

struct UpdateKind {
    crdt::Type type;
    crdt::Change::Verb verb;

    bool counts() const { return verb == crdt::Change::Verb::Increment; }
    bool hasNames() const { return traitsOf(type).hasItems(); }
    bool hasValues() const { return traitsOf(type).itemsHaveValues && verb == crdt::Change::Verb::Put; }
    int wordsPerItem() const { return (hasNames() ? 1 : 0) + (counts() || hasValues() ? 1 : 0); }
};

Result<crdt::Item> itemOfWords(const Invocation& in, UpdateKind kind, const QStringList& words)
{
    if (words.size() < kind.wordsPerItem())
        return failure(ErrorCode::Malformed, u"The field \"%1\" needs a value."_s.arg(words.first()));
    const auto bytesOf = [&in](const QString& word) -> Result<QByteArray> {
        return in.isSet(u"base64"_s) ? bytesOfBase64(word) : word.toUtf8();
    };
    const Result<QByteArray> name = kind.hasNames() ? bytesOf(words.first()) : QByteArray();
    const Result<QByteArray> value = kind.hasValues() ? bytesOf(words.last()) : QByteArray();
    if (!name || !value)
        return std::unexpected(name ? value.error() : name.error());
    const std::optional<qint64> number = kind.counts() ? exactDecimal(words.last().toUtf8()) : std::nullopt;
    if (kind.counts() && !number)
        return failure(
            ErrorCode::Malformed,
            u"N must be a whole number of 64 bits, such as 5 or -1, not \"%1\"."_s.arg(words.last()));
    return crdt::Item{.name = *name, .bytes = *value, .number = number};
}

Result<crdt::Update> updateGiven(const Invocation& in, UpdateKind kind)
{
    crdt::Update update{kind.type};
    if (in.isSet(u"ttl"_s) && !in.isSet(u"keep-ttl"_s))
        update.scope = crdt::Update::Scope::ItemsAndTtl;
    for (qsizetype at = 1; at < in.arguments.size(); at += kind.wordsPerItem()) {
        Result<crdt::Item> item = itemOfWords(in, kind, in.arguments.mid(at, kind.wordsPerItem()));
        if (!item)
            return std::unexpected(item.error());
        update.changes.push_back({kind.verb, *std::move(item)});
    }
    return update;
}

// id: empty unless the update is an increment.
ExitCode failUpdate(const Invocation& in, ClientError error, const QByteArray& id)
{
    if (error.mayExist && !id.isEmpty()) {
        error.message +=
            u"\n  A repeat may count twice. With --id %1 it counts once if the key is strict, or if the same node coordinates and remembers the id."_s
                .arg(QString::fromUtf8(id));
        error.body.insert(u"id"_s, QString::fromUtf8(id));
    }
    return fail(error, in.json);
}

void printUpdated(const Invocation& in, const Key& key, const ClientValue& written)
{
    if (in.json) {
        QJsonObject json{{u"sibling_count"_s, written.siblingCount},
                         {u"quorum"_s, quorumJson(written.quorum)}};
        setBytesField(json, u"key"_s, key.bytes());
        if (written.sum)
            json.insert(crdt_word::sum, *written.sum);
        if (written.version)
            json.insert(u"version"_s, static_cast<qint64>(*written.version));
        return printJson(json);
    }
    print(written.sum ? QString::number(*written.sum)
                      : u"updated %1 (%2)"_s.arg(shown(key.bytes()), confirmationText(in, written.quorum)));
    if (written.siblingCount > 1)
        note(u"The key also holds a value of another kind. Choose one with \"ringctl resolve\"."_s);
}

ExitCode runUpdate(const Invocation& in, UpdateKind kind)
{
    const auto usage = [&in](const Error& why) {
        return fail(ExitCode::Usage, u"usage"_s, why.message, in.json);
    };
    Result<KeyCall> call = keyCallFrom(in);
    if (!call)
        return usage(call.error());
    const Result<crdt::Update> update = updateGiven(in, kind);
    if (!update)
        return usage(update.error());
    const Result<std::chrono::seconds> ttl = ttlGiven(in);
    if (!ttl)
        return usage(ttl.error());
    const Result<QByteArray> id = kind.counts() ? givenOrNewId(in) : QByteArray();
    if (!id)
        return usage(id.error());
    call->options.idempotencyId = *id;
    call->options.returnSiblings = false;
    NodeClient client(in.nodes);
    const auto written = await<ClientValue>([&](QObject* context, auto done) {
        client.update(call->key, *update, *ttl, call->options, context, done);
    });
    if (!written)
        return failUpdate(in, written.error(), *id);
    printUpdated(in, call->key, *written);
    return ExitCode::Ok;
}

QList<QCommandLineOption> optionsOfUpdate(UpdateKind kind)
{
    QList<QCommandLineOption> options{
        {u"ttl"_s, u"Let the whole key expire after this time, such as 90s. Default: its expiry stays."_s,
         u"TIME"_s},
        {u"keep-ttl"_s, u"Use --ttl only if this creates the key."_s}};
    if (kind.counts())
        options.emplaceBack(u"id"_s, u"The idempotency id, to repeat a command whose outcome is unknown."_s,
                            u"ID"_s);
    if (kind.hasNames())
        options.emplaceBack(u"base64"_s, !traitsOf(kind.type).itemsHaveValues ? u"Members are base64."_s
                                         : kind.hasValues() ? u"Fields and values are base64."_s
                                                            : u"FIELD is base64."_s);
    return options << quorumOption(u"W"_s) << timeoutOption() << keyBase64Option();
}

// usage: the two words of the name, and the arguments.
Command updateCommand(UpdateKind kind, const QString& usage, const QString& summary, const QString& help)
{
    const int required = 1 + kind.wordsPerItem();
    return {.name = usage.section(u' ', 0, 1),
            .arguments = usage.section(u' ', 2),
            .argumentCount = required,
            .summary = summary,
            .help =
                help +
                u" \"ringctl get\" reads the %1. Exit code 6 if the key holds another kind of value."_s.arg(
                    crdt::nameOf(kind.type)),
            .options = optionsOfUpdate(kind),
            .run = [kind](const Invocation& in) { return runUpdate(in, kind); },
            .optionalCount = kind.counts() ? 0 : std::numeric_limits<int>::max() - required};
}

} // namespace

QList<Command> updateCommands()
{
    using enum crdt::Type;
    using enum crdt::Change::Verb;
    const QString ofIncrement =
        u"N may be negative; a sum beyond 64 bits is refused. Unless the key is strict, the printed sum may lack increments that other nodes have taken. ringctl never repeats an increment whose outcome is unknown."_s;
    return {
        updateCommand({Counter, Increment}, u"counter add KEY N"_s, u"Add to a counter, and print the sum."_s,
                      u"An absent key counts as 0. "_s + ofIncrement),
        updateCommand(
            {Set, Put}, u"set add KEY MEMBER..."_s, u"Add members to a set."_s,
            u"An add wins over a concurrent remove. Put \"--\" before KEY if a member begins with a dash."_s),
        updateCommand({Set, Remove}, u"set remove KEY MEMBER..."_s, u"Remove members from a set."_s,
                      u"An absent member is no error. Removing the last member deletes the key."_s),
        updateCommand({Map, Put}, u"map set KEY FIELD VALUE..."_s, u"Set fields of a map."_s,
                      u"Further pairs of FIELD and VALUE may follow. The other fields stay."_s),
        updateCommand({Map, Increment}, u"map add KEY FIELD N"_s,
                      u"Add to a field of a map, and print the sum."_s,
                      u"An absent field counts as 0. "_s + ofIncrement),
        updateCommand({Map, Remove}, u"map remove KEY FIELD..."_s, u"Remove fields from a map."_s,
                      u"An absent field is no error. Removing the last field deletes the key."_s)};
}

} // namespace ringmaster::ctl
