// SPDX-License-Identifier: GPL-3.0-or-later
// Commands about the connection and the node.
#include "nodecore/protocol/glob.h"
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/key_census.h"
#include "nodecore/server/api/resp/shared.h"

#include <algorithm>

namespace ringmaster {

namespace {

void applyEcho(RespCell&, const RespWords& words, RespWriter& to)
{
    words.size() == 1 ? to.status("PONG") : to.string(words[1]);
}

// Every node serves reads and writes, so READONLY and READWRITE have nothing to switch.
void applyReadMode(RespCell&, const RespWords&, RespWriter& to)
{
    to.ok();
}

void answerQuit(RespCall call)
{
    call.session.hasQuit = true;
    call.done(okReply());
}

// A node that has just started may have missed a switch, or not know its cluster at all.
std::optional<Error> whyDatabasesAreUnknown(const NodeHealth& node)
{
    if (node.ring().nodes().empty())
        return Error{ErrorCode::Unavailable, QStringLiteral("This node has not joined its cluster yet.")};
    return node.refusalOfClients();
}

void answerSelect(RespCall call)
{
    RespWriter reply = call.writer();
    const std::optional<qint64> number = integerIn(call.words[1], reply);
    if (!number)
        return call.done(reply.take());
    if (*number < 0 || *number >= respDatabaseCount)
        return call.done(errorReply(call, QStringLiteral("DB index is out of range")));
    RespSession& session = call.session;
    if (*number == 0) {
        session.hadDatabases.reset();
    } else if (const std::optional<Error> why = whyDatabasesAreUnknown(call.ports.node)) {
        session.hasQuit = true; // or the client would go on in database 0
        return call.done(errorReply(*why));
    } else {
        session.hadDatabases = hasRespDatabases(call.ports.node);
    }
    if (session.hadDatabases == false) {
        call.shared->notices.noteRefusedSelect();
        return call.done(errorReply(call, QStringLiteral("DB index is out of range: there is only database "
                                                         "0. See \"ringctl redis databases --help\"")));
    }
    session.database = static_cast<int>(*number);
    session.isInWrongDatabase = false;
    call.done(okReply());
}

QString noPasswords()
{
    return QStringLiteral("this port has no passwords: connect without AUTH");
}

void answerAuth(RespCall call)
{
    call.done(call.session.hasUsers ? okReply() : errorReply(call, noPasswords()));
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
    const QByteArray databases =
        QByteArray::number(hasRespDatabases(call.ports.node) ? respDatabaseCount : 1);
    const Setting settings[] = {{"appendonly", "yes"}, {"databases", databases}, {"save", ""}};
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

void answerDbsize(RespCall call)
{
    countKeys(call, call.session.database,
              [database = call.session.database, reply = call.writer(),
               done = call.done](const Result<KeysByDatabase>& counts) mutable {
                  if (!counts)
                      return done(errorReply(counts.error()));
                  reply.number(counts->at(static_cast<size_t>(database)));
                  done(reply.take());
              });
}

} // namespace

std::vector<RespCommandSpec> respServerCommands()
{
    return {
        keylessFunction("ping", -1, applyEcho),
        keylessFunction("echo", 2, applyEcho),
        keylessFunction("readonly", 1, applyReadMode),
        keylessFunction("readwrite", 1, applyReadMode),
        plainCommand("quit", 1, answerQuit, Permission::None),
        plainCommand("select", 2, answerSelect),
        plainCommand("auth", -2, answerAuth),
        plainCommand("hello", -1, answerHello),
        plainCommand("client", -2, answerClient),
        plainCommand("config", -2, answerConfig),
        plainCommand("command", -1, answerCommand),
        plainCommand("dbsize", 1, answerDbsize, Permission::Read).onDatabase(),
    };
}

} // namespace ringmaster
