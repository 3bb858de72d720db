// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/upgrade_card.h"

#include "nodecore/admin/rolling/finalize.h"
#include "ui/flows/restart/finalize_prompt.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QBoxLayout>
#include <QLabel>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int mostVersionRows = 5;

} // namespace

UpgradeCard::UpgradeCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Versions"), parent)
    , m_context(context)
    , m_table(new TextTable(context.theme, {{tr("Nodes")}, {tr("Program")}, {tr("Peer protocols")}}, this))
    , m_finalize(makeButton(tr("Finalize the upgrade…"), this, "finalizeUpgrade"))
{
    m_table->setObjectName(u"versionTable"_s);
    m_table->setAccessibleName(tr("Versions of the nodes"));
    m_table->fitHeight(mostVersionRows);
    body()->addWidget(m_table);
    m_words = addText({}, u"secondary"_s);
    m_words->setObjectName(u"upgradeWords"_s);
    m_finalize->setEnabled(false);
    addControls({m_finalize});
    const auto finalize = [] { return QStringList{u"cluster"_s, u"finalize"_s}; };
    new PartCommand(tr("Finalize an upgrade"), context.session.source(), finalize, this);
    connect(m_finalize, &QPushButton::clicked, this, &UpgradeCard::askAndFinalize);
}

void UpgradeCard::refresh()
{
    if (std::exchange(m_isAsking, true))
        return;
    askVersions(m_context.session.source().client(), this,
                [this](const ClientResult<ClusterVersions>& versions) {
                    m_isAsking = false;
                    showVersions(versions);
                });
}

void UpgradeCard::showVersions(const ClientResult<ClusterVersions>& versions)
{
    m_versions = versions.value_or(ClusterVersions());
    m_table->setRows(versionRows(m_versions));
    m_table->fitHeight(mostVersionRows);
    m_words->setText(versions ? upgradeWords(*versions) : visibleText(versions.error().message));
    setAllowed(m_finalize, whyNot(m_context.session.source(), UserRole::Admin),
               isUpgrading(m_versions) && m_versions.cannotFinalize.isEmpty());
}

void UpgradeCard::askAndFinalize()
{
    FinalizePrompt::ask(m_versions, m_context.session, this, [this](const QString& result) {
        m_context.say(result);
        refresh();
    });
}

} // namespace ringmaster
