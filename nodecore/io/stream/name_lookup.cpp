// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/name_lookup.h"

#include <QUrl>

#include <algorithm>
#include <map>
#include <memory>
#include <mutex>
#include <netdb.h>
#include <system_error>
#include <thread>
#include <vector>

namespace ringmaster {

namespace {

// Runs one thread for each name that is being resolved. Callers who ask for the same name share its answer,
// so retries start no further threads while the name server is silent.
class RunningLookups : public std::enable_shared_from_this<RunningLookups> {
public:
    using Waiter = std::function<void(const HostAddresses&)>;

    // Calls the waiter once, on any thread, perhaps before it returns.
    static void ask(const QString& host, Waiter waiter)
    {
        // The threads share the ownership, because they may outlive main().
        static const auto lookups = std::make_shared<RunningLookups>();
        if (!QHostAddress(host).isNull())
            return waiter(resolveName(host));
        if (!lookups->add(host, waiter))
            waiter(failure(ErrorCode::Unavailable, QStringLiteral("too many names are being resolved")));
    }

private:
    static constexpr size_t maxThreads = 256;

    bool add(const QString& host, const Waiter& waiter)
    {
        const std::scoped_lock lock(m_mutex);
        if (!m_waiters.contains(host) && !startThread(host))
            return false;
        m_waiters[host].push_back(waiter);
        return true;
    }

    // REQUIRES: m_mutex is held.
    bool startThread(const QString& host)
    {
        if (m_waiters.size() >= maxThreads)
            return false;
        try {
            std::thread([self = shared_from_this(), host] {
                self->answer(host, resolveName(host));
            }).detach();
        } catch (const std::system_error&) {
            return false;
        }
        return true;
    }

    void answer(const QString& host, const HostAddresses& addresses)
    {
        std::unique_lock lock(m_mutex);
        const auto waiting = m_waiters.extract(host);
        lock.unlock();
        for (const Waiter& waiter : waiting.mapped())
            waiter(addresses);
    }

    std::mutex m_mutex; // guards m_waiters
    std::map<QString, std::vector<Waiter>> m_waiters;
};

// Carries one answer to the thread of its parent. It dies with the parent, or after the answer.
class LookupReceiver : public QObject {
public:
    LookupReceiver(QObject* context, RunningLookups::Waiter done)
        : QObject(context)
        , m_done(std::move(done))
    {
        m_link->receiver = this;
    }
    ~LookupReceiver() override
    {
        const std::scoped_lock lock(m_link->mutex);
        m_link->receiver = nullptr;
    }

    RunningLookups::Waiter waiter() const
    {
        return [link = m_link](const HostAddresses& addresses) {
            const std::scoped_lock lock(link->mutex);
            if (LookupReceiver* receiver = link->receiver)
                QMetaObject::invokeMethod(
                    receiver, [receiver, addresses] { receiver->take(addresses); }, Qt::QueuedConnection);
        };
    }

private:
    struct Link {
        std::mutex mutex; // guards receiver
        LookupReceiver* receiver = nullptr;
    };

    void take(const HostAddresses& addresses)
    {
        deleteLater();
        std::exchange(m_done, {})(addresses); // may destroy the parent, and so this object
    }

    RunningLookups::Waiter m_done;
    std::shared_ptr<Link> m_link = std::make_shared<Link>();
};

} // namespace

HostAddresses resolveName(const QString& host)
{
    if (const QHostAddress numeric(host); !numeric.isNull())
        return QList{numeric};
    const bool isAscii = std::ranges::all_of(host, [](QChar each) { return each.unicode() < 128; });
    const QByteArray name = isAscii ? host.toLatin1() : QUrl::toAce(host);
    addrinfo hints{};
    hints.ai_flags = AI_ADDRCONFIG;  // no IPv6 addresses for a machine that has none itself
    hints.ai_socktype = SOCK_STREAM; // one entry for each address
    addrinfo* found = nullptr;
    if (const int error = ::getaddrinfo(name.constData(), nullptr, &hints, &found); error != 0)
        return failure(ErrorCode::Unavailable, QString::fromUtf8(::gai_strerror(error)));
    QList<QHostAddress> addresses;
    for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
        if (const QHostAddress address(each->ai_addr); !addresses.contains(address))
            addresses.append(address);
    }
    ::freeaddrinfo(found);
    return addresses;
}

void lookUpName(const QString& host, QObject* context, std::function<void(const HostAddresses&)> done)
{
    RunningLookups::ask(host, (new LookupReceiver(context, std::move(done)))->waiter());
}

NameLookup startNameLookup(const QString& host)
{
    const auto promise = std::make_shared<std::promise<HostAddresses>>();
    NameLookup lookup = promise->get_future();
    RunningLookups::ask(host, [promise](const HostAddresses& addresses) { promise->set_value(addresses); });
    return lookup;
}

} // namespace ringmaster
