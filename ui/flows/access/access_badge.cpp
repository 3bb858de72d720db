// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/access/access_badge.h"

#include "nodecore/protocol/route.h"
#include "ui/flows/access/security_notice.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/words.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QMenu>
#include <QPushButton>

namespace ringmaster {
namespace {

using namespace Qt::StringLiterals;

constexpr std::chrono::seconds askSecurityEvery{10};
constexpr int mostUserWidth = 160;

void showNotice(QLabel* label, const SecurityNotice& notice)
{
    label->setText(notice.text);
    label->setToolTip(plainToolTip(notice.detail));
    label->setAccessibleDescription(notice.detail);
    label->setVisible(!notice.text.isEmpty());
}

} // namespace

AccessBadge::AccessBadge(Session& session, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_poll(session, [this] { showNotices(); })
    , m_insecure(makeLabel({}, u"production"_s, this, "insecureNotice"))
    , m_expiry(makeLabel({}, u"warning"_s, this, "expiryNotice"))
    , m_user(makeButton({}, this, "signedInAs"))
{
    m_user->setProperty("kind", u"bar"_s);
    QHBoxLayout* layout = bareRow(this, 8);
    for (QWidget* part : std::initializer_list<QWidget*>{m_insecure, m_expiry, m_user}) {
        layout->addWidget(part, 0, Qt::AlignVCenter);
        part->hide();
    }
    if (!session.source().isLocal())
        connect(&session, &Session::factsChanged, this, &AccessBadge::followMembers);
    ClusterAccess* access = session.source().access();
    if (access == nullptr)
        return;
    auto* menu = new QMenu(this);
    m_signOut = menu->addAction(tr("Sign out"));
    m_signOut->setObjectName(u"signOut"_s);
    connect(m_user, &QPushButton::clicked, menu,
            [this, menu] { menu->popup(m_user->mapToGlobal(m_user->rect().bottomLeft())); });
    connect(m_signOut, &QAction::triggered, access, &ClusterAccess::signOut);
    connect(access, &ClusterAccess::changed, this, &AccessBadge::showUser);
    showUser();
}

// A member that joins or returns may have been started with other options, so it is asked at once.
void AccessBadge::followMembers()
{
    QStringList reachable;
    for (const MemberSnapshot& member : m_session.facts().snapshot.members) {
        if (member.reachable)
            reachable.append(member.name);
    }
    if (std::exchange(m_polled, reachable) == reachable)
        return;
    m_poll.start(askSecurityEvery,
                 [](NodeClient& member, QObject* context, ClientCallback<QJsonObject> done) {
                     member.json(route::stats, context, std::move(done));
                 });
}

void AccessBadge::showNotices()
{
    if (!m_poll.isSettled())
        return;
    SecurityByNode nodes;
    for (const auto& [name, stats] : m_poll.answers())
        nodes.emplace(name, securityInStats(stats).value_or(NodeSecurity()));
    showNotice(m_insecure, insecureNotice(nodes));
    showNotice(m_expiry, expiryNotice(nodes, QDateTime::currentDateTimeUtc()));
}

void AccessBadge::showUser()
{
    const ClusterAccess& access = *m_session.source().access();
    const bool isSignedIn = access.state() == ClusterAccess::State::SignedIn;
    const ClientUser& identity = access.identity();
    const QString user = identity.user.isEmpty() ? tr("anonymous") : visibleText(identity.user);
    const QString role = visibleText(identity.role.text());
    QString text = fontMetrics().elidedText(user, Qt::ElideRight, mostUserWidth) + u" · "_s + role;
    m_user->setText(text.replace(u'&', u"&&"_s));
    QStringList lines{tr("Signed in as %1, with the role %2.").arg(user, role)};
    m_user->setAccessibleName(lines.first());
    for (const ClientGrant& grant : identity.grants)
        lines.append(tr("Also %1 of keys that begin with %2")
                         .arg(visibleText(grant.role.text()), visibleBytes(grant.prefix)));
    lines.append(storageWords(access.login()));
    m_user->setToolTip(plainToolTip(lines.join(u'\n')));
    m_user->setVisible(isSignedIn);
    m_signOut->setEnabled(isSignedIn);
}

} // namespace ringmaster
