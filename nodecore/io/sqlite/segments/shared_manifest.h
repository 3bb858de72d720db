// SPDX-License-Identifier: GPL-3.0-or-later
// The current manifest, which the writer's thread replaces while other threads read.
//
// A merge may delete a block that a reader is about to read. Ids are not used twice while the store is open,
// so such a read fails; it cannot return other records. It is then repeated, at last while the writer is kept
// from committing a manifest.
#pragma once

#include "nodecore/io/sqlite/segments/manifest.h"

#include <mutex>

namespace ringmaster::segments {

class SharedManifest {
public:
    explicit SharedManifest(Manifest manifest)
        : m_current(std::make_shared<const Manifest>(std::move(manifest)))
    {}

    std::shared_ptr<const Manifest> current() const
    {
        const std::scoped_lock lock(m_pointerMutex);
        return m_current;
    }

    // Returns the Result of attempt(manifest), which may be repeated.
    template <class Attempt>
    auto read(Attempt attempt) const
    {
        constexpr int attemptsBesideWriter = 3;
        for (int attempts = 1;; ++attempts) {
            const auto manifest = current();
            auto result = attempt(*manifest);
            if (result)
                return result;
            const std::scoped_lock lock(m_commitMutex);
            if (current() == manifest)
                return result;
            if (attempts == attemptsBesideWriter)
                return attempt(*current());
        }
    }

    // Makes `next` the current manifest if commit() succeeds.
    template <class Commit>
    [[nodiscard]] Result<void> publish(Manifest next, Commit commit)
    {
        auto other = std::make_shared<const Manifest>(std::move(next));
        const std::scoped_lock committing(m_commitMutex);
        return commit().transform([&] {
            const std::scoped_lock lock(m_pointerMutex);
            m_current.swap(other);
        });
    }

private:
    mutable std::mutex m_commitMutex; // while it is free, m_current is what the database has committed
    mutable std::mutex m_pointerMutex;
    std::shared_ptr<const Manifest> m_current;
};

} // namespace ringmaster::segments
