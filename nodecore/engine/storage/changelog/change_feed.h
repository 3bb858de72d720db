// SPDX-License-Identifier: GPL-3.0-or-later
// The reader's side of a node's change log: the sibling sets that the node's store has committed, in the
// order of their commits. resources/manual/clients/changes.md says what counts as a change.
//
// A reader keeps a position and reads what follows it. The feed knows nothing of its readers, so a slow
// reader delays no write. A reader that has missed changes is always told so.
//
// All calls are made on the node's thread.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/engine/storage/changelog/feed_position.h"

#include <functional>
#include <memory>
#include <vector>

namespace ringmaster {

struct KeyChange {
    FeedPosition position; // right after this change
    Key key;               // never a reserved key
    QByteArray set;        // the encoded SiblingSet as it was committed; its checksums were verified
};

struct FeedPage {
    std::vector<KeyChange> changes; // oldest first
    FeedPosition next;              // the position for the next read
    // The next read would advance. If it is false, wait for the subscription before you read again.
    bool hasMore = false;
};

// The log cannot tell what followed a position. The reader lists the keys, and then continues at resumeAt.
struct FeedGap {
    enum class Cause {
        Trimmed,      // the reader is too far behind
        OtherHistory, // the position is from another store, or this store has lost it, or the log was off
        Damaged,      // the next change cannot be read from the disk
    };
    Cause cause = Cause::Trimmed;
    FeedPosition resumeAt; // the newest position
};

// Returns a sentence that explains the cause to people.
QString sentenceOf(FeedGap::Cause cause);

struct FeedBacklog {
    quint64 changes = 0;
    quint64 bytes = 0; // as they count against the log's capacity
    friend bool operator==(const FeedBacklog&, const FeedBacklog&) = default;
};

class ChangeFeed {
public:
    // The listener is called until the subscription is destroyed. A subscription may outlive the feed.
    using Subscription = std::shared_ptr<const std::function<void()>>;

    // Returns the durable changes that follow the position: at most maxChanges, and no further one once their
    // keys and sets have maxBytes. A page may be empty although `next` has advanced.
    [[nodiscard]] virtual std::expected<FeedPage, FeedGap> read(FeedPosition after, int maxChanges,
                                                                qsizetype maxBytes) = 0;

    // True if that read would wait for a slow disk. Call load() first then.
    virtual bool mustLoad(FeedPosition after, int maxChanges, qsizetype maxBytes) = 0;
    // Calls `loaded` once, perhaps at once, unless the subscription is destroyed before.
    [[nodiscard]] virtual Subscription load(FeedPosition after, int maxChanges, qsizetype maxBytes,
                                            std::function<void()> loaded) = 0;

    virtual FeedPosition oldest() const = 0; // before the oldest change that the log still has
    virtual FeedPosition newest() const = 0; // after the last durable change
    // Returns how much follows the position; the whole log if read() would report a gap. Reads one entry.
    virtual FeedBacklog backlog(FeedPosition after) = 0;
    virtual quint64 capacityBytes() const = 0;

    // Calls the listener whenever there may be more to read. That happens once for each committed batch,
    // inside the store's callback, so the listener should only schedule its reading.
    [[nodiscard]] virtual Subscription subscribe(std::function<void()> listener) = 0;

protected:
    ~ChangeFeed() = default;
};

} // namespace ringmaster
