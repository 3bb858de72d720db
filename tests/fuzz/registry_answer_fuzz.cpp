// SPDX-License-Identifier: GPL-3.0-or-later
// The answers of etcd and Consul, an entry as ZooKeeper stores it, and the verdict on them.
#include "nodecore/server/discovery/registries/answers.h"
#include "nodecore/server/discovery/verdict.h"
#include "tests/fuzz/fuzz.h"

using namespace ringmaster;
using namespace Qt::StringLiterals;
using fuzz::require;

namespace {

void checkListing(const Result<Listing>& listing)
{
    if (!fuzz::isUnderstood(listing))
        return;
    require(listing->size() <= Listing::maxEntries, "a listing is bounded");
    for (const RegistryEntry& entry : listing->entries)
        require(RegistryEntry::decode(entry.encoded()) == entry, "an entry is written as it was read");
    for (const QString& origin : {QString(), u"0000000a"_s}) {
        const DiscoveryView view{.self = {u"shop"_s, u"n2"_s, u"n2:7101"_s, u"n2:8101"_s, origin},
                                 .peers = {{u"n1"_s}},
                                 .ownMark = "mine",
                                 .hasListened = true};
        const DiscoveryVerdict verdict = judgeListing(*listing, view);
        require(verdict.seeds.size() <= DiscoveryVerdict::maxSeeds, "seeds are bounded");
        for (const QString& seed : verdict.seeds)
            require(isDialable(seed) && seed != view.self.peerAddress, "a seed is another node's address");
        require(origin.isEmpty() != (verdict.step == DiscoveryVerdict::Step::Stay), "a member stays");
        require(verdict.step != DiscoveryVerdict::Step::Found || listing->founderMark == view.ownMark,
                "only the owner of the mark founds");
        require(verdict.complaint.isEmpty() == (verdict.ignored == 0), "ignored entries are reported");
    }
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    const QByteArray body = fuzz::viewOf(data, size).toByteArray();
    checkListing(etcd::parseRange(body, "/f/"));
    checkListing(consul::parseHealth(body));
    Listing single;
    single.add(body);
    checkListing(single);
    if (const auto token = etcd::parseToken(body); fuzz::isUnderstood(token))
        require(!token->contains('\n') && !token->contains('\r'), "a token fits into a header field");
    fuzz::isUnderstood(etcd::parseGrant(body));
    fuzz::isUnderstood(etcd::parseKeepAlive(body));
    fuzz::isUnderstood(consul::parseKeys(body, u"f/"_s));
    return 0;
}
