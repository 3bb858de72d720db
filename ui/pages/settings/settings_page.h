// SPDX-License-Identifier: GPL-3.0-or-later
// The settings of the cluster: N, R and W, strict and indexed prefixes, the versions of the nodes, the state
// of their optional features, the options of a managed cluster, and the users.
// Asks the nodes only while it is shown.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/settings/settings_words.h"
#include "ui/session/member_poll.h"

namespace ringmaster {

class ServicesCard;
class UpgradeCard;

PageSpec settingsPage();

class SettingsPage : public Page {
    Q_OBJECT
public:
    SettingsPage(const PageContext& context, QWidget* parent);

    // The only part is "users".
    void showPart(const QString& id) override;
    QWidget* tools() override { return m_link; }

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeFeatures();
    void refreshCards();
    void showFeatures();

    PageContext m_context;
    MemberPoll<NodeFeatures> m_poll;
    QTimer m_refresh;
    TextTable* m_features = nullptr;
    UpgradeCard* m_upgrade;
    QWidget* m_link = nullptr;
    QWidget* m_users = nullptr;
    ServicesCard* m_services = nullptr; // null unless the cluster is managed
};

} // namespace ringmaster
