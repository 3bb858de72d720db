// SPDX-License-Identifier: GPL-3.0-or-later
// What makes the items of two versions of a JSON array the same item: a field such as "id", or their text.
// Pure.
#pragma once

#include "nodecore/client/merge/json_members.h"

#include <QByteArrayList>

#include <span>
#include <vector>

namespace ringmaster {

// One version of an array.
struct ItemSequence {
    JsonMembers items;
    std::vector<int> keys = {}; // equal for equal identities, in all sequences; they count up from 0
    std::vector<std::string_view> ids = {}; // the values of the identifying field, if there is one
};

// Returns the quoted names of the fields that could identify items: each item has the field, as a string or
// a number, and no sequence has a value twice.
QByteArrayList identifyingFields(std::span<const ItemSequence> sequences);
// Returns the field whose name says that it identifies; empty if none does. A quantity may be unique by
// chance.
QByteArray likelyIdentifier(const QByteArrayList& fields);

// Returns the string or number by which a person knows an item; empty if there is none.
// unique: as identifyingFields() returns them.
QByteArray nameOfItem(std::string_view item, const QByteArrayList& unique);

// Fills in the keys and the ids. Returns true if no sequence has a key twice.
// field: one of identifyingFields(), or empty for the items' whole text.
bool assignKeys(std::span<ItemSequence> sequences, const QByteArray& field);

} // namespace ringmaster
