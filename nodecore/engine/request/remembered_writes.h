// SPDX-License-Identifier: GPL-3.0-or-later
// Remembers writes by their idempotency id, so that a retry does not write twice.
//
// Kept in the coordinator's memory, limited in time, number and size; the oldest finished writes are
// forgotten first. A retry of an unknown write (another coordinator, a restart, or forgotten) writes again.
// With the first attempt's context the two versions become siblings, so no write made in between is lost.
//
// A retry is the same write if it has the same content and the same terms (write_terms.h).
//
// A plain value; the time is passed in.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/storage/replica.h"

#include <deque>
#include <unordered_map>
#include <variant>

namespace ringmaster {

class RememberedWrites {
public:
    struct Limits {
        Duration keepFor = std::chrono::minutes(5); // after the client's answer
        size_t writes = 10'000;
        qsizetype bytes = 32 * 1024 * 1024; // approximate size of keys and siblings
    };
    // One id may be used once per key.
    struct Name {
        QByteArray id;
        Key key;
        friend bool operator==(const Name&, const Name&) = default;
    };

    // What the coordinator has to do with a write.
    struct Unknown {};    // first attempt: report each mint of it, and call answered()
    struct InProgress {}; // an earlier attempt has not finished: refuse
    struct IdReused {};   // the id belongs to a different write: refuse
    struct Acknowledged { // an earlier attempt succeeded: return its response
        PutResponse response;
    };
    // An earlier attempt missed its quorum, or met another one: replicate this version, then call answered().
    struct Minted {
        MintedWrite minted;
    };
    using Lookup = std::variant<Unknown, InProgress, IdReused, Acknowledged, Minted>;

    RememberedWrites()
        : RememberedWrites(Limits())
    {}
    explicit RememberedWrites(Limits limits)
        : m_limits(limits)
    {}

    // Looks up a write, and remembers it from now on if it is unknown.
    Lookup begin(const PutRequest& request, MonoTime now);
    void mintBegan(const Name& name);
    // Minting has succeeded or failed. May be called after answered().
    void mintFinished(const Name& name, const Result<MintedWrite>& minted, MonoTime now);
    void answered(const Name& name, const RequestResult<PutResponse>& result, MonoTime now);

    bool knows(const Name& name) const { return m_writes.contains(name); }
    size_t size() const { return m_writes.size(); }

private:
    struct Quorum {
        std::optional<int> answers;
        int primaries = 0;
        bool sloppy = true;
        friend bool operator==(const Quorum&, const Quorum&) = default;
    };
    struct Write {
        QByteArray digest; // detects a reused id
        Quorum quorum;     // of the latest attempt
        bool isMinting = false;
        bool isClientWaiting = false;
        std::optional<MintedWrite> minted;
        std::optional<PutResponse> response;
        qsizetype bytes = 0;
        quint64 settledAs = 0; // number of its entry in m_settled; 0 while in progress
    };
    struct Settled {
        quint64 number = 0;
        Name name;
        MonoTime since;
    };

    struct NameHash {
        // Clients choose the names. Nothing depends on the order of the table.
        size_t operator()(const Name& name) const
        {
            return qHashMulti(QHashSeed::globalSeed(), name.id, name.key);
        }
    };
    using Writes = std::unordered_map<Name, Write, NameHash>;

    void settle(Writes::iterator found, MonoTime now);
    void forgetExpired(MonoTime now);
    void erase(Writes::iterator write);

    Limits m_limits;
    Writes m_writes;
    std::deque<Settled> m_settled; // oldest first; entries of writes that were resumed since are skipped
    qsizetype m_bytes = 0;
    quint64 m_lastSettled = 0;
};

} // namespace ringmaster
