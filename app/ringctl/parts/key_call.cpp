// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/parts/key_call.h"

#include "app/common/file_bytes.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/bulk/write_name.h"
#include "nodecore/admin/servers/ssh/shell_words.h"
#include "nodecore/client/client_ttl.h"

#include <QDateTime>
#include <QFile>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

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
            return std::unexpected(value.error());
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
        return std::unexpected(key.error());
    auto options = optionsFrom(in);
    if (!options)
        return std::unexpected(options.error());
    return KeyCall{*key, *options};
}

ClientResult<ClientValue> read(NodeClient& client, const KeyCall& call)
{
    return await<ClientValue>(
        [&](QObject* context, auto done) { client.get(call.key, call.options, context, done); });
}

ClientResult<ClientValue> readBeforeWrite(NodeClient& client, const KeyCall& write)
{
    ClientOptions reading;
    ClientResult<ClientValue> found = read(client, {write.key, reading});
    reading.quorum = write.options.quorum;
    if (!found && found.error().quorum && reading.quorum && *reading.quorum < found.error().quorum->needed) {
        if (ClientResult<ClientValue> ofFewer = read(client, {write.key, reading}))
            return ofFewer;
    }
    if (!found)
        found.error().message += u" Nothing was written, because the command reads the key first."_s;
    return found;
}

Result<QByteArray> valueOfFile(const QString& path)
{
    return cli::bytesOfFile(path, maxValueBytes).transform_error([](const Error& error) {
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

QString nextCommandOnKey(const Invocation& in, const QString& name, const QString& rest)
{
    const QString typed = in.arguments.first();
    const bool isPlain = !typed.startsWith(u'-') && shown(typed.toUtf8()) == typed;
    QStringList words{name, isPlain ? shellQuoted(typed) : u"KEY"_s, rest};
    if (in.isSet(u"key-base64"_s))
        words.append(u"--key-base64"_s);
    words.removeAll(QString());
    return in.nextCommand(words.join(u' '));
}

QString confirmationText(const Invocation& in, const ClientQuorum& quorum)
{
    if (!in.isBrief() || quorum.answered.isEmpty())
        return quorumText(quorum);
    QStringList nodes;
    for (const ClientQuorum::Answer& answer : quorum.answered)
        nodes.append(answer.node);
    return u"confirmed by "_s + nodes.join(u", "_s);
}

} // namespace ringmaster::ctl
