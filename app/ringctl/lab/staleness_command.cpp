// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/interrupt.h"
#include "app/ringctl/access/account_calls.h"
#include "app/ringctl/lab/followed_cluster.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/lab/check/continuity.h"
#include "nodecore/lab/check/staleness_probe.h"

#include <QEventLoop>
#include <QJsonArray>

#include <cmath>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;
using check::ProbeSpec;
using staleness::Forecast;
using staleness::Quorums;

namespace {

constexpr double nearlyCertain = 0.999;

struct StalenessReport {
    ProbeSpec spec;
    staleness::Samples samples;
    staleness::Measurement measured; // without reads if nothing was measured
    std::map<Quorums, Forecast> forecasts;
};

Result<ProbeSpec> probeSpecFrom(const Invocation& in, int replicas)
{
    ProbeSpec spec;
    for (const auto& [name, least, most, target] :
         {std::tuple{u"read-quorum"_s, 1, replicas, &spec.quorums.read},
          std::tuple{u"write-quorum"_s, 1, replicas, &spec.quorums.write},
          std::tuple{u"after-ms"_s, 0, 10'000, &spec.waitMs},
          std::tuple{u"trials"_s, 0, ProbeSpec::maxTrials, &spec.trials}}) {
        const auto value = in.intValue(name, least, most);
        if (!value)
            return std::unexpected(value.error());
        *target = *value;
    }
    return spec;
}

staleness::Samples recentSamples(const ClusterSnapshot& cluster)
{
    QEventLoop loop;
    staleness::Samples samples;
    const check::TraceSampler sampler(cluster, [&](staleness::Samples taken) {
        samples = std::move(taken);
        loop.quit();
    });
    loop.exec();
    return samples;
}

// Returns the message of a failed request, or an empty string.
QString measure(const ClusterSnapshot& cluster, StalenessReport& report)
{
    using check::StalenessProbe;
    StalenessProbe probe(cluster, report.spec);
    cli::Interrupt interrupt; // ends the trials early; the keys are still removed
    Progress progress(u"measuring"_s, report.spec.trials);
    QEventLoop loop;
    QObject::connect(&probe, &StalenessProbe::finished, &loop, &QEventLoop::quit);
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &probe, &StalenessProbe::stop);
    QObject::connect(&probe, &StalenessProbe::trialEnded, &loop,
                     [&] { progress.show(probe.measurement().reads, probe.measurement().reads); });
    loop.exec();
    progress.clear();
    if (probe.mayHaveLeftKeys())
        noteLeftKeys(probe.prefix());
    report.samples = probe.samples();
    report.measured = probe.measurement();
    return probe.problem();
}

std::map<Quorums, Forecast> allForecasts(const ClusterSnapshot& cluster, const staleness::Samples& samples)
{
    const staleness::Layout layout = check::layoutOf(cluster);
    std::map<Quorums, Forecast> forecasts;
    for (int read = 1; read <= check::replicasIn(cluster); ++read) {
        for (int write = 1; write <= check::replicasIn(cluster); ++write) {
            if (auto forecast = Forecast::make(samples, layout, {read, write}))
                forecasts.emplace(Quorums{read, write}, std::move(*forecast));
        }
    }
    return forecasts;
}

QJsonObject stalenessJson(const StalenessReport& report)
{
    const auto& [spec, samples, measured, forecasts] = report;
    QJsonArray all;
    for (const auto& [quorums, forecast] : forecasts) {
        all.append(QJsonObject{{u"r"_s, quorums.read},
                               {u"w"_s, quorums.write},
                               {u"fresh"_s, forecast.freshChance(spec.waitMs)},
                               {u"fresh_99_9_after_ms"_s, forecast.waitFor(nearlyCertain)},
                               {u"read_p50_ms"_s, forecast.readLatency().p50},
                               {u"read_p99_ms"_s, forecast.readLatency().p99},
                               {u"write_p50_ms"_s, forecast.writeLatency().p50},
                               {u"write_p99_ms"_s, forecast.writeLatency().p99}});
    }
    return {{u"r"_s, spec.quorums.read},
            {u"w"_s, spec.quorums.write},
            {u"after_ms"_s, spec.waitMs},
            {u"traces"_s, samples.traces},
            {u"predicted"_s, forecasts.at(spec.quorums).freshChance(spec.waitMs)},
            {u"measured"_s, measured.reads > 0 ? QJsonValue(measured.freshShare()) : QJsonValue()},
            {u"trials"_s, measured.reads},
            {u"forecasts"_s, all}};
}

void printStaleness(const StalenessReport& report)
{
    // Rounds down, so that only certainty reads as 100 %.
    const auto percent = [](double share) {
        return u"%1 %"_s.arg(std::floor(1000 * share + 1e-6) / 10, 0, 'f', 1);
    };
    const auto ms = [](double time) { return QString::number(time, 'f', 1); };
    const auto& [spec, samples, measured, forecasts] = report;
    print(
        u"The chance that a read with R=%1 is fresh, %2 ms after a write with W=%3:"_s.arg(spec.quorums.read)
            .arg(spec.waitMs)
            .arg(spec.quorums.write));
    print(u"  predicted  %1, from %2"_s.arg(percent(forecasts.at(spec.quorums).freshChance(spec.waitMs)),
                                            counted(samples.traces, u"trace"_s)));
    if (measured.reads > 0)
        print(u"  measured   %1, in %2 (95 % confidence: %3 to %4)"_s.arg(
            percent(measured.freshShare()), counted(measured.reads, u"trial"_s),
            percent(measured.interval().low), percent(measured.interval().high)));
    QList<QStringList> rows;
    for (const auto& [quorums, forecast] : forecasts) {
        rows.append({QString::number(quorums.read), QString::number(quorums.write),
                     percent(forecast.freshChance(spec.waitMs)), ms(forecast.waitFor(nearlyCertain)),
                     ms(forecast.readLatency().p50), ms(forecast.readLatency().p99),
                     ms(forecast.writeLatency().p50), ms(forecast.writeLatency().p99)});
    }
    print(u"\nPredicted for all quorums; times in ms:"_s);
    print(table(
        {u"R"_s, u"W"_s, u"FRESH"_s, u"99.9 % AFTER"_s, u"READ p50"_s, u"p99"_s, u"WRITE p50"_s, u"p99"_s},
        rows, {0, 1, 2, 3, 4, 5, 6, 7}));
}

ExitCode runStaleness(const Invocation& in)
{
    if (const auto refused = refuseRoleBelow(in, UserRole::Writer))
        return *refused;
    const auto view = followedCluster(in);
    if (!view)
        return fail(view.error(), in.json);
    const ClusterSnapshot cluster = (*view)->snapshot();
    if (cluster.strict.covers({}))
        return fail(ExitCode::Usage, u"usage"_s,
                    u"All keys are strict, so no read is stale unless it asks for that."_s, in.json);
    const auto spec = probeSpecFrom(in, check::replicasIn(cluster));
    if (!spec)
        return fail(spec.error(), in.json);
    if (const QString why = check::whyNoForecast(cluster); !why.isEmpty())
        return fail(ExitCode::Conflict, u"conflict"_s, why, in.json);
    StalenessReport report;
    report.spec = *spec;
    if (spec->trials == 0)
        report.samples = recentSamples(cluster);
    else if (const QString problem = measure(cluster, report); !problem.isEmpty())
        return fail(ExitCode::Failed, u"unavailable"_s, u"The measurement has failed. "_s + problem, in.json);
    report.forecasts = allForecasts(cluster, report.samples);
    if (!report.forecasts.contains(spec->quorums))
        return fail(ExitCode::Failed, u"absent"_s,
                    u"The recent traces have too few reads and writes between nodes. Use more --trials."_s,
                    in.json);
    if (in.json)
        printJson(stalenessJson(report));
    else
        printStaleness(report);
    return ExitCode::Ok;
}

} // namespace

QList<Command> stalenessCommands()
{
    return {
        {u"staleness"_s,
         {},
         0,
         u"Predict and measure the chance that a read is fresh."_s,
         u"Predicts from the nodes' recent traces how likely a read returns a write that was acknowledged "
         "shortly before, and what each R and W costs in latency. Also measures one setting with keys that "
         "begin with ringmaster-check-, and removes them. All members must be reachable."_s,
         {{{u"r"_s, u"read-quorum"_s}, u"Read quorum (default 1)."_s, u"R"_s, u"1"_s},
          {{u"w"_s, u"write-quorum"_s}, u"Write quorum (default 1)."_s, u"W"_s, u"1"_s},
          {u"after-ms"_s, u"Time between the write's acknowledgement and the read (default 0)."_s, u"T"_s,
           u"0"_s},
          {u"trials"_s,
           u"Number of measured reads (default 300). With 0 nothing is written, and the prediction rests on "
           "the cluster's own requests."_s,
           u"N"_s, u"300"_s}},
         runStaleness}};
}

} // namespace ringmaster::ctl
