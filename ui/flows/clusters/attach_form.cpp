// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/attach_form.h"

#include "nodecore/client/access/access_calls.h"
#include "nodecore/client/client_json.h"
#include "nodecore/client/members_query.h"
#include "nodecore/protocol/route.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/clusters/node_url.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/forms/request_button.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ringmaster {

AttachForm::AttachForm(const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_address(new QLineEdit(this))
    , m_button(new RequestButton(tr("Attach"), QString(), theme, this))
    , m_problem(makeParagraph({}, QStringLiteral("bad"), this, "attachProblem"))
{
    setProperty("card", QStringLiteral("panel"));
    m_address->setObjectName(QStringLiteral("attachAddress"));
    m_address->setAccessibleName(tr("Address of a node"));
    m_address->setPlaceholderText(tr("address of any of its nodes, as host:port"));
    m_button->setObjectName(QStringLiteral("attachButton"));
    m_problem->hide();
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    row->addWidget(m_address, 1);
    row->addWidget(m_button);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 14, 20, 16);
    layout->setSpacing(8);
    layout->addWidget(makeLabel(tr("Attach to a running cluster"), QStringLiteral("headline"), this));
    layout->addLayout(row);
    layout->addWidget(m_problem);
    connect(m_address, &QLineEdit::returnPressed, this, &AttachForm::attach);
    connect(m_button, &RequestButton::asked, this, &AttachForm::attach);
    connect(m_button, &RequestButton::cancelAsked, this, &AttachForm::cancel);
}

AttachForm::~AttachForm() = default;

void AttachForm::edit(const QString& address, const QString& problem)
{
    cancel();
    m_address->setText(address);
    m_address->setFocus(Qt::OtherFocusReason);
    m_address->selectAll();
    say(problem);
}

void AttachForm::attach()
{
    const Result<QUrl> url = nodeUrlFrom(m_address->text());
    if (!url)
        return say(url.error().message);
    say({});
    m_button->setBusy(true);
    ask(*url);
}

void AttachForm::ask(const QUrl& url)
{
    m_client = std::make_unique<NodeClient>(QList{url} + cluster_memory::otherNodesOf(url));
    m_client->json(route::members, this,
                   [this, url](const ClientResult<QJsonObject>& answer) { takeAnswer(url, answer); });
}

void AttachForm::takeAnswer(const QUrl& url, const ClientResult<QJsonObject>& answer)
{
    if (!answer && answer.error().tls == TlsProblem::NodeNeedsTls) {
        QUrl secure = url;
        secure.setScheme(QStringLiteral("https"));
        return ask(secure);
    }
    cancel();
    if (!answer && needsSignIn(answer.error()))
        return Q_EMIT attached(url);
    const Parsed<ClusterSnapshot> members =
        answer ? membersFrom(*answer) : std::unexpected(answer.error().message);
    if (!members)
        return say(tr("No node answers at %1. Correct the address, or start the node. (%2)")
                       .arg(url.toDisplayString(), members.error()));
    const QList<QUrl> others = cluster_memory::otherNodesOf(url);
    const MemberSnapshot* answerer = findMember(members->members, members->answeredBy);
    if (answerer != nullptr && others.contains(answerer->url()) && !hasTwoOf(*members, others + QList{url}))
        return say(
            tr("No node answers at %1, and another cluster has taken the address of one of its members.")
                .arg(url.toDisplayString()));
    cluster_memory::rememberAttached(attachedClusterOf(url, *members));
    Q_EMIT attached(url);
}

void AttachForm::cancel()
{
    m_client.reset();
    m_button->setBusy(false);
}

void AttachForm::say(const QString& problem)
{
    m_problem->setText(problem);
    m_problem->setVisible(!problem.isEmpty());
    setLook(m_address, "wrong", problem.isEmpty() ? QStringLiteral("false") : QStringLiteral("true"));
}

} // namespace ringmaster
