// SPDX-License-Identifier: GPL-3.0-or-later
// A node's TLS identity over time: loads its files, gives them to its doors, and loads them again when they
// change. Single-threaded; needs an event loop.
#pragma once

#include "nodecore/base/env/log.h"
#include "nodecore/io/tls/door.h"

#include <QTimer>

#include <vector>

namespace ringmaster {

class TlsIdentity {
public:
    // log must outlive the identity. The errors are those of TlsContext::load.
    [[nodiscard]] static Result<std::unique_ptr<TlsIdentity>> load(const TlsFiles& files,
                                                                   const QString& nodeName, Log& log);

    const TlsContext& context() const { return *m_context; }
    // Returns the maker of the streams of one more port. Maker and streams may outlive the identity.
    StreamMaker openDoor(TlsDoorRules rules);
    // Loads the files now, and logs the outcome. If they are unfit, the doors keep the previous ones.
    void reload();

private:
    TlsIdentity(TlsFiles files, QString nodeName, Log& log);
    void checkFiles();

    const TlsFiles m_files;
    const QString m_nodeName;
    Log& m_log;
    std::shared_ptr<const TlsContext> m_context;
    std::vector<std::shared_ptr<TlsDoor>> m_doors;
    // Stamps of the files: when they were last loaded, with or without success, and at the last check.
    QList<qint64> m_loadedStamp;
    QList<qint64> m_seenStamp;
    QTimer m_checkTimer;
};

} // namespace ringmaster
