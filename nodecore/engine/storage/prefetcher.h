// SPDX-License-Identifier: GPL-3.0-or-later
// An optional port of a store. Finding a record in memory takes three cache misses, one after the other. The
// misses of several records overlap if the store knows of all of them in advance.
#pragma once

#include "nodecore/base/types.h"

#include <QByteArrayView>

#include <span>

namespace ringmaster {

class Prefetcher {
public:
    struct Object {
        Slot slot;
        QByteArrayView key;
    };

    // These objects will be read next. Changes nothing, and never reads the disk.
    virtual void prefetch(std::span<const Object> objects) const = 0;

protected:
    ~Prefetcher() = default;
};

} // namespace ringmaster
