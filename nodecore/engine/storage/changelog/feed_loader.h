// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps one reader of a ChangeFeed from waiting for a slow disk.
#pragma once

#include "nodecore/engine/storage/changelog/change_feed.h"

#include <functional>
#include <memory>
#include <utility>

namespace ringmaster {

class FeedLoader {
public:
    // True if the reader should read this page now. Otherwise `wake` runs when it should ask again, and the
    // answer is then true.
    bool isReady(ChangeFeed& feed, FeedPosition after, int maxChanges, qsizetype maxBytes,
                 std::function<void()> wake)
    {
        if (!m_load && feed.mustLoad(after, maxChanges, maxBytes)) {
            m_load = std::make_unique<Load>();
            m_load->subscription =
                feed.load(after, maxChanges, maxBytes, [load = m_load.get(), wake = std::move(wake)] {
                    load->isDone = true;
                    wake();
                });
        }
        if (m_load && m_load->isDone)
            m_load.reset();
        return !m_load;
    }

private:
    struct Load {
        ChangeFeed::Subscription subscription;
        bool isDone = false;
    };
    std::unique_ptr<Load> m_load;
};

} // namespace ringmaster
