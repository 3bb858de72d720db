// SPDX-License-Identifier: GPL-3.0-or-later
// Rules of the engine that can be broken on purpose, to test whether the simulator notices. ringsim_mutants
// activates one of them at startup. tests/sim/mutants.cpp describes each mutant.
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
    TrustOwnClock,
    OverlookOpenVotes,
    LateReadHidesWrite,
    AnswerFromIncompleteIndex,
    RangeAsksOneRing,
    SkipIndexOfBatches,
    JoinKeepsOwnSubtotal,
    JoinForgetsRemovals,
    DeleteForgetsState,
    RemoveWithoutRead,
    MergeSkipsStates,
};

// Always false in the product, which has no way to choose a mutant. Programs with mutants link the product's
// own objects, and replace only this function by the one in tests/sim/mutants.cpp.
[[gnu::pure]] bool isMutant(Mutant mutant) noexcept;

} // namespace ringmaster
