// SPDX-License-Identifier: GPL-3.0-or-later
// keys, range, import, export: commands on many keys.
#include "app/ringctl/keys/export_command.h"
#include "app/ringctl/keys/export_stream.h"
#include "app/ringctl/keys/import_command.h"
#include "app/ringctl/keys/import_options.h"
#include "app/ringctl/keys/range_command.h"
#include "app/ringctl/keys/redis_import.h"
#include "app/ringctl/parts/await_search.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/standard_output.h"
#include "nodecore/client/listing/key_search.h"
#include "nodecore/client/listing/sorted_keys.h"
#include "nodecore/protocol/index_budget.h"

#include <limits>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

ExitCode reportGaps(const ListingGaps& gaps, const Invocation& in)
{
    return gaps.isEmpty() ? ExitCode::Ok : fail(gaps.error(), in.json);
}

KeyQuery keyQueryOf(const Invocation& in)
{
    KeyQuery query{.prefix = in.value(u"prefix"_s).toUtf8(),
                   .pattern = in.value(u"match"_s).toUtf8(),
                   .text = in.value(u"contains"_s).toUtf8(),
                   .range = {.start = in.value(u"start"_s).toUtf8()}};
    if (!in.value(u"end"_s).isEmpty())
        query.range.end = in.value(u"end"_s).toUtf8();
    return query;
}

ExitCode sortedKeys(const Invocation& in, const KeyQuery& query, qint64 most)
{
    KeySearch search(query, AtGap::GoOn);
    search.beginWithIndex(KeyOrder::Ascending, search.query().isOnlyPrefix()
                                                   ? indexBudget(search.prefix(), most)
                                                   : indexBudget(search.prefix()));
    SortedKeys sorted;
    awaitSearch(search, in.nodes, [&](const QList<QByteArray>& found) {
        for (const QByteArray& key : found)
            sorted.insert(key);
        const bool hasFirstKeys = most > 0 && sorted.size() >= most &&
                                  search.passed().contains(sorted.at(static_cast<int>(most - 1)));
        return !hasFirstKeys;
    });
    if (search.state() == KeySearch::State::Failed)
        return fail(search.error(), in.json);
    for (int i = 0; i < qMin<qint64>(sorted.size(), most) && !outputFailed(); ++i)
        printKey(sorted.at(i), in.json);
    return reportGaps(search.gaps(), in);
}

// In ring order, prints page by page: the keys of a cluster need not fit into memory.
ExitCode keys(const Invocation& in)
{
    const KeyQuery query = keyQueryOf(in);
    if (query.range.end && *query.range.end < query.range.start)
        return fail(ExitCode::Usage, u"usage"_s, u"--end lies before --start."_s, in.json);
    qint64 left = std::numeric_limits<qint64>::max();
    if (in.isSet(u"limit"_s)) {
        const auto limit = in.intValue(u"limit"_s, 0, std::numeric_limits<int>::max());
        if (!limit)
            return fail(limit.error(), in.json);
        left = *limit;
    }
    if (in.isSet(u"sort"_s) || in.isSet(u"match"_s) || in.isSet(u"contains"_s))
        return sortedKeys(in, query, left);
    if (left == 0)
        return ExitCode::Ok;
    KeySearch search(query, AtGap::GoOn);
    search.keepRingOrder(static_cast<int>(qMin<qint64>(left, std::numeric_limits<int>::max())));
    awaitSearch(search, in.nodes, [&](const QList<QByteArray>& found) {
        for (const QByteArray& key : found.mid(0, left))
            printKey(key, in.json);
        left -= found.size();
        return left > 0 && !outputFailed();
    });
    return search.state() == KeySearch::State::Failed ? fail(search.error(), in.json)
                                                      : reportGaps(search.gaps(), in);
}

} // namespace

QList<Command> listCommands()
{
    const QCommandLineOption format(u"format"_s, u"Format of FILE (default: by its name)."_s,
                                    u"jsonl|csv|tsv|json|xlsx"_s);
    const QCommandLineOption prefix(u"prefix"_s, u"Only keys that begin with P."_s, u"P"_s);
    const QCommandLineOption keepGoing(
        u"keep-going"_s, u"Skip keys or lines that fail; the exit code still reports the failure."_s);
    return {
        {u"keys"_s,
         {},
         0,
         u"List the keys, in ring order or sorted."_s,
         u"With --json, prints one object per line. --match and --contains imply --sort. Where a range lacks its quorum, prints the keys of the replicas that answer, then says what may be missing; the exit code is 4."_s,
         {prefix,
          {u"start"_s, u"Only this key and greater ones."_s, u"KEY"_s},
          {u"end"_s, u"Only keys that are less than this one."_s, u"KEY"_s},
          {u"match"_s, u"Only keys that match PATTERN as a whole, with *, ? and [a-z]."_s, u"PATTERN"_s},
          {u"contains"_s, u"Only keys with a value that contains TEXT; reads each key."_s, u"TEXT"_s},
          {u"sort"_s,
           u"Sort by key, with an index if there is one; prints nothing until all keys are found."_s},
          {u"limit"_s, u"At most N keys."_s, u"N"_s}},
         keys},
        rangeCommand(),
        {u"import"_s, u"FILE"_s, 1,
         u"Import keys from a file (- for standard input), or from redis://HOST/DB."_s,
         u"Reads CSV, TSV, xlsx, JSON lines such as {\"key\": ..., \"value\": ...}, JSON arrays and maps, and the exports of DynamoDB, Consul and etcd, also with gzip. Detects the separator and the header, and says what it converts or leaves out. If the file is ambiguous, it writes nothing and names the option that decides (exit code 2). Writes that do not reach a quorum are retried.\nFrom a running Redis or Valkey (rediss:// with TLS), it copies strings, hashes and sets with their TTLs, and names each key that it leaves out (exit code 1). A second run writes only what has changed. The password stands in the address, or in REDISCLI_AUTH. A Sentinel is asked for its master; its own password stands in REDIS_SENTINEL_AUTH."_s,
         readingOptions() + redisImportOptions() +
             QList<QCommandLineOption>{
                 {u"dry-run"_s,
                  u"Write nothing; show what is detected, the first records, and what the cluster would refuse."_s},
                 keepGoing,
                 {u"on-conflict"_s, u"What to do with existing keys (default replace)."_s,
                  u"replace|sibling|skip"_s, u"replace"_s},
                 retryOption()},
         importFile},
        {u"export"_s,
         u"FILE"_s,
         1,
         u"Export all keys and values to a file (- for standard output)."_s,
         u"A name with .gz is compressed. For a spreadsheet use .xlsx, where every cell stays text. In "
         u"jsonl, a key with siblings has \"values\" instead of \"value\"; csv, tsv and xlsx cannot store "
         "siblings. Only its owner may read a new file. With --overwrite, a file is replaced once the export is complete."_s,
         {format,
          prefix,
          keepGoing,
          overwriteOption(),
          {u"dry-run"_s, u"Read the keys, and write no file."_s},
          retryOption()},
         exportFile}};
}

} // namespace ringmaster::ctl
