// SPDX-License-Identifier: GPL-3.0-or-later
// The clients of a script: sends their requests, and remembers the answer that each has last got for each
// key.
#pragma once

#include "nodecore/lab/scenario/run_keys.h"

namespace ringmaster::scenario {

class ScriptClients : public QObject {
public:
    // statement: a request; for "put newest", its value is the newest one.
    void send(NodeClient& node, const Statement& statement, const RunKey& key,
              const ClientCallback<ClientValue>& done);

    // The keys that a request may have written.
    const QList<Key>& written() const { return m_written; }
    // Returns the context with which the next delete removes values of the script from such a key, and no
    // plain value of another client; nothing if the read shows none.
    std::optional<QByteArray> contextToDelete(const Key& key, const ClientValue& read) const;

private:
    QMap<std::pair<QByteArray, QString>, ClientValue> m_answers; // by the names of the key and the client
    QList<Key> m_written;
    QMap<QByteArray, QByteArrayList> m_values; // that were put, by the key in the store
};

} // namespace ringmaster::scenario
