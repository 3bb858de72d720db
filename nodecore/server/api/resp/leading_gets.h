// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the GETs at the front of a pipeline, so that they can be read together. It knows only complete
// commands in the form that libraries send, and leaves all else to the RespCommandReader.
#pragma once

#include "nodecore/base/key.h"

#include <vector>

namespace ringmaster {

struct LeadingGets {
    static constexpr size_t most = 32;

    std::vector<Key> keys;
    std::vector<qsizetype> ends; // for each key, the offset behind its command
};

// bytes: begin between two commands.
LeadingGets leadingGetsIn(QByteArrayView bytes, const QByteArray& keyPrefix = {});

} // namespace ringmaster
