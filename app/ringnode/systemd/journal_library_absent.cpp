// SPDX-License-Identifier: GPL-3.0-or-later
// journal_library.h for a build without libsystemd.
#include "app/ringnode/systemd/journal_library.h"

namespace ringmaster::cli {

bool hasJournalLibrary()
{
    return false;
}

void sendToJournal(const QByteArrayList&) {}

} // namespace ringmaster::cli
