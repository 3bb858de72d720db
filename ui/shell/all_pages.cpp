// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/all_pages.h"

#include "ui/pages/check/check_page.h"
#include "ui/pages/conflicts/conflicts_page.h"
#include "ui/pages/dashboard/dashboard_page.h"
#include "ui/pages/events/events_page.h"
#include "ui/pages/faults/faults_page.h"
#include "ui/pages/keys/keys_page.h"
#include "ui/pages/live/live_page.h"
#include "ui/pages/logs/log_page.h"
#include "ui/pages/plan/plan_page.h"
#include "ui/pages/replicas/replicas_page.h"
#include "ui/pages/requests/requests_page.h"
#include "ui/pages/stories/stories_page.h"

namespace ringmaster {

QList<PageSpec> allPages()
{
    return {
        livePage(),   keysPage(), conflictsPage(), requestsPage(), eventsPage(), dashboardPage(),
        faultsPage(), planPage(), logPage(),       replicasPage(), checkPage(),  storiesPage(),
    };
}

} // namespace ringmaster
