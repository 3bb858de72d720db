// SPDX-License-Identifier: GPL-3.0-or-later
// Clients that contend for shared ordinary keys with conditions that a majority decides. A third of the keys
// are registers, a third counters, and a third locks, which their holders release with a plain DEL.
#pragma once

#include "nodecore/lab/check/history/linearizability.h"
#include "tests/sim/stock/sockets.h"
#include "tests/sim/stock/stock_clients.h"

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace ringmaster::sim {

class Contenders final : public StockClients {
public:
    explicit Contenders(Sockets& sockets); // which must outlive this object

    void begin() override;
    std::vector<QByteArray> keys() const override;
    void audit() override;

private:
    enum class Use : quint8 { Register, Counter, Lock };
    struct Shared {
        Key key;
        Use use = Use::Register;
        std::vector<history::RegisterCall> calls = {};
        std::map<QByteArray, quint64> versions = {}; // of the values that were shown; see versionOf()
        std::set<QByteArray> stored = {};            // also the values that were hidden
        std::optional<QByteArray> holder = {};       // the token of the client that holds the lock
        bool hasConflict = false;
    };
    // What a client knows of a key, and makes its condition.
    struct Known {
        std::optional<QByteArray> value = {};
        VersionVector context = {};
    };
    struct Write {
        int client = 0;
        Shared* shared = nullptr;
        Known known = {};
        bool deletes = false;
    };
    using CallEnded = std::function<void(const history::RegisterCall&, const Known&)>;

    void next(int client);
    void later(int client);
    void read(int client, Shared& shared, const CallEnded& done);
    void write(const Write& write, const CallEnded& done);
    void writeAndRepeat(const Write& write);
    ReplyCallback record(Shared& shared, history::RegisterCall call, const CallEnded& done);
    Known look(Shared& shared, const SiblingSet& siblings);
    static quint64 versionOf(Shared& shared, const QByteArray& value);
    void acquire(int client, Shared& lock);
    void release(int client, Shared& lock, const QByteArray& token);
    void probe(Shared& shared);
    void checkLosers(Shared& shared);
    void checkOrder(const Shared& shared);
    void object(int rule, const Shared& shared, const QString& what);

    Sockets& m_sockets;
    std::vector<Shared> m_keys;
    std::map<QByteArray, MonoTime> m_abandoned; // tokens of locks, and from when anybody may remove them
    int m_values = 0;
};

} // namespace ringmaster::sim
