// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/verdict.h"

#include <algorithm>
#include <set>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

using Step = DiscoveryVerdict::Step;

// The entries of other nodes, sorted by what this node can do with them.
struct SortedEntries {
    std::vector<RegistryEntry> members; // of this node's cluster, as far as this node can tell
    std::set<QString> newNodes;
    int unreadable = 0;
    int atOwnAddress = 0;
    int ofOtherName = 0;
    int ofOtherOrigin = 0;
};

SortedEntries sortEntries(const Listing& listing, const RegistryEntry& self)
{
    SortedEntries sorted;
    sorted.unreadable = listing.unreadable;
    for (const RegistryEntry& entry : listing.entries) {
        if (entry.cluster != self.cluster)
            ++sorted.ofOtherName;
        else if (entry.name == self.name)
            continue;
        else if (entry.peerAddress == self.peerAddress)
            ++sorted.atOwnAddress;
        else if (entry.origin.isEmpty())
            sorted.newNodes.insert(entry.name);
        else if (!self.origin.isEmpty() && entry.origin != self.origin)
            ++sorted.ofOtherOrigin;
        else
            sorted.members.push_back(entry);
    }
    // A new node that dialled two clusters of the same name would merge them.
    const auto differ = [](const RegistryEntry& a, const RegistryEntry& b) { return a.origin != b.origin; };
    if (std::ranges::adjacent_find(sorted.members, differ) != sorted.members.end())
        sorted.ofOtherOrigin = static_cast<int>(std::exchange(sorted.members, {}).size());
    return sorted;
}

void complainOf(const SortedEntries& sorted, DiscoveryVerdict& verdict)
{
    QStringList parts;
    for (const auto& [count, what] :
         {std::pair{sorted.unreadable, "unreadable"_L1},
          std::pair{sorted.atOwnAddress, "with this node's address and another name"_L1},
          std::pair{sorted.ofOtherName, "of another cluster"_L1},
          std::pair{sorted.ofOtherOrigin, "of a separately founded cluster with the same name"_L1}}) {
        verdict.ignored += count;
        if (count > 0)
            parts.append(u"%1 %2"_s.arg(count).arg(what));
    }
    verdict.complaint = parts.join(u", "_s);
}

DiscoveryVerdict waitFor(QString what)
{
    return {.step = Step::Wait, .waitsFor = std::move(what)};
}

// The conditions for founding that all kinds of registries share. nodes: the new nodes, this one included.
DiscoveryVerdict stepWithNewNodes(qsizetype nodes, const DiscoveryView& view, Step afterListening)
{
    if (view.expected == 0)
        return waitFor(u"a member, because its options do not let it found a cluster"_s);
    if (nodes < view.expected)
        return waitFor(u"a member, or for %1 new nodes (--discover-expect); it knows %2"_s.arg(view.expected)
                           .arg(nodes));
    return {.step = view.hasListened ? afterListening : Step::Listen,
            .waitsFor = u"members to appear; if none does, one of the new nodes founds the cluster"_s};
}

DiscoveryVerdict stepByEntries(const Listing& listing, const SortedEntries& sorted, const DiscoveryView& view)
{
    if (!sorted.members.empty())
        return waitFor(u"a link with one of the listed members"_s);
    if (sorted.unreadable + sorted.atOwnAddress + sorted.ofOtherOrigin > 0)
        return waitFor(u"the ignored entries to disappear, because they may belong to its cluster"_s);
    if (std::ranges::count(listing.entries, view.self) == 0)
        return waitFor(u"the registry to list this node"_s);
    if (listing.founderMark == view.ownMark)
        return {.step = Step::Found};
    if (listing.founderMark)
        return waitFor(u"a member, because the cluster was founded already. If it is gone for good, delete "
                       u"the key \"founder\" in the registry"_s);
    return stepWithNewNodes(std::ssize(sorted.newNodes) + 1, view, Step::Claim);
}

DiscoveryVerdict judgeEntries(const Listing& listing, const DiscoveryView& view)
{
    const SortedEntries sorted = sortEntries(listing, view.self);
    const bool isNew = view.self.origin.isEmpty();
    DiscoveryVerdict verdict = isNew ? stepByEntries(listing, sorted, view) : DiscoveryVerdict{Step::Stay};
    for (const RegistryEntry& entry : sorted.members) {
        const auto peer = std::ranges::find(view.peers, entry.name, &DiscoveryView::Peer::name);
        if (isNew || (peer != view.peers.end() && !peer->isReachable))
            verdict.seeds.append(entry.peerAddress);
    }
    complainOf(sorted, verdict);
    return verdict;
}

DiscoveryVerdict stepByAddresses(const QStringList& addresses, const DiscoveryView& view)
{
    if (addresses.isEmpty())
        return waitFor(u"an address to be listed"_s);
    for (const QString& address : addresses) {
        if (!view.answering.contains(address))
            return waitFor(
                u"a member, or for a node of its cluster at every listed address; %1 has none"_s.arg(
                    address));
    }
    for (const DiscoveryView::Peer& peer : view.peers) {
        if (peer.isNew && peer.name < view.self.name)
            return waitFor(u"%1 to found the cluster"_s.arg(peer.name));
    }
    if (addresses.size() == 1 && view.peers.empty() && view.expected > 1)
        return waitFor(
            u"a member, or for %1 new nodes (--discover-expect); it knows 1. A StatefulSet needs podManagementPolicy: Parallel"_s
                .arg(view.expected));
    return stepWithNewNodes(std::ranges::count_if(view.peers, &DiscoveryView::Peer::isReachable) + 1, view,
                            Step::Found);
}

DiscoveryVerdict judgeAddresses(const QStringList& addresses, const DiscoveryView& view)
{
    const bool isNew = view.self.origin.isEmpty();
    DiscoveryVerdict verdict = isNew ? stepByAddresses(addresses, view) : DiscoveryVerdict{Step::Stay};
    if (isNew || !std::ranges::all_of(view.peers, &DiscoveryView::Peer::isReachable))
        verdict.seeds = addresses;
    return verdict;
}

} // namespace

DiscoveryVerdict judgeListing(const Listing& listing, const DiscoveryView& view)
{
    DiscoveryVerdict verdict =
        listing.addresses ? judgeAddresses(*listing.addresses, view) : judgeEntries(listing, view);
    verdict.seeds.removeAll(view.self.peerAddress);
    verdict.seeds.removeDuplicates();
    verdict.seeds = verdict.seeds.mid(0, DiscoveryVerdict::maxSeeds);
    return verdict;
}

} // namespace ringmaster
