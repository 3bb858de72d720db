// SPDX-License-Identifier: GPL-3.0-or-later
// Rules of the engine that can be broken on purpose, to test whether the simulator notices. ringsim_mutants
// activates one of them at startup. Only tests/sim compiles the engine with RINGMASTER_MUTANTS. Everywhere
// else isMutant() is false at compile time and produces no code. Use isMutant() only in source files, never
// in headers that programs without mutants share. tests/sim/mutants.cpp describes each mutant.
#pragma once

namespace ringmaster {

enum class Mutant {
    None,
    AckBeforeCommit,
    ReuseActor,
    SkipContextOnDelete,
    DropHintEarly,
    ReapTooEarly,
    ForgetUnlistedSlots,
    AcknowledgeDroppedHints,
    IgnorePrimaryQuorum,
    SkipContextOnWrite,
    AckMergeBeforeCommit,
    MergeForgetsOwn,
    ForgetReapedCounters,
    CountStandInsTwice,
    IgnoreNextRing,
    DropAfterOneOwner,
    ForgetHintsOfRemoved,
    RepeatRequestIds,
    BelieveStandInsAbsence,
    DenyWritesOfFailedSyncs,
    BelieveDamagedVersions,
    KeepRelaxedActor,
    KeepRolledBackActor,
    CountNoEchoes,
    ReapWhatIsLatest,
    TrimNeededEntries,
    AnswerWithoutBound,
    AcknowledgeUnleased,
    IgnoreSetsBetweenVotes,
    ForgetForwardedConditions,
    CheckConditionsOnce,
    JudgeLeavesOnce,
    FilterForgetsKeys,
    OrderByWallClock,
    ExpireOlderSiblings,
    ExpireWithoutVotes,
    JudgeRemovalsOnce,
    HideLogGaps,
    SetAsideLatestCopy,
    BelieveWipedFounder,
    IgnoreClusterId,
    MergeOlderStore,
    SkipDamagedBlocks,
    DropMarkersEarly,
    AckBatchBeforeCommit,
    ForgetPromises,
    VoteWhileRefilling,
    CountOneRing,
    IgnoreAcceptedValues,
    ReapForgetsBallot,
    ApplyRetriesAgain,
    ReadWithoutRound,
};

#ifdef RINGMASTER_MUTANTS
extern Mutant chosenMutant; // defined in tests/sim/mutants.cpp; set before any node is created
inline bool isMutant(Mutant mutant)
{
    return chosenMutant == mutant;
}
#else
constexpr bool isMutant(Mutant /*mutant*/)
{
    return false;
}
#endif

} // namespace ringmaster
