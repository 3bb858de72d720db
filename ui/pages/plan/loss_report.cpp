// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/plan/loss_report.h"

#include "ui/pages/plan/plan_words.h"
#include "ui/session/words.h"
#include "ui/widgets/ring/supposed_loss.h"

namespace ringmaster {

namespace {

constexpr size_t mostGroupsNamed = 3;

QList<CopiesShare> copiesIn(const LossOutcome& outcome)
{
    QList<CopiesShare> shares;
    for (int copies = int(outcome.slotsByCopies.size()) - 1; copies >= 0; --copies) {
        const int slots = outcome.slotsByCopies[size_t(copies)];
        if (slots == 0)
            continue;
        const QString share = shareLeft(slotCount - slots);
        const QString words = copies == 0   ? planText("%1 with none").arg(share)
                              : copies == 1 ? planText("%1 with 1 copy").arg(share)
                                            : planText("%1 with %2 copies").arg(share).arg(copies);
        const Health tone = copies >= outcome.replication.largerQuorum() ? Health::Good
                            : copies > 0                                 ? Health::Warning
                                                                         : Health::Bad;
        shares.append({slots, words, tone, copies == outcome.replication.replicas});
    }
    return shares;
}

QString servedWords(int unreadableSlots, int unwritableSlots)
{
    const QString readable = shareLeft(unreadableSlots);
    const QString writable = shareLeft(unwritableSlots);
    return readable == writable ? readable : planText("%1 / %2").arg(readable, writable);
}

PlanFigures settingsIn(const LossForecast& forecast)
{
    const std::vector<LossOutcome>& outcomes = forecast.outcomes;
    const bool hasStrictKeys = forecast.availability.strictSlots.has_value();
    PlanFigures figures;
    figures.headings = {planText("Keys read / written"), planText("With stand-ins"),
                        planText("Primaries only")};
    if (hasStrictKeys)
        figures.headings.append(planText("Strict keys"));
    const Replication& present = outcomes.front().replication;
    for (const LossOutcome& outcome : outcomes) {
        const Replication& setting = outcome.replication;
        const QString name = setting == present ? planText("As set: %1").arg(describe(setting))
                             : setting.replicas > present.replicas
                                 ? planText("If %1").arg(describe(setting))
                                 : planText("If R=%1").arg(setting.readQuorum);
        const SlotLosses& lost = outcome.losses;
        figures.rows.append({{name},
                             {servedWords(lost.unreadable, lost.unwritable)},
                             {servedWords(lost.strictlyUnreadable, lost.strictlyUnwritable)}});
        if (hasStrictKeys)
            figures.rows.last().append({servedWords(lost.strictKeysUnreadable, lost.strictKeysUnwritable)});
    }
    return figures;
}

// %1: the nodes; %2: a share.
QString effectSentence(NextLoss::Effect effect)
{
    switch (effect) {
    case NextLoss::Effect::StopsReads:
        return planText("%1: %2 of the keys would have no copy left.");
    case NextLoss::Effect::StopsWrites:
        return planText("%1: %2 of the keys would have only primaries that take no writes.");
    case NextLoss::Effect::StopsStrictKeys:
        break;
    }
    return planText("%1: %2 of the strict keys would lose their majority.");
}

QString smallestLossWords(const NextLoss& next, bool isFurther)
{
    if (next.members == 0)
        return planText("No key can be read or written any more.");
    const QString opening =
        isFurther ? planText("The smallest further loss that stops requests for stored keys is %1")
                  : planText("The smallest loss that stops requests for stored keys is %1");
    if (next.isAny && next.members == 1)
        return opening.arg(planText("any one node: too few would be left for a quorum."));
    if (next.isAny)
        return opening.arg(planText("any %1 nodes: too few would be left for a quorum.").arg(next.members));
    const auto namesOf = [](const NextLoss::Group& group) {
        return group.members.join(QStringLiteral("\u00a0+\u00a0"));
    };
    const NextLoss::Group& worst = next.groups.front();
    const QString words =
        opening.arg(effectSentence(worst.effect).arg(namesOf(worst), ringShareWords(worst.slots)));
    QStringList others;
    for (size_t i = 1; i < std::min(next.groups.size(), mostGroupsNamed); ++i)
        others.append(planText("%1 (%2)").arg(namesOf(next.groups[i]), ringShareWords(next.groups[i].slots)));
    if (const qsizetype unnamed = next.groupCount - 1 - others.size(); unnamed > 0)
        others.append(planText("%1 more").arg(unnamed));
    return others.isEmpty() ? words
                            : words + planText(" Next by share: %1.").arg(listed(others, planText("and")));
}

} // namespace

LossReport lossReport(const LossForecast& forecast, bool isFurther)
{
    return {copiesIn(forecast.outcomes.front()), settingsIn(forecast),
            smallestLossWords(forecast.next, isFurther)};
}

} // namespace ringmaster
