// SPDX-License-Identifier: GPL-3.0-or-later
// The items of a counter, a set or a map as they were read, and what updates have done to them since. Only
// those changes are written, so they merge with concurrent ones.
//
// Copies share what was read, and decode it when they need it, so only one thread may use them at a time.
#pragma once

#include "nodecore/engine/version/crdt/state.h"
#include "nodecore/engine/version/sibling_set.h"

#include <QMap>

#include <memory>
#include <optional>
#include <vector>

namespace ringmaster {

class CellItems {
public:
    // A number is decimal text. A member of a set has no bytes, and the item of a counter no name.
    struct Item {
        QByteArray name;
        QByteArray bytes;
    };

    explicit CellItems(crdt::Type type, SiblingSet read = {});

    crdt::Type type() const { return m_type; }
    // True if the items continue no stored value.
    bool isNew() const;
    qsizetype size() const;
    bool isEmpty() const; // mostly without decoding the items
    std::optional<QByteArray> find(const QByteArray& name) const;
    // Ascending by name.
    std::vector<Item> all() const;

    // These two return true if they have changed the size.
    bool put(const QByteArray& name, const QByteArray& bytes);
    bool remove(const QByteArray& name);
    // REQUIRES: the item is absent or a whole number, and the sum fits into 64 bits.
    void increment(const QByteArray& name, qint64 by);

    std::vector<crdt::Change> changes() const;
    // The size of the changed items that exist. The stored value will be larger.
    qsizetype changedBytes() const { return m_changedBytes; }

private:
    struct Changed {
        std::optional<QByteArray> bytes; // nothing: removed
        std::vector<crdt::Change> changes;
    };

    struct Read {
        SiblingSet set;
        std::optional<crdt::State> state = {};
        qsizetype size = 0;   // of the state
        int searchesLeft = 0; // before decoding the whole state pays
    };

    const crdt::State& wholeState() const; // decodes it
    std::optional<crdt::Item> itemAsRead(const QByteArray& name) const;
    // Gives the item these bytes, and returns its changes.
    std::vector<crdt::Change>& show(const QByteArray& name, const std::optional<QByteArray>& bytes);

    crdt::Type m_type;
    std::shared_ptr<Read> m_read;
    qsizetype m_growth = 0; // of the number of items
    QMap<QByteArray, Changed> m_changed;
    qsizetype m_changedBytes = 0;
};

} // namespace ringmaster
