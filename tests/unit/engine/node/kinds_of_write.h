// SPDX-License-Identifier: GPL-3.0-or-later
// A write of each kind to the key "k", and a cluster on which to break things around it.
#pragma once

#include "nodecore/engine/version/expiry.h"
#include "nodecore/engine/wire/hello.h"
#include "tests/unit/engine/node/key_writes.h"

#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace ringmaster::kinds_of_write {

using namespace std::chrono_literals;

using Answer = std::shared_ptr<std::optional<RequestResult<PutResponse>>>;

inline PutRequest plain(SiblingSet::Content content, const VersionVector& context = {})
{
    return {.key = keyOf("k"), .content = std::move(content), .context = context, .options = {}};
}

inline PutRequest set(const QByteArray& value, Ttl ttl = noTtl)
{
    PutRequest write = plain(value);
    write.replacesAll = true;
    write.ttl = ttl;
    return write;
}

inline PutRequest del()
{
    PutRequest write = plain({});
    write.replacesAll = true;
    write.precondition = Precondition::Present;
    return write;
}

inline PutRequest setIfAbsent(const QByteArray& value)
{
    PutRequest write = set(value);
    write.precondition = Precondition::Absent;
    write.needsMajority = true;
    return write;
}

inline PutRequest setIfUnchanged(const QByteArray& value, const SiblingSet& read)
{
    PutRequest write = plain(value, read.context());
    write.precondition = Precondition::Unchanged;
    write.contextExpiry = firstExpiry(read, write.context);
    write.needsMajority = true;
    return write;
}

inline PutRequest renewal(const SiblingSet& read, Ttl ttl)
{
    const Sibling version = read.siblings().at(0);
    PutRequest write = plain(version.value, read.context());
    write.precondition = Precondition::Unchanged;
    write.renews = version.dot;
    write.ttl = ttl;
    return write;
}

inline bool isUnmet(const RequestResult<PutResponse>& result)
{
    return !result && result.error().error.code == ErrorCode::PreconditionFailed;
}

// A settled cluster. Its nodes are named by their place on the walk of the key "k".
struct Site {
    explicit Site(int nodes = 3, quint16 version = protocolVersion)
        : cluster({.nodes = nodes})
    {
        cluster.network().useVersion(version);
        if (!cluster.startAll())
            qFatal("the cluster did not form");
        walk = walkOf(cluster, "k");
        cluster.runFor(60s);
    }

    RequestResult<PutResponse> put(size_t through, PutRequest write)
    {
        return putThrough(cluster, walk[through], std::move(write));
    }
    Answer begin(size_t through, PutRequest write)
    {
        auto answer = std::make_shared<Answer::element_type>();
        cluster.node(walk[through]).requests().put(std::move(write), [answer](const auto& result) {
            *answer = result;
        });
        cluster.touched(walk[through]);
        return answer;
    }
    SiblingSet read(size_t through = 1) { return cluster.get(walk[through], "k").value().siblings; }
    QByteArrayList last()
    {
        SiblingSet shown = cluster.get(walk[1], "k", {.quorum = 3}).value().siblings;
        shown.hideOverwritten();
        return shown.hasValue() ? valuesOf(shown) : QByteArrayList();
    }
    bool isListed()
    {
        std::optional<bool> found;
        cluster.node(walk[1]).requests().keys({.limit = 10}, [&](const RequestResult<PageOfKeys>& page) {
            found = !page.value().keys.empty();
        });
        cluster.touched(walk[1]);
        return cluster.runUntil([&] { return found.has_value(); }) && found == true;
    }
    QString address(size_t node) const { return cluster.address(walk[node]); }
    void cut(size_t one, size_t other)
    {
        cluster.network().cut(address(one), address(other));
        cluster.network().cut(address(other), address(one));
    }

    // The first primary stores the write. All nodes die before another one has, and only the others return.
    [[nodiscard]] bool failOnFirstPrimary(PutRequest write)
    {
        const auto others = std::span(walk).subspan(1);
        const auto copy = [this] {
            return cluster.node(walk[0]).ownCopies().ownCopy(keyOf("k")).value().encoded();
        };
        cluster.runFor(1s);
        for (const int node : others)
            cluster.setCommitDelay(node, 1h);
        const QByteArray before = copy();
        const bool isVote = write.needsMajority;
        const Answer answer = begin(0, std::move(write));
        cluster.runFor(100ms);
        const bool isInDoubt = !answer->has_value() && (isVote || copy() != before);
        for (const int node : walk)
            cluster.crash(node);
        for (const int node : others) {
            cluster.setCommitDelay(node, VirtualClusterConfig().commitDelay);
            cluster.start(node);
        }
        cluster.runFor(10s);
        return isInDoubt;
    }
    void heal()
    {
        cluster.network().healAll();
        for (const int node : walk) {
            if (!cluster.isUp(node))
                cluster.start(node);
        }
        cluster.runFor(30s);
    }

    VirtualCluster cluster;
    std::vector<int> walk;
};

} // namespace ringmaster::kinds_of_write
