// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/own_objects.h"

#include "nodecore/base/utf8.h"

#include <QTimer>

#include <memory>

namespace ringmaster {

namespace {

struct Walk {
    const OwnCopyService& copies;
    HttpReply reply;
    OwnPageHandler handle;
    std::function<void()> done;
};

void takePage(const std::shared_ptr<const Walk>& walk, const ObjectCursor& from)
{
    // First of all: the node may have gone, together with its clients.
    if (!walk->reply.isAwaited())
        return;
    walk->copies.ownObjects(from, [walk](const Result<OwnObjectsPage>& page) {
        if (!page)
            return walk->reply.fail(page.error());
        walk->handle(page->objects, [walk, next = page->next] {
            if (!next)
                return walk->done();
            QTimer::singleShot(0, [walk, next] { takePage(walk, *next); });
        });
    });
}

} // namespace

void walkOwnObjects(const OwnCopyService& copies, const HttpReply& reply, OwnPageHandler handle,
                    std::function<void()> done)
{
    takePage(std::make_shared<const Walk>(Walk{copies, reply, std::move(handle), std::move(done)}), {});
}

ListingPermit takeListingPermit(const DialectPorts& ports, const HttpReply& reply)
{
    if (*ports.listings == mostListingsAtOnce) {
        reply.fail(
            Error{ErrorCode::Unavailable,
                  QStringLiteral("This node is listing its keys for %1 other clients. Try again in a moment.")
                      .arg(mostListingsAtOnce)});
        return nullptr;
    }
    ++*ports.listings;
    return {ports.listings.get(), [listings = ports.listings](int* count) { --*count; }};
}

void listOwnObjects(const DialectPorts& ports, const HttpReply& reply,
                    std::function<QByteArray(const OwnObject&)> entryOf,
                    std::function<void(const OwnListing&)> done)
{
    const ListingPermit permit = takeListingPermit(ports, reply);
    if (!permit)
        return;
    const auto listing = std::make_shared<OwnListing>();
    const auto add = [permit, listing, entryOf = std::move(entryOf),
                      done](const std::vector<OwnObject>& page, const std::function<void()>& goOn) {
        for (const OwnObject& object : page) {
            const QByteArray entry = entryOf(object);
            if (entry.isEmpty())
                continue;
            if (listing->entries.size() >= OwnListing::mostBytes) {
                listing->isWhole = false;
                return done(*listing);
            }
            if (!listing->entries.isEmpty())
                listing->entries += ',';
            listing->entries += entry;
            ++listing->count;
        }
        goOn();
    };
    walkOwnObjects(ports.copies, reply, add, [listing, done] { done(*listing); });
}

QString listedName(const Key& key)
{
    const QByteArray& bytes = key.bytes();
    return bytes.isValidUtf8() ? textFromUtf8(bytes) : QString::fromLatin1(bytes.toPercentEncoding());
}

} // namespace ringmaster
