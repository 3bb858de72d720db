// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/finisher.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/strict/lineage.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

constexpr Duration firstFinishingPause = 250ms;
constexpr Duration longestFinishingPause = 4s;
constexpr Duration leaderAnswersWithin = 10s;
constexpr Duration allVotesWithin = 7s; // a backup waits ten seconds for a node's answer
constexpr Duration recentVotesWithin = 1s;
constexpr Duration looksAtVotesEvery = 2ms;
constexpr qsizetype maxNamedBytes = 200;

CallPtr ownCall(const Ports& ports, Call::Kind kind, const Key& key, Duration within,
                std::function<void()> ended)
{
    const bool needsMajority = !ports.isStrict(key);
    return std::make_shared<Call>(Call{
        .kind = kind,
        .request = {.key = key, .content = {}, .context = {}, .options = {}, .needsMajority = needsMajority},
        .done = [ended = std::move(ended)](const RequestResult<PutResponse>&) { ended(); },
        .deadline = ports.clock.now() + within});
}

} // namespace

void Finisher::finish(const Key& key)
{
    if (const VoteStore::Vote* vote = m_voter.votes.openVote(key);
        vote != nullptr && m_jobs.insert(key).second)
        attempt({key, vote->version, firstFinishingPause});
}

// The proposer may only be waiting for a slow disk. A round of this node would outbid it, and would look
// abandoned to the others in its turn. So the leader is asked first: it answers after its running decision.
void Finisher::attempt(const Job& job)
{
    const VoteStore::Vote* vote = m_voter.votes.openVote(job.key);
    if (vote == nullptr || vote->version != job.version ||
        !m_voter.electorate.isPrimary(m_ports.peers.self(), job.key)) {
        m_jobs.erase(job.key);
    } else if (m_voter.votes.isWriting(job.key)) {
        attemptLater(job);
    } else if (const Proposal proposal = vote->proposal; proposal.isChosen) {
        if (const Result<ProposalContents> contents = contentsOfProposal(job.key, proposal.set))
            m_voter.votes.learn(job.key, proposal.ballot, contents->decoded,
                                [this, job](const Result<void>&) { attemptLater(job); });
        else
            attemptLater(job);
    } else {
        m_hooks.routeToLeader(ownCall(m_ports, Call::Kind::Read, job.key, leaderAnswersWithin,
                                      [this, job, ballot = proposal.ballot] {
                                          m_ports.after({}, [this, job, ballot] { settle(job, ballot); });
                                      }));
    }
}

// The leader's majority may have lacked the vote, or this node has missed the result.
void Finisher::settle(const Job& job, quint64 ballot)
{
    const VoteStore::Vote* vote = m_voter.votes.openVote(job.key);
    const bool isNowFinished = vote == nullptr || vote->proposal.isChosen;
    if (isNowFinished || (vote->proposal.ballot != ballot && m_voter.votes.isWriting(job.key)))
        return attemptLater(job);
    m_hooks.lead(
        ownCall(m_ports, Call::Kind::Settle, job.key, maxRequestTimeout, [this, job] { attemptLater(job); }));
}

void Finisher::attemptLater(Job job)
{
    const Duration pause = std::exchange(job.pause, std::min(2 * job.pause, longestFinishingPause));
    m_ports.after(pause, [this, job = std::move(job)] { attempt(job); });
}

void Finisher::afterAllVotes(Store::WriteDone done) const
{
    await(openVotesSince({}), m_ports.clock.now() + allVotesWithin, std::move(done));
}

void Finisher::afterRecentVotes(std::function<void()> done) const
{
    const MonoTime now = m_ports.clock.now();
    await(openVotesSince(MonoTime{now.sinceStart - recentVotesWithin}), now + recentVotesWithin,
          [this, done = std::move(done)](const Result<void>&) {
              if (m_voter.votes.isLearning())
                  m_ports.store.write({}, [done](const Result<void>&) { done(); });
              else
                  done();
          });
}

std::vector<Finisher::AwaitedVote> Finisher::openVotesSince(std::optional<MonoTime> since) const
{
    std::vector<AwaitedVote> open;
    for (const auto& [key, vote] : m_voter.votes.votes()) {
        // The write of an ordinary key is acknowledged only when it is in the replicas.
        if (vote.isOpen() && !vote.isOrdinary && (!since || *since < vote.since) &&
            !isMutant(Mutant::OverlookOpenVotes))
            open.push_back({key, vote.proposal.ballot});
    }
    return open;
}

// A former primary drops its vote when the new primaries hold it, but they too may hold it only as a vote.
bool Finisher::isFinished(const AwaitedVote& vote) const
{
    const bool isClosed = m_voter.votes.openVote(vote.key) == nullptr &&
                          m_voter.electorate.isPrimary(m_ports.peers.self(), vote.key);
    return isClosed || m_voter.votes.hasReached(vote.key, vote.ballot);
}

void Finisher::await(std::vector<AwaitedVote> votes, MonoTime until, Store::WriteDone done) const
{
    while (!votes.empty() && isFinished(votes.back()))
        votes.pop_back();
    if (votes.empty())
        return done({});
    if (m_ports.clock.now() >= until)
        return done(failure(
            ErrorCode::Unavailable,
            u"A write of the strict key %1 (percent-encoded) is only a vote on this node. Finishing it needs a majority of the key's primaries, and some room on their disks."_s
                .arg(QString::fromLatin1(
                    votes.back().key.bytes().left(maxNamedBytes).toPercentEncoding("/")))));
    m_ports.after(looksAtVotesEvery,
                  [this, votes = std::move(votes), until, done = std::move(done)]() mutable {
                      await(std::move(votes), until, std::move(done));
                  });
}

} // namespace ringmaster::strict
