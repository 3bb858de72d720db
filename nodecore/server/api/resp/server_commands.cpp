// SPDX-License-Identifier: GPL-3.0-or-later
// Commands about the connection, the node and all keys.
#include "nodecore/engine/ring/key_estimate.h"
#include "nodecore/protocol/glob.h"
#include "nodecore/server/api/resp/commands.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Clients compare it to learn which commands exist; ours are those of this version.
constexpr QByteArrayView redisVersion("7.0.0");

QByteArray okReply(const RespCall& call)
{
    RespWriter reply = call.writer();
    reply.ok();
    return reply.take();
}

void answerPing(RespCall call)
{
    RespWriter reply = call.writer();
    if (call.words.size() == 1)
        reply.status("PONG");
    else
        reply.string(call.words[1]);
    call.done(reply.take());
}

void answerEcho(RespCall call)
{
    RespWriter reply = call.writer();
    reply.string(call.words[1]);
    call.done(reply.take());
}

void answerQuit(RespCall call)
{
    call.session.hasQuit = true;
    call.done(okReply(call));
}

void answerSelect(RespCall call)
{
    call.done(call.words[1] == "0"
                  ? okReply(call)
                  : errorReply(call, QStringLiteral("DB index is out of range: there is only database 0")));
}

QString noPasswords()
{
    return QStringLiteral("this port has no passwords: connect without AUTH");
}

void answerAuth(RespCall call)
{
    call.done(call.session.hasUsers ? okReply(call) : errorReply(call, noPasswords()));
}

// ---- HELLO, CLIENT, CONFIG, COMMAND ---------------------------------------------------------------------

void writeHello(RespWriter& to, const RespSession& session)
{
    to.map(7);
    to.string("server");
    to.string("ringmaster");
    to.string("version");
    to.string(redisVersion);
    to.string("proto");
    to.number(static_cast<int>(session.version));
    to.string("id");
    to.number(static_cast<qint64>(session.id));
    to.string("mode");
    to.string("standalone");
    to.string("role");
    to.string("master");
    to.string("modules");
    to.array(0);
}

// HELLO [2|3 [AUTH name password] [SETNAME name]]
void answerHello(RespCall call)
{
    RespSession wanted = call.session;
    if (call.words.size() > 1) {
        if (call.words[1] != "2" && call.words[1] != "3") {
            RespWriter reply = call.writer();
            reply.error("NOPROTO", QStringLiteral("unsupported protocol version"));
            return call.done(reply.take());
        }
        wanted.version = call.words[1] == "3" ? RespVersion::Three : RespVersion::Two;
    }
    for (size_t i = 2; i < call.words.size(); i += 2) {
        const QByteArray option = call.words[i].toUpper();
        if (option == "AUTH" && !call.session.hasUsers)
            return call.done(errorReply(call, noPasswords()));
        if (option == "AUTH" && i + 2 < call.words.size()) {
            ++i;
            continue;
        }
        if (option != "SETNAME" || i + 1 == call.words.size())
            return call.done(errorReply(call, QStringLiteral("syntax error in HELLO")));
        wanted.name = call.words[i + 1];
    }
    call.session = wanted;
    RespWriter reply = call.writer();
    writeHello(reply, call.session);
    call.done(reply.take());
}

void answerClient(RespCall call)
{
    const QByteArray what = call.words[1].toUpper();
    const QByteArray argument = call.words.size() > 2 ? call.words[2] : QByteArray();
    RespWriter reply = call.writer();
    if (what == "SETNAME" && call.words.size() == 3) {
        call.session.name = argument;
        reply.ok();
    } else if (what == "GETNAME") {
        call.session.name.isEmpty() ? reply.null() : reply.string(call.session.name);
    } else if (what == "ID") {
        reply.number(static_cast<qint64>(call.session.id));
    } else if (what == "SETINFO") { // the library's name and version
        reply.ok();
    } else if (what == "SIBLINGS" && (argument.toUpper() == "NEWEST" || argument.toUpper() == "REFUSE")) {
        call.session.siblings = argument.toUpper() == "NEWEST" ? RespSiblings::Newest : RespSiblings::Refuse;
        reply.ok();
    } else {
        writeError(reply, {.message = QStringLiteral("CLIENT knows SETNAME name, GETNAME, ID, SETINFO, and "
                                                     "SIBLINGS NEWEST or REFUSE")});
    }
    call.done(reply.take());
}

// Tools such as redis-benchmark ask for a few settings and warn if there is no answer.
void answerConfig(RespCall call)
{
    struct Setting {
        QByteArrayView name;
        QByteArrayView value;
    };
    static constexpr Setting settings[] = {{"appendonly", "yes"}, {"databases", "1"}, {"save", ""}};
    if (call.words[1].toUpper() != "GET")
        return call.done(errorReply(
            call,
            QStringLiteral("only CONFIG GET is available: a node's options are those of its command line")));
    constexpr size_t maxPatterns = 16;
    if (call.words.size() - 2 > maxPatterns)
        return call.done(
            errorReply(call, QStringLiteral("CONFIG GET takes at most %1 patterns").arg(maxPatterns)));
    std::vector<Glob> globs;
    for (size_t i = 2; i < call.words.size(); ++i)
        globs.emplace_back(call.words[i].toLower());
    std::vector<Setting> found;
    for (const Setting& setting : settings) {
        if (std::ranges::any_of(globs, [&setting](const Glob& glob) { return glob.matches(setting.name); }))
            found.push_back(setting);
    }
    RespWriter reply = call.writer();
    reply.map(static_cast<qsizetype>(found.size()));
    for (const Setting& setting : found) {
        reply.string(setting.name);
        reply.string(setting.value);
    }
    call.done(reply.take());
}

void writeSpec(RespWriter& to, const RespCommandSpec& spec)
{
    to.array(6);
    to.string(spec.name);
    to.number(spec.arity);
    to.array(1);
    to.status(spec.isWrite ? "write" : "readonly");
    to.number(spec.firstKey);
    to.number(spec.lastKey);
    to.number(spec.firstKey == 0 ? 0 : spec.keyStep);
}

// COMMAND [COUNT | INFO name...]
void answerCommand(RespCall call)
{
    const std::span<const RespCommandSpec> all = respCommands();
    const QByteArray what = call.words.size() > 1 ? call.words[1].toUpper() : QByteArray();
    RespWriter reply = call.writer();
    if (what.isEmpty()) {
        reply.array(static_cast<qsizetype>(all.size()));
        for (const RespCommandSpec& spec : all)
            writeSpec(reply, spec);
    } else if (what == "COUNT") {
        reply.number(static_cast<qint64>(all.size()));
    } else if (what == "INFO") {
        reply.array(static_cast<qsizetype>(call.words.size()) - 2);
        for (size_t i = 2; i < call.words.size(); ++i) {
            const RespCommandSpec* spec = respCommand(call.words[i]);
            spec ? writeSpec(reply, *spec) : reply.null();
        }
    } else {
        writeError(reply, {.message = QStringLiteral("COMMAND knows COUNT and INFO")});
    }
    call.done(reply.take());
}

// ---- all keys -------------------------------------------------------------------------------------------

qint64 keyCount(const NodeHealth& node)
{
    KeyEstimate estimate;
    for (const MemberView& each : node.members().members) {
        if (each.reachable || each.member.id == node.id())
            estimate.add(each.keys, each.replicaSlots);
    }
    return static_cast<qint64>(estimate.keys());
}

void answerDbsize(RespCall call)
{
    RespWriter reply = call.writer();
    reply.number(keyCount(call.ports.node));
    call.done(reply.take());
}

void answerInfo(RespCall call)
{
    const StatsView stats = call.ports.node.stats();
    const NodeConfig& config = call.ports.node.config();
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(stats.uptime).count();
    const QString text =
        QStringLiteral("# Server\r\nredis_version:%1\r\nringmaster_version:%2\r\nredis_mode:standalone\r\n"
                       "uptime_in_seconds:%3\r\n\r\n"
                       "# Ringmaster\r\ncluster:%4\r\nnode:%5\r\nserving:%6\r\n\r\n"
                       "# Replication\r\nrole:master\r\n\r\n"
                       "# Keyspace\r\ndb0:keys=%7,expires=0,avg_ttl=0\r\n")
            .arg(QString::fromLatin1(redisVersion), QStringLiteral(RINGMASTER_VERSION))
            .arg(seconds)
            .arg(config.cluster, config.name)
            .arg(call.ports.node.isServing() ? 1 : 0)
            .arg(keyCount(call.ports.node));
    RespWriter reply = call.writer();
    reply.text(text);
    call.done(reply.take());
}

constexpr int leastScanned = 100;

struct ScanRequest {
    Slot from;
    QByteArray pattern = "*";
    int count = leastScanned;
};

Result<ScanRequest> scanIn(const std::vector<QByteArray>& words)
{
    ScanRequest scan;
    bool isNumber = false;
    const uint slot = words[1].toUInt(&isNumber);
    if (!isNumber || slot >= static_cast<uint>(slotCount))
        return failure(ErrorCode::Malformed, QStringLiteral("invalid cursor"));
    scan.from = Slot{static_cast<quint16>(slot)};
    for (size_t i = 2; i < words.size(); i += 2) {
        const QByteArray option = words[i].toUpper();
        const QByteArray value = i + 1 < words.size() ? words[i + 1] : QByteArray();
        const int count = value.toInt(&isNumber);
        if (option == "MATCH" && i + 1 < words.size())
            scan.pattern = value;
        else if (option == "COUNT" && isNumber && count > 0)
            scan.count = std::clamp(count, leastScanned, static_cast<int>(wire::maxKeysInPage));
        else if (option != "TYPE" || value.toLower() != "string")
            return failure(ErrorCode::Malformed, QStringLiteral("syntax error"));
    }
    if (scan.pattern.size() > Glob::maxBytes)
        return failure(ErrorCode::Malformed,
                       QStringLiteral("the pattern is longer than %1 bytes").arg(Glob::maxBytes));
    return scan;
}

// A cursor is a slot, because clients expect a number. So a reply always holds all keys of its slots.
struct Scan : std::enable_shared_from_this<Scan> {
    RespPorts ports;
    ScanRequest request;
    RespWriter reply;
    RespDone done;
    std::vector<Key> keys;

    Scan(RespCall call, ScanRequest scan)
        : ports(call.ports)
        , request(std::move(scan))
        , reply(call.writer())
        , done(std::move(call.done))
    {}

    void readFrom(const ObjectCursor& cursor)
    {
        ports.keys.keys(
            {ports.node.config().partitioner, cursor, literalPrefixOf(request.pattern), request.count},
            [self = shared_from_this()](const RequestResult<PageOfKeys>& page) { self->take(page); });
    }

    void take(const RequestResult<PageOfKeys>& page)
    {
        if (!page) {
            writeError(reply, respErrorOf(page.error().error));
            return done(reply.take());
        }
        keys.insert(keys.end(), page->keys.begin(), page->keys.end());
        if (!page->next)
            return finish(0);
        const Slot next = page->next->slot;
        if (page->next->after && next == request.from)
            return readFrom(*page->next);
        const Partitioner partitioner = ports.node.config().partitioner;
        while (!keys.empty() && slotOf(partitioner, keys.back()) == next)
            keys.pop_back(); // the next reply begins with this slot
        finish(next.value);
    }

    void finish(int next)
    {
        const Glob glob(request.pattern);
        std::erase_if(keys, [&glob](const Key& key) { return !glob.matches(key.bytes()); });
        reply.array(2);
        reply.string(QByteArray::number(next));
        reply.array(static_cast<qsizetype>(keys.size()));
        for (const Key& key : keys)
            reply.string(key.bytes());
        done(reply.take());
    }
};

void answerScan(RespCall call)
{
    const Result<ScanRequest> request = scanIn(call.words);
    if (!request)
        return call.done(errorReply(call, request.error().message));
    const auto scan = std::make_shared<Scan>(std::move(call), *request);
    scan->readFrom({request->from, std::nullopt});
}

} // namespace

std::vector<RespCommandSpec> respServerCommands()
{
    const auto plain = [](QByteArrayView name, int arity, void (*handle)(RespCall),
                          Permission permission = Permission::Identified) {
        return RespCommandSpec{.name = name, .arity = arity, .handle = handle, .permission = permission};
    };
    return {
        plain("ping", -1, answerPing),
        plain("echo", 2, answerEcho),
        plain("quit", 1, answerQuit, Permission::None),
        plain("select", 2, answerSelect),
        plain("auth", -2, answerAuth),
        plain("hello", -1, answerHello),
        plain("client", -2, answerClient),
        plain("config", -2, answerConfig),
        plain("command", -1, answerCommand),
        plain("dbsize", 1, answerDbsize, Permission::Read),
        plain("info", -1, answerInfo, Permission::Read),
        plain("scan", -2, answerScan, Permission::ReadKeys),
    };
}

} // namespace ringmaster
