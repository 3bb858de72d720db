// SPDX-License-Identifier: GPL-3.0-or-later
// One XML part of a workbook's zip archive, read as a stream.
#pragma once

#include "nodecore/admin/bulk/files/read_options.h"

#include <QIODevice>
#include <QXmlStreamReader>

#include <memory>
#include <zip.h>

namespace ringmaster {

using ZipArchive = std::unique_ptr<zip_t, void (*)(zip_t*)>;

class XlsxPart final : private QIODevice {
public:
    // A missing part has no elements. Damage refuses the file. Both references must outlive this object.
    XlsxPart(zip_t& archive, const QString& path, FileFindings& findings);

    bool exists() const { return m_file != nullptr; }
    // Moves to the next element with this name, or with any. Returns false at the end.
    bool find(QStringView name = {});
    // Reads on, much faster than find(), until these bytes come. Nothing can be found afterwards.
    bool mentions(QByteArrayView bytes);
    QXmlStreamReader& xml() { return m_xml; }
    QString attribute(QStringView name) const; // in any namespace
    // Reads the present element as a string with runs, without its phonetic hints.
    QString richText();

private:
    bool isSequential() const override { return true; }
    qint64 readData(char* to, qint64 most) override;
    qint64 writeData(const char*, qint64) override { return -1; }

    FileFindings& m_findings;
    std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> m_file;
    QXmlStreamReader m_xml;
    qint64 m_declaredBytesLeft = 0;
    qint64 m_elementBytes = 0;
};

} // namespace ringmaster
