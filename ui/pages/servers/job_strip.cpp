// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/job_strip.h"

#include "nodecore/admin/rolling/finalize.h"
#include "ui/flows/restart/finalize_prompt.h"
#include "ui/flows/servers/long_text.h"
#include "ui/flows/servers/stage_bars.h"
#include "ui/session/access/permissions.h"
#include "ui/session/servers/job_keeper.h"
#include "ui/session/servers/server_facts.h"
#include "ui/theme/elided_label.h"

#include <QBoxLayout>
#include <QPushButton>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

JobStrip::JobStrip(const PageContext& context, QWidget* parent)
    : QFrame(parent)
    , m_context(context)
    , m_title(new ElidedLabel(u"headline"_s, this))
    , m_hint(new ElidedLabel(u"secondary"_s, this))
    , m_bars(new StageBars(context.theme, this))
    , m_text(new LongText("jobStripText", 72, this))
{
    setProperty("card", u"panel"_s);
    setObjectName(u"jobStrip"_s);
    m_title->setObjectName(u"jobStripTitle"_s);
    m_hint->setObjectName(u"jobStripHint"_s);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    head->addWidget(m_title);
    head->addSpacing(8);
    head->addWidget(m_hint, 1);
    using enum BannerAct;
    for (const auto& [act, name] : {std::pair{Pause, "pauseJob"},
                                    {Continue, "continueJob"},
                                    {Retry, "retryJob"},
                                    {StartAll, "startStoppedCluster"},
                                    {Finalize, "finalizeJob"},
                                    {GoBack, "goBack"},
                                    {GiveUp, "giveUpJob"},
                                    {Dismiss, "dismissJob"}}) {
        auto* button = new QPushButton(bannerActWords(act), this);
        button->setObjectName(QLatin1String(name));
        if (act == Continue || act == Retry || act == StartAll)
            button->setProperty("kind", u"primary"_s);
        connect(button, &QPushButton::clicked, this, [this, chosen = act] { carryOut(chosen); });
        head->addWidget(button);
        m_buttons.insert(act, button);
    }
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 8, 16, 10);
    layout->setSpacing(6);
    layout->addLayout(head);
    layout->addWidget(m_bars);
    layout->addWidget(m_text);
    connect(&context.session, &Session::factsChanged, this, &JobStrip::showBanner);
    connect(&context.session.jobs(), &JobKeeper::changed, this, &JobStrip::showBanner);
    showBanner();
}

void JobStrip::refreshVersions()
{
    if (!m_context.session.facts().snapshot.connected || std::exchange(m_isAsking, true))
        return;
    askVersions(m_context.session.source().client(), this,
                [this](const ClientResult<ClusterVersions>& versions) {
                    m_isAsking = false;
                    m_versions = versions.value_or(ClusterVersions());
                    showBanner();
                });
}

BannerSources JobStrip::sources() const
{
    const ClusterSource& source = m_context.session.source();
    const ClusterFacts& facts = m_context.session.facts();
    BannerSources from;
    if (const JobRun* run = m_context.session.jobs().run()) {
        const bool hasFailed = run->state() == JobRun::State::Failed;
        from.own = {run->request(), run->state(), run->plan(),
                    hasFailed ? run->problem().message : QString()};
    }
    from.awaitsFinalize = isUpgrading(m_versions) && m_versions.cannotFinalize.isEmpty();
    from.areAllDown = !facts.nodes.isEmpty() && std::ranges::all_of(facts.nodes, canStart);
    if (const ServerFacts* servers = source.serverFacts()) {
        from.isOnServers = true;
        from.unfinished = servers->record.unfinished;
        if (!facts.snapshot.connected)
            from.whySilent = source.problem();
    }
    return from;
}

void JobStrip::showBanner()
{
    const JobBanner banner = bannerOf(sources());
    setHidden(banner.title.isEmpty());
    if (isHidden())
        return;
    m_title->setWhole(banner.title, Qt::ElideRight);
    m_hint->setWhole(banner.hint, Qt::ElideRight);
    m_bars->setStages(banner.stages);
    m_text->setText(banner.text, banner.isProblem ? u"bad"_s : u"secondary"_s);
    for (const auto& [act, button] : m_buttons.asKeyValueRange())
        button->setVisible(banner.acts.contains(act));
    setAllowed(m_buttons.value(BannerAct::Finalize), whyNot(m_context.session.source(), UserRole::Admin));
}

// Only this window's own job goes on at one click, and only if it did not need a typed name.
void JobStrip::goOn()
{
    JobKeeper& jobs = m_context.session.jobs();
    const BannerSources from = sources();
    const bool isOwn = from.own && from.own->state != JobRun::State::Done;
    // Another machine may have finished a maintenance meanwhile, and its repetition would reboot all servers.
    const bool mustAsk = jobs.kind() == JobKind::Destroy || jobs.kind() == JobKind::Maintain;
    if (isOwn && !m_context.session.mark().production && !mustAsk)
        return jobs.resume();
    const bool isRecorded = from.unfinished && (!isOwn || from.unfinished->kind == jobs.kind());
    m_context.askJob(isOwn && !isRecorded ? from.own->request : JobRequest{.kind = JobKind::Continue});
}

void JobStrip::carryOut(BannerAct act)
{
    JobKeeper& jobs = m_context.session.jobs();
    switch (act) {
    case BannerAct::Pause:
        return jobs.pause();
    case BannerAct::Continue:
    case BannerAct::Retry:
        return goOn();
    case BannerAct::Dismiss:
        return jobs.dismiss();
    case BannerAct::GoBack:
        return m_context.askJob({.kind = JobKind::GoBack});
    case BannerAct::GiveUp:
        return m_context.askJob({.kind = JobKind::Abandon});
    case BannerAct::StartAll:
        return m_context.startAll();
    case BannerAct::Finalize:
        return FinalizePrompt::ask(m_versions, m_context.session, this, [this](const QString& result) {
            m_context.say(result);
            refreshVersions();
        });
    }
}

} // namespace ringmaster
