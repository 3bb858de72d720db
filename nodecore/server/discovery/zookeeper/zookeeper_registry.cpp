// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/discovery/registries/zookeeper_registry.h"

#include "nodecore/server/discovery/registries/blocking_calls.h"
#include "nodecore/server/discovery/zookeeper/zookeeper_session.h"

#include <atomic>

namespace ringmaster {

namespace {

// The node's znodes. Used only on the thread of BlockingCalls.
class NodeZnodes {
public:
    NodeZnodes(DiscoveryOptions options, const RegistryEntry& self)
        : m_options(std::move(options))
        , m_folder("/ringmaster/" + self.cluster.toUtf8())
    {}

    // changed: see ZooKeeperSession.
    Result<Listing> renew(const Registration& wanted, const std::function<void()>& changed)
    {
        if (!m_session)
            m_session = std::make_unique<ZooKeeperSession>(m_options, changed);
        // A ZooKeeper that has lost its data refuses the old session forever, without saying that it expired.
        if (const auto connected = m_session->awaitConnection(); !connected) {
            endSession();
            return std::unexpected(connected.error());
        }
        const RegistryEntry& entry = wanted.entry;
        return m_session->keepEphemeral(m_folder + "/nodes/" + entry.name.toUtf8(), entry.encoded())
            .and_then([&] { return createMark(wanted.founderMark); })
            .and_then([&] { return offer("/bitacora/servers/", entry.httpAddress, wanted.isServing); })
            .and_then([&] { return offer("/bitacora/sockets/", wanted.avroAddress, wanted.isServing); })
            .and_then([&] { return list(); });
    }

    void endSession()
    {
        m_session.reset();
        m_listedVersion.reset();
    }

private:
    Result<void> createMark(const QByteArray& mark)
    {
        return mark.isEmpty() ? Result<void>() : m_session->createIfAbsent(m_folder + "/founder", mark);
    }

    // Bitacora's clients pick any child of the folder, so a node is there only while it serves.
    Result<void> offer(const QByteArray& folder, const QString& address, bool isServing)
    {
        if (address.isEmpty())
            return {};
        const QByteArray name = address.toUtf8();
        const Result<void> done =
            isServing ? m_session->keepEphemeral(folder + name, name) : m_session->remove(folder + name);
        // A folder of another user lists another cluster, whose clients must not come here.
        return !done && done.error().code == ErrorCode::Foreign ? Result<void>() : done;
    }

    Result<Listing> list()
    {
        return m_session->children(m_folder + "/nodes")
            .and_then([this](const ZooKeeperSession::Children& children) { return readEntries(children); })
            .and_then([this] { return m_session->read(m_folder + "/founder"); })
            .transform([this](const std::optional<QByteArray>& mark) {
                m_listing.founderMark = mark;
                return m_listing;
            });
    }

    // A node replaces its znode to change its entry, so the same children have the same entries.
    Result<void> readEntries(const ZooKeeperSession::Children& children)
    {
        if (m_listedVersion == children.version)
            return {};
        Listing listing;
        for (const QByteArray& name : children.names) {
            const auto value = m_session->read(m_folder + "/nodes/" + name);
            if (!value)
                return std::unexpected(value.error());
            if (*value)
                listing.add(**value);
        }
        m_listing = std::move(listing);
        m_listedVersion = children.version;
        return {};
    }

    DiscoveryOptions m_options;
    QByteArray m_folder;
    std::unique_ptr<ZooKeeperSession> m_session;
    Listing m_listing;
    std::optional<qint64> m_listedVersion;
};

class ZooKeeperRegistry final : public Registry {
public:
    ZooKeeperRegistry(const DiscoveryOptions& options, const RegistryEntry& self)
        : m_znodes(std::make_shared<NodeZnodes>(options, self))
    {}
    // The job is the last owner of the session, so this thread does not wait for its end.
    ~ZooKeeperRegistry() override
    {
        m_calls.run([znodes = std::move(m_znodes)] {});
    }

    void renew(const Registration& registration, Listed done) override
    {
        m_calls.run(
            [znodes = m_znodes, registration, changed = m_changed, mailbox = m_calls.mailbox(), done] {
                mailbox.post([done, listing = znodes->renew(registration, changed)] { done(listing); });
            });
    }

    // At most one notice waits for the node's thread, however many the library gets.
    void watch(std::function<void()> changed) override
    {
        m_changed = [changed, mailbox = m_calls.mailbox(), isPosted = std::make_shared<std::atomic_bool>()] {
            if (isPosted->exchange(true))
                return;
            mailbox.post([changed, isPosted] {
                *isPosted = false;
                changed();
            });
        };
    }

    void leave(std::function<void()> done) override
    {
        m_calls.run([znodes = m_znodes, mailbox = m_calls.mailbox(), done] {
            znodes->endSession();
            mailbox.post(done);
        });
    }

private:
    std::shared_ptr<NodeZnodes> m_znodes;
    std::function<void()> m_changed; // may be called on any thread
    BlockingCalls m_calls;
};

} // namespace

bool hasZooKeeperLibrary()
{
    return true;
}

std::unique_ptr<Registry> makeZooKeeperRegistry(const DiscoveryOptions& options, const RegistryEntry& self)
{
    return std::make_unique<ZooKeeperRegistry>(options, self);
}

} // namespace ringmaster
