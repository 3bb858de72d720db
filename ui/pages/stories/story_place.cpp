// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/stories/story_place.h"

#include "nodecore/protocol/route.h"
#include "ui/flows/scenarios/run_words.h"
#include "ui/session/access/permissions.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QRadioButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

StoryPlace::StoryPlace(Session& session, OpenCluster& open, const scenario::Script& script, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_open(open)
    , m_script(script)
    , m_here(new QRadioButton(tr("This cluster"), this))
    , m_elsewhere(new QRadioButton(tr("Its own cluster"), this))
    , m_placeNote(makeParagraph({}, u"secondary"_s, this, "storyPlace"))
{
    m_here->setObjectName(u"onOpenCluster"_s);
    m_elsewhere->setObjectName(u"onOwnCluster"_s);
    QHBoxLayout* row = bareRow(this, 8);
    row->addWidget(makeLabel(tr("RUNS ON"), u"section"_s, this));
    for (QRadioButton* button : {m_here, m_elsewhere}) {
        row->addWidget(button);
        connect(button, &QRadioButton::clicked, this, [this] {
            m_wantsOwn = m_elsewhere->isChecked();
            refresh();
        });
    }
    row->addWidget(m_placeNote, 1);
    connect(&session, &Session::factsChanged, this, [this] {
        if (isVisible())
            refresh();
    });
}

bool StoryPlace::isOwn() const
{
    return m_elsewhere->isChecked();
}

void StoryPlace::setRunning(bool isRunning)
{
    m_isRunning = isRunning;
    refresh();
}

void StoryPlace::askForInjection()
{
    m_session.source().client().json(route::faults, this, [this](const ClientResult<QJsonObject>& answer) {
        m_injection = injectionIn(answer);
        refresh();
    });
}

void StoryPlace::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

// Empty if the chosen script may run on the open cluster.
QString StoryPlace::whyNotHere() const
{
    const ClusterSnapshot& cluster = m_session.facts().snapshot;
    if (m_session.mark().production)
        return tr("%1 is marked as production.").arg(m_session.mark().name);
    if (!cluster.connected)
        return tr("No node answers.");
    for (const MemberSnapshot& member : scenario::ringMembers(cluster)) {
        if (!member.reachable)
            return tr("It needs all nodes, and %1 does not answer.").arg(member.name);
    }
    if (!cutLinksOf(cluster).isEmpty())
        return tr("It needs all links between the nodes, and some are cut.");
    const QString why = scenario::whyNotPlayable(m_script, cluster, m_open.control(), m_injection);
    const bool mayWrite = whyNotWrite(m_session.source(), storyKeyPrefix).isEmpty();
    return why.isEmpty() && !mayWrite ? tr("Your role may not write the story's keys.") : why;
}

void StoryPlace::refresh()
{
    m_elsewhere->setEnabled(!m_isRunning);
    if (m_isRunning) // the story itself makes the cluster unfit for a start
        return m_here->setEnabled(false);
    const QString why = whyNotHere();
    const bool runsOnOwn = m_wantsOwn || !why.isEmpty();
    m_here->setEnabled(why.isEmpty());
    (runsOnOwn ? m_elsewhere : m_here)->setChecked(true);
    const QString note = runsOnOwn ? tr("It starts %1 temporary nodes on this machine.")
                                         .arg(scenario::TemporaryCluster::nodesFor(m_script))
                         : m_script.breaksCluster()
                             ? tr("It breaks this cluster until it ends. Other clients will notice.")
                             : tr("The other pages show what happens, too.");
    m_placeNote->setText(why.isEmpty() ? note : why + u' ' + note);
}

} // namespace ringmaster
