// SPDX-License-Identifier: GPL-3.0-or-later
// One session with ZooKeeper. Every function blocks, the destructor too, so a session lives on a thread of
// its own (BlockingCalls).
#pragma once

#include "nodecore/server/discovery/discovery_options.h"

#include <condition_variable>
#include <functional>
#include <mutex>
#include <optional>

struct _zhandle;

namespace ringmaster {

class ZooKeeperSession {
public:
    struct Children {
        QByteArrayList names;
        qint64 version = 0; // changes whenever a child is created or deleted
    };

    // changed: called on a thread of the library when a watched znode or the connection has changed.
    ZooKeeperSession(const DiscoveryOptions& options, std::function<void()> changed);
    // Ends the session, which deletes its ephemeral znodes.
    ~ZooKeeperSession();

    // Waits for a connection, at most for one renewal interval. After an error the session is of no more use.
    [[nodiscard]] Result<void> awaitConnection();

    // Makes sure that an ephemeral znode of this session has this data. Replaces any other znode at the path,
    // and never changes data in place. Creates missing parents.
    [[nodiscard]] Result<void> keepEphemeral(const QByteArray& path, const QByteArray& data);
    // Creates a persistent znode and its parents, unless it exists.
    [[nodiscard]] Result<void> createIfAbsent(const QByteArray& path, const QByteArray& data);
    // Succeeds also if the znode does not exist.
    [[nodiscard]] Result<void> remove(const QByteArray& path);
    // Returns nothing if the znode does not exist. Cuts data that is longer than any entry.
    [[nodiscard]] Result<std::optional<QByteArray>> read(const QByteArray& path);
    // Also watches the children. Returns TooLarge for more than Listing::maxEntries.
    [[nodiscard]] Result<Children> children(const QByteArray& path);

private:
    struct Znode {
        QByteArray data;
        qint64 owner = 0; // the session of an ephemeral znode
    };

    static void notify(_zhandle* handle, int type, int state, const char* path, void* session);
    Result<void> authenticate();
    // These return the library's error code.
    int get(const QByteArray& path, Znode& to);
    int create(const QByteArray& path, const QByteArray& data, int mode);

    std::chrono::milliseconds m_patience;
    QByteArray m_secret;
    bool m_isAuthenticated = false;
    std::function<void()> m_changed;
    std::mutex m_mutex; // guards m_state
    std::condition_variable m_stateChanged;
    int m_state = 0;
    _zhandle* m_handle = nullptr; // null if no server's name could be resolved
};

} // namespace ringmaster
