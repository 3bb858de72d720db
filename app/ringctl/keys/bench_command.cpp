// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/interrupt.h"
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/parts/bulk_run.h"
#include "app/ringctl/parts/command.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "nodecore/admin/bulk/jobs/delete_job.h"
#include "nodecore/client/snapshot_builder.h"
#include "nodecore/lab/bench/generator.h"
#include "nodecore/protocol/route.h"

#include <QJsonArray>
#include <QRandomGenerator>

#include <optional>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

QString ms(std::chrono::nanoseconds duration)
{
    return QString::number(static_cast<double>(duration.count()) / 1e6, 'f', 2);
}

// The end of a bucket may lie above the slowest request.
Duration percentileOf(const LoadHistogram& histogram, double fraction)
{
    return std::min(histogram.percentile(fraction), histogram.max());
}

QStringList row(const QString& name, const LoadHistogram& histogram, double seconds)
{
    return {name,
            QString::number(histogram.count()),
            QString::number(static_cast<double>(histogram.count()) / seconds, 'f', 0),
            ms(percentileOf(histogram, 0.5)),
            ms(percentileOf(histogram, 0.9)),
            ms(percentileOf(histogram, 0.99)),
            ms(percentileOf(histogram, 0.999)),
            ms(histogram.max())};
}

QJsonObject histogramJson(const LoadHistogram& histogram, double seconds)
{
    const auto number = [](std::chrono::nanoseconds d) { return static_cast<double>(d.count()) / 1e6; };
    return {{u"requests"_s, static_cast<qint64>(histogram.count())},
            {u"per_second"_s, static_cast<double>(histogram.count()) / seconds},
            {u"p50_ms"_s, number(percentileOf(histogram, 0.5))},
            {u"p90_ms"_s, number(percentileOf(histogram, 0.9))},
            {u"p99_ms"_s, number(percentileOf(histogram, 0.99))},
            {u"p99_9_ms"_s, number(percentileOf(histogram, 0.999))},
            {u"max_ms"_s, number(histogram.max())}};
}

Result<LoadSpec> specFrom(const Invocation& in)
{
    LoadSpec spec;
    const auto seconds = in.realValue(u"seconds"_s, 0.1, 86400);
    const auto ratio = in.realValue(u"read-ratio"_s, 0, 1);
    const auto rate = in.isSet(u"rate"_s) ? in.realValue(u"rate"_s, 1, 1e6) : Result<double>(0);
    for (const auto* value : {&seconds, &ratio, &rate}) {
        if (!*value)
            return std::unexpected(value->error());
    }
    spec.rate = *rate;
    spec.seconds = *seconds;
    spec.readRatio = *ratio;
    int seed = 1;
    for (const auto& [name, least, most, target] :
         {std::tuple{u"connections"_s, 1, 10000, &spec.connections},
          std::tuple{u"keys"_s, 1, 10000000, &spec.keys},
          std::tuple{u"value-size"_s, 0, 1024 * 1024, &spec.valueSize},
          std::tuple{u"seed"_s, 0, 2000000000, &seed}}) {
        const auto value = in.intValue(name, least, most);
        if (!value)
            return std::unexpected(value.error());
        *target = *value;
    }
    spec.seed = static_cast<quint64>(seed);
    if (!in.isSet(u"mix"_s))
        return spec;
    if (in.isSet(u"read-ratio"_s))
        return failure(ErrorCode::Malformed, u"--mix sets the share of reads, so leave out --read-ratio."_s);
    if (const std::optional<LoadSpec> mix = withYcsbMix(spec, in.value(u"mix"_s)))
        return *mix;
    return failure(ErrorCode::Malformed, u"--mix must be A, B, C or F."_s);
}

// A random prefix, so that a run never touches the user's keys or those of another run.
QByteArray ownPrefix()
{
    return "ringctl-bench-" + QByteArray::number(QRandomGenerator::global()->generate64(), 16) + '-';
}

struct BenchCleanup {
    qint64 removed = 0;
    qint64 left = 0; // keys that may still exist
    QString problem; // of the first of these keys
};

BenchCleanup removeKeys(const QList<QUrl>& nodes, const std::vector<LoadGenerator::WrittenKey>& written)
{
    std::vector<KeyToRemove> keys;
    for (const auto& [name, context] : written)
        keys.push_back({name, context.isEmpty() ? std::nullopt : std::optional(context)});
    DeleteJob job(nodes, keysFrom(std::move(keys)), {.patience = std::chrono::seconds(2)});
    BulkRun(job, u"removing"_s).run();
    const BulkReport& report = job.report();
    return {report.done, std::ssize(written) - report.done, report.failures.value(0).error.message};
}

QString leftText(const LoadSpec& spec, const BenchCleanup& cleanup)
{
    return u"%1 could not be removed: %2 Remove them with \"ringctl delete --prefix %3\"."_s.arg(
        counted(cleanup.left, u"key"_s), cleanup.problem, QString::fromLatin1(spec.keyPrefix));
}

// Returns the processor time of all members' processes so far; nothing if one does not report it.
std::optional<double> processorMs(const Members& members)
{
    double sum = 0;
    const auto start = [](NodeClient& client, QObject* context, const ClientCallback<QJsonObject>& done) {
        client.json(route::stats, context, done);
    };
    for (const auto& each : askMembers<QJsonObject>(members, start)) {
        const QJsonValue time = each.answer ? each.answer->value("processor_ms"_L1) : QJsonValue();
        if (!time.isDouble())
            return std::nullopt;
        sum += time.toDouble();
    }
    return sum;
}

struct BenchOutcome {
    LoadResult load;
    std::optional<double> processorUs;   // of all members together, for each request
    std::optional<BenchCleanup> cleanup; // empty if the keys were kept
};

// Other errors are part of the measurement, but a run that lost its rights has measured only refusals.
ExitCode exitCodeOfBench(const LoadResult& result, bool isClean)
{
    const auto hasMet = [&](ErrorWord word) {
        return result.errors.contains(QString::number(httpStatusOf(word)));
    };
    if (hasMet(ErrorWord::Unauthenticated))
        return ExitCode::Unauthenticated;
    if (hasMet(ErrorWord::Forbidden))
        return ExitCode::Forbidden;
    if (result.reads.count() + result.writes.count() == 0)
        return ExitCode::NoAnswer;
    return isClean ? ExitCode::Ok : ExitCode::Failed;
}

ExitCode report(const Invocation& in, const LoadSpec& spec, const BenchOutcome& outcome)
{
    const auto& [result, processorUs, cleanup] = outcome;
    LoadHistogram all = result.reads;
    all.add(result.writes);
    const bool isClean = !cleanup || cleanup->left == 0;
    const ExitCode code = exitCodeOfBench(result, isClean);
    if (in.json) {
        QJsonObject errors;
        for (auto it = result.errors.begin(); it != result.errors.end(); ++it)
            errors.insert(it.key(), static_cast<qint64>(it.value()));
        printJson({{u"seconds"_s, result.seconds},
                   {u"reads"_s, histogramJson(result.reads, result.seconds)},
                   {u"writes"_s, histogramJson(result.writes, result.seconds)},
                   {u"all"_s, histogramJson(all, result.seconds)},
                   {u"processor_us_per_request"_s, processorUs ? QJsonValue(*processorUs) : QJsonValue()},
                   {u"not_sent"_s, static_cast<qint64>(result.notSent)},
                   {u"absent"_s, static_cast<qint64>(result.absent)},
                   {u"errors"_s, errors},
                   {u"key_prefix"_s, QString::fromLatin1(spec.keyPrefix)},
                   {u"keys_removed"_s, cleanup ? cleanup->removed : 0},
                   {u"keys_left"_s, cleanup ? QJsonValue(cleanup->left) : QJsonValue()}});
        return code;
    }
    print(u"%1 s, %2, %3, %4 of %5 bytes"_s
              .arg(QString::number(result.seconds, 'f', 1), counted(spec.nodes.size(), u"node"_s),
                   counted(spec.connections, u"connection"_s), counted(spec.keys, u"key"_s))
              .arg(spec.valueSize));
    QList<QStringList> rows{row(u"reads"_s, result.reads, result.seconds),
                            row(u"writes"_s, result.writes, result.seconds),
                            row(u"all"_s, all, result.seconds)};
    print(table({u"ms"_s, u"COUNT"_s, u"PER SECOND"_s, u"p50"_s, u"p90"_s, u"p99"_s, u"p99.9"_s, u"MAX"_s},
                rows, {1, 2, 3, 4, 5, 6, 7}));
    if (processorUs)
        print(u"Processor time of all members: %1 µs per request."_s.arg(*processorUs, 0, 'f', 0));
    if (result.notSent > 0)
        print(u"%1 more requests were due at the end: the nodes cannot keep up with this rate."_s.arg(
            result.notSent));
    if (result.absent > 0)
        print(u"%1 reads found no value."_s.arg(result.absent));
    for (auto it = result.errors.begin(); it != result.errors.end(); ++it)
        print(u"errors: %1 × %2"_s.arg(it.value()).arg(it.key()));
    if (!cleanup)
        print(u"The keys were kept. To remove them: %1"_s.arg(
            in.nextCommand(u"delete --prefix "_s + QString::fromLatin1(spec.keyPrefix))));
    else if (!isClean)
        note(u"ringctl: "_s + leftText(spec, *cleanup));
    return code;
}

void runLoad(LoadGenerator& generator, const cli::Interrupt& interrupt)
{
    QEventLoop loop;
    QObject::connect(&generator, &LoadGenerator::finished, &loop, &QEventLoop::quit);
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &generator, &LoadGenerator::stop);
    generator.start();
    loop.exec();
}

ExitCode endAfterFill(const Invocation& in, const LoadSpec& spec, const LoadGenerator& fill)
{
    const LoadResult result = fill.result();
    QString message = u"Nothing was measured: %1 of %2 were written beforehand (%3)."_s.arg(
        QString::number(result.writes.count()), counted(spec.keys, u"key"_s),
        result.errors.isEmpty() ? u"interrupted"_s : result.errors.firstKey());
    if (in.isSet(u"keep"_s))
        message += u" They begin with %1."_s.arg(QString::fromLatin1(spec.keyPrefix));
    else if (const BenchCleanup cleanup = removeKeys(spec.nodes, fill.writtenKeys()); cleanup.left > 0)
        message += u' ' + leftText(spec, cleanup);
    fail(Error{ErrorCode::Unavailable, message}, in.json);
    return exitCodeOfBench(result, false);
}

ExitCode bench(const Invocation& in)
{
    auto spec = specFrom(in);
    if (!spec)
        return fail(spec.error(), in.json);
    const bool fillsFirst = in.isSet(u"mix"_s) || in.isSet(u"fill"_s);
    if (const auto refused =
            refuseRoleBelow(in, fillsFirst || spec->readRatio < 1 ? UserRole::Writer : UserRole::Reader))
        return *refused;
    auto members = membersOf(in);
    if (!members)
        return fail(members.error(), in.json);
    spec->nodes = nodesForManyKeys(in);
    members->removeIf([](const MemberSnapshot& member) { return !member.reachable; });
    spec->keyPrefix = ownPrefix();
    LoadGenerator generator(*spec);
    cli::Interrupt interrupt; // stops the load; the keys are still removed
    bool isInterrupted = false;
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &generator, [&] { isInterrupted = true; });
    const auto fill = fillsFirst ? std::make_unique<LoadGenerator>(fillOf(*spec)) : nullptr;
    if (fill)
        runLoad(*fill, interrupt);
    const std::optional<double> processorBefore = processorMs(*members);
    if (fill && (isInterrupted || fill->result().errorCount() > 0))
        return endAfterFill(in, *spec, *fill);
    if (fill)
        generator.takeKeysOf(*fill);
    runLoad(generator, interrupt);
    BenchOutcome outcome{generator.result(), std::nullopt, std::nullopt};
    const quint64 requests = outcome.load.reads.count() + outcome.load.writes.count();
    const std::optional<double> processorNow = processorMs(*members);
    if (processorBefore && processorNow && requests > 0)
        outcome.processorUs = (*processorNow - *processorBefore) * 1000 / static_cast<double>(requests);
    if (!in.isSet(u"keep"_s))
        outcome.cleanup = removeKeys(spec->nodes, generator.writtenKeys());
    return report(in, *spec, outcome);
}

} // namespace

QList<Command> benchCommands()
{
    return {
        {u"bench"_s,
         {},
         0,
         u"Measure throughput and latency under load."_s,
         u"Sends reads and writes to all reachable nodes, or only to the nodes in --url. The keys begin with "
         "ringctl-bench- and are removed at the end, also after Ctrl-C. If ringctl was killed, remove them "
         "with: ringctl delete --prefix ringctl-bench-"_s,
         {{u"seconds"_s, u"Duration in seconds (default 10)."_s, u"S"_s, u"10"_s},
          {u"connections"_s, u"Number of connections; each has one request at a time (default 64)."_s, u"C"_s,
           u"64"_s},
          {u"rate"_s,
           u"Requests per second, sent at regular times; latencies then include the time that a request had "
           "to wait for a connection. Default: as many as possible."_s,
           u"R"_s},
          {u"read-ratio"_s, u"Share of reads, 0 to 1 (default 0.5)."_s, u"X"_s, u"0.5"_s},
          {u"mix"_s,
           u"A workload of YCSB, on keys with a Zipf distribution: A reads 50 %, B 95 %, C 100 %. F is like A, but each write includes a read. No two writes to a key overlap, so writes are less skewed than reads. Implies --fill."_s,
           u"A|B|C|F"_s},
          {u"fill"_s, u"Write each key once before the measurement."_s},
          {u"keys"_s, u"Number of different keys (default 10000)."_s, u"N"_s, u"10000"_s},
          {u"value-size"_s, u"Size of a value in bytes (default 100)."_s, u"B"_s, u"100"_s},
          {u"keep"_s, u"Do not remove the keys at the end."_s},
          {u"seed"_s, u"Seed for the sequence of keys and operations (default 1)."_s, u"N"_s, u"1"_s}},
         bench}};
}

} // namespace ringmaster::ctl
