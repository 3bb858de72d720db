// SPDX-License-Identifier: GPL-3.0-or-later
// The names of the records in ownArea. They are stored. A release keeps those that it does not know.
#pragma once

#include <QByteArray>

namespace ringmaster::own_entry {

inline const QByteArray stamp = QByteArrayLiteral("identity"); // see folder/identity.h
inline const QByteArray digest = QByteArrayLiteral("digest");  // see damage/side_digest.h
inline const QByteArray seal = QByteArrayLiteral("seal");      // see journal_codec.h
// Exists from the discovery of a loss until the node has stored a new actor; see Store::hasLostWrites().
inline const QByteArray loss = QByteArrayLiteral("lost writes");
// Gives a commit something to sync.
inline const QByteArray filler = QByteArrayLiteral("synced");

} // namespace ringmaster::own_entry
