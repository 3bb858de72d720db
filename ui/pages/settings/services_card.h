// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the Redis port and the change log of a local cluster on and off: keeps the choice in the cluster's
// folder, and offers the rolling restart that applies it.
#pragma once

#include "nodecore/admin/launch/local/node_services.h"
#include "ui/pages/page.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/cards/titled_card.h"

namespace ringmaster {

class ServicesCard : public TitledCard {
    Q_OBJECT
public:
    // REQUIRES: the session's source manages processes.
    ServicesCard(const PageContext& context, QWidget* parent);

    // Reads the folder again.
    void refresh();

private:
    void addRedis();
    void addChangeLog();
    QPushButton* makeLink(const std::function<QStringList()>& options);
    void toggleRedis();
    void toggleChangeLog();
    void apply(const ServicesRequest& request);
    void offerRestart();

    PageContext m_context;
    NodeServices m_wanted; // of the first node
    QLabel* m_redisWords = nullptr;
    TextTable* m_ports = nullptr;
    QPushButton* m_redis = nullptr;
    QPushButton* m_copy = nullptr;
    QLabel* m_logWords = nullptr;
    QPushButton* m_log = nullptr;
    QLabel* m_pending = nullptr;
    QPushButton* m_restart = nullptr;
    QPushButton* m_restartAtOnce = nullptr;
};

} // namespace ringmaster
