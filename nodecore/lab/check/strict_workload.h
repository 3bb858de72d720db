// SPDX-License-Identifier: GPL-3.0-or-later
// Clients that contend for a strict lock and a strict counter, and the judgement of their calls. No sockets
// and no clock.
//
// Each key takes a bounded number of calls and a final read, and is then judged, so a run of any length needs
// little memory. A write with an unknown outcome is repeated under its id, and all its attempts are one call.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/lab/check/history/linearizability.h"
#include "nodecore/lab/check/report.h"

#include <QRandomGenerator>

#include <functional>
#include <list>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster::check {

class StrictWorkload {
public:
    struct Attempt {
        QByteArray key;
        history::RegisterCall call;
        QByteArray context;
        ClientOptions options;
    };
    // Gets each call and each return; resources/manual/internals/formats.md has the fields.
    using HistorySink = std::function<void(const QJsonObject&)>;

    StrictWorkload(QByteArray prefix, quint32 seed);
    void writeHistoryTo(HistorySink sink) { m_sink = std::move(sink); }

    // Returns nothing if the client has nothing to do. Each attempt needs one call of answered().
    std::optional<Attempt> next(int client, const QString& node, MonoTime now);
    void answered(int client, const ClientResult<ClientValue>& result, MonoTime now);
    // Ends the running calls, and makes the final reads.
    void windDown();
    bool isDone() const { return m_keys.empty(); }

    // The keys that were judged since the last call.
    QByteArrayList takeRetired() { return std::exchange(m_retired, {}); }
    const Counts& counts() const { return m_counts; }
    const std::optional<Witness>& witness() const { return m_witness; }

private:
    struct CheckedKey {
        QByteArray name;
        Promise promise;
        std::vector<history::RegisterCall> calls = {};
        QStringList nodes = {}; // of each call's last attempt
        int running = 0;
        bool isClosing = false;               // takes only its final read
        std::map<int, ClientValue> held = {}; // by the clients that believe to have the lock
    };
    struct Running {
        std::list<CheckedKey>::iterator key;
        size_t index = 0;
        Attempt attempt;
        bool isFinal = false;
        int attempts = 0;
    };

    void openKey(Promise promise);
    bool begin(int client, MonoTime now);
    Attempt draw(int client, CheckedKey& key);
    void judge(const CheckedKey& key);
    void writeLine(const Running& running, bool isReturn) const;

    QByteArray m_prefix;
    QRandomGenerator m_random;
    HistorySink m_sink;
    std::list<CheckedKey> m_keys;
    std::map<int, Running> m_running; // by client
    qint64 m_serial = 0;
    QByteArrayList m_retired;
    Counts m_counts;
    std::optional<Witness> m_witness;
};

} // namespace ringmaster::check
