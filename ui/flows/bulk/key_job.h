// SPDX-License-Identifier: GPL-3.0-or-later
// An act on many keys that runs in the background: it tells how far it is, can be cancelled, and reports what
// failed and why.
#pragma once

#include "nodecore/admin/bulk/files/record_writer.h"
#include "nodecore/admin/bulk/import_feed.h"
#include "nodecore/admin/bulk/key_exporter.h"
#include "nodecore/admin/bulk/key_remover.h"
#include "nodecore/io/files/durable_file.h"
#include "ui/flows/bulk/chosen_keys.h"

#include <QFile>

namespace ringmaster {

struct JobReport {
    static constexpr qsizetype mostNamed = 200;

    qint64 done = 0; // keys
    qint64 failed = 0;
    qint64 skipped = 0;   // records whose key has a value already
    double share = 0;     // of the work, 0 to 1
    QStringList failures; // the first of them: "cart:17: n2 does not answer"
    QString problem;      // why the job ended early; empty: it did not
    QString warning;      // a sentence; may be empty
    bool isCancelled = false;
    bool keptOldFile = false; // an export with failed keys did not replace the existing file
};

class KeyJob : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;
    virtual void begin() = 0;
    // Begins nothing more. What is under way still ends, and finished() follows.
    virtual void cancel() = 0;
    const JobReport& report() const { return m_report; }

Q_SIGNALS:
    void progressed();
    void finished(); // once

protected:
    void addFailure(const QString& failure);
    void end(); // emits finished() once

    JobReport m_report;

private:
    bool m_isFinished = false;
};

class DeleteJob : public KeyJob {
    Q_OBJECT
public:
    DeleteJob(const QList<QUrl>& nodes, ChosenKeys keys, QObject* parent = nullptr);
    void begin() override { addMore(); }
    void cancel() override;
    // What it has removed: see removed_key.h.
    const QByteArray& receipt() const { return m_receipt; }

private:
    void addMore();

    KeyRemover m_remover;
    QByteArray m_receipt;
    ChosenKeys m_keys;
};

// Writes to a new file, which takes the place of path at the end: a cancelled or failed export leaves path as
// it was. If only some keys fail, the other keys are written unless path exists.
class ExportJob : public KeyJob {
    Q_OBJECT
public:
    ExportJob(NodeClient& client, ChosenKeys keys, const QString& path, QObject* parent = nullptr);
    void begin() override;
    void cancel() override;

private:
    void addMore();
    void finish();

    QString m_path;
    FileReplacement m_file;
    RecordWriter m_writer;
    KeyExporter m_exporter;
    ChosenKeys m_keys;
};

class ImportJob : public KeyJob {
    Q_OBJECT
public:
    ImportJob(const QList<QUrl>& nodes, const ImportOptions& options, const ReadOptions& file,
              QObject* parent = nullptr);
    void begin() override;
    void cancel() override;

private:
    void readMore();
    void count();

    QFile m_file;
    ImportFeed m_feed;
    QTimer m_nextTurn;
};

} // namespace ringmaster
