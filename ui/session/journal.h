// SPDX-License-Identifier: GPL-3.0-or-later
// What the person at the window has done in the last minutes: requests, and what was broken meanwhile. It is
// kept only in memory, and has no long values. GUI thread.
#pragma once

#include "nodecore/base/key.h"
#include "nodecore/client/node_client.h"
#include "ui/session/faults/fault_board.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QDeadlineTimer>
#include <QHash>
#include <QList>
#include <QString>

#include <chrono>
#include <optional>
#include <utility>
#include <variant>

namespace ringmaster {

class Journal {
public:
    static constexpr std::chrono::minutes keptFor{10};
    static constexpr qsizetype mostEntries = 120;
    static constexpr const char* editor = "Editor";    // the client of all writes that come from no form
    static constexpr const char* unknownContext = "?"; // is none that a node has sealed

    struct Request {
        enum class Kind { Read, Put, Delete, Update };

        Kind kind = Kind::Read;
        Key key;
        QString client = {};
        QString via = {}; // empty: any node
        std::optional<int> quorum = {};
        QByteArray context = {};         // that a write has sent
        QByteArray value = {};           // of a put
        crdt::Update update = {};        // its type is also that of a merging value that a read has found
        QByteArrayList before = {};      // the values that the key had, as far as they are known
        QList<ClientSibling> shown = {}; // the key's versions in the window when a write was sent
        // add() drops `shown`, and sets the rest.
        std::optional<QByteArrayList> replaced = {}; // the values among `shown` that are gone
        bool merges = false;
        bool hasFailed = false;
        bool leftOthers = false;  // the write has left other versions in place
        QByteArray answered = {}; // the context of the answer
        qint64 seenAt = -1; // the window has shown `context` before the entry with this number; -1: never
    };
    struct Damage {
        QList<Fault> faults;
        bool hasTraffic = false;
    };
    struct Entry {
        qint64 number = 0;
        QDeadlineTimer expires;
        std::variant<Damage, Request> what;
    };

    void add(Request request, const ClientResult<ClientValue>& answer);
    // Returns true if a line of a script can have this value.
    static bool isPlain(const QByteArray& value);
    // The window shows a key with this context, which a later write may send.
    void noteShown(const QByteArray& context);
    void setFaults(const QList<Fault>& faults);
    void setTraffic(bool isOn);

    // The oldest first. Damage that has begun earlier and lasted into these minutes is the first entry.
    QList<Entry> recent() const;

private:
    void append(const std::variant<Damage, Request>& what);
    // Returns a value that fits a line of a script, and otherwise a few words that tell it from others.
    QByteArray brief(const QByteArray& value);

    QList<Entry> m_entries;
    qint64 m_next = 0;
    Damage m_damage;
    Damage m_damageBefore; // the first entry
    QDeadlineTimer m_isSameChange;
    QList<std::pair<QByteArray, qint64>> m_shown; // contexts, with the number of the next entry
    QHash<size_t, qsizetype> m_versions;          // of long values, by their hash
};

} // namespace ringmaster
