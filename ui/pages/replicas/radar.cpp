// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/replicas/radar.h"

#include "ui/pages/replicas/replica_words.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace ringmaster {

namespace {

using Obstacle = Radar::Obstacle;

bool holdsValue(const ClientCopy& copy)
{
    return std::any_of(copy.siblings.begin(), copy.siblings.end(),
                       [](const ClientSibling& sibling) { return !sibling.deleted; });
}

class RadarJudge {
    Q_DECLARE_TR_FUNCTIONS(Radar)
public:
    RadarJudge(const ClusterFacts& facts, const Key& key, const std::map<QString, ClientReapState>& answers)
        : m_facts(facts)
        , m_answers(answers)
    {
        for (const int member : primariesOf(facts, key))
            m_primaries.append(facts.snapshot.members.at(member).name);
        m_leader = m_primaries.value(0);
        for (const auto& [name, answer] : answers) {
            m_voters += answer.voters;
            if (answer.progress && name == m_leader)
                m_leaderState = &answer;
            addSurvivors(answer.copy);
            addSurvivors(answer.hinted);
        }
        m_voters.removeDuplicates();
        m_voters.sort();
    }

    Radar radar() const
    {
        if (m_answers.empty())
            return {tr("No member answers"), {}};
        if (!m_values.isEmpty())
            return {tr("This key is not deleted"),
                    m_tombstones.isEmpty()
                        ? tr("It has a value. Only a key without a value is removed from the disks.")
                        : tr("It was deleted and written at the same time. The delete had not seen that "
                             "write, so the value stays beside the tombstone until a client resolves the "
                             "conflict.")};
        if (m_tombstones.isEmpty())
            return withoutTombstone();
        Radar radar{{}, explanation(), steps()};
        for (const QString& name : m_voters)
            radar.voters.append(voter(name));
        radar.headline = headline(radar.voters);
        radar.threats = threats();
        return radar;
    }

private:
    // A version survives if no copy and no hint has superseded it.
    void addSurvivors(const ClientCopy& copy)
    {
        for (const ClientSibling& sibling : copy.siblings) {
            const bool isSuperseded =
                std::any_of(m_answers.begin(), m_answers.end(), [&](const auto& answer) {
                    return hasSuperseded(answer.second.copy, sibling.dot) ||
                           hasSuperseded(answer.second.hinted, sibling.dot);
                });
            if (!isSuperseded)
                (sibling.deleted ? m_tombstones : m_values).insert(sibling.dot);
        }
    }

    const ClientReapState* stateOf(const QString& name) const
    {
        const auto found = m_answers.find(name);
        return found == m_answers.end() ? nullptr : &found->second;
    }

    Radar withoutTombstone() const
    {
        QStringList unknown = m_voters;
        unknown.removeIf(
            [this](const QString& name) { return stateOf(name) && stateOf(name)->copy.error.isEmpty(); });
        if (!unknown.isEmpty())
            return {tr("No tombstone is in sight"),
                    tr("Nothing is known of the copy on %1. The other members hold nothing of this key.")
                        .arg(listed(unknown, tr("and")))};
        return {
            tr("No member holds this key"),
            tr("It was never written, or its tombstone has been removed. A deleted value can then come back "
               "only if a machine is restored to a snapshot from before the delete, or a client writes it "
               "again.")};
    }

    bool holdsTombstone(const ClientCopy& copy) const
    {
        QSet<QString> dots;
        for (const ClientSibling& sibling : copy.siblings)
            dots.insert(sibling.dot);
        return dots == m_tombstones;
    }

    Obstacle obstacleOf(const QString& name) const
    {
        const ClientReapState* state = stateOf(name);
        if (state == nullptr)
            return Obstacle::Silent;
        if (!state->copy.error.isEmpty() || !state->hinted.error.isEmpty())
            return Obstacle::Unreadable;
        if (holdsValue(state->copy))
            return Obstacle::OldValue;
        const bool needsTombstone = m_primaries.contains(name) || !state->copy.siblings.isEmpty();
        const bool differsFromLeader = m_leaderState && holdsTombstone(m_leaderState->copy) &&
                                       state->copy.hash != m_leaderState->copy.hash;
        if (needsTombstone && (!holdsTombstone(state->copy) || differsFromLeader))
            return Obstacle::NoTombstone;
        if (!state->hinted.siblings.isEmpty())
            return Obstacle::Hint;
        if (!state->cannotVote.isEmpty())
            return Obstacle::CannotVote;
        if (m_leaderState && state->view != m_leaderState->view)
            return Obstacle::OtherView;
        return state->wouldVote ? Obstacle::None : Obstacle::Busy;
    }

    QString taskOf(const QString& name, Obstacle obstacle) const
    {
        switch (obstacle) {
        case Obstacle::Silent:
            return tr("answer again, or be removed for good");
        case Obstacle::Unreadable:
            return tr("have its copy repaired");
        case Obstacle::OldValue:
        case Obstacle::NoTombstone:
            return m_primaries.contains(name) ? tr("receive the tombstone")
                                              : tr("hand its copy to the replicas");
        case Obstacle::Hint:
            return tr("deliver its hint");
        case Obstacle::OtherView:
            return tr("see the same ring and members as %1").arg(m_leader);
        case Obstacle::Busy:
            return tr("finish a request or a hint for this key");
        case Obstacle::CannotVote:
            return tr("wait: %1").arg(visibleText(stateOf(name)->cannotVote));
        case Obstacle::None:
            break;
        }
        const bool hasVoted = stage() >= ReapStage::Quiet;
        return hasVoted ? tr("give its second vote") : tr("vote twice; it would agree now");
    }

    Radar::Voter voter(const QString& name) const
    {
        const ClientReapState* state = stateOf(name);
        QString holds = state ? copyWords(m_facts, state->copy) : tr("not known");
        if (state && !state->hinted.siblings.isEmpty()) {
            const QString hint = tr("hint %1").arg(copyWords(m_facts, state->hinted));
            holds = state->copy.siblings.isEmpty() ? hint : holds + QStringLiteral(", ") + hint;
        }
        const Obstacle obstacle = obstacleOf(name);
        return {.name = name, .holds = holds, .obstacle = obstacle, .task = taskOf(name, obstacle)};
    }

    // Nothing if the leader does not answer.
    std::optional<ReapStage> stage() const
    {
        return m_leaderState ? m_leaderState->progress->stage.value() : std::nullopt;
    }

    static QString timeWords(qint64 ms) { return durationWords(std::max<qint64>(ms, 1000)); }

    QString headline(const QList<Radar::Voter>& voters) const
    {
        if (stage() == ReapStage::Off)
            return tr("The tombstone stays: %1 removes none").arg(m_leader);
        QStringList awaited;
        bool isBlocked = false;
        for (const Radar::Voter& each : voters) {
            isBlocked |= each.obstacle != Obstacle::None;
            if (each.obstacle != Obstacle::None && each.obstacle != Obstacle::CannotVote)
                awaited.append(each.name);
        }
        if (!awaited.isEmpty())
            return tr("The tombstone waits for %1").arg(listed(awaited, tr("and")));
        if (isBlocked || !stage())
            return tr("The tombstone waits until all members can vote");
        const ClientReapState::Progress& progress = *m_leaderState->progress;
        const qint64 leftMs = progress.timeLeftMs + (stage() == ReapStage::Unnoticed ? progress.afterMs : 0) +
                              (stage() < ReapStage::Quiet ? progress.quietMs : 0);
        return tr("The tombstone can go in about %1").arg(timeWords(leftMs));
    }

    QString explanation() const
    {
        return tr("%1 leads the removal, as the key's first replica. Every member has to say twice that it "
                  "holds nothing else of this key.")
            .arg(m_leader);
    }

    QList<Radar::Step> steps() const
    {
        if (!stage() || stage() == ReapStage::Off) {
            return {{tr("Wait"),
                     stage() ? tr("%1 runs with --reap-after 0").arg(m_leader)
                             : tr("%1 does not answer").arg(m_leader),
                     Health::Warning}};
        }
        const ClientReapState::Progress& progress = *m_leaderState->progress;
        const QString left = tr("%1 left").arg(timeWords(progress.timeLeftMs));
        const QString voting = progress.notVoted.isEmpty()
                                   ? tr("%1 asks until every member has voted").arg(m_leader)
                                   : tr("waiting for %1").arg(listed(progress.notVoted, tr("and")));
        const auto step = [this](ReapStage own, const QString& name, const QString& underWay) -> Radar::Step {
            if (stage() == own)
                return {name, underWay, Health::Warning};
            return stage() > own ? Radar::Step{name, tr("done"), Health::Good} : Radar::Step{name, {}};
        };
        const QString wait = tr("Wait %1").arg(timeWords(progress.afterMs));
        return {stage() == ReapStage::Unnoticed
                    ? step(ReapStage::Unnoticed, wait,
                           tr("begins when %1 finds the tombstone on its disk").arg(m_leader))
                    : step(ReapStage::Waiting, wait, left),
                step(ReapStage::FirstVote, tr("First vote"), voting),
                step(ReapStage::Quiet, tr("Wait %1").arg(timeWords(progress.quietMs)), left),
                step(ReapStage::SecondVote, tr("Second vote"), voting)};
    }

    QStringList threats() const
    {
        QStringList found;
        for (const QString& name : m_voters) {
            const ClientReapState* state = stateOf(name);
            if (state == nullptr) {
                found.append(
                    tr("%1 does not answer. It may hold the old value, on its disk or in a hint.").arg(name));
                continue;
            }
            if (!state->copy.error.isEmpty())
                found.append(tr("The copy on %1 cannot be read. It may be the old value.").arg(name));
            if (holdsValue(state->copy))
                found.append(
                    tr("%1 still holds the old value, %2. Without the tombstone, repair would copy it to the "
                       "other replicas. Even now a read that reaches no tombstone returns it.")
                        .arg(name, copyWords(m_facts, state->copy)));
            if (holdsValue(state->hinted))
                found.append(
                    tr("%1 keeps a hint with the old value, %2. Without the tombstone, its delivery would "
                       "write the value again.")
                        .arg(name, copyWords(m_facts, state->hinted)));
        }
        if (found.isEmpty())
            found.append(
                tr("No disk and no hint holds the old value. Only a message that is still on its way could "
                   "bring it back; the two votes rule that out."));
        return found;
    }

    const ClusterFacts& m_facts;
    const std::map<QString, ClientReapState>& m_answers;
    QStringList m_primaries;
    QString m_leader;
    const ClientReapState* m_leaderState = nullptr; // has a progress
    QStringList m_voters;
    // The dots that a merge of all copies and hints would leave.
    QSet<QString> m_tombstones;
    QSet<QString> m_values;
};

} // namespace

Radar radarOf(const ClusterFacts& facts, const Key& key, const std::map<QString, ClientReapState>& answers)
{
    return RadarJudge(facts, key, answers).radar();
}

} // namespace ringmaster
