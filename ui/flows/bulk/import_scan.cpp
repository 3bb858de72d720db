// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/import_scan.h"

namespace ringmaster {

namespace {

constexpr qint64 bytesScannedAtOnce = 64 * 1024;

} // namespace

ImportScan::ImportScan(const QString& path, RecordFormat format, const RecordColumns& columns)
    : m_file(path)
    , m_reader(format, columns)
{
    connect(&m_turn, &QTimer::timeout, this, &ImportScan::readPiece);
    m_turn.start(0);
}

void ImportScan::readPiece()
{
    const bool isOpen = m_file.isOpen() || m_file.open(QIODevice::ReadOnly);
    const QByteArray bytes = isOpen ? m_file.read(bytesScannedAtOnce) : QByteArray();
    if (m_file.error() != QFileDevice::NoError)
        m_preview.problem = m_file.errorString();
    else if (bytes.isEmpty())
        m_reader.end();
    m_reader.feed(bytes);
    while (const auto record = m_reader.next()) {
        ++(*record ? m_preview.count : m_preview.badLines);
        if (*record && m_preview.records.size() < ImportPreview::mostRecords)
            m_preview.records.append(**record);
        if (!*record && m_preview.problem.isEmpty())
            m_preview.problem = tr("Line %1: %2").arg(m_reader.line()).arg(record->error().message);
    }
    m_preview.isComplete = bytes.isEmpty() || m_reader.isUnreadable();
    if (m_preview.isComplete)
        m_turn.stop();
    Q_EMIT progressed();
}

} // namespace ringmaster
