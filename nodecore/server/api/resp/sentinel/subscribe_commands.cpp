// SPDX-License-Identifier: GPL-3.0-or-later
// SUBSCRIBE and its relatives, only for the channels of the sentinel.
#include "nodecore/server/api/resp/commands.h"
#include "nodecore/server/api/resp/shared.h"

#include <algorithm>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// Each name gets a reply of its own.
constexpr size_t mostChannelsOfCommand = 64;

bool isAboutPatterns(const RespCall& call)
{
    return call.words.front().toLower().startsWith('p');
}

QByteArrayList& subscribedNames(const RespCall& call)
{
    RespSubscriptions& subscriptions = call.session.subscriptions;
    return isAboutPatterns(call) ? subscriptions.patterns : subscriptions.channels;
}

void confirmSubscription(RespWriter& to, const RespCall& call, const std::optional<QByteArray>& name)
{
    to.push(3);
    to.string(call.words.front().toLower());
    to.stringOrNull(name);
    to.number(call.session.subscriptions.count());
}

QByteArray subscribe(const RespCall& call, const QByteArrayList& names)
{
    if (!std::ranges::all_of(names, isAboutPatterns(call) ? isSentinelPattern : isSentinelChannel))
        return errorReply(call, u"Ringmaster has no pub/sub. Only the channels of a Redis Sentinel exist, "
                                "such as +sdown"_s);
    call.shared->sentinel.watch();
    QByteArrayList& subscribed = subscribedNames(call);
    RespWriter reply = call.writer();
    for (const QByteArray& name : names) {
        if (!subscribed.contains(name))
            subscribed.append(name);
        confirmSubscription(reply, call, name);
    }
    RespSubscriptions& all = call.session.subscriptions;
    if (!all.missedSwitch.isEmpty() && all.channels.contains(switchMasterChannel))
        all.writeMessage(reply, switchMasterChannel.toByteArray(), std::exchange(all.missedSwitch, {}));
    return reply.take();
}

QByteArray unsubscribe(const RespCall& call, const QByteArrayList& names)
{
    QByteArrayList& subscribed = subscribedNames(call);
    const QByteArrayList ended = names.isEmpty() ? subscribed : names;
    RespWriter reply = call.writer();
    if (ended.isEmpty())
        confirmSubscription(reply, call, std::nullopt);
    for (const QByteArray& name : ended) {
        subscribed.removeOne(name);
        confirmSubscription(reply, call, name);
    }
    return reply.take();
}

template <QByteArray (*change)(const RespCall&, const QByteArrayList&)>
void answerSubscription(RespCall call)
{
    if (call.words.size() - 1 > mostChannelsOfCommand)
        call.done(errorReply(call, u"a command takes at most %1 channels"_s.arg(mostChannelsOfCommand)));
    else
        call.done(change(call, QByteArrayList(call.words.begin() + 1, call.words.end())));
}

void answerPingOfSubscriber(RespCall call)
{
    RespWriter reply = call.writer();
    reply.array(2);
    reply.string("pong");
    reply.string(call.words.size() > 1 ? call.words[1] : QByteArray());
    call.done(reply.take());
}

} // namespace

std::vector<RespCommandSpec> respSubscribeCommands()
{
    return {plainCommand("subscribe", -2, answerSubscription<subscribe>),
            plainCommand("psubscribe", -2, answerSubscription<subscribe>),
            plainCommand("unsubscribe", -1, answerSubscription<unsubscribe>),
            plainCommand("punsubscribe", -1, answerSubscription<unsubscribe>)};
}

const RespCommandSpec* commandOfSubscriber(const RespCommandSpec& command)
{
    static const RespCommandSpec ping = plainCommand("ping", -1, answerPingOfSubscriber);
    if (command.name == ping.name)
        return &ping;
    return command.name.endsWith("subscribe") || command.name == QByteArrayView("quit") ? &command : nullptr;
}

} // namespace ringmaster
