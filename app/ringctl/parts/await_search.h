// SPDX-License-Identifier: GPL-3.0-or-later
// Runs a KeySearch, and waits for its end. Like await(), it must not be called from a callback.
#pragma once

#include "nodecore/client/listing/key_search.h"

#include <QEventLoop>

#include <functional>

namespace ringmaster::ctl {

// take: gets each page, and returns false to pause the search.
inline void awaitSearch(KeySearch& search, const QList<QUrl>& nodes,
                        const std::function<bool(const QList<QByteArray>&)>& take)
{
    QEventLoop loop;
    QObject::connect(&search, &KeySearch::found, &loop, [&](const QList<QByteArray>& keys) {
        if (take(keys))
            return;
        search.pause();
        loop.quit();
    });
    QObject::connect(&search, &KeySearch::ended, &loop, &QEventLoop::quit);
    search.run(nodes);
    loop.exec();
}

} // namespace ringmaster::ctl
