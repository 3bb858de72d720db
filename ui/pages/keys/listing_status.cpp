// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/listing_status.h"

#include "nodecore/base/utf8.h"
#include "nodecore/engine/ring/key_estimate.h"
#include "ui/pages/keys/key_catalog.h"
#include "ui/session/words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString nothingFound(const KeyQuery& query)
{
    if (!query.text.isEmpty())
        return ListingStatus::tr("No value contains this. Upper and lower case differ.");
    if (!query.pattern.isEmpty())
        return ListingStatus::tr("No key matches this pattern as a whole. A * stands for any characters.");
    if (query.range != KeyInterval())
        return ListingStatus::tr("No key lies in this range. Keys are compared byte by byte.");
    if (query.prefix.contains('*'))
        return ListingStatus::tr("No key begins with this. To use *, search by pattern.");
    return query.prefix.isEmpty() ? ListingStatus::tr("There are no keys yet. Create one, or import a file.")
                                  : ListingStatus::tr("No key begins with this.");
}

bool showsProgress(const KeyListing& listing)
{
    using State = KeyListing::State;
    return (listing.state() == State::Reading || listing.state() == State::Waiting) &&
           listing.cause() == KeyListing::Cause::User;
}

QString searchedShare(const KeyListing& listing)
{
    return ListingStatus::tr("%1 %").arg(static_cast<int>(listing.share() * 100));
}

QString progressOfSearch(const KeyListing& listing)
{
    if (listing.readsIndex())
        return ListingStatus::tr("Reading the keys in order…");
    const QString words = listing.showsOnlyFirstKeys()
                              ? ListingStatus::tr("%1 searched. These keys are the first; the others follow.")
                          : listing.hasAll()
                              ? ListingStatus::tr("Listing again: %1")
                              : ListingStatus::tr("%1 searched. More keys may appear between these.");
    return words.arg(searchedShare(listing));
}

bool knowsItsKeyCount(const MemberSnapshot& member)
{
    return member.reachable && !member.isBeingFilled;
}

void describeRows(ListingStatus& status, const KeyListing& shown)
{
    using State = KeyListing::State;
    if (showsProgress(shown)) {
        status.note = progressOfSearch(shown);
        status.whenEmpty = ListingStatus::tr("Searching…");
        status.share = shown.share();
        status.offer = ListingStatus::Offer::Stop;
    } else if (shown.state() == State::Stopped) {
        status.note =
            ListingStatus::tr("Stopped at %1. Keys may be missing between these.").arg(searchedShare(shown));
        status.whenEmpty = ListingStatus::tr("Nothing was found so far.");
        status.offer = ListingStatus::Offer::GoOn;
    } else if (shown.state() == State::Failed) {
        status.note = ListingStatus::tr("Keys may be missing. %1").arg(shown.problem());
        status.whenEmpty = ListingStatus::tr("The keys cannot be listed. %1").arg(shown.problem());
        status.offer = ListingStatus::Offer::GoOn;
        status.isProblem = true;
    } else if (shown.state() == State::Full) {
        status.note = ListingStatus::tr("Too many keys: this is a sample of about %1. Type a longer prefix.")
                          .arg(searchedShare(shown));
    } else if (!shown.gaps().isEmpty()) {
        status.note = shown.gaps().words();
        status.whenEmpty = ListingStatus::tr("Nothing was found. %1").arg(status.note);
        status.isProblem = true;
    } else if (KeyCatalog::needsRefresh(shown)) {
        status.note = ListingStatus::tr("The cluster has changed since this search.");
    }
}

void describeTree(ListingStatus& status, const KeyListing& all)
{
    if (showsProgress(all)) {
        status.note = ListingStatus::tr("Counting all keys for the tree: %1").arg(searchedShare(all));
        status.offer = ListingStatus::Offer::Stop;
    } else if (!all.hasAll()) {
        status.note = ListingStatus::tr("A count with + in the tree is only partial.");
        if (all.state() == KeyListing::State::Stopped)
            status.offer = ListingStatus::Offer::GoOn;
    } else if (KeyCatalog::needsRefresh(all)) {
        status.note = ListingStatus::tr("The cluster has changed since the tree was counted.");
    }
}

} // namespace

ListingStatus statusOf(const KeyCatalog& catalog)
{
    const KeyListing& shown = catalog.shown();
    const QString keys = counted(shown.keys().size(), ListingStatus::tr("key"), ListingStatus::tr("keys"));
    const QString partial =
        shown.gaps().isEmpty() ? ListingStatus::tr("%1 so far") : ListingStatus::tr("%1 or more");
    ListingStatus status{.count = shown.hasAll() ? keys : partial.arg(keys),
                         .whenEmpty = nothingFound(shown.query())};
    describeRows(status, shown);
    if (status.note.isEmpty())
        describeTree(status, catalog.all());
    return status;
}

void describeOrder(ListingStatus& status, const KeyCatalog& catalog, int unread)
{
    const int listed = catalog.shown().rows().size();
    QString words;
    if (unread > 0)
        words = ListingStatus::tr("Sorting: %1 of %2 keys read.")
                    .arg(grouped(std::max(0, listed - unread)), grouped(listed));
    else if (!catalog.shown().hasAll())
        words = ListingStatus::tr("Only the keys found are sorted.");
    else if (status.note.isEmpty())
        words = ListingStatus::tr("Sorted as last read. Refresh reads all keys again.");
    status.note = (words + u' ' + status.note).trimmed();
}

QStringList listingArguments(const KeyQuery& query)
{
    QStringList arguments{u"keys"_s, u"--sort"_s};
    for (const auto& [option, bytes] : {std::pair{u"--prefix="_s, query.prefix},
                                        {u"--start="_s, query.range.start},
                                        {u"--end="_s, query.range.end.value_or(QByteArray())},
                                        {u"--match="_s, query.pattern},
                                        {u"--contains="_s, query.text}}) {
        if (!bytes.isEmpty())
            arguments.append(option + textFromUtf8(bytes));
    }
    return arguments;
}

qint64 estimatedKeys(const ClusterSnapshot& cluster)
{
    KeyEstimate estimate;
    for (const MemberSnapshot& member : cluster.members) {
        if (knowsItsKeyCount(member))
            estimate.add(static_cast<quint64>(member.keys), member.replicaSlots);
    }
    return static_cast<qint64>(estimate.keys());
}

QString estimatedKeyCount(const ClusterSnapshot& cluster)
{
    const bool isCounted = std::ranges::any_of(cluster.members, [](const MemberSnapshot& member) {
        return knowsItsKeyCount(member) && member.replicaSlots == slotCount;
    });
    const qint64 keys = estimatedKeys(cluster);
    const QString number = isCounted ? grouped(keys) : u'≈' + grouped(keys);
    return keys > 0 ? number : QString();
}

} // namespace ringmaster
