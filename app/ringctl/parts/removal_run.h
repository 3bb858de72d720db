// SPDX-License-Identifier: GPL-3.0-or-later
// Deletes many keys and waits for the end, with a progress line.
#pragma once

#include "app/ringctl/parts/progress.h"
#include "nodecore/admin/bulk/key_remover.h"

#include <QEventLoop>

namespace ringmaster::ctl {

class RemovalRun : public QObject {
    Q_OBJECT
public:
    struct Left {
        QByteArray key;
        ClientError why;
    };

    // what: the verb for the progress line. total: number of keys to remove; 0 if unknown.
    RemovalRun(const QList<QUrl>& nodes, const QString& what, qint64 total);

    // Deletes the keys and waits until all requests have ended. Returns the keys that may still exist; `why`
    // is empty for keys that stop() skipped.
    QList<Left> remove(std::vector<KeyToRemove> keys);
    // Call this from a signal handler of the event loop: remove() finishes the running requests and starts no
    // more.
    void stop() { m_isStopped = true; }
    bool isStopped() const { return m_isStopped; }
    const KeyRemover& remover() const { return m_remover; }
    qint64 removed() const { return m_remover.removed(); }

private:
    void next();

    KeyRemover m_remover;
    std::vector<KeyToRemove> m_keys;
    size_t m_at = 0;
    QList<Left> m_left;
    bool m_isStopped = false;
    Progress m_progress;
    QEventLoop m_loop;
};

} // namespace ringmaster::ctl
