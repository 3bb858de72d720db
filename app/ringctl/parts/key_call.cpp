// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/key_call.h"

#include "app/common/file_bytes.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/client/client_ttl.h"

#include <QDateTime>
#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxInTable = 1024;
constexpr qint64 maxValueBytes =
    64 * 1024 * 1024; // far above the limit of any node, which checks the size itself

Result<ClientOptions> optionsFrom(const Invocation& in)
{
    ClientOptions options;
    for (const auto& [name, most, target] : {std::tuple{u"quorum"_s, 1000, &options.quorum},
                                             std::tuple{u"timeout"_s, 60000, &options.timeoutMs}}) {
        if (!in.isSet(name))
            continue;
        const auto value = in.intValue(name, 1, most);
        if (!value)
            return tl::make_unexpected(value.error());
        *target = *value;
    }
    options.isStale = in.isSet(u"stale"_s);
    options.trace = in.isSet(u"trace"_s);
    return options;
}

} // namespace

QCommandLineOption keyBase64Option()
{
    return {u"key-base64"_s, u"KEY is base64."_s};
}

QCommandLineOption timeoutOption()
{
    return {u"timeout"_s, u"Give up after this many milliseconds, 1 to 60000 (default 5000)."_s, u"MS"_s};
}

QCommandLineOption quorumOption(const QString& which)
{
    return {u"quorum"_s, u"Use this %1 for the request instead of the cluster's."_s.arg(which), which};
}

QCommandLineOption traceOption()
{
    return {u"trace"_s, u"Also show how the request ran, step by step."_s};
}

QCommandLineOption contentTypeOption(const QString& description)
{
    return {u"content-type"_s, description, u"TYPE"_s};
}

Result<std::chrono::seconds> ttlGiven(const Invocation& in)
{
    const auto ttl = in.isSet(u"ttl"_s) ? parseTtl(in.value(u"ttl"_s)) : std::chrono::seconds(0);
    return ttl ? ttl : failure(ErrorCode::Malformed, u"--ttl: "_s + ttl.error().message);
}

Result<QByteArray> givenOrNewId(const Invocation& in)
{
    const QByteArray id = in.isSet(u"id"_s) ? in.value(u"id"_s).toUtf8() : newWriteName();
    if (id.isEmpty())
        return failure(ErrorCode::Malformed, u"--id must not be empty."_s);
    return id;
}

Result<std::optional<QByteArray>> contentTypeGiven(const Invocation& in)
{
    if (!in.isSet(u"content-type"_s))
        return std::optional<QByteArray>();
    const Result<QByteArray> type = parseContentType(in.value(u"content-type"_s));
    if (!type)
        return failure(ErrorCode::Malformed, u"--content-type: "_s + type.error().message);
    return std::optional(*type);
}

void warnOfHiddenType()
{
    note(u"The node is of an earlier release and does not show whether the value had a content type, so the "
         "new value has none. --content-type sets one."_s);
}

Result<QByteArray> bytesOfBase64(const QString& typed)
{
    auto decoded = QByteArray::fromBase64Encoding(typed.toUtf8(), QByteArray::AbortOnBase64DecodingErrors);
    if (!decoded)
        return failure(ErrorCode::Malformed, u"\"%1\" is not base64."_s.arg(typed));
    return *decoded;
}

Result<QByteArray> keyBytesFrom(const Invocation& in, const QString& typed)
{
    return in.isSet(u"key-base64"_s) ? bytesOfBase64(typed) : typed.toUtf8();
}

Result<Key> keyFrom(const Invocation& in)
{
    return keyBytesFrom(in, in.arguments.at(0)).and_then([](const QByteArray& bytes) {
        return Key::fromBytes(bytes);
    });
}

Result<KeyCall> keyCallFrom(const Invocation& in)
{
    auto key = keyFrom(in);
    if (!key)
        return tl::make_unexpected(key.error());
    auto options = optionsFrom(in);
    if (!options)
        return tl::make_unexpected(options.error());
    return KeyCall{*key, *options};
}

ClientResult<ClientValue> read(NodeClient& client, const KeyCall& call)
{
    return await<ClientValue>(
        [&](QObject* context, auto done) { client.get(call.key, call.options, context, done); });
}

Result<QByteArray> valueOfFile(const QString& path)
{
    return cli::bytesOfFile(path, maxValueBytes).map_error([](const Error& error) {
        return Error{error.code, error.message + u" Nothing was written."_s};
    });
}

Result<QByteArray> valueFrom(const QString& argument)
{
    return argument == "-"_L1 ? valueOfFile(argument) : argument.toUtf8();
}

QString timeText(qint64 ms)
{
    return QDateTime::fromMSecsSinceEpoch(ms).toString(u"yyyy-MM-dd HH:mm:ss"_s);
}

void addColumnIfUsed(QStringList& head, QList<QStringList>& rows, const QString& title,
                     const QStringList& cells)
{
    if (std::ranges::all_of(cells, &QString::isEmpty))
        return;
    const qsizetype column = head.size() - 1;
    head.insert(column, title);
    for (qsizetype row = 0; row < rows.size(); ++row)
        rows[row].insert(column, cells.at(row).isEmpty() ? u"-"_s : cells.at(row));
}

QString siblingsText(const Invocation& in, const QList<ClientSibling>& siblings)
{
    QStringList actors;
    for (const ClientSibling& sibling : siblings) {
        for (const auto& entry : sibling.clock)
            actors.append(entry.first);
    }
    const ActorNames names = actorNamesFor(in, actors);
    QStringList ttls;
    QStringList types;
    QList<QStringList> rows;
    for (const ClientSibling& sibling : siblings) {
        rows.append({QString::number(rows.size() + 1), sibling.dot, timeText(sibling.writtenMs),
                     names.clockText(sibling.clock),
                     sibling.deleted ? u"-"_s : QString::number(sibling.value.size()),
                     sibling.deleted ? u"(deleted)"_s : preview(sibling.value, maxInTable)});
        ttls.append(ttlText(sibling.ttl));
        types.append(QString::fromLatin1(sibling.contentType));
    }
    QStringList head{{}, u"DOT"_s, u"WRITTEN"_s, u"SEEN"_s, u"BYTES"_s, u"VALUE"_s};
    addColumnIfUsed(head, rows, u"EXPIRES IN"_s, ttls);
    addColumnIfUsed(head, rows, u"TYPE"_s, types);
    return table(head, rows, {0, 4});
}

QString siblingsLeftText(int left)
{
    return u"%1 more did not fit into the answer, and the context does not cover them. Resolve these first, "
           "then read the key again."_s.arg(counted(left, u"sibling"_s));
}

} // namespace ringmaster::ctl
