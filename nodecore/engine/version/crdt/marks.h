// SPDX-License-Identifier: GPL-3.0-or-later
// How versions, sibling sets and contexts show that they have to do with states. See README.md.
#pragma once

#include "nodecore/engine/version/crdt/value.h"
#include "nodecore/engine/version/version_vector.h"

namespace ringmaster::crdt {

// In the metadata of a version whose bytes are a State.
struct Label {
    Type type = Type::Counter;
    quint32 origin = 0; // names the write that created the value; siblings of one origin expire together
    friend bool operator==(Label, Label) = default;
};
quint32 originOf(Dot creation);
std::optional<Label> labelIn(QByteArrayView metadata);
QByteArray withLabel(QByteArrayView metadata, Label label);

// Mints nothing. Its counter in a vector is a Mark, so the mark travels with every set and every context.
inline constexpr ActorId markActor{0x4352'4454'0000'0000};
enum class Mark : quint8 {
    None,
    Unseen, // the key has states, but the owner of this context was not shown them
    Seen,
};
Mark markOf(const VersionVector& context);
VersionVector withMark(const VersionVector& context, Mark mark);

} // namespace ringmaster::crdt
