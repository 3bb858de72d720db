// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/opening_report.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString explanationOf(OpeningReport::Doubt doubt)
{
    switch (doubt) {
    case OpeningReport::Doubt::None:
        break;
    case OpeningReport::Doubt::MachineFailure:
        return u"the machine went down while the store was open. With relaxed durability, or if the "
               "disk was restored, the newest writes may be missing"_s;
    case OpeningReport::Doubt::MissingLog:
        return u"the store was not closed completely and ringmaster.db-wal is gone, so the newest writes "
               "may be missing"_s;
    case OpeningReport::Doubt::BrokenSheets:
        return u"ringmaster.db-sheets has a torn or damaged part, so the newest writes may be missing"_s;
    case OpeningReport::Doubt::LostWrites:
        return u"a file of the store was damaged, cut short or replaced by an older one, so acknowledged "
               "writes may be missing"_s;
    case OpeningReport::Doubt::Inherited:
        return u"a failed write or an earlier start has shown that some writes may be missing"_s;
    }
    return {};
}

} // namespace

std::vector<LogEntry> logEntriesOf(const OpeningReport& report)
{
    std::vector<LogEntry> entries;
    if (report.replayedChanges > 0) {
        entries.push_back({.severity = Severity::Info,
                           .event = "store-recovered",
                           .text = u"the last stop left writes in the journal; they were replayed"_s,
                           .fields = {{"changes", report.replayedChanges}}});
    }
    if (report.doubt != OpeningReport::Doubt::None) {
        entries.push_back({.severity = Severity::Warning,
                           .event = "store-may-lack-writes",
                           .text = u"{why}. Repair brings back those that other replicas hold"_s,
                           .fields = {{"why", explanationOf(report.doubt)}}});
    }
    return entries;
}

} // namespace ringmaster
