// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the options that the nodes of a managed cluster have, and asks for the job that changes them.
#pragma once

#include "nodecore/admin/servers/job_request.h"
#include "ui/pages/page.h"
#include "ui/theme/text_table.h"
#include "ui/widgets/cards/titled_card.h"

namespace ringmaster {

class ServicesCard : public TitledCard {
    Q_OBJECT
public:
    // REQUIRES: the session's source manages processes.
    ServicesCard(const PageContext& context, QWidget* parent);

    void refresh();

private:
    void addRedis();
    void addChangeLog();
    void toggle(const QString& option, const QString& value);
    bool isOn(const QString& option) const;

    PageContext m_context;
    NodeSettings m_settings;
    QLabel* m_options = nullptr;
    QLabel* m_redisWords = nullptr;
    TextTable* m_ports = nullptr;
    QPushButton* m_redis = nullptr;
    QPushButton* m_copy = nullptr;
    QLabel* m_logWords = nullptr;
    QPushButton* m_log = nullptr;
};

} // namespace ringmaster
