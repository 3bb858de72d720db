// SPDX-License-Identifier: GPL-3.0-or-later
// ringsim_mutants: breaks one rule of the engine at a time and runs seeds until a checker detects it. See
// resources/manual/internals/simulator.md.
#include "tests/sim/mutants.h"
#include "tests/sim/recording/saved_seed.h"
#include "tests/sim/seed_runner.h"

#include <QCommandLineParser>
#include <QCoreApplication>
#include <QHashSeed>
#include <QTextStream>

#include <algorithm>

using ringmaster::Mutant;
using namespace ringmaster::sim;

namespace {

constexpr int allCaught = 0;
constexpr int survived = 1;
constexpr int misused = 2;

std::vector<MutantCase> chosenFrom(const QString& which)
{
    std::vector<MutantCase> chosen;
    for (const MutantCase& each : mutantCases()) {
        const bool isInGroup = which == QLatin1String("disk") ? each.isOfDisk
                               : which == QLatin1String("all")
                                   ? !each.isOfDisk
                                   : which == QLatin1String("quick") && each.isQuick;
        if (isInGroup || which == QLatin1String(each.name))
            chosen.push_back(each);
    }
    return chosen;
}

// A seed that also fails without the mutant proves nothing.
bool holdsUnbroken(quint64 seed)
{
    become(Mutant::None);
    Trace silent;
    return simulate(drawScenario(seed), silent).violations.empty();
}

bool isCaught(const MutantCase& which, RunnerOptions options, QTextStream& out)
{
    out << which.name << " (broken: " << which.breaks << ")" << Qt::endl;
    while (options.seeds.first <= options.seeds.last) {
        become(which.mutant);
        const std::vector<quint64> failed = runSeeds(options, out);
        if (std::any_of(failed.begin(), failed.end(), holdsUnbroken))
            return true;
        if (failed.empty())
            break;
        out << "The seed also fails without the mutant, so it does not count." << Qt::endl;
        options.seeds.first = failed.back() + 1;
    }
    out << "NOT CAUGHT: " << which.name << Qt::endl;
    return false;
}

int list(QTextStream& out)
{
    for (const MutantCase& each : mutantCases())
        out << each.name << (each.isQuick ? " (quick): " : ": ") << each.breaks << Qt::endl;
    return allCaught;
}

int saveSeed(const QCommandLineParser& parser, QTextStream& out)
{
    const QString name = parser.value(QStringLiteral("mutant"));
    const auto which = std::ranges::find_if(
        mutantCases(), [&name](const MutantCase& each) { return name == QLatin1String(each.name); });
    bool isNumber = false;
    const quint64 seed = parser.value(QStringLiteral("seed")).toULongLong(&isNumber);
    if (!isNumber || !parser.isSet(QStringLiteral("save")) || !parser.isSet(QStringLiteral("mutant"))) {
        QTextStream(stderr) << "To record a run, give --mutant NAME --seed S --save FILE." << Qt::endl;
        return misused;
    }
    if (which == mutantCases().end()) {
        QTextStream(stderr) << "There is no mutant \"" << name << "\". See ringsim_mutants --list."
                            << Qt::endl;
        return misused;
    }
    become(which->mutant);
    RecordedSeed run = recordSeed(seed);
    run.recording.title += QStringLiteral(" with the mutant ") + name;
    run.recording.remarks.append(QStringLiteral("Broken on purpose: %1.").arg(QLatin1String(which->breaks)));
    if (!save(run.recording, parser.value(QStringLiteral("save")), out))
        return misused;
    return run.result.violations.empty() ? survived : allCaught;
}

} // namespace

int main(int argc, char** argv)
{
    QHashSeed::setDeterministicGlobalSeed(); // a replay runs in another process and needs the same hashes
    QCoreApplication application(argc, argv);
    QCommandLineParser parser;
    parser.setApplicationDescription(
        QStringLiteral("Breaks one rule of the engine at a time and runs seeds until a checker detects it."));
    parser.addHelpOption();
    parser.addOptions({
        {QStringLiteral("list"), QStringLiteral("List the mutants and the rules that they break.")},
        {QStringLiteral("mutant"),
         QStringLiteral("Run this mutant, or quick (the ones that ctest runs), or all; or disk: those of the "
                        "store on disk, which only ringsim_sqlite_mutants can catch."),
         QStringLiteral("NAME"), QStringLiteral("quick")},
        {QStringLiteral("seeds"), QStringLiteral("Run these seeds (default: the first 5000 of their kind)."),
         QStringLiteral("A..B")},
        {QStringLiteral("jobs"), QStringLiteral("Number of threads."), QStringLiteral("J"),
         QStringLiteral("2")},
        {QStringLiteral("trace"), QStringLiteral("Print the log of this seed with the mutant."),
         QStringLiteral("SEED")},
        {QStringLiteral("seed"), QStringLiteral("The seed for --save."), QStringLiteral("S")},
        {QStringLiteral("save"),
         QStringLiteral("Record the run of --seed with the mutant for ringmaster --replay."),
         QStringLiteral("FILE")},
    });
    parser.process(application);
    QTextStream out(stdout);
    if (parser.isSet(QStringLiteral("list")))
        return list(out);
    if (parser.isSet(QStringLiteral("save")) || parser.isSet(QStringLiteral("seed")))
        return saveSeed(parser, out);
    const std::vector<MutantCase> chosen = chosenFrom(parser.value(QStringLiteral("mutant")));
    const std::optional<SeedRange> seeds = seedRangeFrom(parser.value(QStringLiteral("seeds")));
    const int jobs = parser.value(QStringLiteral("jobs")).toInt();
    if (chosen.empty() || jobs < 1 || jobs > 256 || (parser.isSet(QStringLiteral("seeds")) && !seeds)) {
        QTextStream(stderr)
            << "Options: --mutant NAME (see --list), quick, all or disk; --seeds A..B; --jobs 1 to 256."
            << Qt::endl;
        return misused;
    }
    if (parser.isSet(QStringLiteral("trace"))) {
        become(chosen.front().mutant);
        return traceSeed(parser.value(QStringLiteral("trace")).toULongLong(), out) ? survived : allCaught;
    }
    bool caught = true;
    for (const MutantCase& each : chosen) {
        RunnerOptions options;
        options.seeds = seeds.value_or(SeedRange{each.firstSeed, each.firstSeed + mutantSeeds - 1});
        options.jobs = jobs;
        options.stopAtFirst = true;
        options.accepts = each.needs;
        caught = isCaught(each, options, out) && caught;
    }
    return caught ? allCaught : survived;
}
