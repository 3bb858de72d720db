// SPDX-License-Identifier: GPL-3.0-or-later
// Lists all keys with a prefix, so that a question can state their number and an act gets exactly these keys.
#pragma once

#include "ui/flows/bulk/key_job.h"

namespace ringmaster {

class ListJob : public KeyJob {
    Q_OBJECT
public:
    ListJob(const QList<QUrl>& nodes, QByteArray prefix, QObject* parent = nullptr);
    void begin() override { ask({}); }
    void cancel() override;

Q_SIGNALS:
    // After finished(), if the list is complete.
    void listed(const ringmaster::ChosenKeys& keys);

private:
    void ask(const QString& cursor);
    void take(const ClientResult<ClientKeysPage>& page);

    NodeClient m_client;
    QByteArray m_prefix;
    PackedKeys m_keys;
};

} // namespace ringmaster
