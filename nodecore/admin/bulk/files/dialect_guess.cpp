// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/dialect_guess.h"

#include "nodecore/admin/bulk/files/row_splitter.h"

#include <QRegularExpression>

#include <map>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

// The sample as one dialect reads it.
struct Trial {
    CsvDialect dialect;
    QList<QByteArrayList> rows = {}; // those with the most frequent number of cells, which is at least two
    double share = 0;                // of these among all rows

    qsizetype width() const { return rows.value(0).size(); }
    bool isAllPairs() const { return share == 1 && width() == 2; }
    bool hasInAnyCell(const QByteArray& bytes) const
    {
        return std::ranges::any_of(rows,
                                   [&](const QByteArrayList& row) { return row.join('\n').contains(bytes); });
    }
    bool hasInAllKeys(char c) const
    {
        return std::ranges::all_of(rows, [c](const QByteArrayList& row) { return row.first().contains(c); });
    }
};

Trial trialOf(const TextSample& sample, const CsvDialect& dialect)
{
    PendingBytes text;
    text.append(sample.bytes);
    const bool isOneLine = !sample.bytes.contains('\n') && !sample.bytes.contains('\r');
    text.flow = sample.isWhole || isOneLine ? PendingBytes::Flow::Ended : PendingBytes::Flow::Running;
    RowSplitter splitter;
    std::map<qsizetype, QList<QByteArrayList>> byWidth;
    double count = 0;
    while (const auto row = splitter.next(text, dialect)) {
        if (row->error || row->filledCells() > 0) {
            byWidth[row->cells.size()].append(row->cells);
            ++count;
        }
    }
    Trial trial{dialect};
    for (const auto& [width, rows] : byWidth) {
        if (width >= 2 && rows.size() > trial.rows.size())
            trial = {dialect, rows, static_cast<double>(rows.size()) / count};
    }
    return trial;
}

// A CR may also be a byte of a value. It ends lines only if the table is no less regular that way.
Trial trialWith(char separator, const TextSample& sample, const ReadOptions& options)
{
    Trial best{{.separator = separator, .hasQuotes = options.hasQuotes.value_or(separator != '\t')}};
    for (const bool quotes : {best.dialect.hasQuotes, options.hasQuotes.value_or(true)}) {
        for (const bool returns : {false, true}) {
            const Trial trial =
                trialOf(sample, {.separator = separator, .hasQuotes = quotes, .endsAtReturn = returns});
            const bool hasOnlyReturns =
                returns && !sample.bytes.contains('\n') && sample.bytes.contains('\r');
            if (trial.share > best.share || hasOnlyReturns ||
                (trial.rows.size() > best.rows.size() && trial.width() < best.width()))
                best = trial;
        }
    }
    CsvDialect spaced = best.dialect;
    spaced.skipsSpaces = true;
    const Trial trimmed = trialOf(sample, spaced);
    // Some programs put no space before a quoted cell.
    const auto lacksSpace = [](const QByteArrayList& row) { return !row[1].startsWith(' '); };
    const bool hasSpaces =
        !best.rows.isEmpty() && !lacksSpace(best.rows.first()) &&
        std::ranges::count_if(best.rows, lacksSpace) <= sample.bytes.count(QByteArray(1, separator) + '"');
    return hasSpaces && separator != '\t' && !options.separator && trimmed.rows.size() > 1 &&
                   trimmed.share >= best.share
               ? trimmed
               : best;
}

// True if commas stand only in numbers, and before spaces, as in "4,20" and "nuts, mixed".
bool hasCommasOnlyInText(QByteArrayView bytes)
{
    static const QRegularExpression other(uR"((?<!\d),(?! )|,(?![\d ]))"_s);
    return !QString::fromLatin1(bytes.chopped(1)).append(u' ').contains(other);
}

// True if the sample ends inside a quoted cell of the first row, so that its lines are no rows.
bool endsInFirstRow(const TextSample& sample, const CsvDialect& dialect)
{
    CsvScanner scanner(dialect);
    scanner.take(sample.bytes);
    return !sample.isWhole && !scanner.isOver() && sample.bytes.contains('\n');
}

// Returns nothing if both fit.
std::optional<bool> isBetter(const Trial& other, const Trial& best, const TextSample& sample)
{
    const char separator = other.dialect.separator;
    if (best.isAllPairs() && other.hasInAnyCell(QByteArray(1, best.dialect.separator) + '"'))
        return false; // a quoted cell begins there
    // A title or one odd row must not let the comma of "P-1;4,20" win.
    const auto cutNumbers = std::ranges::count_if(best.rows, [separator](const QByteArrayList& row) {
        return row[0].contains(separator) && QChar::isDigit(row[0].back()) && !row[1].isEmpty() &&
               QChar::isDigit(row[1].front());
    });
    if (best.dialect.separator == ',' && cutNumbers * 2 > best.rows.size()) {
        // But "tenant|1" is a usual key, and so is "tenant;1" among other keys.
        const bool mayBeKeys =
            separator == '|' ? other.share <= best.share
                             : best.isAllPairs() && other.share < 1 && !hasCommasOnlyInText(sample.bytes);
        return mayBeKeys ? std::nullopt : std::optional(true);
    }
    if (best.rows.isEmpty() || other.share < best.share)
        return other.share > best.share;
    const bool isCommaText = best.dialect.separator == ',' && hasCommasOnlyInText(sample.bytes);
    if (other.hasInAllKeys(best.dialect.separator)) {
        const bool mayBeNames = isCommaText && best.dialect.skipsSpaces; // "Smith, Ann;42"
        return mayBeNames ? std::nullopt : std::optional(false);
    }
    if (other.share > best.share)
        return true;
    if (best.dialect.separator == '\t' || separator == '|' || !best.hasInAllKeys(separator))
        return false;
    return separator == '\t' || isCommaText ? std::optional(true) : std::nullopt;
}

bool hasAnyOf(const QByteArray& cell, QByteArrayView bytes)
{
    return std::ranges::find_first_of(cell, bytes) != cell.end();
}

} // namespace

QString separatorName(char separator)
{
    const std::map<char, QString> names{{',', u"commas"_s}, {';', u"semicolons"_s}, {'\t', u"tabs"_s}};
    return names.contains(separator) ? names.at(separator) : u"\"%1\""_s.arg(QLatin1Char(separator));
}

CsvDialect guessDialect(const TextSample& sample, char expected, const ReadOptions& options,
                        FileFindings& findings)
{
    Trial best = trialWith(options.separator.value_or(expected), sample, options);
    const bool isDecided = options.separator || endsInFirstRow(sample, best.dialect);
    for (const char separator : QByteArrayView(isDecided ? "" : "\t,;|")) {
        if (separator == expected || !sample.bytes.contains(separator))
            continue;
        const Trial other = trialWith(separator, sample, options);
        const std::optional<bool> wins = isBetter(other, best, sample);
        if (!wins)
            findings.refuse(u"Both %1 and %2 could separate the columns."_s.arg(
                                separatorName(best.dialect.separator), separatorName(separator)),
                            u"--separator"_s);
        else if (*wins)
            best = other;
    }
    if (!options.separator && best.dialect.separator != expected)
        findings.note(u"The columns are separated by %1."_s.arg(separatorName(best.dialect.separator)));
    if (best.dialect.skipsSpaces)
        findings.note(u"The spaces after separators are left out."_s);
    return best.dialect;
}

bool guessTsvQuotes(const TextSample& sample, CsvDialect dialect, FileFindings& findings)
{
    dialect.hasQuotes = false;
    const Trial plain = trialOf(sample, dialect);
    dialect.hasQuotes = true;
    const Trial quoted = trialOf(sample, dialect);
    bool isNeeded = quoted.share > plain.share || quoted.width() < plain.width(); // for a line end or a tab
    bool isImpossible = quoted.share < plain.share;
    // In such a file, stray quotes in the plain rows come from inside quoted cells.
    const bool isTableOnlyIfQuoted = quoted.share == 1 && plain.share < 1;
    bool followsCommas = true; // Excel also quotes exactly the cells with a comma
    bool hasQuotedKeys = true;
    for (const QByteArrayList& row : plain.rows) {
        hasQuotedKeys = hasQuotedKeys && row.first().startsWith('"');
        for (const QByteArray& cell : row) {
            const bool isQuoted = cell.startsWith('"');
            isNeeded = isNeeded || (isQuoted && cell.mid(1, cell.size() - 2).contains("\"\""));
            isImpossible = isImpossible || (!isQuoted && cell.contains('"') && !cell.endsWith('"'));
            followsCommas = followsCommas && (isQuoted ? hasAnyOf(cell, ",;") : !cell.contains(','));
        }
    }
    // One key may well begin with a quote.
    const bool quotesAllText =
        hasQuotedKeys && (plain.rows.size() != 1 || plain.rows.first().last().startsWith('"'));
    const bool hasQuotes =
        isTableOnlyIfQuoted ||
        (!isImpossible && (isNeeded || quotesAllText || (followsCommas && sample.bytes.contains('\r'))));
    if (!hasQuotes && !isImpossible && (followsCommas || hasQuotedKeys))
        findings.refuse(u"The quotes around cells may be a part of them, or a spreadsheet's."_s,
                        u"--quotes remove or --quotes keep"_s);
    else
        findings.note(hasQuotes ? u"A spreadsheet's quotes around cells are removed."_s
                                : u"The quotes in cells are kept as a part of them."_s);
    return hasQuotes;
}

} // namespace ringmaster
