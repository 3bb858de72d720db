// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/faults/fault_report.h"

#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

namespace {

constexpr qsizetype maxFaultyLinks = 4096;

} // namespace

std::expected<FaultReport, QString> faultReportFrom(const QJsonObject& answer)
{
    JsonReader reader(answer, JsonSource::Answer);
    FaultReport report;
    reader.each(field::links, maxFaultyLinks, [&](JsonReader& one) {
        FaultReport::Link link;
        const QString peer = one.requiredText(field::peer, maxNameLength);
        const QString cut = one.textOr(field::cut, maxWordLength, {});
        link.cutOut = cut == QLatin1String("out") || cut == QLatin1String("both");
        link.cutIn = cut == QLatin1String("in") || cut == QLatin1String("both");
        link.delayMs = one.smallIntegerOr(field::delayMs, 0);
        link.loss = one.numberOr(field::loss, 0);
        report.links.insert(peer, link);
    });
    JsonReader disk(reader.child(field::disk), JsonSource::Answer, field::disk);
    report.diskSlowMs = disk.smallIntegerOr(field::slowMs, 0);
    report.diskFull = disk.flagOr(field::full, false);
    report.clockJumpMs = reader.integerOr(field::clockJumpMs, 0);
    if (reader.failed() || disk.failed())
        return std::unexpected(reader.failed() ? *reader.problem() : *disk.problem());
    return report;
}

} // namespace ringmaster
