// SPDX-License-Identifier: GPL-3.0-or-later
// ringsim: runs a range of seeds, or a single seed with its log. See resources/manual/internals/simulator.md.
#include "tests/sim/recording/saved_seed.h"
#include "tests/sim/seed_runner.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QHashSeed>
#include <QTextStream>

using namespace ringmaster::sim;

namespace {

constexpr int held = 0;
constexpr int violated = 1;
constexpr int misused = 2;

int misuse(QTextStream& err, const QString& what)
{
    err << what << Qt::endl;
    return misused;
}

int runRange(const QCommandLineParser& parser, QTextStream& out, QTextStream& err)
{
    const std::optional<SeedRange> seeds = seedRangeFrom(parser.value(QStringLiteral("seeds")));
    if (!seeds)
        return misuse(err, QStringLiteral("--seeds needs A..B, two numbers with A <= B."));
    RunnerOptions options;
    options.seeds = *seeds;
    options.stopAtFirst = parser.isSet(QStringLiteral("stop"));
    bool sound = true;
    options.jobs = parser.value(QStringLiteral("jobs")).toInt(&sound);
    if (!sound || options.jobs < 1 || options.jobs > 256)
        return misuse(err, QStringLiteral("--jobs needs a number from 1 to 256."));
    if (parser.isSet(QStringLiteral("minutes"))) {
        options.limit = std::chrono::minutes(parser.value(QStringLiteral("minutes")).toInt(&sound));
        if (!sound || options.limit->count() < 1)
            return misuse(err, QStringLiteral("--minutes needs a whole number above 0."));
    }
    return runSeeds(options, out).empty() ? held : violated;
}

int saveSeed(quint64 seed, const QString& path, QTextStream& out)
{
    const RecordedSeed run = recordSeed(seed);
    if (!save(run.recording, path, out))
        return misused;
    return run.result.violations.empty() ? held : violated;
}

} // namespace

int main(int argc, char** argv)
{
    QHashSeed::setDeterministicGlobalSeed(); // a replay runs in another process and needs the same hashes
    QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    parser.setApplicationDescription(QStringLiteral(
        "Simulates clusters with faults in virtual time and checks the answers that their clients get."));
    parser.addHelpOption();
    parser.addOptions({
        {QStringLiteral("seeds"), QStringLiteral("Run these seeds."), QStringLiteral("A..B")},
        {QStringLiteral("minutes"), QStringLiteral("Start no further seed after M minutes."),
         QStringLiteral("M")},
        {QStringLiteral("jobs"), QStringLiteral("Number of threads."), QStringLiteral("J"),
         QStringLiteral("1")},
        {QStringLiteral("stop"), QStringLiteral("Stop at the first violation.")},
        {QStringLiteral("seed"), QStringLiteral("Run this seed."), QStringLiteral("S")},
        {QStringLiteral("trace"), QStringLiteral("Print the log of the run.")},
        {QStringLiteral("save"), QStringLiteral("Record the run of --seed for ringmaster --replay."),
         QStringLiteral("FILE")},
    });
    parser.process(application);
    QTextStream out(stdout);
    QTextStream err(stderr);
    const bool saves = parser.isSet(QStringLiteral("save"));
    if (saves && (parser.isSet(QStringLiteral("seeds")) || parser.isSet(QStringLiteral("trace"))))
        return misuse(err, QStringLiteral("--save records one --seed. It excludes --seeds and --trace."));
    if (parser.isSet(QStringLiteral("seeds")))
        return runRange(parser, out, err);
    bool sound = false;
    const quint64 seed = parser.value(QStringLiteral("seed")).toULongLong(&sound);
    if (!sound)
        return misuse(err, QStringLiteral("Give --seeds A..B or --seed S."));
    if (saves)
        return saveSeed(seed, parser.value(QStringLiteral("save")), out);
    if (parser.isSet(QStringLiteral("trace")))
        return traceSeed(seed, out) ? held : violated;
    out << describe(drawScenario(seed)) << Qt::endl;
    RunnerOptions options;
    options.seeds = {seed, seed};
    return runSeeds(options, out).empty() ? held : violated;
}
