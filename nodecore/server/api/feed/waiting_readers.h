// SPDX-License-Identifier: GPL-3.0-or-later
// The readers that have got all changes up to one position, the *front*. One read of the log serves them all,
// and a change costs nothing for a reader with another prefix.
#pragma once

#include "nodecore/server/api/feed/feed_reader.h"

#include <functional>
#include <map>
#include <vector>

namespace ringmaster {

class WaitingReaders {
public:
    explicit WaitingReaders(FeedPosition front)
        : m_front(front)
    {}

    size_t size() const { return m_size; }
    FeedPosition front() const { return m_front; }

    // REQUIRES: the log has accepted the reader's position, which is not before the front.
    void add(FeedReader reader);
    // page: follows the front, which moves to its end. Returns the readers with the prefix of a change. Most
    // have their page with them.
    std::vector<FeedReader> dispatch(const FeedPage& page, const FeedJson& json);
    std::vector<FeedReader> takeIf(const std::function<bool(const FeedReader&)>& isWanted);

private:
    template <class Visit>
    void forEachPrefixOf(QByteArrayView key, Visit visit) const;
    void take(FeedReader& reader, std::vector<FeedReader>& taken);

    FeedPosition m_front;
    std::map<QByteArray, std::vector<FeedReader>, std::less<>> m_byPrefix; // no list is empty
    size_t m_size = 0;
};

} // namespace ringmaster
