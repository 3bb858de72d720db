// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/backup/key_restore.h"

#include "nodecore/engine/node/request_bounds.h"
#include "nodecore/engine/version/crdt/limits.h"
#include "nodecore/engine/version/crdt/reading.h"
#include "nodecore/engine/version/metadata.h"
#include "nodecore/server/api/backup/strict_restore.h"

#include <QCryptographicHash>

namespace ringmaster {

namespace {

// A write without a precondition gets an idempotency id. Two restores that have read the same state and add
// the same version choose the same id, so the key's first primary carries out only one of the writes.
QByteArray nameOfAddition(const Edit& edit, const SiblingSet& live)
{
    ByteWriter facts;
    for (const VersionVector& vector : {live.context(), edit.context}) {
        facts.varint(vector.entries().size());
        for (const VersionVector::Entry& entry : vector.entries()) {
            facts.u64(entry.actor.value);
            facts.u64(entry.counter);
        }
    }
    return QCryptographicHash::hash(facts.result(), QCryptographicHash::Sha256).toHex();
}

class KeyRestore : public std::enable_shared_from_this<KeyRestore> {
public:
    KeyRestore(const RestorePorts& ports, Key key, SiblingSet saved, RestoreRules rules,
               std::function<void(Result<RestoreOutcome>)> done)
        : m_ports(ports)
        , m_key(std::move(key))
        , m_saved(std::move(saved))
        , m_rules(rules)
        , m_done(std::move(done))
    {}

    void read()
    {
        if (const std::optional<Error> refusal = m_ports.node.refusalOfClients())
            return m_done(std::unexpected(*refusal));
        if (m_ports.node.rings().isChanging() || m_ports.node.ring().isEmpty())
            return later(QStringLiteral("The ring is changing; a restore has to wait until that is over."));
        m_rings = m_ports.node.rings().digest();
        m_ports.keys.placement(m_key, [self = shared_from_this()](const PlacementView& found) {
            self->decide(found.preferenceList, found.at);
        });
    }

private:
    using Replicas = std::vector<PlacementReplica>;

    void later(const QString& why) { m_done(failure(ErrorCode::Unavailable, why)); }

    void decide(const Replicas& replicas, WallTime now)
    {
        if (m_rings != m_ports.node.rings().digest())
            return later(QStringLiteral("The ring has changed while the key was read."));
        SiblingSet live;
        for (const PlacementReplica& replica : replicas) {
            if (replica.isDamaged)
                return m_done(
                    failure(ErrorCode::Damaged,
                            QStringLiteral(
                                "The copy on %1 is damaged. Restore the key again when it is repaired. If no "
                                "node has a sound copy, overwrite the key first.")
                                .arg(m_ports.node.nameOf(replica.node))));
            if (!replica.siblings)
                return later(
                    QStringLiteral("A restore needs every replica of a key, and %1 cannot be read (%2). "
                                   "Start that node, or remove it from the cluster.")
                        .arg(m_ports.node.nameOf(replica.node), replica.error));
            live.merge(replica.set);
        }
        for (const Sibling& version : live.siblings())
            m_ports.foundValue(version.value.size());
        live.hideExpired(now);
        m_saved.hideExpired(now);
        auto step = planRestore(m_saved, live, m_rules, m_copies);
        if (Edit* edit = std::get_if<Edit>(&step))
            return write(std::move(*edit), live, now);
        const RestoreOutcome outcome = std::get<RestoreOutcome>(step);
        if (outcome == RestoreOutcome::Unchanged && !isAtQuorum(replicas))
            return repair();
        m_done(m_writes > 0 ? RestoreOutcome::Written : outcome);
    }

    // An interrupted restore may have left its write on fewer than W replicas.
    bool isAtQuorum(const Replicas& replicas) const
    {
        const auto complete = std::ranges::count_if(replicas, [this](const PlacementReplica& replica) {
            const auto step = planRestore(m_saved, replica.set, m_rules, m_copies);
            const RestoreOutcome* outcome = std::get_if<RestoreOutcome>(&step);
            return outcome && *outcome == RestoreOutcome::Unchanged;
        });
        return complete >= std::min<ptrdiff_t>(m_ports.node.settings().now.writeQuorum, std::ssize(replicas));
    }

    // A read of all replicas repairs those that are behind.
    void repair()
    {
        const RequestOptions all{.quorum = m_ports.keys.mostReplicas(), .sloppy = false};
        m_ports.keys.get({m_key, all}, [self = shared_from_this()](const RequestResult<GetResponse>&) {
            self->later(QStringLiteral("The key is on fewer than W replicas, and is being repaired."));
        });
    }

    // Checks all saved values before the first write. Otherwise a replacement could delete the present value
    // for a small sibling, and then fail at the large one.
    std::optional<Error> valueBeyondBounds() const
    {
        for (const Sibling& version : m_saved.siblings()) {
            const PutRequest request{.key = m_key,
                                     .content = version.value,
                                     .context = {},
                                     .options = {},
                                     .contentType = crdt::asCopy(contentTypeIn(version.metadata))};
            if (std::optional<Error> why = beyondBounds(request, m_ports.node.config().maxValueBytes))
                return why;
        }
        return std::nullopt;
    }

    void write(Edit edit, const SiblingSet& live, WallTime now)
    {
        if (const std::optional<Error> why = m_writes == 0 ? valueBeyondBounds() : std::nullopt)
            return m_done(std::unexpected(*why));
        if (const std::optional<Error> why = refusalOfRestore(edit, m_saved, live))
            return m_done(std::unexpected(*why));
        if (++m_writes > m_mostWrites)
            return later(QStringLiteral("Other clients change the key while it is being restored."));
        const QByteArray name =
            edit.precondition == Precondition::None ? nameOfAddition(edit, live) : QByteArray();
        // No fallbacks: the next attempt reads only the primaries, and has to find this write there.
        PutRequest request{.key = m_key,
                           .content = std::move(edit.content),
                           .context = std::move(edit.context),
                           .options = {.sloppy = false},
                           .idempotencyId = name,
                           .precondition = edit.precondition,
                           .ttl = ttlIn(edit.metadata),
                           .contentType = crdt::asCopy(contentTypeIn(edit.metadata))};
        if (crdt::typeOfContent(request.contentType))
            request.originalState = crdt::joinedState(m_saved).asOriginal().encoded();
        if (request.ttl != noTtl)
            request.endsAt = WallTime{now.msSinceEpoch + request.ttl.count()};
        m_ports.keys.put(std::move(request),
                         [self = shared_from_this(),
                          asked = AskedCopy{now, edit.metadata}](const RequestResult<PutResponse>& result) {
                             if (result)
                                 self->wrote(*result, asked);
                             else
                                 self->writeFailed(result.error().error);
                         });
    }

    void wrote(const PutResponse& written, const AskedCopy& asked)
    {
        if (m_mostWrites == 1)
            return m_done(RestoreOutcome::Written);
        m_copies.emplace(written.dot, asked);
        read();
    }

    // Another restore may have added the same version under the same id, with a TTL that was longer then.
    void writeFailed(const Error& why)
    {
        if (why.code != ErrorCode::Conflict || std::exchange(m_hadConflict, true))
            return m_done(std::unexpected(why));
        --m_writes;
        read();
    }

    RestorePorts m_ports;
    Key m_key;
    SiblingSet m_saved;
    size_t m_mostWrites = m_saved.siblingCount(); // counted before expired siblings are hidden
    RestoreRules m_rules;
    std::function<void(Result<RestoreOutcome>)> m_done;
    quint64 m_rings = 0; // their digest when the read began
    size_t m_writes = 0;
    bool m_hadConflict = false;
    RestoredCopies m_copies;
};

} // namespace

void restoreKey(const RestorePorts& ports, const Key& key, SiblingSet saved, RestoreRules rules,
                std::function<void(Result<RestoreOutcome>)> done)
{
    if (ports.keys.isStrict(key))
        return restoreStrictKey(ports, key, std::move(saved), rules, std::move(done));
    std::make_shared<KeyRestore>(ports, key, std::move(saved), rules, std::move(done))->read();
}

} // namespace ringmaster
