// SPDX-License-Identifier: GPL-3.0-or-later
// What the editor would write, and the sentence that announces it. A plain value.
#pragma once

#include "nodecore/client/key_edit.h"
#include "nodecore/client/merging_value.h"
#include "ui/widgets/updates/update_order.h"

#include <QCoreApplication>

namespace ringmaster {

struct ClusterFacts;

struct KeyDraft {
    Q_DECLARE_TR_FUNCTIONS(KeyDraft)
public:
    enum class Purpose { Edit, Create, Rename };

    Purpose purpose = Purpose::Edit;
    std::optional<Key> key = {};            // nothing for Create, and while no key is selected
    std::optional<ClientValue> opened = {}; // nothing until the key is read
    Result<QByteArray> value = {};
    QString name = {};                      // as typed, for Create and Rename
    QString expiry = {};                    // as typed; empty: it stays
    QString contentType = {};               // as the field shows it; empty: none
    bool isMerging = false;                 // the user has seen the opened siblings, and replaces them
    std::optional<crdt::Type> newKind = {}; // of a key that has no value yet
    WholeValue original = {}; // what the editor has put into the value and the type before any typing

    // Nothing for a plain value, and for a conflict.
    std::optional<crdt::Type> kind() const { return exists() ? commonCrdtType(opened->siblings) : newKind; }
    // The value of the only version, or of the latest sibling. Of a kind() in a split: the largest side's.
    QByteArray openedValue() const;
    // The content type that a save keeps.
    QString openedType() const;
    // The content type that suits the present value, unless the user types another.
    QString suitingType() const;
    bool hasTypedType() const;
    // The key has siblings, which the editor leaves to the page Conflicts.
    bool isConflict() const { return opened && areInConflict(opened->siblings) && !isMerging; }
    bool exists() const { return opened && !opened->siblings.isEmpty(); }
    bool isUnsaved() const;
    // Returns the error of the first field that is not valid. REQUIRES: opened.
    [[nodiscard]] Result<KeyEdit> edit() const;
    // The same for an update. A typed expiry goes only with the update that creates the key.
    [[nodiscard]] Result<UpdateOrder> orderOf(const crdt::Update& update) const;
    // Says what Save does. REQUIRES: opened.
    QString announcement(const ClusterFacts& facts) const;
};

} // namespace ringmaster
