// SPDX-License-Identifier: GPL-3.0-or-later
// Writes records in order, and gets past those that are too large.
//
// A broker refuses a whole batch for its size, so a refusal does not say which record is to blame. After a
// refusal the records are written one, two, four... at a time. A record that is refused alone is replaced by
// withoutValues(), and left out if even that is refused.
#pragma once

#include "nodecore/server/kafka/kafka_client.h"

#include <QByteArrayList>

namespace ringmaster {

struct Delivery {
    std::vector<TopicRecord> records;
    size_t done = 0;              // records that are in the topic or left out
    size_t leftOut = 0;           // among those
    QByteArrayList tooLarge = {}; // keys of the records that were replaced

    // Writes the remaining records. After an error, call this again with a new writer.
    [[nodiscard]] Result<void> writeTo(TopicWriter& writer, const std::stop_token& stop);
};

} // namespace ringmaster
