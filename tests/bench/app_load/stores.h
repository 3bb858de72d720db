// SPDX-License-Identifier: GPL-3.0-or-later
// The same operations on a node over HTTP and on etcd over gRPC.
#pragma once

#include "tests/bench/app_load/options.h"

#include <functional>
#include <memory>

namespace ringmaster::bench {

struct Answer {
    bool isSuccess = false;
    QByteArray key;   // only of head()
    QByteArray value; // only of get() and head()
};

// A client, numbered from 0, has one operation under way at a time. Keys must need no escaping in a URL, and
// the values that head() returns must need none in JSON.
class Store {
public:
    // It may begin the client's next operation.
    using Done = std::function<void(const Answer&)>;

    Store() = default;
    Q_DISABLE_COPY_MOVE(Store)
    virtual ~Store() = default;

    virtual void get(int client, const QByteArray& key, Done done) = 0;
    virtual void put(int client, const QByteArray& key, const QByteArray& value, Done done) = 0;
    virtual void remove(int client, const QByteArray& key, Done done) = 0;
    // Reads the first key with the prefix.
    virtual void head(int client, const QByteArray& prefix, Done done) = 0;
    // Returns true once all operations are answered, and false if a connection fails.
    [[nodiscard]] virtual bool run() = 0;
};

std::unique_ptr<Store> openStore(const Options& options);

// Writes the lines of options.file, each a key, a tab and a value, to etcd in transactions.
[[nodiscard]] bool fillEtcd(const Options& options);

} // namespace ringmaster::bench
