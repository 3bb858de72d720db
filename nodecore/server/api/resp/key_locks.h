// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the commands of one connection in order where they share a key. Each key is granted in the order of
// the requests, and a command requests all its keys at once, so no two commands wait for each other.
//
// Source: Thomson et al., "Calvin" (2012), section 3.2.
#pragma once

#include <QHash>
#include <QQueue>

#include <span>
#include <vector>

namespace ringmaster {

class KeyLocks {
public:
    // Commands hold a key together if they have the same mode, and it is not Write.
    enum class Mode : quint8 {
        Read,
        Write,
        InLine, // CellUpdates keeps the order of such commands
    };
    using Command = quint64;
    // So a long pipeline takes turns with other clients, and its replies come in portions.
    static constexpr int maxHolders = 128;

    bool areFree(std::span<const QByteArray> keys) const;
    // True if the latest request for the key has the mode InLine.
    bool endsInLine(const QByteArray& key) const;

    // keys: each once. Returns for how many of them the command has to wait.
    [[nodiscard]] size_t request(Command command, std::span<const QByteArray> keys, Mode mode);
    // Returns the commands that now have one of these keys, once for each key.
    [[nodiscard]] std::vector<Command> release(std::span<const QByteArray> keys);

private:
    struct Request {
        Command command = 0;
        Mode mode = Mode::Read;
    };
    struct Lock {
        Mode mode = Mode::Read; // of the holders
        int holders = 0;
        QQueue<Request> waiting;

        bool tryGrant(Mode wanted);
    };

    QHash<QByteArray, Lock> m_locks; // only those that have a holder
};

} // namespace ringmaster
