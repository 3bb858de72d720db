// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/servers/connect_card.h"

#include "ui/pages/servers/app_token_dialog.h"
#include "ui/session/access/cluster_access.h"
#include "ui/session/access/permissions.h"
#include "ui/session/servers/server_facts.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QButtonGroup>
#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QNetworkProxy>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTcpSocket>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds directConnectTime{3};

} // namespace

ConnectCard::ConnectCard(const PageContext& context, QWidget* parent)
    : TitledCard(tr("Connect an application"), parent)
    , m_context(context)
    , m_kinds(new QButtonGroup(this))
    , m_snippet(new QPlainTextEdit(this))
    , m_supply(makeButton({}, this, "supplySnippet"))
    , m_copy(makeButton(tr("Copy"), this, "copySnippet"))
{
    for (QPushButton* link : {m_supply, m_copy}) {
        link->setProperty("kind", u"link"_s);
        addToHead(link);
    }
    m_snippet->setObjectName(u"snippet"_s);
    m_snippet->setAccessibleName(tr("Snippet"));
    m_snippet->setReadOnly(true);
    m_snippet->setTabChangesFocus(true);
    m_snippet->setMinimumHeight(44);
    m_snippet->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    body()->setSpacing(6);
    body()->addLayout(makeChoices());
    body()->addWidget(m_snippet, 1);
    m_note = addText({}, u"secondary"_s);
    m_note->setObjectName(u"snippetNote"_s);
    connect(m_kinds, &QButtonGroup::idClicked, this, &ConnectCard::showSnippet);
    connect(m_supply, &QPushButton::clicked, this, &ConnectCard::supplyWhatIsMissing);
    connect(m_copy, &QPushButton::clicked, this, [this] {
        QGuiApplication::clipboard()->setText(m_snippet->toPlainText());
        m_context.say(tr("The snippet is copied."));
    });
    connect(&context.session, &Session::factsChanged, this, &ConnectCard::showSnippet);
    if (const ClusterAccess* access = context.session.source().access()) {
        connect(access, &ClusterAccess::changed, this, [this, access] {
            if (access->state() != ClusterAccess::State::Asking)
                return;
            m_token.clear(); // the next user may have fewer rights
            m_snippet->clear();
        });
    }
}

QLayout* ConnectCard::makeChoices()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(4);
    for (const auto& [kind, name, text] : {std::tuple{SnippetKind::Curl, "snippetCurl", tr("curl")},
                                           {SnippetKind::Python, "snippetPython", tr("Python")},
                                           {SnippetKind::JavaScript, "snippetJavaScript", tr("JavaScript")},
                                           {SnippetKind::Redis, "snippetRedis", tr("Redis")}}) {
        QPushButton* choice = makeButton(text, this, name);
        choice->setProperty("kind", u"choice"_s);
        choice->setCheckable(true);
        choice->setChecked(kind == SnippetKind::Curl);
        m_kinds->addButton(choice, static_cast<int>(kind));
        row->addWidget(choice);
    }
    row->addStretch(1);
    return row;
}

void ConnectCard::showEvent(QShowEvent* event)
{
    TitledCard::showEvent(event);
    showSnippet();
}

SnippetTarget ConnectCard::target() const
{
    ClusterSource& source = m_context.session.source();
    const MemberSnapshot* const member = memberToConnectTo(m_context.session.facts().snapshot.members);
    if (member == nullptr)
        return {};
    const bool wantsRedis = m_kinds->checkedId() == static_cast<int>(SnippetKind::Redis);
    return {.node = member->url(),
            .authority = source.access() != nullptr ? source.access()->login().files.authority : QString(),
            .token = m_token,
            .redisAddress = wantsRedis ? source.redisAddressOf(member->name) : QString()};
}

void ConnectCard::showSnippet()
{
    if (!isVisible())
        return;
    ClusterSource& source = m_context.session.source();
    const SnippetTarget to = target();
    const bool hasNode = to.node.isValid();
    const QString text = hasNode ? snippetOf(static_cast<SnippetKind>(m_kinds->checkedId()), to) : QString();
    if (m_snippet->toPlainText() != text)
        m_snippet->setPlainText(text);
    if (hasNode && source.isOnServers() && m_probed != to.node)
        probe(to.node);
    const bool lacksPort = hasNode && text.isEmpty();
    const bool lacksToken = !text.isEmpty() && source.access() != nullptr && m_token.isEmpty();
    QStringList notes;
    if (!hasNode)
        notes << tr("No node answers.");
    if (lacksPort)
        notes << (source.managesProcesses() ? tr("The nodes have no Redis port.")
                                            : tr("A node has a Redis port if it runs with --redis."));
    if (lacksToken)
        notes << tr("It reads an access token from RINGCTL_TOKEN.");
    if (m_needsTunnel && !text.isEmpty())
        notes << tr("This machine reaches the nodes only through ssh. Run it in their network, with a copy "
                    "of ca.crt.");
    m_note->setText(notes.join(u' '));
    m_note->setHidden(notes.isEmpty());
    m_copy->setEnabled(!text.isEmpty());
    m_supply->setText(lacksPort ? tr("Open a port…") : tr("Make an access token…"));
    m_supply->setVisible(lacksToken || (lacksPort && source.managesProcesses()));
    setAllowed(m_supply, lacksToken ? whyNot(source, UserRole::Admin) : QString());
}

void ConnectCard::probe(const QUrl& node)
{
    m_probed = node;
    auto* socket = new QTcpSocket(this);
    socket->setProxy(QNetworkProxy::NoProxy);
    const auto finish = [this, socket] {
        m_needsTunnel = socket->state() != QAbstractSocket::ConnectedState;
        socket->disconnect(this);
        socket->deleteLater();
    };
    connect(socket, &QTcpSocket::connected, this, finish);
    QTimer::singleShot(directConnectTime, socket, finish);
    socket->connectToHost(node.host(), static_cast<quint16>(node.port()));
}

void ConnectCard::supplyWhatIsMissing()
{
    ClusterSource& source = m_context.session.source();
    if (m_snippet->toPlainText().isEmpty())
        return m_context.askJob({.kind = JobKind::Configure, .settings = {{u"redis"_s, u"6379"_s}}});
    auto* dialog = new AppTokenDialog(source, this);
    connect(dialog, &AppTokenDialog::made, this, [this](const ClientToken& token) {
        m_token = token.secret;
        m_context.say(tr("The snippets now have an access token of %1. It cannot be shown again later.")
                          .arg(visibleText(token.user)));
        showSnippet();
    });
    dialog->open();
}

} // namespace ringmaster
