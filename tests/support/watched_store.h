// SPDX-License-Identifier: GPL-3.0-or-later
// A store that passes each batch to a watcher before writing it.
#pragma once

#include "nodecore/engine/storage/forwarding_store.h"

namespace ringmaster {

class WatchedStore final : public ForwardingStore {
public:
    using Watcher = std::function<void(const WriteBatch& batch)>;
    // under: the wrapped store; must outlive this object.
    WatchedStore(Store& under, Watcher watcher)
        : ForwardingStore(under)
        , m_watcher(std::move(watcher))
    {}

    void write(WriteBatch batch, WriteDone done) override
    {
        m_watcher(batch);
        ForwardingStore::write(std::move(batch), std::move(done));
    }

private:
    Watcher m_watcher;
};

} // namespace ringmaster
