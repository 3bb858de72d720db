// SPDX-License-Identifier: GPL-3.0-or-later
// The strip above the servers: the present job with its progress, and what can be done about it. It hides
// while there is nothing to say.
#pragma once

#include "nodecore/client/client_json.h"
#include "ui/pages/page.h"
#include "ui/pages/servers/job_banner.h"

#include <QFrame>

class QPushButton;

namespace ringmaster {

class ElidedLabel;
class LongText;
class StageBars;

class JobStrip : public QFrame {
    Q_OBJECT
public:
    JobStrip(const PageContext& context, QWidget* parent);

    // Asks the cluster whether an upgrade awaits its end, unless an answer is still awaited.
    void refreshVersions();

private:
    BannerSources sources() const;
    void showBanner();
    void goOn();
    void carryOut(BannerAct act);

    const PageContext m_context;
    ClusterVersions m_versions;
    bool m_isAsking = false;
    ElidedLabel* m_title;
    ElidedLabel* m_hint;
    StageBars* m_bars;
    LongText* m_text;
    QMap<BannerAct, QPushButton*> m_buttons;
};

} // namespace ringmaster
