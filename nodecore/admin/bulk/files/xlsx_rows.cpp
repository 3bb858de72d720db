// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/xlsx_rows.h"

#include "nodecore/admin/bulk/files/column_names.h"
#include "nodecore/admin/bulk/files/packing.h"
#include "nodecore/admin/bulk/files/pending_bytes.h"
#include "nodecore/admin/bulk/files/record_source.h"
#include "nodecore/admin/bulk/files/scratch_file.h"
#include "nodecore/admin/bulk/files/xlsx_cell.h"
#include "nodecore/admin/bulk/files/xlsx_part.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>
#include <map>
#include <unistd.h>
#include <vector>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The merged cells of a sheet. A workbook stores such a cell's value only at its top left, and names the
// ranges after the last row.
class MergedCells {
public:
    explicit MergedCells(std::vector<CellRange> ranges = {});

    // Gives the row what is merged into it from above, in the first column of each range, and sets
    // row.merged. A row with nothing of its own stays blank. Returns false if the row becomes too large.
    // REQUIRES: rows come in their order.
    [[nodiscard]] bool complete(TableRow& row);

private:
    struct Open {
        CellRange range;
        QByteArray value;
    };
    void advanceTo(const TableRow& row);

    std::vector<CellRange> m_waiting; // the next to begin is the last
    std::map<qsizetype, Open> m_open; // by the first column
};

MergedCells::MergedCells(std::vector<CellRange> ranges)
    : m_waiting(std::move(ranges))
{
    std::ranges::sort(m_waiting, std::greater(), &CellRange::firstLine);
}

void MergedCells::advanceTo(const TableRow& row)
{
    for (; !m_waiting.empty() && m_waiting.back().firstLine <= row.line; m_waiting.pop_back()) {
        const CellRange& range = m_waiting.back();
        m_open[range.firstColumn] = {range, range.firstLine == row.line ? row.cells.value(range.firstColumn)
                                                                        : QByteArray()};
    }
    // Ranges overlap only in a damaged workbook. The left one wins.
    qsizetype lastCovered = -1;
    for (auto open = m_open.begin(); open != m_open.end();) {
        const CellRange& range = open->second.range;
        const bool stays = range.lastLine >= row.line && range.firstColumn > lastCovered;
        lastCovered = stays ? range.lastColumn : lastCovered;
        open = stays ? std::next(open) : m_open.erase(open);
    }
}

bool MergedCells::complete(TableRow& row)
{
    advanceTo(row);
    qsizetype bytes = 0;
    for (const auto& [first, open] : m_open) {
        // LibreOffice keeps what the covered cells held before the merge, but shows none of it.
        const qsizetype end = std::min(open.range.lastColumn + 1, row.cells.size());
        for (qsizetype column = open.range.firstLine == row.line ? first + 1 : first; column < end; ++column)
            row.cells[column].clear();
        bytes += open.value.size();
    }
    while (!row.cells.isEmpty() && row.cells.last().isEmpty())
        row.cells.removeLast();
    if (!row.cells.isEmpty()) {
        for (const auto& [first, open] : m_open) {
            if (open.value.isEmpty())
                continue;
            row.cells.resize(std::max(row.cells.size(), first + 1));
            row.cells[first] = open.value;
            row.merged.append(open.range);
        }
    }
    return bytes <= maxRecordBytes;
}

constexpr qsizetype mostSheetColumns = 16'384;
constexpr qsizetype mostWorkbookEntries = 100'000; // sheets, formats, styles

class SharedStrings {
public:
    bool load(XlsxPart& part)
    {
        for (qint64 end = 0; m_ends.append({reinterpret_cast<const char*>(&end), sizeof end});) {
            if (!part.find(u"si"))
                return m_ends.flush() && (end == 0 || m_texts.flush());
            const QByteArray text = unescapedCellText(part.richText()).toUtf8();
            if (!m_texts.append(text))
                break;
            end += text.size();
        }
        return false;
    }

    std::optional<QByteArray> at(uint index) const
    {
        qint64 range[2] = {};
        if (::pread(m_ends.handle(), range, sizeof range, static_cast<off_t>(index * sizeof(qint64))) !=
            sizeof range)
            return std::nullopt;
        QByteArray text(range[1] - range[0], Qt::Uninitialized);
        return ::pread(m_texts.handle(), text.data(), text.size(), range[0]) == text.size()
                   ? std::optional(text)
                   : std::nullopt;
    }

private:
    ScratchFile m_texts;
    ScratchFile m_ends;
};

// "AB12" is 27; -1 without letters.
qsizetype columnOfReference(const QString& reference)
{
    qsizetype number = 0;
    for (const QChar c : reference.left(4)) {
        if (c >= u'A' && c <= u'Z')
            number = number * 26 + c.unicode() - 'A' + 1;
    }
    return number - 1;
}

// "A2:B5"; nothing if the text is no range of a sheet.
std::optional<CellRange> rangeOfReference(const QString& reference)
{
    static const QRegularExpression corners(uR"(\A([A-Z]{1,3})(\d{1,9}):([A-Z]{1,3})(\d{1,9})\z)"_s);
    const auto match = corners.match(QString(reference).remove(u'$'));
    const CellRange range{.firstLine = match.captured(2).toInt(),
                          .lastLine = match.captured(4).toInt(),
                          .firstColumn = columnOfReference(match.captured(1)),
                          .lastColumn = columnOfReference(match.captured(3))};
    const bool isValid = match.hasMatch() && range.firstLine <= range.lastLine &&
                         range.firstColumn <= range.lastColumn && range.lastColumn < mostSheetColumns;
    return isValid ? std::optional(range) : std::nullopt;
}

// Returns the parts that a part names (ECMA-376, part 2): sheets by their id, and others by their type.
// source: empty for the package itself.
QHash<QString, QString> partsRelatedTo(const QString& source, zip_t& archive, FileFindings& findings)
{
    const QString folder = source.left(source.lastIndexOf(u'/') + 1);
    XlsxPart part(archive, folder + u"_rels/"_s + source.sliced(folder.size()) + u".rels"_s, findings);
    QHash<QString, QString> paths;
    while (paths.size() < mostWorkbookEntries && part.find(u"Relationship")) {
        const QString target = part.attribute(u"Target").replace(u'\\', u'/');
        const QString type = part.attribute(u"Type").section(u'/', -1);
        const QString path = QDir::cleanPath(target.startsWith(u'/') ? target.sliced(1) : folder + target);
        const bool isEncoded =
            path.contains(u'%') && zip_name_locate(&archive, path.toUtf8(), ZIP_FL_NOCASE) < 0;
        paths[type == u"worksheet" ? part.attribute(u"Id") : type] =
            isEncoded ? QString::fromUtf8(QByteArray::fromPercentEncoding(path.toUtf8())) : path;
    }
    return paths;
}

QString pathOfWorkbook(zip_t& archive, FileFindings& findings)
{
    const QString named = partsRelatedTo({}, archive, findings).value(u"officeDocument"_s);
    const bool isUsable = !named.isEmpty() && !named.endsWith(u".bin"); // of xlsb, which is no XML
    return isUsable ? named : u"xl/workbook.xml"_s;
}

std::vector<CellRange> mergedRangesIn(const QString& path, zip_t& archive, FileFindings& findings)
{
    constexpr size_t mostRanges = 2'000'000;
    std::vector<CellRange> ranges;
    if (!XlsxPart(archive, path, findings).mentions("mergeCell"))
        return ranges;
    for (XlsxPart sheet(archive, path, findings); !findings.refusal && sheet.find();) {
        if (sheet.xml().name() != u"mergeCell")
            continue;
        if (const auto range = rangeOfReference(sheet.attribute(u"ref")))
            ranges.push_back(*range);
        if (ranges.size() > mostRanges)
            findings.refuse(u"The sheet has more than %1 merged cells."_s.arg(mostRanges));
    }
    return ranges;
}

class WorkbookRows final : public RowSource {
public:
    WorkbookRows(ZipArchive archive, const QString& sheet, FileFindings& findings)
        : m_archive(std::move(archive))
        , m_findings(findings)
    {
        const QString workbook = pathOfWorkbook(*m_archive, findings);
        m_paths = partsRelatedTo(workbook, *m_archive, findings);
        const QString path = pathOfSheet(workbook, sheet);
        m_merged = MergedCells(mergedRangesIn(path, *m_archive, findings));
        m_sheet = std::make_unique<XlsxPart>(*m_archive, path, findings);
        if (!m_sheet->exists())
            findings.refuse(
                u"The file is a zip archive, but no xlsx workbook with cells. Unpack it, or save it as xlsx or CSV."_s);
        readStyles();
        if (XlsxPart strings(*m_archive, m_paths.value(u"sharedStrings"_s), findings);
            !m_strings.load(strings))
            findings.refuse(ScratchFile::problem());
    }

    bool isWorthWaiting() const override { return false; }

    std::optional<TableRow> next() override
    {
        if (!m_sheet->find(u"row"))
            return std::nullopt;
        m_line = std::max<qint64>(m_line + 1, m_sheet->attribute(u"r").toInt());
        TableRow row{.line = m_line};
        for (qsizetype column = 0, bytes = 0; m_sheet->xml().readNextStartElement(); ++column) {
            column = std::max(column, columnOfReference(m_sheet->attribute(u"r")));
            const std::optional<QByteArray> cell = readCell();
            bytes += cell ? cell->size() : 0;
            if (column >= mostSheetColumns || bytes > maxRecordBytes)
                return m_findings.refuse(u"Row %1 is too large."_s.arg(m_line));
            if (!cell) {
                row.error = {ErrorCode::Malformed,
                             u"column %1 has no stored value, like a formula that was never calculated"_s.arg(
                                 column + 1)};
            } else if (!cell->isEmpty()) {
                row.cells.resize(column);
                row.cells.append(*cell);
            }
        }
        if (!m_merged.complete(row))
            return m_findings.refuse(u"Row %1 is too large."_s.arg(m_line));
        return m_sheet->xml().hasError() ? next() : row;
    }

private:
    // An empty sheet has none, and neither has one with a column of remarks.
    bool hasTable(const QString& path)
    {
        XlsxPart sheet(*m_archive, path, m_findings);
        for (int cell = 0; cell < 100 && sheet.find(u"c"); ++cell) {
            if (columnOfReference(sheet.attribute(u"r")) != 0)
                return true;
        }
        return false;
    }

    QString pathOfSheet(const QString& workbook, const QString& wanted)
    {
        constexpr qsizetype mostSheets = 1000;
        QByteArrayList names;
        QStringList paths;
        QStringList filled;
        for (XlsxPart part(*m_archive, workbook, m_findings); names.size() < mostSheets && part.find();) {
            if (const QString flag = part.attribute(u"date1904"); flag == u"1" || flag == u"true")
                m_dates = DateSystem::From1904;
            const QString path = m_paths.value(part.attribute(u"id"));
            if (part.xml().name() != u"sheet" || paths.contains(path))
                continue;
            m_findings.sheets.append(part.attribute(u"name"));
            names.append(m_findings.sheets.last().toUtf8());
            paths.append(path);
            if (!part.attribute(u"state").endsWith(u"hidden", Qt::CaseInsensitive) && hasTable(path))
                filled.append(path);
        }
        const qsizetype named = columnNamed(names, {wanted});
        const QString path = wanted.isEmpty()
                                 ? filled.value(0, paths.value(0))
                                 : paths.value(named >= 0 ? named : qsizetype{wanted.toInt()} - 1);
        if (wanted.isEmpty() && names.size() > 1)
            m_findings.note(u"Of the sheets %1, only %2 is read."_s.arg(
                nameList(names), nameList({names.value(paths.indexOf(path))})));
        if (!wanted.isEmpty() && path.isEmpty())
            m_findings.refuse(u"The workbook has the sheets %1."_s.arg(nameList(names)), u"--sheet"_s);
        return path;
    }

    void readStyles()
    {
        QHash<int, NumberFormat> custom;
        XlsxPart part(*m_archive, m_paths.value(u"styles"_s), m_findings);
        while (part.find() && part.xml().name() != u"cellXfs") {
            if (part.xml().name() == u"numFmt" && custom.size() < mostWorkbookEntries)
                custom[part.attribute(u"numFmtId").toInt()] = numberFormatOf(part.attribute(u"formatCode"));
        }
        for (; part.exists() && part.xml().readNextStartElement(); part.xml().skipCurrentElement()) {
            const int id = part.attribute(u"numFmtId").toInt();
            m_styles.append(custom.value(id, {.kind = kindOfBuiltInFormat(id)}));
        }
    }

    std::optional<QByteArray> readCell()
    {
        QXmlStreamReader& xml = m_sheet->xml();
        const QString type = m_sheet->attribute(u"t");
        const NumberFormat format = m_styles.value(m_sheet->attribute(u"s").toInt());
        QString stored;
        bool hasFormula = false;
        while (xml.readNextStartElement()) {
            hasFormula = hasFormula || xml.name() == u"f";
            if (xml.name() == u"v" || xml.name() == u"is")
                stored = xml.name() == u"v" ? xml.readElementText() : m_sheet->richText();
            else
                xml.skipCurrentElement();
        }
        if (stored.isEmpty())
            return hasFormula && type != u"str" ? std::nullopt : std::optional(QByteArray());
        if (type == u"s")
            return m_strings.at(stored.toUInt());
        if (type == u"b")
            return stored == u"0" || stored == u"false" ? "FALSE" : "TRUE";
        return (type.isEmpty() || type == u"n"
                    ? withLeadingZeros(textOfNumber(stored, format.kind, m_dates), format)
                    : unescapedCellText(stored))
            .toUtf8();
    }

    ZipArchive m_archive;
    FileFindings& m_findings;
    QHash<QString, QString> m_paths; // see partsRelatedTo()
    DateSystem m_dates = DateSystem::From1900;
    QList<NumberFormat> m_styles;
    SharedStrings m_strings;
    MergedCells m_merged;
    std::unique_ptr<XlsxPart> m_sheet;
    qint64 m_line = 0;
};

} // namespace

std::unique_ptr<RowSource> openWorkbook(QFile& file, const QString& sheet, FileFindings& findings)
{
    const auto packed = static_cast<quint64>(file.size());
    const int descriptor = ::dup(file.handle());
    ZipArchive archive(zip_fdopen(descriptor, 0, nullptr), zip_discard);
    if (!archive) {
        ::close(descriptor);
        findings.refuse(u"The file begins like a workbook or a zip archive, but is damaged or cut short."_s);
        return nullptr;
    }
    quint64 unpacked = 0;
    zip_stat_t entry;
    for (zip_uint64_t index = 0; zip_stat_index(archive.get(), index, 0, &entry) == 0; ++index) {
        unpacked = std::max<quint64>(unpacked + entry.size, entry.size);
        if (const auto fits = checkUnpackedSize(packed, unpacked); !fits) {
            findings.refuse(fits.error().message);
            return nullptr;
        }
    }
    auto rows = std::make_unique<WorkbookRows>(std::move(archive), sheet, findings);
    return findings.refusal ? nullptr : std::move(rows);
}

} // namespace ringmaster
