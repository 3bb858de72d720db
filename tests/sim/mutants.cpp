// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/mutants.h"

#include <algorithm>

namespace ringmaster {

namespace {

Mutant chosenMutant = Mutant::None; // set before any node is created

} // namespace

bool isMutant(Mutant mutant) noexcept
{
    return mutant == chosenMutant;
}

namespace sim {

namespace {

bool changesTheRing(const Scenario& scenario)
{
    return !scenario.ringActs.empty() || scenario.removal;
}
bool removesMembers(const Scenario& scenario)
{
    return scenario.removal.has_value();
}
bool removesTwoOfTwoReplicas(const Scenario& scenario)
{
    return scenario.otherRemoval && scenario.replicas == 2;
}
template <OperatorAct Act>
bool operatorDoes(const Scenario& scenario)
{
    return scenario.operatorPlan.has(Act);
}
bool hasChangeLog(const Scenario& scenario)
{
    return scenario.changeLogBytes > 0;
}
bool changesTheRingInPieces(const Scenario& scenario)
{
    return changesTheRing(scenario) && (scenario.transferBytesPerSecond > 0 || scenario.keys >= 100);
}
bool movesOnlyCopies(const Scenario& scenario)
{
    return changesTheRing(scenario) && scenario.replicas == 1 && scenario.isStrict();
}
bool standsIn(const Scenario& scenario)
{
    return scenario.sloppy || scenario.own.otherSloppiness > 0;
}
bool standsInForTheOnlyOne(const Scenario& scenario)
{
    return standsIn(scenario) && scenario.replicas == 1;
}
bool crashes(const Scenario& scenario)
{
    return scenario.has(FaultKind::Crash) || scenario.has(FaultKind::TornCrash);
}
bool isRelaxed(const Scenario& scenario)
{
    return scenario.has(FaultKind::LosePower);
}
bool isRolledBack(const Scenario& scenario)
{
    return scenario.has(FaultKind::RollBack);
}
bool failsSyncs(const Scenario& scenario)
{
    return scenario.has(FaultKind::FailSync);
}
bool removesByItself(const Scenario& scenario)
{
    return scenario.autoRemoveAfter > Duration{0};
}
bool limitsTransfers(const Scenario& scenario)
{
    return scenario.transferBytesPerSecond > 0;
}
bool hasConditions(const Scenario& scenario)
{
    return scenario.own.condition > 0;
}
bool hasLeaves(const Scenario& scenario)
{
    return std::any_of(scenario.ringActs.begin(), scenario.ringActs.end(),
                       [](const RingAct& act) { return act.kind == RingActKind::Leave; });
}
bool hasTtls(const Scenario& scenario)
{
    return scenario.own.ttl > 0;
}
bool hasTtlsAndJumps(const Scenario& scenario)
{
    return hasTtls(scenario) && scenario.has(FaultKind::ClockJump);
}
bool reaps(const Scenario& scenario)
{
    return scenario.reap.after > Duration{0};
}

std::vector<MutantCase> mutantsOfData()
{
    return {
        {Mutant::AckBeforeCommit, "AckBeforeCommit", "a dot is durable before another node or client sees it",
         true},
        {Mutant::ReuseActor, "ReuseActor", "an actor whose store lost one of its dots mints no more", false,
         standsInForTheOnlyOne},
        {Mutant::SkipContextOnDelete, "SkipContextOnDelete", "a delete supersedes what its context covers",
         true},
        {Mutant::DropHintEarly, "DropHintEarly", "a hint is kept until its owner has stored the write", false,
         standsIn},
        {Mutant::ReapTooEarly, "ReapTooEarly", "a tombstone is reaped when every member agrees, twice", true,
         reaps},
        {Mutant::ForgetUnlistedSlots, "ForgetUnlistedSlots",
         "slots left out of a bounded listing are requested again", false, changesTheRingInPieces},
        {.mutant = Mutant::AcknowledgeDroppedHints,
         .name = "AcknowledgeDroppedHints",
         .breaks = "a hint beyond the bound is refused, not acknowledged",
         .isQuick = true,
         .firstSeed = 85},
        {.mutant = Mutant::IgnorePrimaryQuorum,
         .name = "IgnorePrimaryQuorum",
         .breaks = "PR and PW count primaries only",
         .isQuick = true,
         .firstSeed = 141},
        {Mutant::SkipContextOnWrite, "SkipContextOnWrite", "a write supersedes what its context covers",
         true},
        {Mutant::AckMergeBeforeCommit, "AckMergeBeforeCommit",
         "a replica answers after its commit is durable", true},
        {Mutant::MergeForgetsOwn, "MergeForgetsOwn", "a merge keeps the siblings of both sides", true},
        {Mutant::ForgetReapedCounters, "ForgetReapedCounters",
         "the dots of a reaped key are not minted again", true, reaps},
        {Mutant::CountStandInsTwice, "CountStandInsTwice", "a primary and its fallback count as one copy",
         false, standsIn},
        {Mutant::RepeatRequestIds, "RepeatRequestIds", "an answer counts only for its own request", false,
         crashes},
        {.mutant = Mutant::BelieveStandInsAbsence,
         .name = "BelieveStandInsAbsence",
         .breaks = "a key is absent only if R primaries lack it",
         .isQuick = true,
         .firstSeed = 213},
        {Mutant::DenyWritesOfFailedSyncs, "DenyWritesOfFailedSyncs", "a write whose sync failed may exist",
         false, failsSyncs},
        {Mutant::BelieveDamagedVersions, "BelieveDamagedVersions",
         "a version with a wrong checksum is never returned or sent", true},
        {Mutant::KeepRelaxedActor, "KeepRelaxedActor",
         "the actor of a relaxed store mints no more after a power failure", false, isRelaxed},
        {Mutant::KeepRolledBackActor, "KeepRolledBackActor",
         "an actor mints no more if others know dots that its store lacks", false, isRolledBack},
        {Mutant::CountNoEchoes, "CountNoEchoes", "tombstones that no node needs are reaped", true, reaps},
        {Mutant::ReapWhatIsLatest, "ReapWhatIsLatest", "only durable tombstones are reaped", false, reaps},
        {Mutant::TrimNeededEntries, "TrimNeededEntries",
         "a trimmed context keeps the entries that its siblings need", true},
        {Mutant::AnswerWithoutBound, "AnswerWithoutBound", "repair answers in bounded pieces", false,
         limitsTransfers},
        {Mutant::IgnoreSetsBetweenVotes, "IgnoreSetsBetweenVotes",
         "a set that arrives between two votes cancels the first vote", false, reaps},
        {Mutant::ForgetForwardedConditions, "ForgetForwardedConditions",
         "the condition of a write is checked by its coordinator", false, hasConditions},
        {Mutant::CheckConditionsOnce, "CheckConditionsOnce",
         "the condition of a write holds when its dot is minted", false, hasConditions},
        {Mutant::OrderByWallClock, "OrderByWallClock",
         "an expiry leaves concurrent values, even if the clocks call them older", true, hasTtls},
        {Mutant::ExpireOlderSiblings, "ExpireOlderSiblings",
         "an expiry leaves the older values of the same actor", true, hasTtls},
        {Mutant::ExpireWithoutVotes, "ExpireWithoutVotes",
         "a value is deleted when it is due on all primaries", false, hasTtlsAndJumps},
        {Mutant::HideLogGaps, "HideLogGaps", "a reader that the change log has left behind is told so", true,
         hasChangeLog},
    };
}

std::vector<MutantCase> mutantsOfOperators()
{
    return {
        {Mutant::SetAsideLatestCopy, "SetAsideLatestCopy", "a folder that was only moved keeps its data",
         true, operatorDoes<OperatorAct::MoveFolders>},
        {Mutant::BelieveWipedFounder, "BelieveWipedFounder", "a founder with an empty disk proves no absence",
         true, operatorDoes<OperatorAct::WipeFounder>},
        {Mutant::IgnoreClusterId, "IgnoreClusterId", "two clusters of one name exchange nothing", true,
         operatorDoes<OperatorAct::SecondCluster>},
        {Mutant::MergeOlderStore, "MergeOlderStore",
         "a store that has missed a round of reaping is not merged", true,
         operatorDoes<OperatorAct::SwapFolder>},
    };
}

std::vector<MutantCase> mutantsOfStore()
{
    return {
        {Mutant::FilterForgetsKeys, "FilterForgetsKeys",
         "the filter of the store knows every key that is on the disk", false, nullptr, true},
        {.mutant = Mutant::LateReadHidesWrite,
         .name = "LateReadHidesWrite",
         .breaks = "a late read of the disk never hides a newer write",
         .needs = [](const Scenario& scenario) { return hasSlowReads(scenario.seed); },
         .isOfDisk = true,
         .firstSeed = 229},
    };
}

std::vector<MutantCase> mutantsOfMembership()
{
    return {
        {Mutant::IgnoreNextRing, "IgnoreNextRing",
         "during a change of the ring, a quorum is needed in both rings", false, changesTheRing},
        {.mutant = Mutant::DropAfterOneOwner,
         .name = "DropAfterOneOwner",
         .breaks = "a range is dropped only when every owner holds it",
         .isQuick = true,
         .needs = changesTheRing,
         .firstSeed = 107},
        {Mutant::ForgetHintsOfRemoved, "ForgetHintsOfRemoved",
         "hints for a removed member go to the new owners", true, removesMembers},
        {Mutant::AcknowledgeUnleased, "AcknowledgeUnleased",
         "a node that may be removed automatically acknowledges nothing", false, removesByItself},
        {Mutant::JudgeLeavesOnce, "JudgeLeavesOnce",
         "a member leaves only if the ring can still spare it when its turn has come", false, hasLeaves},
        {Mutant::JudgeRemovalsOnce, "JudgeRemovalsOnce",
         "removals end only if together they do no more harm than was accepted", true,
         removesTwoOfTwoReplicas},
    };
}

std::vector<MutantCase> mutantsOfStrictKeys()
{
    std::vector<MutantCase> cases{
        {Mutant::ForgetPromises, "ForgetPromises", "a promise outlasts a restart", true},
        {.mutant = Mutant::VoteWhileRefilling,
         .name = "VoteWhileRefilling",
         .breaks = "a node whose disk may have lost votes gives none",
         .isQuick = true,
         .needs = [](const Scenario& scenario) { return scenario.losesStore(); },
         .firstSeed = 847},
        {.mutant = Mutant::CountOneRing,
         .name = "CountOneRing",
         .breaks = "until the votes have moved, a round needs a majority of each ring",
         .isQuick = true,
         .needs = changesTheRing,
         .firstSeed = 1441},
        {Mutant::IgnoreAcceptedValues, "IgnoreAcceptedValues",
         "a proposer builds on the latest accepted value", true},
        {Mutant::ReapForgetsBallot, "ReapForgetsBallot",
         "the versions of a reaped key go on above its last ballot", true,
         [](const Scenario& scenario) { return scenario.reap.after > Duration{0}; }},
        {Mutant::ApplyRetriesAgain, "ApplyRetriesAgain", "a write with an idempotency id takes effect once",
         true},
        {Mutant::ReadWithoutRound, "ReadWithoutRound", "a read asks a majority", true},
        {Mutant::TrustOwnClock, "TrustOwnClock", "a lease ends by the clocks of a majority", true},
        {Mutant::OverlookOpenVotes, "OverlookOpenVotes",
         "listings and backups have the writes that are only votes", true},
    };
    for (MutantCase& each : cases)
        each.firstSeed += firstStrictSeed;
    return cases;
}

// Each begins with a seed that catches it.
std::vector<MutantCase> mutantsOfRanges()
{
    return {{.mutant = Mutant::AnswerFromIncompleteIndex,
             .name = "AnswerFromIncompleteIndex",
             .breaks = "only a complete index proves that a key is absent",
             .isQuick = true,
             .firstSeed = firstRangeSeed + 14},
            {.mutant = Mutant::RangeAsksOneRing,
             .name = "RangeAsksOneRing",
             .breaks = "during a change of the ring, a range needs a quorum in both rings",
             .isQuick = true,
             .needs = changesTheRing,
             .firstSeed = firstRangeSeed + 97},
            {.mutant = Mutant::SkipIndexOfBatches,
             .name = "SkipIndexOfBatches",
             .breaks = "keys that arrive together, as by repair or handoff, enter the index",
             .isQuick = true,
             .needs = movesOnlyCopies,
             .firstSeed = firstRangeSeed + 493}};
}

// Each begins with a seed that catches it.
std::vector<MutantCase> mutantsOfMergingValues()
{
    return {{.mutant = Mutant::JoinKeepsOwnSubtotal,
             .name = "JoinKeepsOwnSubtotal",
             .breaks = "a join takes the later of two subtotals of an actor",
             .isQuick = true,
             .firstSeed = firstMergingSeed},
            {.mutant = Mutant::JoinForgetsRemovals,
             .name = "JoinForgetsRemovals",
             .breaks = "a join drops what one state has seen and removed",
             .isQuick = true,
             .firstSeed = firstMergingSeed},
            {.mutant = Mutant::DeleteForgetsState,
             .name = "DeleteForgetsState",
             .breaks = "a tombstone remembers which items it has removed",
             .isQuick = true,
             .firstSeed = firstMergingSeed},
            {.mutant = Mutant::RemoveWithoutRead,
             .name = "RemoveWithoutRead",
             .breaks = "a removal reads the key first",
             .isQuick = true,
             .firstSeed = firstMergingSeed + 6},
            {.mutant = Mutant::MergeSkipsStates,
             .name = "MergeSkipsStates",
             .breaks = "a replica keeps a state that is concurrent with its own",
             .isQuick = true,
             .firstSeed = firstMergingSeed + 4}};
}

std::vector<MutantCase> mutantsOfBatches()
{
    return {{Mutant::AckBatchBeforeCommit, "AckBatchBeforeCommit",
             "a replica answers a batch after its commit is durable", true,
             [](const Scenario& scenario) { return scenario.tracesPerSecond.has_value(); }}};
}

} // namespace

const std::vector<MutantCase>& mutantCases()
{
    static const std::vector<MutantCase> cases = [] {
        std::vector<MutantCase> all = mutantsOfData();
        std::ranges::copy(mutantsOfOperators(), std::back_inserter(all));
        std::ranges::copy(mutantsOfStore(), std::back_inserter(all));
        std::ranges::copy(mutantsOfMembership(), std::back_inserter(all));
        std::ranges::copy(mutantsOfBatches(), std::back_inserter(all));
        std::ranges::copy(mutantsOfStrictKeys(), std::back_inserter(all));
        std::ranges::copy(mutantsOfRanges(), std::back_inserter(all));
        std::ranges::copy(mutantsOfMergingValues(), std::back_inserter(all));
        return all;
    }();
    return cases;
}

void become(Mutant mutant)
{
    chosenMutant = mutant;
}

} // namespace sim

} // namespace ringmaster
