// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the bytes of a file with records, piece by piece, and writes the records to a cluster. Keeps what its
// RecordReader holds in memory, besides the records under way and the buffers of a SlotSorter.
//
//   feed bytes while wantsBytes(), then end(); finished() follows.
#pragma once

#include "nodecore/admin/bulk/files/repeated_keys.h"
#include "nodecore/admin/bulk/import_order.h"
#include "nodecore/admin/bulk/importer.h"
#include "nodecore/admin/bulk/reader.h"

#include <limits>

namespace ringmaster {

class ImportFeed : public QObject {
    Q_OBJECT
public:
    ImportFeed(const QList<QUrl>& nodes, const ImportOptions& options, Retries& retries, ReadOptions reading);

    // Call this first if the bytes come from a file. The records of a large one are not written in their
    // order.
    void setFileSize(qint64 bytes);
    // No record is then written or reported if the reader refuses the file, wherever the cause stands.
    // Sorting mostly reads all of it first. If not, `scan` is called once to do that; it must not run the
    // event loop.
    using Scan = std::function<FileFindings()>;
    void checkWholeFileFirst(Scan scan);
    void take(const QByteArray& bytes);
    void end();
    // The rest of the file cannot be read. Unlike end(), this drops a last record without a line end.
    void breakOff();
    // Reads no further record. Those under way are still written.
    void stop();
    // The same, but for the line of the first recordFailed(): all records before the failed one are still
    // written.
    void stopAt(qint64 line);

    bool wantsBytes() const;
    bool isChecking() const { return m_scan != nullptr; }
    qint64 bytesRead() const { return m_bytes; }
    qint64 recordsRead() const { return m_order.added(); }
    // The part of the bytes so far whose records are written or under way.
    qint64 bytesDone() const;
    bool hasSorted() const { return m_hasSorted; } // a record has begun out of the file's order
    Importer& importer() { return m_importer; }
    const Importer& importer() const { return m_importer; }
    // A refusal among them ends the import.
    const FileFindings& findings() const { return m_refusedScan ? *m_refusedScan : m_reader.findings(); }
    const RepeatedKeys& repeats() const { return m_repeats; }

Q_SIGNALS:
    void progressed(); // a record is done, or wantsBytes() has changed
    // One record was not written. key: empty where the line is no record. error: of the cluster; only its
    // message is set where the line is no record.
    void recordFailed(qint64 line, const QByteArray& key, const ringmaster::ClientError& error);
    void recordBegun(const ringmaster::Record& record);
    void sortingFailed(const QString& problem); // no further record is written
    void finished();                            // every record is written or has failed

private:
    void readRecords();
    bool hasRoom() const;
    bool readNext();
    void endCheck(const FileFindings& found);
    void writeNext();
    void noRecord(const QString& problem); // on the reader's line

    Importer m_importer;
    const size_t m_lanes; // 0: the records must keep their order
    ImportOrder m_order;
    qint64 m_bytes = 0;
    qint64 m_endLine = std::numeric_limits<qint64>::max(); // no record from here on begins
    std::optional<QString> m_badLine; // what is wrong with the reader's line; waits for the ready records
    RecordReader m_reader;
    Scan m_scan; // while the whole file has yet to be checked
    std::optional<FileFindings> m_refusedScan;
    RepeatedKeys m_repeats;
    QTimer m_pause;    // a slow pipe must not keep records waiting for detection
    QTimer m_nextTurn; // one packed piece may hold very many records
    bool m_isPipe = true;
    bool m_hasSorted = false;
    bool m_ended = false;
    bool m_isStopped = false; // no further record is read
    bool m_isFinished = false;
};

} // namespace ringmaster
