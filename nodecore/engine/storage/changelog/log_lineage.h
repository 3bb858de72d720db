// SPDX-License-Identifier: GPL-3.0-or-later
// What a change log must know to judge a reader's position, and to skip numbers that hold no change.
//
// Each opening of the store begins an epoch with a random id, and a position names the epoch of the change
// before it. If the store loses its last commits or is restored, it uses their numbers again, but in another
// epoch. So exactly those positions become invalid whose changes are lost. PostgreSQL's timelines and the
// failover log of Couchbase's DCP work in the same way.
//
// Changes are numbered from 0, and change n lies between the positions n and n + 1. A plain value.
#pragma once

#include "nodecore/engine/storage/changelog/feed_position.h"

#include <optional>
#include <vector>

namespace ringmaster {

class LogLineage {
public:
    // Limit for the epochs, and for the exceptions. Beyond it the oldest ones are forgotten.
    static constexpr size_t mostRemembered = 1000;

    // The changes from `first` up to, but not including, `end` need special treatment.
    struct Exception {
        enum class Kind : quint8 {
            Refused,  // the store refused their batch, and accepted a later one
            HeldBack, // their sets contain a dot that nobody may see; see Replica::isHeldBack
        };
        Kind kind = Kind::Refused;
        quint64 first = 0;
        quint64 end = 0;
        friend bool operator==(const Exception&, const Exception&) = default;
    };

    // logId: random; names the log, and its first epoch.
    explicit LogLineage(quint64 logId = 0)
        : m_logId(logId)
        , m_epochs{{logId, 0}}
    {}

    quint64 logId() const { return m_logId; }
    FeedPosition positionAt(quint64 number) const;
    std::optional<Exception> exceptionAt(quint64 number) const;
    // Returns how many numbers from this one on were refused.
    quint64 refusedFrom(quint64 number) const;

    // The changes from `first` on belong to a new epoch.
    void beginEpoch(quint64 id, quint64 first);
    // REQUIRES: the exception follows all earlier ones.
    void add(Exception exception);
    // Forgets what only positions before this one need.
    void forgetBefore(quint64 number);

    QByteArray encoded() const;
    // Returns nothing if the bytes are damaged.
    static std::optional<LogLineage> decode(QByteArrayView bytes);

    friend bool operator==(const LogLineage&, const LogLineage&) = default;

private:
    struct Epoch {
        quint64 id = 0;
        quint64 first = 0; // the number of its first change
        friend bool operator==(const Epoch&, const Epoch&) = default;
    };
    std::vector<Epoch>::const_iterator epochBefore(quint64 position) const;

    quint64 m_logId;
    std::vector<Epoch> m_epochs;         // ascending; never empty
    std::vector<Exception> m_exceptions; // ascending
};

} // namespace ringmaster
