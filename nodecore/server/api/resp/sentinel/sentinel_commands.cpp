// SPDX-License-Identifier: GPL-3.0-or-later
// The questions that libraries ask a Redis Sentinel.
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/shared.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using InstanceFields = std::vector<std::pair<QByteArrayView, QString>>;

void writeInstance(RespWriter& to, const InstanceFields& fields)
{
    to.map(std::ssize(fields));
    for (const auto& [name, value] : fields) {
        to.string(name);
        to.text(value);
    }
}

// What a question is answered from.
struct SentinelView {
    const RespSentinel& sentinel;
    HostPort master;
    bool isDown = false; // that master
};

void writeMaster(RespWriter& to, const SentinelView& view)
{
    const RespSentinel& sentinel = view.sentinel;
    writeInstance(to, {{"name", sentinel.masterName()},
                       {"ip", view.master.host},
                       {"port", QString::number(view.master.port)},
                       {"flags", view.isDown ? u"s_down,master"_s : u"master"_s},
                       {"role-reported", u"master"_s},
                       {"config-epoch", u"0"_s},
                       {"num-slaves", u"0"_s},
                       {"num-other-sentinels", QString::number(sentinel.peers().size())},
                       {"quorum", u"1"_s}});
}

void writeMasters(RespWriter& to, const SentinelView& view)
{
    to.array(1);
    writeMaster(to, view);
}

void writeMasterAddress(RespWriter& to, const SentinelView& view)
{
    if (view.isDown) {
        to.nullArray();
        return;
    }
    to.array(2);
    to.text(view.master.host);
    to.string(QByteArray::number(view.master.port));
}

// No peer has the flag s_down: node-redis would forget that peer, and may need it after the next failure.
// Perl's Redis takes the name for the address.
void writeSentinels(RespWriter& to, const SentinelView& view)
{
    const std::vector<SentinelPeer> peers = view.sentinel.peers();
    to.array(std::ssize(peers));
    for (const SentinelPeer& peer : peers) {
        writeInstance(to, {{"name", peer.address.toString()},
                           {"ip", peer.address.host},
                           {"port", QString::number(peer.address.port)},
                           {"flags", u"sentinel"_s}});
    }
}

void writeNoReplicas(RespWriter& to, const SentinelView& /*view*/)
{
    to.array(0);
}

struct SentinelQuestion {
    QByteArrayView name;
    void (*write)(RespWriter&, const SentinelView&) = nullptr;
    bool takesMasterName = true;
    bool namesMaster = false;
};

constexpr SentinelQuestion sentinelQuestions[] = {
    {.name = "masters", .write = writeMasters, .takesMasterName = false, .namesMaster = true},
    {.name = "master", .write = writeMaster, .namesMaster = true},
    {.name = "get-master-addr-by-name", .write = writeMasterAddress, .namesMaster = true},
    {.name = "sentinels", .write = writeSentinels},
    {.name = "replicas", .write = writeNoReplicas},
    {.name = "slaves", .write = writeNoReplicas}};

// A node that is no master names another one, except in MASTERS: after the flag s_down, redis-py asks the
// next node, which knows better. If the node knows no other, node-redis needs an error for MASTER, because
// after that flag it asks the same node again.
QByteArray sentinelReply(const RespCall& call)
{
    const QByteArray name = call.words[1].toLower();
    const auto* question =
        std::ranges::find(sentinelQuestions, QByteArrayView(name), &SentinelQuestion::name);
    if (question == std::end(sentinelQuestions) || call.words.size() != (question->takesMasterName ? 3 : 2))
        return errorReply(call, u"SENTINEL knows MASTERS, and with the cluster's name MASTER, "
                                "GET-MASTER-ADDR-BY-NAME, SENTINELS, REPLICAS and SLAVES"_s);
    RespSentinel& sentinel = call.shared->sentinel;
    if (question->takesMasterName && call.words[2] != sentinel.masterName().toUtf8())
        return errorReply(call, u"No such master with that name: use the cluster's name, \"%1\""_s.arg(
                                    sentinel.masterName()));
    SentinelView view{.sentinel = sentinel, .master = sentinel.address()};
    if (question->namesMaster) {
        const std::optional<QString> why = sentinel.whyNoMaster();
        const auto other = why && question->takesMasterName ? sentinel.nextSubstitute() : std::nullopt;
        view.master = other.value_or(view.master);
        view.isDown = why && !other;
        if (!why)
            sentinel.noteClient(call.session.host);
        else if (!other && question->write == writeMaster)
            return errorReply(Error{
                ErrorCode::Unavailable,
                u"Ask another node. %1 is no master now: %2."_s.arg(call.ports.node.config().name, *why)});
    }
    RespWriter reply = call.writer();
    question->write(reply, view);
    return reply.take();
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): the type of all handlers
void answerSentinel(RespCall call)
{
    call.done(sentinelReply(call));
}

// Clients ask the master that a sentinel has named whether it is one.
void applyRole(RespCell& /*cell*/, const RespWords& /*words*/, RespWriter& to)
{
    to.array(3);
    to.string("master");
    to.number(0); // the offset of replication
    to.array(0);  // the replicas
}

} // namespace

std::vector<RespCommandSpec> respSentinelCommands()
{
    return {plainCommand("sentinel", -2, answerSentinel), keylessFunction("role", 1, applyRole)};
}

} // namespace ringmaster
