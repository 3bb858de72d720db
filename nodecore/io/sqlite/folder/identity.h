// SPDX-License-Identifier: GPL-3.0-or-later
// Detects whether a database is the one that this folder contained when it was last open.
//
// A file beside the database contains a random word, which changes at each opening. The database contains a
// stamp: this word, the inode and change time of the file, and the inode of the database. The stamp is
// correct only if neither file has been replaced since. A copy has other inodes. A file overwritten in place
// has another change time, which nobody can set; if only the database was overwritten, its stamp has the word
// of another opening.
//
// Two file names are used alternately, store.id and store.id2. The file of the current stamp remains until
// the database contains the next stamp durably, so a crash in between does no harm.
//
// Not detected: a complete file system that was restored (a snapshot of a virtual machine). A database that
// was overwritten in place with a copy from its last opening is left to the commit mark. A changed owner or
// mode of store.id looks like a copy; this costs a new actor, but no data.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QString>

#include <array>

namespace ringmaster {

class StoreIdentity {
public:
    StoreIdentity(const QString& idPath, QString databasePath)
        : m_idPaths{idPath, idPath + QLatin1Char('2')}
        , m_databasePath(std::move(databasePath))
    {}

    // Returns true if the stamp in the database matches the present files.
    bool matches(const QByteArray& recordedStamp);
    // Durably writes a new word beside the one that matched. Returns the stamp for the database; it becomes
    // valid once the database contains it durably. Call this after matches().
    [[nodiscard]] Result<QByteArray> renew();
    // Removes the other file. Call this when the database contains the new stamp durably.
    void settle() const;

private:
    QByteArray stampOf(const QString& path, const QByteArray& word) const;
    const QString& currentPath() const { return m_idPaths[m_current]; }
    const QString& otherPath() const { return m_idPaths[1 - m_current]; }

    std::array<QString, 2> m_idPaths;
    size_t m_current = 0;
    QString m_databasePath;
};

} // namespace ringmaster
