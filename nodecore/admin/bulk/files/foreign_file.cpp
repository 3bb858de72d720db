// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/foreign_file.h"

#include "nodecore/admin/bulk/files/row_splitter.h"

#include <QByteArrayList>
#include <QByteArrayView>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStringConverter>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

enum class RedisCommandGuess : std::uint8_t {
    NoCommands,
    Commands,
    CommandsOrTable, // Every command has the same separator outside its quotes: "SET MENU A,12.50".
};

// The commands that fill a database, each with its least number of arguments.
bool beginsWithRedisCommand(const QByteArray& line)
{
    static const QRegularExpression command(
        uR"(\A *((MULTI|EXEC|FLUSHDB|FLUSHALL)( +A?SYNC)? *\z|SELECT +\d+ *\z|)"
        R"((AUTH|DEL|UNLINK|INCR|DECR|PERSIST) +\S|)"
        R"((M?SET(NX)?|P?SETEX|SETBIT|SETRANGE|APPEND|INCRBY(FLOAT)?|DECRBY|P?EXPIRE(AT)?|RESTORE|HM?SET|HSETNX|)"
        R"(HINCRBY|HDEL|SADD|SREM|[LR]PUSH|ZADD|ZINCRBY|XADD|PFADD|GEOADD|(JSON|FT|TS|BF)\.[A-Z]+) +\S+ +\S))"_s,
        QRegularExpression::CaseInsensitiveOption);
    return QString::fromLatin1(line).contains(command);
}

// Returns the line without the text in quotes; nothing if a quote stays open.
std::optional<QByteArray> outsideQuotes(const QByteArray& line)
{
    QByteArray outside;
    char quote = 0;
    for (qsizetype at = 0; at < line.size(); ++at) {
        const char c = line[at];
        const bool opens = c == '"' || (c == '\'' && outside.endsWith(' ')); // "men's" has an apostrophe
        if (quote == 0 && opens)
            quote = c;
        else if (quote == 0)
            outside += c;
        else if (c == '\\')
            ++at;
        else if (c == quote)
            quote = 0;
    }
    return quote == 0 ? std::optional(outside) : std::nullopt;
}

// Tells a list of inline Redis commands, such as "SET greeting hello", from a table. Pure.
RedisCommandGuess guessRedisCommands(QByteArrayView sample)
{
    QByteArray separators = ",;\t|";
    qsizetype commands = 0;
    qsizetype others = 0;
    for (const QByteArray& line : sample.toByteArray().replace('\r', '\n').split('\n')) {
        if (line.trimmed().isEmpty() || (line.startsWith('#') && !line.contains('"')))
            continue;
        const std::optional<QByteArray> outside =
            beginsWithRedisCommand(line) ? outsideQuotes(line) : std::nullopt;
        if (outside) {
            ++commands;
            // The sample may end before the last line's separator.
            if (commands == 1 || !sample.endsWith(line))
                separators.removeIf([&outside](char separator) { return !outside->contains(separator); });
        } else if (commands == 0) {
            return RedisCommandGuess::NoCommands;
        } else {
            ++others;
        }
    }
    if (commands <= others)
        return RedisCommandGuess::NoCommands;
    return separators.isEmpty() ? RedisCommandGuess::Commands : RedisCommandGuess::CommandsOrTable;
}

// True for control codes, except those of text: tabs, line ends, the escape of colour codes, and the end mark
// of DOS.
bool isBinaryCode(uchar code)
{
    return code < ' ' && !QByteArrayView("\t\n\r\x1b\x1a").contains(static_cast<char>(code));
}

// A tenth of random bytes are control codes. Text that is damaged later on still has a clean beginning.
bool beginsBinary(QByteArrayView sample)
{
    constexpr qsizetype beginningBytes = 512;
    constexpr qsizetype mostBytesPerCode = 50;
    const QByteArrayView beginning = sample.first(std::min(sample.size(), beginningBytes));
    const auto codes = std::ranges::count_if(beginning, isBinaryCode);
    return codes * mostBytesPerCode > beginning.size() && !QStringConverter::encodingForData(sample);
}

// True if two thirds of the rows have as many cells as the first, or nine tenths as many as each other. A row
// needs at least two cells.
bool hasRegularRows(PendingBytes text, const CsvDialect& dialect)
{
    RowSplitter splitter;
    std::map<qsizetype, qsizetype> rowsOfWidth;
    qsizetype rows = 0;
    qsizetype firstWidth = 0;
    while (const std::optional<TableRow> row = splitter.next(text, dialect)) {
        if (rows == 0)
            firstWidth = row->cells.size();
        ++rowsOfWidth[row->cells.size()];
        ++rows;
    }
    if (rows == 0) // The first row is longer than the sample.
        return text.view().contains(dialect.separator);
    const auto usual =
        std::ranges::max_element(rowsOfWidth, {}, [](const auto& each) { return each.second; });
    const bool areAlmostAllAlike = usual->first > 1 && usual->second * 10 >= rows * 9;
    return areAlmostAllAlike || (firstWidth > 1 && rowsOfWidth[firstWidth] * 3 >= rows * 2);
}

// Tells a binary file from a table whose cells are binary. Pure.
// True if the file's first bytes are no text, and no separator cuts them into regular rows.
bool isBinaryWithoutRows(QByteArrayView sample, bool isWholeFile)
{
    if (!beginsBinary(sample) || sample.startsWith("{\"") || sample.startsWith("sep="))
        return false;
    PendingBytes text;
    text.append(sample);
    text.flow = isWholeFile ? PendingBytes::Flow::Ended : PendingBytes::Flow::Running;
    return !hasRegularRows(text, {.separator = '\t', .hasQuotes = false}) &&
           std::ranges::none_of(QByteArrayView(",;\t|"), [&text](char separator) {
               return hasRegularRows(text, {.separator = separator});
           });
}

struct FileBeginning {
    QByteArrayView bytes;
    QString fileName;
    bool isGzip = false;

    bool isStandardInput() const { return fileName == u"-"; }
    // The other programs get a copy, because they change their files.
    QString copyTo(const QString& name) const
    {
        const QString verb = isStandardInput() ? u"Save it as"_s : u"Copy it to"_s;
        return u"%1 %2 in an empty folder."_s.arg(isGzip ? u"Unpack it to"_s : verb, name);
    }
};

// Auxiliary fields of an RDB header: an opcode, the name with its length, and the number 1.
constexpr QByteArrayView aofBaseField("\372\010aof-base\300\001");
constexpr QByteArrayView aofPreambleField("\372\014aof-preamble\300\001");

// Returns the name as a user types it in a shell.
QString typedName(QString name)
{
    static const QRegularExpression special(uR"([^\w./-])"_s);
    if (!name.contains(special))
        return name;
    return u"'%1'"_s.arg(name.replace(u"'"_s, uR"('\'')"_s));
}

QString archiveOrDocumentProblem(QByteArrayView beginning)
{
    using namespace std::string_view_literals;
    struct Kind {
        size_t offset;
        std::string_view magic;
        const char* what;
    };
    static constexpr Kind kinds[] = {
        {0, "\x1f\x8b\x08", "packed twice. Unpack it first"},
        {0, "PK\x03\x04", "packed twice. Unpack it first"},
        {0, "\3757zXZ", "compressed with xz. Unpack it first"},
        {4, "1AY&SY", "compressed with bzip2. Unpack it first"},
        {0, "\x28\xb5\x2f\xfd", "compressed with zstd. Unpack it first"},
        {0, "\x04\x22\x4d\x18", "compressed with lz4. Unpack it first"},
        {0, "7z\xbc\xaf", "a 7z archive. Unpack it first"},
        {0, "Rar!\x1a", "a rar archive. Unpack it first"},
        {256, "\0ustar"sv, "a tar archive. Unpack it first"},
        {0, "\xd0\xcf\x11\xe0",
         "an xls workbook, or one with a password. Save it as xlsx without one, or as CSV"},
        {0, "PAR1\x15", "a Parquet table. Convert it to CSV or JSON"},
        {0, "%PDF-", "a PDF document"},
        {0, "<?xml ", "XML. Convert it to CSV or JSON"},
        {0, "<!DOCTYPE ", "a web page. Its download may have failed"},
        {0, "```", "inside a code fence of Markdown. Remove the lines with ```"}};
    const std::string_view bytes(beginning.begin(), beginning.end());
    for (const Kind& kind : kinds) {
        if (bytes.size() > kind.offset && bytes.substr(kind.offset).starts_with(kind.magic))
            return u"The file is %1."_s.arg(QLatin1StringView(kind.what));
    }
    return {};
}

// A database is read where it lies, because a copy would lack the changes in its write-ahead log.
QString sqliteProblem(const FileBeginning& file)
{
    if (!file.bytes.startsWith("SQLite format 3\0"_ba))
        return {};
    const bool needsCopy = file.isGzip || file.isStandardInput();
    return u"The file is an SQLite database. %1\"sqlite3 %2 .tables\" lists its tables. Export one with "
           "\"sqlite3 -header -csv %2 'SELECT * FROM TABLE' > table.csv\", and run "
           "\"ringctl import table.csv --header\". CSV does not keep BLOBs."_s.arg(
               needsCopy ? file.copyTo(u"data.db"_s) + u' ' : QString(),
               needsCopy ? u"data.db"_s : typedName(file.fileName));
}

// The first page has the number 0, and the magic number after its header of 16 bytes.
QString etcdProblem(const FileBeginning& file)
{
    if (!file.bytes.startsWith("\0\0\0\0\0\0\0\0\x04\0\0\0\0\0\0\0\xed\xda\x0c\xed"_ba))
        return {};
    return u"The file is a bbolt database, such as a snapshot of etcd. %1 There, run "
           "\"etcdctl snapshot restore snapshot.db --skip-hash-check\" (from etcd 3.6 on, with etcdutl), and "
           "start \"etcd --listen-client-urls http://127.0.0.1:2390 "
           "--advertise-client-urls http://127.0.0.1:2390 --listen-peer-urls http://127.0.0.1:2391\". "
           "While it runs, export the keys with "
           "\"etcdctl --endpoints 127.0.0.1:2390 get '' --prefix -w json > keys.json\", and run "
           "\"ringctl import keys.json --base64 both\"."_s.arg(file.copyTo(u"snapshot.db"_s));
}

QString startRedis(const FileBeginning& file, const QString& options = {})
{
    const QString program =
        file.bytes.contains("\xfa\x0avalkey-ver") ? u"valkey-server"_s : u"redis-server"_s;
    return u"There, start \"%1 --port 6390 --bind 127.0.0.1%2\"."_s.arg(program, options);
}

QString importFromRedis(const QString& firstStep = {})
{
    return u"While it runs, run %1\"ringctl import redis://127.0.0.1:6390/0\", where 0 is the database."_s
        .arg(firstStep);
}

// Since Redis 7, an append-only file is a folder with a manifest, a base and increments. Returns the name
// that these files begin with; empty if the file is none of them.
QString stemOfAppendOnlyFolder(const FileBeginning& file, bool hasRedisContent)
{
    static const QRegularExpression manifest(
        uR"(\Afile (\S+)\.\d+\.(base|incr)\.(rdb|aof) seq \d+ type [bhi]\r?\n)"_s);
    static const QRegularExpression upgraded(uR"(\Afile (\S+) seq \d+ type b\r?\n)"_s);
    static const QRegularExpression part(uR"(\A(.+)\.\d+\.(base|incr)\.(rdb|aof)(\.gz)?\z)"_s);
    if (!hasRedisContent) {
        const QString text = QString::fromLatin1(file.bytes);
        return (text.contains(manifest) ? manifest : upgraded).match(text).captured(1);
    }
    const QString stem = part.match(QFileInfo(file.fileName).fileName()).captured(1);
    return stem.isEmpty() && file.bytes.contains(aofBaseField) ? u"appendonly.aof"_s : stem;
}

QString redisCommandsProblem(const FileBeginning& file)
{
    return u"The file is a list of Redis commands. %1 %2 %3"_s.arg(
        file.copyTo(u"commands.txt"_s), startRedis(file),
        importFromRedis(u"\"redis-cli -p 6390 --pipe < commands.txt\" and then "_s));
}

QString redisProblem(const FileBeginning& file)
{
    // An opcode follows the version. A table whose first key is REDIS0010 has a separator there.
    static const QRegularExpression snapshot(
        uR"(\A(REDIS\d{4}|VALKEY\d{3})(\xfa.(redis|valkey)-ver|[\xf4-\xff].*\x00))"_s,
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression commands(uR"(\A(#TS:\d+\r\n)?\*\d+\r?\n\$\d+\r?\n)"_s);
    const QString text = QString::fromLatin1(file.bytes);
    const bool isSnapshot = text.contains(snapshot);
    const bool isResp = text.contains(commands);
    if (const QString stem = stemOfAppendOnlyFolder(file, isSnapshot || isResp); !stem.isEmpty())
        return u"The file is one part of an append-only file of Redis. Copy the whole folder with its "
               "manifest to appendonlydir in an empty folder. %1 %2"_s.arg(
                   startRedis(file, u" --appendonly yes --appendfilename "_s + typedName(stem)),
                   importFromRedis());
    // Loaded as a snapshot, such a file would lose the commands after its preamble.
    const bool hasPreamble =
        isSnapshot && (file.bytes.contains(aofPreambleField) || file.fileName.endsWith(u".aof") ||
                       file.fileName.endsWith(u".aof.gz"));
    const bool isLog =
        isResp && (file.bytes.startsWith("#TS:") || file.bytes.startsWith("*2\r\n$6\r\nSELECT\r\n"));
    if (hasPreamble || isLog)
        return u"The file is an append-only file of Redis. %1 %2 %3"_s.arg(
            file.copyTo(u"appendonly.aof"_s), startRedis(file, u" --appendonly yes"_s), importFromRedis());
    if (isSnapshot)
        return u"The file is a snapshot (RDB) of Redis or Valkey. %1 %2 %3"_s.arg(
            file.copyTo(u"dump.rdb"_s), startRedis(file), importFromRedis());
    return isResp ? redisCommandsProblem(file) : QString();
}

// The rule below the header would become a record, and the spaces that align the cells a part of the keys.
QString markdownProblem(const FileBeginning& file)
{
    static const QRegularExpression rule(uR"(\n[ |]*:?-+:?( *\| *:?-+:?)+[ |]*\r?\n)"_s);
    const qsizetype at = QString::fromLatin1(file.bytes).indexOf(rule);
    const bool isTable = at >= 0 && !file.bytes.first(at).contains('"'); // or else it may be a quoted value
    return isTable ? u"The file has a table of Markdown. Convert it to CSV or JSON."_s : QString();
}

QString variablesProblem(const FileBeginning& file)
{
    const QStringList endings = QFileInfo(file.fileName).completeSuffix().split(u'.');
    return endings.contains(u"env") && !recordFormatOfFile(file.fileName)
               ? u"The file is named like a list of variables. Convert it to CSV or JSON, or give --format "
                 "if it is a table."_s
               : QString();
}

// These files have no signature, so every option that describes a table overrules the guess.
void refuseByGuess(const PendingBytes& unpacked, const FileBeginning& file, FileFindings& findings)
{
    const RedisCommandGuess guess = guessRedisCommands(file.bytes);
    if (guess == RedisCommandGuess::Commands)
        findings.refuse(redisCommandsProblem(file));
    else if (guess == RedisCommandGuess::CommandsOrTable && !recordFormatOfFile(file.fileName))
        findings.refuse(u"The lines may be a table, or commands of Redis, which an import does not run."_s,
                        u"--format csv or tsv if they are a table"_s);
    else if (isBinaryWithoutRows(file.bytes, unpacked.isSampleWhole()))
        findings.refuse(u"The file is binary, and has no regular rows. It may be no table at all."_s,
                        u"--format csv or tsv if it is one"_s);
}

} // namespace

void refuseForeignFile(const PendingBytes& unpacked, const ReadOptions& options, FileFindings& findings)
{
    const FileBeginning file{.bytes = unpacked.sample().value_or(QByteArrayView()),
                             .fileName = options.fileName,
                             .isGzip = findings.isGzip};
    QStringList problems{archiveOrDocumentProblem(file.bytes), sqliteProblem(file)};
    if (!options.format)
        problems << etcdProblem(file) << redisProblem(file);
    if (!options.format && !options.separator)
        problems << markdownProblem(file) << variablesProblem(file);
    problems.removeAll(QString());
    if (!problems.isEmpty())
        findings.refuse(problems.first());
    else if (!options.format && !options.separator && options.encoding.isEmpty() && options.skippedLines == 0)
        refuseByGuess(unpacked, file, findings);
}

} // namespace ringmaster
