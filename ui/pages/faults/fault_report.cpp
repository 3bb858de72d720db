// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/fault_report.h"

#include "nodecore/client/answer_reader.h"
#include "nodecore/protocol/words/field.h"

namespace ringmaster {

namespace {

constexpr qsizetype maxFaultyLinks = 4096;

} // namespace

tl::expected<FaultReport, QString> faultReportFrom(const QJsonObject& answer)
{
    AnswerReader reader(answer, {});
    FaultReport report;
    reader.each(field::links, maxFaultyLinks, [&](AnswerReader& one) {
        FaultReport::Link link;
        const QString peer = one.requiredText(field::peer, maxNameLength);
        const QString cut = one.text(field::cut, maxWordLength, {});
        link.cutOut = cut == QLatin1String("out") || cut == QLatin1String("both");
        link.cutIn = cut == QLatin1String("in") || cut == QLatin1String("both");
        link.delayMs = one.smallInteger(field::delayMs, 0);
        link.loss = one.number(field::loss, 0);
        report.links.insert(peer, link);
    });
    AnswerReader disk(reader.child(field::disk), field::disk);
    report.diskSlowMs = disk.smallInteger(field::slowMs, 0);
    report.diskFull = disk.boolean(field::full, false);
    report.clockJumpMs = reader.integer(field::clockJumpMs, 0);
    if (reader.failed() || disk.failed())
        return tl::make_unexpected(reader.failed() ? reader.problem() : disk.problem());
    return report;
}

} // namespace ringmaster
