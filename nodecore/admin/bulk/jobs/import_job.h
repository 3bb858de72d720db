// SPDX-License-Identifier: GPL-3.0-or-later
// Imports the records of a file; see ImportFeed. Unless it keeps going, a failed line ends the job after the
// records before it. A dry run goes through the whole file.
#pragma once

#include "nodecore/admin/bulk/files/byte_source.h"
#include "nodecore/admin/bulk/import_feed.h"
#include "nodecore/admin/bulk/jobs/bulk_job.h"

namespace ringmaster {

struct FileImport {
    ReadOptions reading; // the file's name may be "-", for the standard input
    OnConflict onConflict = OnConflict::Replace;
    bool acceptsOrdinary = false; // see ImportOptions
    ImportFeed::Scan scan = {};   // see ImportFeed::checkWholeFileFirst(); not used for a pipe or a dry run
};

class ImportJob : public BulkJob {
    Q_OBJECT
public:
    ImportJob(const QList<QUrl>& nodes, FileImport file, BulkOptions options = {});

    const ImportFeed& feed() const { return m_feed; }
    // True if records before the first failed line may be missing too.
    bool hasGaps() const { return m_hasGaps; }
    bool hasOpened() const { return m_hasOpened; }
    using BulkJob::limits;

private:
    void open() override;
    bool beginMore() override;
    bool isIdle() const override { return m_isFeedFinished; }
    double share() const override;
    void closeInput() override;
    void conclude() override;

    void sourceEnded();
    void lineFailed(qint64 line, const QByteArray& key, const ClientError& error);

    FileImport m_file;
    ByteSource m_source;
    ImportFeed m_feed;
    bool m_hasOpened = false;
    bool m_hasGaps = false;
    bool m_isFeedFinished = false;
};

} // namespace ringmaster
