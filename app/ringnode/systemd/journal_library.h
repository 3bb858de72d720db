// SPDX-License-Identifier: GPL-3.0-or-later
// The only use of libsystemd, which is optional. Without it a node logs to standard error, and systemd stores
// those lines in the journal without levels and fields.
#pragma once

#include <QByteArrayList>

namespace ringmaster::cli {

bool hasJournalLibrary();

// Writes one entry, whose fields are NAME=value. Ignores errors: a broken journal must not stop a node. Does
// nothing without the library.
void sendToJournal(const QByteArrayList& fields);

} // namespace ringmaster::cli
