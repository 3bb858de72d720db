// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/silent_addresses.h"

#include "nodecore/io/httpclient/node_request.h"
#include "nodecore/io/stream/name_lookup.h"

#include <QSet>
#include <QTimer>

#include <algorithm>
#include <chrono>
#include <memory>

namespace ringmaster {

namespace {

constexpr std::chrono::seconds longestLookUp{2};

QList<QHostAddress> addressesOfHost(const QString& host, const ResolvedHosts& hosts)
{
    const QHostAddress literal(host);
    return literal.isNull() ? hosts.value(host) : QList{literal};
}

bool isAddressOf(const MemberSnapshot& member, const QUrl& given, const ResolvedHosts& hosts)
{
    const QUrl announced = member.url();
    if (announced.port() != originOf(given).port())
        return false;
    const QList<QHostAddress> candidates = addressesOfHost(announced.host(), hosts);
    return announced.host() == given.host() ||
           std::ranges::any_of(addressesOfHost(given.host(), hosts),
                               [&candidates](const QHostAddress& one) { return candidates.contains(one); });
}

// Has a member once for each node that lists it.
QList<MemberSnapshot> listedMembers(const QList<AskedNode>& asked)
{
    QList<MemberSnapshot> members;
    for (const AskedNode& node : asked) {
        if (node.members)
            members += node.members->members;
    }
    return members;
}

bool isAnnounced(const QUrl& given, const QList<MemberSnapshot>& members, const ResolvedHosts& hosts)
{
    return std::ranges::any_of(
        members, [&](const MemberSnapshot& member) { return isAddressOf(member, given, hosts); });
}

QSet<QString> namesToResolve(const QList<AskedNode>& asked)
{
    const QList<MemberSnapshot> members = listedMembers(asked);
    const auto isInDoubt = [&](const AskedNode& node) {
        return !node.members && !isAnnounced(node.url, members, {});
    };
    if (members.isEmpty() || std::ranges::none_of(asked, isInDoubt))
        return {};
    QSet<QString> names;
    QSet<int> ports;
    for (const AskedNode& node : asked) {
        names.insert(node.url.host());
        ports.insert(originOf(node.url).port());
    }
    for (const MemberSnapshot& member : members) {
        if (const QUrl announced = member.url(); ports.contains(announced.port()))
            names.insert(announced.host());
    }
    names.removeIf([](const QString& name) { return !QHostAddress(name).isNull(); });
    return names;
}

} // namespace

SilentAddress classifySilent(const QUrl& silent, const QList<AskedNode>& asked, const ResolvedHosts& hosts)
{
    const QList<MemberSnapshot> members = listedMembers(asked);
    if (isAnnounced(silent, members, hosts))
        return SilentAddress::OfMember;
    const bool usesOtherAddresses = std::ranges::any_of(
        asked, [&](const AskedNode& node) { return node.members && !isAnnounced(node.url, members, hosts); });
    const bool isComparable = !usesOtherAddresses && !addressesOfHost(silent.host(), hosts).isEmpty();
    const bool lacksMember = std::ranges::any_of(members, [&](const MemberSnapshot& member) {
        const auto isGiven = [&](const AskedNode& node) { return isAddressOf(member, node.url, hosts); };
        return !member.reachable && !hasLeftRing(member) && std::ranges::none_of(asked, isGiven);
    });
    return lacksMember && !isComparable ? SilentAddress::LikelyOfMember : SilentAddress::Unknown;
}

void resolveHosts(const QList<AskedNode>& asked, QObject* context, std::function<void(ResolvedHosts)> done)
{
    const QSet<QString> names = namesToResolve(asked);
    const auto hosts = std::make_shared<ResolvedHosts>();
    auto* deadline = new QTimer(context); // deleting it drops the outstanding answers
    deadline->setSingleShot(true);
    QObject::connect(deadline, &QTimer::timeout, deadline, [deadline, hosts, done = std::move(done)] {
        deadline->deleteLater();
        done(*hosts);
    });
    deadline->start(names.isEmpty() ? std::chrono::seconds(0) : longestLookUp);
    for (const QString& name : names) {
        lookUpName(name, deadline, [=](const HostAddresses& addresses) {
            hosts->insert(name, addresses.value_or(QList<QHostAddress>()));
            if (hosts->size() == names.size() && deadline->isActive())
                deadline->start(0);
        });
    }
}

} // namespace ringmaster
