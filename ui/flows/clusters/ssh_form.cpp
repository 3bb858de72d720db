// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/ssh_form.h"

#include "ui/flows/clusters/cluster_memory.h"
#include "ui/session/access/login_store.h"
#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"
#include "ui/widgets/forms/form_grid.h"

#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTextOption>
#include <QVBoxLayout>

namespace ringmaster {
namespace {

using Stage = RemoteNodeState::Stage;

constexpr int commandsHeight = 220;
constexpr int portWidth = 64;

QString roleOf(Stage stage)
{
    switch (stage) {
    case Stage::Blocked:
    case Stage::Failed:
        return QStringLiteral("bad");
    case Stage::Ready:
    case Stage::Serving:
        return QStringLiteral("good");
    default:
        return QStringLiteral("secondary");
    }
}

} // namespace

QString stageWords(const RemoteNodeState& node)
{
    switch (node.stage) {
    case Stage::Unchecked:
        return SshForm::tr("not checked");
    case Stage::Checking:
        return SshForm::tr("checking…");
    case Stage::Blocked:
    case Stage::Failed:
        return node.problem;
    case Stage::Ready:
        return node.found.holdsData
                   ? SshForm::tr("✓ ready, with the data of its last run; %1").arg(node.found.version)
                   : SshForm::tr("✓ ready; %1").arg(node.found.version);
    case Stage::Starting:
        return node.found.log.isEmpty() ? SshForm::tr("starting…")
                                        : SshForm::tr("starting… %1").arg(node.found.log.last());
    case Stage::Serving:
        return SshForm::tr("✓ serves at %1, process %2").arg(node.node.httpAddress()).arg(node.found.pid);
    case Stage::Stopping:
        return SshForm::tr("stopping…");
    }
    return {};
}

SshForm::SshForm(QWidget* parent)
    : QFrame(parent)
    , m_layout(new QVBoxLayout(this))
    , m_problem(makeLabel({}, QStringLiteral("bad"), this))
    , m_rows(new QVBoxLayout)
    , m_willRun(makeLabel(tr("\"Start nodes\" runs exactly this, with the certificates filled in:"),
                          QStringLiteral("secondary"), this))
    , m_commands(new QPlainTextEdit(this))
{
    setProperty("card", QStringLiteral("panel"));
    m_problem->setObjectName(QStringLiteral("sshProblem"));
    m_problem->setWordWrap(true);
    m_commands->setObjectName(QStringLiteral("sshCommands"));
    m_commands->setAccessibleName(tr("Commands that start the nodes"));
    m_commands->setReadOnly(true);
    m_commands->setTabChangesFocus(true);
    m_commands->setWordWrapMode(QTextOption::WrapAnywhere);
    m_commands->setFixedHeight(commandsHeight);
    auto* words = makeLabel(
        tr("Uses your own ssh with its config, agent and jump hosts. ringnode must be installed "
           "there; only certificates are copied. The cluster is closed: its authority stays on this machine, "
           "and the window signs in as root."),
        QStringLiteral("secondary"), this);
    words->setWordWrap(true);
    m_layout->setContentsMargins(20, 14, 20, 16);
    m_layout->setSpacing(8);
    m_layout->addWidget(makeLabel(tr("Launch on servers over SSH"), QStringLiteral("headline"), this));
    m_layout->addWidget(words);
    addFields();
    m_layout->addWidget(m_problem);
    m_layout->addLayout(m_rows);
    m_layout->addWidget(m_willRun);
    m_layout->addWidget(m_commands);
    addButtons();
    showCluster();
}

SshForm::~SshForm() = default;

void SshForm::addFields()
{
    m_fields = new QWidget(this);
    m_grid = std::make_unique<FormGrid>(new QGridLayout(m_fields), m_fields);
    m_servers = m_grid->addLine(tr("Servers"), QStringLiteral("sshServers"), false);
    m_servers->setPlaceholderText(tr("as for ssh, with spaces between them"));
    m_name = m_grid->addLine(tr("Name"), QStringLiteral("sshName"), false);
    m_folder = m_grid->addLine(tr("Folder there"), QStringLiteral("sshFolder"), false);
    m_program = m_grid->addLine(tr("Program there"), QStringLiteral("sshProgram"), false);
    m_grid->addField(tr("Ports there"), QStringLiteral("sshPorts"), makePorts());
    fill(cluster_memory::lastLaunch());
    for (QLineEdit* edit : m_fields->findChildren<QLineEdit*>()) {
        connect(edit, &QLineEdit::returnPressed, this, &SshForm::check);
        connect(edit, &QLineEdit::textEdited, this, &SshForm::forgetCheck);
    }
    m_layout->addWidget(m_fields);
}

QWidget* SshForm::makePorts()
{
    auto* owner = new QWidget(this);
    auto* row = new QHBoxLayout(owner);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    const auto add = [&](const QString& text, const QString& name) {
        auto* edit = new QLineEdit(owner);
        edit->setFixedWidth(portWidth);
        edit->setObjectName(name);
        edit->setAccessibleName(text);
        row->addWidget(edit);
        row->addWidget(makeLabel(text, QStringLiteral("secondary"), owner));
        return edit;
    };
    m_httpPort = add(tr("for clients"), QStringLiteral("sshHttpPort"));
    m_peerPort = add(tr("for other nodes"), QStringLiteral("sshPeerPort"));
    row->addStretch(1);
    return owner;
}

void SshForm::addButtons()
{
    auto* row = new QHBoxLayout;
    row->setSpacing(8);
    const auto add = [&](const QString& text, const QString& name, const QString& kind) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(name);
        button->setProperty("kind", kind);
        row->addWidget(button);
        return button;
    };
    m_open = add(tr("Open"), QStringLiteral("sshOpen"), QStringLiteral("primary"));
    m_start = add(tr("Start nodes"), QStringLiteral("sshStart"), QStringLiteral("primary"));
    m_check = add(tr("Check servers"), QStringLiteral("sshCheck"), {});
    m_stop = add(tr("Stop nodes"), QStringLiteral("sshStop"), {});
    row->addStretch(1);
    m_layout->addLayout(row);
    connect(m_check, &QPushButton::clicked, this, &SshForm::check);
    connect(m_start, &QPushButton::clicked, this, [this] { m_cluster->start(); });
    connect(m_open, &QPushButton::clicked, this, &SshForm::open);
    connect(m_stop, &QPushButton::clicked, this, [this] {
        const QList<QUrl> urls = m_cluster->urls();
        ClusterMark mark = cluster_memory::markOf(urls.value(0).toString(), urls).value_or(ClusterMark());
        if (mark.name.isEmpty())
            mark.name = m_name->text();
        DangerPrompt::ask({tr("Stop all nodes of %1?").arg(mark.name),
                           tr("No key can be read or written until they run again. Their data is kept."),
                           tr("Stop all nodes")},
                          mark, this, [this] {
                              if (m_cluster)
                                  m_cluster->stop();
                          });
    });
}

void SshForm::fill(const RemoteClusterSpec& spec)
{
    m_servers->setText(spec.servers.join(QLatin1Char(' ')));
    m_name->setText(spec.cluster);
    m_folder->setText(spec.folder);
    m_program->setText(spec.program);
    m_httpPort->setText(QString::number(spec.httpPort));
    m_peerPort->setText(QString::number(spec.peerPort));
}

RemoteClusterSpec SshForm::typed() const
{
    static const QRegularExpression gaps(QStringLiteral("[\\s,]+"));
    RemoteClusterSpec spec;
    spec.cluster = m_name->text().trimmed();
    spec.servers = m_servers->text().split(gaps, Qt::SkipEmptyParts);
    spec.folder = m_folder->text();
    spec.program = m_program->text().trimmed();
    spec.httpPort = m_httpPort->text().toInt();
    spec.peerPort = m_peerPort->text().toInt();
    return spec;
}

void SshForm::checkAgain(const RemoteClusterSpec& spec)
{
    Q_EMIT nextStep(this);
    if (m_cluster && m_cluster->isBusy())
        return;
    fill(spec);
    check();
}

void SshForm::check()
{
    if (m_cluster && m_cluster->isBusy())
        return;
    const RemoteClusterSpec spec = typed();
    Result<std::unique_ptr<RemoteCluster>> opened = RemoteCluster::open(spec);
    forgetCheck();
    if (!opened) {
        m_problem->setText(opened.error().message);
        m_problem->show();
        return;
    }
    cluster_memory::setLastLaunch(spec);
    m_cluster = std::move(*opened);
    connect(m_cluster.get(), &RemoteCluster::changed, this, &SshForm::showCluster);
    m_cluster->check();
}

// What was found out belongs to other fields now. Nodes that were started keep running.
void SshForm::forgetCheck()
{
    m_cluster.reset();
    m_problem->clear();
    showCluster();
}

void SshForm::showCluster()
{
    const size_t count = m_cluster ? m_cluster->nodes().size() : 0;
    while (m_states.size() > static_cast<qsizetype>(count))
        delete m_states.takeLast();
    for (size_t i = 0; i < count; ++i)
        showNode(i);
    const bool isBusy = m_cluster && m_cluster->isBusy();
    const bool canStart = m_cluster && m_cluster->canStart();
    m_problem->setVisible(!m_problem->text().isEmpty());
    if (canStart)
        m_commands->setPlainText(m_cluster->commands());
    m_willRun->setVisible(canStart);
    m_commands->setVisible(canStart);
    const bool isNext = canStart && m_start->isHidden();
    m_start->setVisible(canStart);
    m_fields->setEnabled(!isBusy); // a change would forget what is under way
    m_check->setEnabled(!isBusy);
    m_open->setVisible(m_cluster && !isBusy && !m_cluster->urls().isEmpty());
    m_stop->setVisible(m_cluster && m_cluster->canStop());
    if (isNext)
        Q_EMIT nextStep(m_start);
}

void SshForm::showNode(size_t index)
{
    const RemoteNodeState& node = m_cluster->nodes()[index];
    if (m_states.size() <= static_cast<qsizetype>(index)) {
        QLabel* label = makeLabel({}, QStringLiteral("secondary"), this);
        label->setObjectName(QStringLiteral("sshState%1").arg(node.node.name));
        label->setWordWrap(true);
        label->setTextInteractionFlags(Qt::TextSelectableByMouse); // it may contain a command to run
        m_rows->addWidget(label);
        m_states.append(label);
    }
    QLabel* label = m_states.at(static_cast<qsizetype>(index));
    label->setText(
        QStringLiteral("%1 · %2: %3").arg(node.node.name, node.node.server, visibleLines(stageWords(node))));
    setLook(label, "role", roleOf(node.stage));
}

void SshForm::open()
{
    QList<QUrl> urls = m_cluster->urls();
    if (urls.isEmpty())
        return;
    const QUrl first = urls.takeFirst();
    cluster_memory::rememberAttached({first, m_name->text().trimmed(), urls});
    cluster_memory::setLaunchOf(first.toString(), typed());
    // Without this machine's authority the window asks the user to sign in.
    if (const Result<CredentialFiles> root = m_cluster->rootFiles()) {
        Login login;
        login.files = *root;
        login_store::save(first.toString(), login);
    }
    Q_EMIT openAsked(first);
}

} // namespace ringmaster
