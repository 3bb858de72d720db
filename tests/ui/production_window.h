// SPDX-License-Identifier: GPL-3.0-or-later
// A window on one node in this process, whose cluster may be marked as production, and a second client.
#pragma once

#include "nodecore/engine/version/crdt/value.h"
#include "tests/support/hosted_node.h"
#include "tests/ui/waiting.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/session/remote_source.h"
#include "ui/shell/main_window.h"

#include <QTemporaryDir>
#include <QTest>

namespace ringmaster {

class ProductionWindow {
public:
    ProductionWindow()
    {
        qputenv("XDG_CONFIG_HOME", QFile::encodeName(m_home.path()));
        m_node = std::make_unique<HostedNode>(QStringLiteral("n1"), QStringList(),
                                              [](NodeHostOptions& options, MemoryStore&) {
                                                  options.node.replicas = 1;
                                                  options.node.history.versions = 4;
                                              });
        const QUrl url(QStringLiteral("http://") + m_node->host->httpAddress());
        m_client.setNodes({url});
        m_source = std::make_unique<RemoteSource>(url);
    }

    // Replaces the window by a new one, and waits until that shows its pages.
    [[nodiscard]] bool open(bool isProduction)
    {
        m_window.reset();
        cluster_memory::setMark(m_source->place(),
                                {.name = QStringLiteral("shop"), .production = isProduction});
        m_window = std::make_unique<MainWindow>(*m_source, m_theme);
        m_window->resize(1366, 740);
        m_window->show();
        return comesTrue([this] { return part<QWidget>("livePageButton")->isVisible(); }) &&
               QTest::qWaitForWindowActive(m_window.get());
    }

    MainWindow& window() const { return *m_window; }
    template <class T>
    T* part(const char* name) const
    {
        return m_window->findChild<T*>(QString::fromLatin1(name));
    }

    static Key keyOf(const QByteArray& name) { return *Key::fromBytes(name); }
    static WholeValue mapOf(const QByteArray& json) { return {json, crdt::contentTypeOf(crdt::Type::Map)}; }
    static WholeValue setOf(const QByteArray& json) { return {json, crdt::contentTypeOf(crdt::Type::Set)}; }

    ClientValue read(const QByteArray& key)
    {
        const auto ask = [&](QObject* context, auto done) { m_client.get(keyOf(key), {}, context, done); };
        return answerTo<ClientValue>(ask).value_or(ClientValue());
    }

    // Replaces what the key holds. Several values become siblings.
    [[nodiscard]] bool store(const QByteArray& key, const QList<WholeValue>& values)
    {
        const QByteArray seen = read(key).context;
        return std::ranges::all_of(values, [&](const WholeValue& value) {
            const auto ask = [&](QObject* context, auto done) {
                m_client.put(keyOf(key), value, seen, {}, context, done);
            };
            return answerTo<ClientValue>(ask).has_value();
        });
    }

    QByteArrayList allKeys()
    {
        QByteArrayList keys;
        ClientKeysPage page;
        do {
            const auto ask = [&](QObject* context, auto done) {
                m_client.keys({}, page.nextCursor, 1000, context, done);
            };
            page = answerTo<ClientKeysPage>(ask).value_or(ClientKeysPage());
            keys += page.keys;
        } while (!page.nextCursor.isEmpty());
        return keys;
    }

private:
    QTemporaryDir m_home;
    Theme m_theme{ThemeMode::Light};
    std::unique_ptr<HostedNode> m_node;
    NodeClient m_client{{}};
    std::unique_ptr<RemoteSource> m_source;
    std::unique_ptr<MainWindow> m_window;
};

} // namespace ringmaster
