// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/file_scan.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/admin/bulk/files/dialect_guess.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QStringList notesOn(const FileFindings& findings, const RepeatedKeys& repeats)
{
    QStringList notes = findings.notes;
    if (findings.expired > 0)
        notes.append(u"Records that have expired already are left out: %1."_s.arg(findings.expired));
    if (repeats.count() > 0)
        notes.append(repeats.sentence());
    return notes;
}

QString formOf(const FileFindings& findings)
{
    QStringList words{findings.format ? nameOf(*findings.format) : u"unknown format"_s};
    if (findings.isGzip)
        words << u"gzip"_s;
    if (findings.format && findings.format != RecordFormat::Xlsx)
        words << findings.encoding;
    if (findings.separator)
        words << u"separated by "_s + separatorName(*findings.separator);
    return words.join(u", "_s);
}

void FileScan::take(Result<Record> record)
{
    if (!record) {
        ++m_preview.badLines;
        if (m_preview.problem.isEmpty())
            m_preview.problem = u"Line %1: %2"_s.arg(m_reader.line()).arg(record.error().message);
        return;
    }
    const Result<void> fits = m_limits.check(*record);
    m_preview.refused += fits ? 0 : 1;
    if (!fits && m_preview.problem.isEmpty())
        m_preview.problem = u"Line %1: %2: %3"_s.arg(QString::number(record->line), nameList({record->key}),
                                                     fits.error().message);
    m_preview.noLongerStrict += record->isStrict && !m_limits.strict.covers(record->key) ? 1 : 0;
    m_preview.repeats.add(record->key);
    if (++m_preview.count > ImportPreview::mostRecords)
        return;
    for (QByteArray& value : record->values)
        value = value.left(ImportPreview::mostValueBytes);
    m_preview.records.append(*record);
}

void FileScan::readPiece()
{
    const bool isOpen =
        m_file.isOpen() || (m_file.fileName() == u"-" ? m_file.open(stdin, QIODevice::ReadOnly)
                                                      : m_file.open(QIODevice::ReadOnly));
    const QByteArray bytes = isOpen ? m_file.read(PendingBytes::sampleBytes) : QByteArray();
    m_bytes += bytes.size();
    m_hasEnded = bytes.isEmpty();
    if (m_file.error() != QFileDevice::NoError)
        m_preview.problem = u"The file cannot be read: %1."_s.arg(m_file.errorString());
    else
        m_hasEnded ? m_reader.end() : m_reader.feed(bytes);
}

bool FileScan::step()
{
    constexpr int recordsAtOnce = 2000;
    for (int i = 0; i < recordsAtOnce; ++i) {
        auto record = m_reader.next();
        if (!record) {
            m_preview.isComplete = m_hasEnded || findings().refusal;
            if (!m_preview.isComplete)
                readPiece();
            break;
        }
        take(std::move(*record));
    }
    return !m_preview.isComplete;
}

} // namespace ringmaster
