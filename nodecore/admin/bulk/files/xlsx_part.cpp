// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/xlsx_part.h"

#include "nodecore/admin/bulk/files/pending_bytes.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

XlsxPart::XlsxPart(zip_t& archive, const QString& path, FileFindings& findings)
    : m_findings(findings)
    , m_file(zip_fopen(&archive, path.toUtf8(), ZIP_FL_NOCASE), zip_fclose)
{
    if (zip_stat_t entry; zip_stat(&archive, path.toUtf8(), ZIP_FL_NOCASE, &entry) == 0)
        m_declaredBytesLeft = static_cast<qint64>(entry.size);
    if (!exists() && m_declaredBytesLeft > 0)
        findings.refuse(u"The workbook is damaged or encrypted."_s);
    open(ReadOnly | Unbuffered);
    m_xml.setDevice(this);
}

qint64 XlsxPart::readData(char* to, qint64 most)
{
    const qint64 count = zip_fread(m_file.get(), to, most);
    m_declaredBytesLeft -= count;
    m_elementBytes += count;
    if (count < 0 || m_declaredBytesLeft < 0)
        m_findings.refuse(u"The workbook is damaged."_s);
    if (m_elementBytes > maxRecordBytes)
        m_findings.refuse(
            u"The workbook has a row or a text of more than %1 MiB."_s.arg(maxRecordBytes >> 20));
    return m_findings.refusal ? -1 : count;
}

bool XlsxPart::find(QStringView name)
{
    m_elementBytes = 0;
    while (exists() && !m_xml.atEnd()) {
        if (m_xml.readNext() == QXmlStreamReader::DTD) // its entities could grow without bound
            m_xml.raiseError();
        else if (m_xml.isStartElement() && (name.isEmpty() || m_xml.name() == name))
            return true;
    }
    if (m_xml.hasError())
        m_findings.refuse(u"The workbook is damaged: its XML is invalid."_s);
    return false;
}

bool XlsxPart::mentions(QByteArrayView bytes)
{
    for (QByteArray text; exists() && !text.contains(bytes);) {
        m_elementBytes = 0;
        const QByteArray piece = read(PendingBytes::sampleBytes);
        if (piece.isEmpty())
            return false;
        text = text.right(bytes.size()) + piece;
    }
    return exists();
}

QString XlsxPart::attribute(QStringView name) const
{
    const QXmlStreamAttributes all = m_xml.attributes();
    const auto found = std::ranges::find(all, name, &QXmlStreamAttribute::name);
    return found == all.end() ? QString() : found->value().toString();
}

QString XlsxPart::richText()
{
    QString text;
    for (int depth = 1; depth > 0 && !m_xml.hasError();) {
        if (!m_xml.readNextStartElement())
            --depth;
        else if (m_xml.name() == u"r")
            ++depth;
        else if (m_xml.name() == u"t")
            text += m_xml.readElementText();
        else
            m_xml.skipCurrentElement();
    }
    return text;
}

} // namespace ringmaster
