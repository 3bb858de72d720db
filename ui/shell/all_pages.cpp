// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/all_pages.h"

#include "ui/pages/backups/backups_page.h"
#include "ui/pages/changes/changes_page.h"
#include "ui/pages/check/check_page.h"
#include "ui/pages/conflicts/conflicts_page.h"
#include "ui/pages/dashboard/dashboard_page.h"
#include "ui/pages/faults/faults_page.h"
#include "ui/pages/keys/keys_page.h"
#include "ui/pages/live/live_page.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/pages/replicas/replicas_page.h"
#include "ui/pages/requests/requests_page.h"
#include "ui/pages/servers/servers_page.h"
#include "ui/pages/settings/settings_page.h"
#include "ui/pages/stories/stories_page.h"
#include "ui/pages/timeline/timeline_page.h"

namespace ringmaster {

QList<PageSpec> allPages()
{
    QList<PageSpec> all;
    const auto add = [&all](PageSection section, const QList<PageSpec>& pages) {
        for (const PageSpec& page : pages)
            all.emplace_back(page).section = section;
    };
    add(PageSection::Cluster, {livePage(), faultsPage(), serversPage(), planPage()});
    add(PageSection::Data, {keysPage(), conflictsPage(), changesPage()});
    add(PageSection::Activity, {requestsPage(), timelinePage()});
    add(PageSection::Health, {dashboardPage(), replicasPage(), checkPage()});
    add(PageSection::Admin, {backupsPage(), settingsPage()});
    add(PageSection::Learn, {storiesPage()});
    return all;
}

} // namespace ringmaster
