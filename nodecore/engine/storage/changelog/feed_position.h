// SPDX-License-Identifier: GPL-3.0-or-later
// A place in the change log of one store, between two changes. It remains valid when the node restarts.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>

namespace ringmaster {

struct FeedPosition {
    // A random id of the store's run that committed the change before this position; see log_lineage.h. It
    // tells the positions of this store from those of another store, and from those that the store has lost.
    quint64 epoch = 0;
    quint64 number = 0; // grows with each change

    // Returns ASCII text that needs no escaping in a URL or in JSON, such as "3f09c2a17be04d55-1207".
    QByteArray token() const;
    // Returns Malformed unless the text is exactly what token() returns for some position.
    [[nodiscard]] static Result<FeedPosition> fromToken(QByteArrayView token);

    friend bool operator==(const FeedPosition&, const FeedPosition&) = default;
};

} // namespace ringmaster
