// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringnode/systemd/journal_library.h"

#define SD_JOURNAL_SUPPRESS_LOCATION // every entry would name this file
#include <systemd/sd-journal.h>
#include <vector>

namespace ringmaster::cli {

bool hasJournalLibrary()
{
    return true;
}

void sendToJournal(const QByteArrayList& fields)
{
    std::vector<iovec> parts;
    for (const QByteArray& field : fields)
        parts.push_back({const_cast<char*>(field.constData()), static_cast<size_t>(field.size())});
    ::sd_journal_sendv(parts.data(), static_cast<int>(parts.size()));
}

} // namespace ringmaster::cli
