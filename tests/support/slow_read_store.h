// SPDX-License-Identifier: GPL-3.0-or-later
// Lets a store in memory act as if its records had to be loaded, so that the engine's work begins late and in
// another order.
#pragma once

#include "nodecore/engine/storage/forwarding_store.h"

#include <functional>
#include <utility>

namespace ringmaster {

class SlowReadStore final : public ForwardingStore {
public:
    using Later = std::function<void(std::function<void()>)>;

    // misses: whether the next rehearsal that reads anything finds a record missing.
    SlowReadStore(Store& under, std::function<bool()> misses, Later later)
        : ForwardingStore(under)
        , m_misses(std::move(misses))
        , m_later(std::move(later))
    {}

    bool isSlow() const override { return true; }
    bool isLoaded(const Rehearsal& reads) override { return !readsAnything(reads) || !m_misses(); }
    void preload(Preload request) override
    {
        if (isLoaded(request.reads))
            return request.then();
        m_later([this, request = std::move(request)] {
            if (request.owner.expired())
                return;
            request.reads(under());
            request.then();
        });
    }

private:
    // Has nothing in memory.
    struct ColdReader final : StoreReader {
        explicit ColdReader(const Store& summed)
            : store(summed)
        {}
        std::unexpected<Error> miss()
        {
            hasMissed = true;
            return failure(ErrorCode::Unavailable, {});
        }
        Result<std::optional<QByteArray>> durableObject(Slot, const Key&) override { return miss(); }
        Result<std::optional<QByteArray>> latestObject(Slot, const Key&) override { return miss(); }
        Result<ObjectPage> scan(const ObjectCursor&, Slot, int, qsizetype) override { return miss(); }
        SlotSummary slotSummary(Slot slot) const override { return store.slotSummary(slot); }
        Result<std::optional<QByteArray>> side(SideTable, const QByteArray&) override { return miss(); }
        Result<std::vector<SideEntry>> sideScan(SideTable, const QByteArray&, int) override { return miss(); }
        Result<SidePage> sideRange(const SideRange&) override { return miss(); }

        const Store& store;
        bool hasMissed = false;
    };

    bool readsAnything(const Rehearsal& reads) const
    {
        ColdReader reader(under());
        reads(reader);
        return reader.hasMissed;
    }

    std::function<bool()> m_misses;
    Later m_later;
};

} // namespace ringmaster
