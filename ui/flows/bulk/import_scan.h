// SPDX-License-Identifier: GPL-3.0-or-later
// Reads a file as an import would, and writes nothing: counts its records and keeps the first ones. Reads one
// piece in each turn of the event loop.
#pragma once

#include "nodecore/admin/bulk/reader.h"

#include <QFile>
#include <QTimer>

namespace ringmaster {

struct ImportPreview {
    static constexpr qsizetype mostRecords = 50;

    QList<Record> records = {}; // the first ones
    qint64 count = 0;           // of the records that can be read
    qint64 badLines = 0;
    QString problem = {}; // the first one
    bool isComplete = false;
};

class ImportScan : public QObject {
    Q_OBJECT
public:
    // REQUIRES: path is no pipe or device, whose reads would block.
    ImportScan(const QString& path, RecordFormat format, const RecordColumns& columns);
    const ImportPreview& preview() const { return m_preview; }

Q_SIGNALS:
    void progressed();

private:
    void readPiece();

    QFile m_file;
    RecordReader m_reader;
    QTimer m_turn;
    ImportPreview m_preview;
};

} // namespace ringmaster
