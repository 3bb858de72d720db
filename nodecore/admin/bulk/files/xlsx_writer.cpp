// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/xlsx_writer.h"

#include "nodecore/admin/bulk/files/xlsx_cell.h"
#include "nodecore/admin/bulk/files/xlsx_part.h"
#include "nodecore/base/utf8.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QByteArray withNamespaces(QByteArray xml)
{
    return xml.replace("$O/", "http://schemas.openxmlformats.org/")
        .replace("$T-", "application/vnd.openxmlformats-");
}

const char* const sheetBeginning = R"(<worksheet xmlns="$O/spreadsheetml/2006/main">
<cols><col min="1" max="2" width="40" customWidth="1"/></cols><sheetData>)";

// Style 1 has the number format 49, "text", so that a cell also stays text when it is edited.
constexpr std::pair<const char*, const char*> fixedParts[] = {
    {"[Content_Types].xml", R"(<Types xmlns="$O/package/2006/content-types">
<Default Extension="rels" ContentType="$T-package.relationships+xml"/>
<Override PartName="/xl/workbook.xml" ContentType="$T-officedocument.spreadsheetml.sheet.main+xml"/>
<Override PartName="/xl/styles.xml" ContentType="$T-officedocument.spreadsheetml.styles+xml"/>
<Override PartName="/xl/worksheets/sheet1.xml" ContentType="$T-officedocument.spreadsheetml.worksheet+xml"/>
</Types>)"},
    {"_rels/.rels", R"(<Relationships xmlns="$O/package/2006/relationships">
<Relationship Id="r1" Type="$O/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/>
</Relationships>)"},
    {"xl/_rels/workbook.xml.rels", R"(<Relationships xmlns="$O/package/2006/relationships">
<Relationship Id="r1" Type="$O/officeDocument/2006/relationships/worksheet" Target="worksheets/sheet1.xml"/>
<Relationship Id="r2" Type="$O/officeDocument/2006/relationships/styles" Target="styles.xml"/>
</Relationships>)"},
    {"xl/workbook.xml", R"(<workbook xmlns="$O/spreadsheetml/2006/main"
xmlns:r="$O/officeDocument/2006/relationships">
<sheets><sheet name="Keys" sheetId="1" r:id="r1"/></sheets></workbook>)"},
    {"xl/styles.xml", R"(<styleSheet xmlns="$O/spreadsheetml/2006/main">
<fonts><font><sz val="11"/></font></fonts><fills><fill><patternFill patternType="none"/></fill></fills>
<borders><border/></borders><cellStyleXfs><xf/></cellStyleXfs>
<cellXfs><xf/><xf numFmtId="49" applyNumberFormat="1"/></cellXfs>
<cellStyles><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles></styleSheet>)"}};

bool packWorkbook(const QString& sheet, const QString& path)
{
    QByteArrayList contents; // read when the archive is closed
    ZipArchive archive(zip_open(QFile::encodeName(path), ZIP_TRUNCATE, nullptr), zip_discard);
    const auto add = [&](const char* name, zip_source_t* source) {
        const zip_int64_t index = source != nullptr ? zip_file_add(archive.get(), name, source, 0) : -1;
        if (index < 0)
            zip_source_free(source);
        return index >= 0 && zip_set_file_compression(archive.get(), index, ZIP_CM_DEFLATE, 1) == 0;
    };
    for (const auto& [name, xml] : fixedParts) {
        const QByteArray& content = contents.emplace_back(withNamespaces(xml));
        if (!archive || !add(name, zip_source_buffer(archive.get(), content.data(), content.size(), 0)))
            return false;
    }
    return add("xl/worksheets/sheet1.xml", zip_source_file(archive.get(), QFile::encodeName(sheet), 0, -1)) &&
           zip_close(archive.get()) == 0 && archive.release() != nullptr;
}

} // namespace

Result<void> XlsxWriter::add(const QByteArrayList& cells)
{
    constexpr qint64 mostRows = 1'048'576;
    constexpr qsizetype mostCharacters = 32'767;
    if (m_rows == mostRows)
        return failure(ErrorCode::Unavailable,
                       u"A sheet has at most %1 rows; use jsonl or csv."_s.arg(mostRows));
    const QByteArray number = QByteArray::number(m_rows + 1);
    QByteArray xml =
        (m_rows == 0 ? withNamespaces(sheetBeginning) : QByteArray()) + "<row r=\"" + number + "\">";
    for (char column = 'A'; const QByteArray& cell : cells) {
        const QString text = textFromUtf8(cell);
        if (!cell.isValidUtf8() || text.size() > mostCharacters)
            return failure(
                ErrorCode::Malformed,
                u"a cell holds only text, of at most %1 characters; use jsonl or csv"_s.arg(mostCharacters));
        xml += "<c r=\"" + (column++ + number) + R"(" s="1" t="inlineStr"><is><t xml:space="preserve">)" +
               escapedCellText(text).toHtmlEscaped().toUtf8() + "</t></is></c>";
    }
    ++m_rows;
    return m_sheet.append(xml + "</row>") ? Result<void>()
                                          : failure(ErrorCode::Unavailable, ScratchFile::problem());
}

Result<void> XlsxWriter::finish(const std::function<Result<void>(const QByteArray&)>& write)
{
    ScratchFile place;
    const bool isPacked = m_sheet.append("</sheetData></worksheet>") && m_sheet.flush() && place.open() &&
                          packWorkbook(m_sheet.fileName(), place.fileName());
    QFile packed(place.fileName()); // libzip has replaced the file that `place` holds open
    if (!isPacked || !packed.open(QIODevice::ReadOnly))
        return failure(ErrorCode::Unavailable, ScratchFile::problem());
    Result<void> written;
    while (written && !packed.atEnd()) {
        const QByteArray piece = packed.read(1 << 20);
        written = piece.isEmpty() ? failure(ErrorCode::Unavailable, ScratchFile::problem()) : write(piece);
    }
    return written;
}

} // namespace ringmaster
