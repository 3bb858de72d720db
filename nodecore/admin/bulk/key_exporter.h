// SPDX-License-Identifier: GPL-3.0-or-later
// Reads many keys in parallel and writes their records in the order of the keys.
#pragma once

#include "nodecore/admin/bulk/format.h"
#include "nodecore/admin/bulk/key_tally.h"
#include "nodecore/client/batch/key_batcher.h"

#include <QObject>

#include <deque>

namespace ringmaster {

// The values that a read has returned, without deleted siblings. No values: the key is absent.
// value: from a read with ClientOptions::needsContentTypes.
Record recordOf(const QByteArray& key, const ClientValue& value);

// Counts the keys whose content types a node of an earlier release has not shown.
class HiddenTypes {
public:
    void add(const QByteArray& key, const ClientValue& value);
    QStringList warnings() const; // at most one sentence

private:
    KeyTally m_keys;
};

class KeyExporter : public QObject {
    Q_OBJECT
public:
    static constexpr int maxInFlight = 1000;
    static constexpr int firstInFlight = 64; // until the size of a value is known
    // Of the values in memory, if none is larger than those before it.
    static constexpr qint64 maxBytesInFlight = 64 * 1024 * 1024;

    // write: as RecordWriter::write(). After an error other than Malformed nothing more is written.
    KeyExporter(const QList<QUrl>& nodes, std::function<Result<void>(const Record&)> write,
                QObject* parent = nullptr);

    bool hasRoom() const
    {
        const auto jobs = static_cast<qint64>(m_jobs.size());
        const qint64 most = m_largest == 0 ? firstInFlight : maxInFlight;
        return jobs == 0 || (jobs < most && jobs * m_largest < maxBytesInFlight);
    }
    bool isIdle() const { return m_jobs.empty(); }
    // REQUIRES: a valid key that is not being read.
    void add(const QByteArray& key);

    qint64 exported() const { return m_exported; }
    const QString& whyStopped() const { return m_whyStopped; } // empty: it goes on
    QStringList warnings() const { return m_hiddenTypes.warnings(); }

Q_SIGNALS:
    void keyDone();
    void keyFailed(const QByteArray& key, const QString& why);

private:
    struct Job {
        QByteArray key;
        std::optional<ClientResult<ClientValue>> answer;
    };
    void writeAnswered();
    QString write(const Job& job); // why the key could not be exported

    KeyBatcher m_keys;
    std::function<Result<void>(const Record&)> m_write;
    std::deque<std::shared_ptr<Job>> m_jobs; // in the order of add()
    qint64 m_largest = 0;                    // answer so far, in bytes
    qint64 m_exported = 0;
    HiddenTypes m_hiddenTypes;
    QString m_whyStopped;
};

} // namespace ringmaster
