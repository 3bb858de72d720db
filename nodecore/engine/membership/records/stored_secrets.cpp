// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/stored_secrets.h"

#include "nodecore/base/bytes.h"

namespace ringmaster {

void StoredSecrets::makeFirst(Random& random)
{
    if (!m_written.isEmpty())
        return;
    ByteWriter secret(ClusterSecrets::secretBytes);
    while (secret.size() < ClusterSecrets::secretBytes)
        secret.u64(random.next());
    m_written.add(secret.take());
}

void StoredSecrets::take(const std::vector<QByteArray>& secrets, std::function<void()> onNews)
{
    bool isNews = false;
    for (const QByteArray& secret : secrets) {
        m_known.add(secret);
        isNews = m_written.add(secret) || isNews;
    }
    if (!isNews)
        return;
    WriteBatch batch;
    rememberSecrets(batch, m_written);
    m_store.write(std::move(batch),
                  [this, written = m_written, onNews = std::move(onNews)](const Result<void>& stored) {
                      if (!stored) {
                          m_written = m_durable; // the next member table contains them again
                          return m_log.write({Severity::Warning,
                                              "secrets-not-stored",
                                              QStringLiteral("Cannot store the cluster's secrets: {why}"),
                                              {{"why", stored.error().message}}});
                      }
                      if (committed(written))
                          onNews();
                  });
}

} // namespace ringmaster
