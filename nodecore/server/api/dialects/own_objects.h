// SPDX-License-Identifier: GPL-3.0-or-later
// Goes through what the asked node itself holds, page by page, so that other clients are served in between. A
// client that hangs up ends the walk. If the node cannot read its objects, the client is told why.
#pragma once

#include "nodecore/server/api/dialects/dialect.h"

#include <functional>

namespace ringmaster {

// Gets one page. Calls goOn, once, for the next one; without that call the walk ends.
using OwnPageHandler = std::function<void(const std::vector<OwnObject>& page, std::function<void()> goOn)>;

// done: called after the last page.
void walkOwnObjects(const OwnCopyService& copies, const HttpReply& reply, OwnPageHandler handle,
                    std::function<void()> done);

// Whoever collects many values for one answer holds a permit meanwhile, so that clients cannot fill the
// memory with listings.
using ListingPermit = std::shared_ptr<int>;
inline constexpr int mostListingsAtOnce = 4;
// Null if there is no permit left. Then the client has been told.
[[nodiscard]] ListingPermit takeListingPermit(const DialectPorts& ports, const HttpReply& reply);

struct OwnListing {
    // The listing stops after the entry that makes it this long.
    static constexpr qsizetype mostBytes = 32 * 1024 * 1024;

    QByteArray entries; // of a JSON array or object, joined by commas
    quint64 count = 0;
    bool isWhole = true;
};

// Takes a permit. entryOf: writes the entry of one object; empty to leave the object out.
void listOwnObjects(const DialectPorts& ports, const HttpReply& reply,
                    std::function<QByteArray(const OwnObject&)> entryOf,
                    std::function<void(const OwnListing&)> done);

// The key as text; percent-encoded if it is not UTF-8.
QString listedName(const Key& key);

} // namespace ringmaster
