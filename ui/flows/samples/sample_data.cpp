// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/samples/sample_data.h"

#include "nodecore/client/rewrite.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"

namespace ringmaster {
namespace {

Key cartKey(int number)
{
    return *Key::fromBytes("sample:cart:" + QByteArray::number(number));
}

QByteArray cartValue(int milk, const QByteArray& more = {})
{
    return R"({"bread": 2, "milk": )" + QByteArray::number(milk) +
           (more.isEmpty() ? "" : R"(, ")" + more + R"(": 1)") + '}';
}

WriteOrder cartOrder(const Key& key, const ClientValue& read, const QByteArray& cart)
{
    return {.key = key,
            .value = ValueChange{.bytes = cart}.appliedTo(keptValueOf(read.siblings)),
            .context = read.context};
}

} // namespace

void SampleData::add()
{
    if (isBusy())
        return;
    m_adding = carts;
    m_added = 0;
    m_problem.clear();
    ClientOptions options;
    options.ifAbsent = true;
    const auto take = [this](const ClientResult<ClientValue>& result) {
        m_added += result ? 1 : 0;
        if (!result && result.error().word != ErrorWord::PreconditionFailed && m_problem.isEmpty())
            m_problem = result.error().message;
        if (--m_adding > 0)
            return;
        const QString added =
            tr("Added %1 that begin with “sample:cart:”.").arg(counted(m_added, tr("key"), tr("keys")));
        Q_EMIT said(m_problem.isEmpty() ? added : tr("%1 The others failed: %2").arg(added, m_problem));
        m_session.select(cartKey(1));
        Q_EMIT changed();
    };
    for (int number = 1; number <= carts; ++number)
        m_session.source().client().put(cartKey(number), {.bytes = cartValue(1 + number % 4)}, {}, options,
                                        this, take);
    Q_EMIT changed();
}

std::optional<Key> SampleData::cartOf(const QStringList& nodes) const
{
    const ClusterFacts& facts = m_session.facts();
    for (int number = 1; number <= carts; ++number) {
        const auto found = std::ranges::count_if(primariesOf(facts, cartKey(number)), [&](int member) {
            return nodes.contains(facts.snapshot.members.at(member).name);
        });
        if (found == nodes.size() && !isStrict(facts, cartKey(number)))
            return cartKey(number);
    }
    return std::nullopt;
}

std::optional<Key> SampleData::cartOrAny(const QStringList& nodes) const
{
    const std::optional<Key> cart = cartOf(nodes);
    return cart ? cart : cartOf({});
}

int SampleData::quorumFor(const ClusterSide& side, const ClusterFacts& facts)
{
    return std::min(facts.snapshot.writeQuorum, static_cast<int>(side.members.size()));
}

void SampleData::writeKeyOf(const QString& node)
{
    const std::optional<Key> key = cartOrAny({node});
    if (!key)
        return;
    if (const MemberSnapshot* through = m_session.facts().member(m_session.port().through());
        through && !through->reachable)
        m_session.port().setThrough({});
    readThen(*key, [this, key](const ClientValue& read) {
        write(m_session.port(), cartOrder(*key, read, cartValue(++m_changes)), [] {});
    });
}

void SampleData::writeOnBothSides()
{
    const QList<ClusterSide> sides = m_session.facts().sides;
    if (sides.size() < 2)
        return;
    const std::optional<Key> key = cartOrAny({sides.at(0).members.first(), sides.at(1).members.first()});
    if (!key)
        return;
    const auto writeThrough = [this, key](const ClusterSide& side, const QByteArray& item,
                                          const ClientValue& read, const std::function<void()>& then) {
        WriteOrder order = cartOrder(*key, read, cartValue(1, item));
        order.quorum = quorumFor(side, m_session.facts());
        const QList<UserPort*> clients = m_session.clients().all();
        const auto there = std::ranges::find_if(
            clients, [&side](const UserPort* each) { return side.members.contains(each->through()); });
        UserPort& client = there == clients.end() ? m_session.port() : **there;
        const QString chosen = client.through();
        if (there == clients.end())
            client.setThrough(side.members.first());
        write(client, order, [&client, chosen, then] {
            client.setThrough(chosen);
            then();
        });
    };
    readThen(*key, [=](const ClientValue& read) {
        writeThrough(sides.at(0), "tea", read, [=] { writeThrough(sides.at(1), "jam", read, [] {}); });
    });
}

// If the key cannot be read, the write has no context, and at worst makes a sibling.
void SampleData::readThen(const Key& key, const Then& then)
{
    if (isBusy())
        return;
    const auto take = [this, then](const ClientResult<ClientValue>& result) {
        finish(m_call);
        then(result.value_or(ClientValue()));
    };
    ClusterSource& source = m_session.source();
    m_call = source.backgroundReads().read(source.port(), {.key = key, .quorum = 1}, take);
    Q_EMIT changed();
}

void SampleData::write(UserPort& client, const WriteOrder& order, const std::function<void()>& then)
{
    m_call = client.write(order, [this, key = order.key, then](const ClientResult<ClientValue>& result) {
        finish(m_call);
        if (result)
            m_session.selectRead(key, *result);
        else
            Q_EMIT said(result.error().message);
        then();
        Q_EMIT changed();
    });
}

} // namespace ringmaster
