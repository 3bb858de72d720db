// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/remembered_writes.h"

#include "nodecore/engine/request/write_terms.h"

#include <QCryptographicHash>

namespace ringmaster {

namespace {

// Covers everything that decides what the write does to the key.
QByteArray digestOf(const PutRequest& request)
{
    QCryptographicHash hash(QCryptographicHash::Md5);
    hash.addData(encodedTermsOf(request));
    hash.addData(request.content.value_or(QByteArray()));
    return hash.result();
}

qsizetype bytesOf(const SiblingSet& set)
{
    constexpr qsizetype overhead = 64;
    qsizetype bytes = 0;
    for (const Sibling& sibling : set.allSiblings())
        bytes += overhead + sibling.value.size() + sibling.metadata.size();
    return bytes;
}

} // namespace

RememberedWrites::Lookup RememberedWrites::begin(const PutRequest& request, MonoTime now)
{
    forgetExpired(now);
    const Name name{request.idempotencyId, request.key};
    const Quorum quorum{request.options.quorum, request.options.primaryQuorum.value_or(0),
                        request.options.sloppy};
    const auto found = m_writes.find(name);
    if (found == m_writes.end()) {
        Write write;
        write.digest = digestOf(request);
        write.quorum = quorum;
        write.isClientWaiting = true;
        m_writes.emplace(name, std::move(write));
        return Unknown{};
    }
    Write& write = found->second;
    if (write.isMinting || write.isClientWaiting)
        return InProgress{};
    if (write.digest != digestOf(request))
        return IdReused{};
    const Quorum& met = write.quorum;
    const bool asksNoMoreAnswers = quorum.answers == met.answers || quorum.answers == 1 ||
                                   (quorum.answers && met.answers && *quorum.answers < *met.answers);
    if (write.response && asksNoMoreAnswers && quorum.primaries <= met.primaries &&
        (quorum.sloppy || !met.sloppy))
        return Acknowledged{*write.response};
    write.response.reset();
    write.quorum = quorum;
    write.isClientWaiting = true;
    write.settledAs = 0;
    return Minted{*write.minted};
}

void RememberedWrites::mintBegan(const Name& name)
{
    if (const auto found = m_writes.find(name); found != m_writes.end())
        found->second.isMinting = true;
}

void RememberedWrites::mintFinished(const Name& name, const Result<MintedWrite>& minted, MonoTime now)
{
    const auto found = m_writes.find(name);
    if (found == m_writes.end())
        return;
    found->second.isMinting = false;
    if (minted) {
        found->second.minted = *minted;
        found->second.minted->encoded.clear(); // no longer needed; saves memory
    }
    settle(found, now);
}

void RememberedWrites::answered(const Name& name, const RequestResult<PutResponse>& result, MonoTime now)
{
    const auto found = m_writes.find(name);
    if (found == m_writes.end())
        return;
    found->second.isClientWaiting = false;
    if (result)
        found->second.response = *result;
    settle(found, now);
}

// Once neither the mint nor a client is pending: keeps the write for later retries, or forgets it if nothing
// was minted.
void RememberedWrites::settle(Writes::iterator found, MonoTime now)
{
    auto& [name, write] = *found;
    if (write.isMinting || write.isClientWaiting)
        return;
    if (!write.minted)
        return erase(found);
    // A few small updates of a large value must not displace all other ids. Their retries get the present
    // value.
    constexpr qsizetype largestState = 2048;
    if (write.minted->set.hasStates() && bytesOf(write.minted->set) > largestState) {
        write.minted->set = {};
        write.response.reset();
    }
    m_bytes -= write.bytes;
    write.bytes = name.id.size() + name.key.bytes().size() + bytesOf(write.minted->set);
    m_bytes += write.bytes;
    write.settledAs = ++m_lastSettled;
    m_settled.push_back({write.settledAs, name, now});
    forgetExpired(now);
}

void RememberedWrites::forgetExpired(MonoTime now)
{
    while (!m_settled.empty()) {
        const Settled& oldest = m_settled.front();
        const auto found = m_writes.find(oldest.name);
        const bool isCurrent = found != m_writes.end() && found->second.settledAs == oldest.number;
        const bool isExpired = now - oldest.since >= m_limits.keepFor;
        const bool isOverLimit = m_settled.size() > m_limits.writes || m_bytes > m_limits.bytes;
        if (isCurrent && !isExpired && !isOverLimit)
            return;
        if (isCurrent)
            erase(found);
        m_settled.pop_front();
    }
}

void RememberedWrites::erase(Writes::iterator write)
{
    m_bytes -= write->second.bytes;
    m_writes.erase(write);
}

} // namespace ringmaster
