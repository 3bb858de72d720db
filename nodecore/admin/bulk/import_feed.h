// SPDX-License-Identifier: GPL-3.0-or-later
// Takes the bytes of a file with records, piece by piece, and writes the records to a cluster. Finds out the
// format from the first line where none is given. Keeps one record and the piece that was fed in memory,
// besides the records under way.
//
//   feed bytes while wantsBytes(), then end(); finished() follows.
#pragma once

#include "nodecore/admin/bulk/importer.h"
#include "nodecore/admin/bulk/reader.h"

namespace ringmaster {

class ImportFeed : public QObject {
    Q_OBJECT
public:
    // Why the rest of a file cannot be read.
    enum class Unreadable {
        UnknownFormat, // the first line does not show it
        ColumnsOfJson, // columns were chosen, and JSON lines have none
        BadFile,       // the problem names the line
    };

    ImportFeed(const QList<QUrl>& nodes, const ImportOptions& options, std::optional<RecordFormat> format,
               RecordColumns columns = {}, QObject* parent = nullptr);

    void take(const QByteArray& bytes);
    void end();
    // Reads no further record. Those under way are still written.
    void stop();

    bool wantsBytes() const;
    const Importer& importer() const { return m_importer; }

Q_SIGNALS:
    void progressed(); // a record is done, or wantsBytes() has changed
    // One record was not written. key: empty where the line is no record. error: of the cluster; only its
    // message is set where the line is no record.
    void recordFailed(qint64 line, const QByteArray& key, const ringmaster::ClientError& error);
    void retrying(const ringmaster::ClientError& error); // once, at the first retry
    // No further record is read. problem: for a person, with BadFile only.
    void unreadable(ringmaster::ImportFeed::Unreadable why, const QString& problem);
    void finished(); // every record is written or has failed

private:
    void chooseFormat();
    void readRecords();
    void noRecord(const QString& problem); // on the reader's line
    void giveUp(Unreadable why, const QString& problem = {});

    std::optional<RecordFormat> m_format;
    RecordColumns m_columns;
    Importer m_importer;
    std::optional<RecordReader> m_reader;
    QByteArray m_beginning; // bytes received before the format is known
    bool m_ended = false;
    bool m_isStopped = false;
    bool m_isFinished = false;
};

} // namespace ringmaster
