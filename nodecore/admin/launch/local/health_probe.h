// SPDX-License-Identifier: GPL-3.0-or-later
// Polls a node's /health: often while the node starts, once a second while it serves. One request at a time.
#pragma once

#include "nodecore/client/client_json.h"
#include "nodecore/io/httpclient/node_pool.h"

#include <QObject>
#include <QTimer>

namespace ringmaster {

class HealthProbe : public QObject {
    Q_OBJECT
public:
    // name: the expected node. Answers from another node at this address are ignored.
    HealthProbe(QUrl url, QString name, QObject* parent = nullptr);

    void setUrl(QUrl url) { m_url = std::move(url); }
    void start();
    void stop();
    bool isServing() const { return m_serving; }
    // The node's last answer; empty if it does not answer.
    const ClientHealth& health() const { return m_health; }

Q_SIGNALS:
    void changed(); // isServing() or health() has changed

private:
    void ask();
    void update(const ClientHealth& health);

    QUrl m_url;
    QString m_name;
    NodePool m_pool;
    QTimer m_timer;
    bool m_running = false;
    bool m_asking = false;
    bool m_serving = false;
    ClientHealth m_health;
    int m_misses = 0; // consecutive polls without a serving node
};

} // namespace ringmaster
