// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/access/permissions.h"

#include "nodecore/client/access/access_json.h"
#include "nodecore/protocol/rights.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/cluster_source.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QAction>
#include <QCoreApplication>
#include <QTextDocument>
#include <QWidget>

namespace ringmaster {
namespace {

struct PermissionWords {
    Q_DECLARE_TR_FUNCTIONS(Permissions)
};

template <class Allows>
QString reasonUnless(ClusterSource& source, const QString& needed, Allows allows)
{
    const ClusterAccess* access = source.access();
    if (access == nullptr)
        return {};
    if (access->state() == ClusterAccess::State::Connecting && access->usesOwnFiles())
        return PermissionWords::tr("No node has answered yet.");
    if (access->state() != ClusterAccess::State::SignedIn)
        return PermissionWords::tr("Sign in first.");
    const ClientUser& user = access->identity();
    if (allows(rightsOf(user)))
        return {};
    const QString who =
        user.user.isEmpty() ? PermissionWords::tr("An anonymous user") : visibleText(user.user);
    return PermissionWords::tr("%1 has the role %2. This needs %3.")
        .arg(who, visibleText(user.role.text()), needed);
}

template <class Control>
void showReason(Control* control, const QString& reason, bool isPossible)
{
    const char* const ownTip = "ownToolTip";
    control->setEnabled(reason.isEmpty() && isPossible);
    const QVariant own = control->property(ownTip);
    if (!reason.isEmpty()) {
        if (!own.isValid())
            control->setProperty(ownTip, control->toolTip());
        control->setToolTip(Qt::mightBeRichText(reason) ? plainToolTip(reason) : reason);
    } else if (own.isValid()) {
        control->setToolTip(own.toString());
        control->setProperty(ownTip, QVariant());
    }
}

} // namespace

QString whyNot(ClusterSource& source, UserRole needed)
{
    return reasonUnless(source, PermissionWords::tr("the role %1").arg(ApiWord<UserRole>(needed).text()),
                        [needed](const AccessRights& rights) { return rights.role >= needed; });
}

QString whyNotWrite(ClusterSource& source, const QByteArray& keyOrPrefix)
{
    return reasonUnless(
        source, PermissionWords::tr("the role writer, or a grant to write these keys"),
        [&](const AccessRights& rights) { return rights.roleFor(keyOrPrefix) >= UserRole::Writer; });
}

QString whyNotWriteAny(ClusterSource& source)
{
    return reasonUnless(source, PermissionWords::tr("the role writer, or a grant to write"),
                        [](const AccessRights& rights) { return rights.permits(Permission::WriteKeys); });
}

void setAllowed(QWidget* control, const QString& reason, bool isPossible)
{
    showReason(control, reason, isPossible);
}

void setAllowed(QAction* control, const QString& reason, bool isPossible)
{
    showReason(control, reason, isPossible);
}

void followRights(ClusterSource& source, QObject* context, const std::function<void()>& follow)
{
    if (const ClusterAccess* access = source.access())
        QObject::connect(access, &ClusterAccess::changed, context, follow);
}

} // namespace ringmaster
