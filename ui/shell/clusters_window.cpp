// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/clusters_window.h"

#include "nodecore/admin/launch/local/local_cluster.h"
#include "ui/flows/clusters/attach_form.h"
#include "ui/flows/clusters/cluster_memory.h"
#include "ui/flows/clusters/forget_login.h"
#include "ui/flows/clusters/mark_prompt.h"
#include "ui/flows/clusters/new_cluster_form.h"
#include "ui/flows/servers/servers_form.h"
#include "ui/session/access/login_store.h"
#include "ui/session/words.h"
#include "ui/shell/theme_button.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/theme/window_size.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAction>
#include <QGridLayout>
#include <QIcon>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>

namespace ringmaster {
namespace {

constexpr int formsWidth = 470;
constexpr int topHeight = 52;
constexpr int widthForTwoCards = 1220; // of the window
constexpr int cardHeight = 168;

} // namespace

ClustersWindow::ClustersWindow(Theme& theme, QWidget* parent)
    : QMainWindow(parent)
    , m_theme(theme)
{
    setWindowTitle(tr("Clusters – Ringmaster"));
    setWindowIcon(QIcon(QStringLiteral(":/ringmaster/icon.png")));
    setOpeningSize(this);
    auto* central = new QWidget(this);
    QVBoxLayout* layout = bareColumn(central, 0);
    layout->addWidget(makeTop());
    QFrame* rule = makeRule("across", central);
    layout->addWidget(rule);
    layout->addWidget(makeBody(), 1);
    setCentralWidget(central);
    const auto act = [this](const QString& text, const QString& keys, const auto& run) {
        auto* action = new QAction(text, this);
        action->setShortcut(QKeySequence(keys));
        connect(action, &QAction::triggered, this, run);
        addAction(action);
    };
    act(tr("Switch between light and dark"), tr("Ctrl+T"), [this] { m_theme.toggle(); });
    act(tr("Open a recording…"), tr("Ctrl+Shift+O"), [this] { Q_EMIT recordingAsked(); });
    act(tr("Close the window"), tr("Ctrl+Q"), [this] { close(); });
    m_theme.applyTo(this);
    connect(&m_theme, &Theme::changed, this, [this] { m_theme.applyTo(this); });
    connect(&m_finder, &ClusterFinder::changed, this, &ClustersWindow::showClusters);
    connect(m_new, &NewClusterForm::created, this, [this](const QString& folder) {
        m_finder.refresh();
        Q_EMIT folderAsked(folder);
    });
    connect(m_attach, &AttachForm::attached, this, [this](const QUrl& url) {
        m_finder.refresh();
        Q_EMIT urlAsked(url);
    });
    connect(m_servers, &ServersForm::ready, this,
            [this](const QString& folder, const JobRequest& job, const std::shared_ptr<ServerShell>& shell) {
                if (job.kind == JobKind::Adopt)
                    forgetLaunch(folder, job);
                m_finder.refresh();
                Q_EMIT serversAsked(folder, shell);
            });
    showClusters();
}

ClustersWindow::~ClustersWindow() = default;

QWidget* ClustersWindow::makeTop()
{
    auto* top = new QWidget(this);
    top->setProperty("ground", QStringLiteral("panel"));
    top->setAttribute(Qt::WA_StyledBackground);
    top->setFixedHeight(topHeight);
    auto* row = new QHBoxLayout(top);
    row->setContentsMargins(24, 0, 12, 0);
    row->addWidget(makeLabel(tr("Ringmaster"), QStringLiteral("headline"), top));
    row->addStretch(1);
    QPushButton* recording = makeButton(tr("Open a recording…"), top, "openRecording");
    recording->setProperty("kind", QStringLiteral("bar"));
    connect(recording, &QPushButton::clicked, this, &ClustersWindow::recordingAsked);
    row->addWidget(recording);
    row->addWidget(new ThemeButton(m_theme, top));
    return top;
}

QWidget* ClustersWindow::makeBody()
{
    auto* body = new QWidget(this);
    body->setProperty("ground", QStringLiteral("background"));
    body->setAttribute(Qt::WA_StyledBackground);
    auto* columns = new QHBoxLayout(body);
    columns->setContentsMargins(24, 20, 24, 20);
    columns->setSpacing(24);
    columns->addWidget(makeClusters(), 1);
    columns->addWidget(makeForms());
    m_scroll = new QScrollArea(this);
    m_scroll->setWidget(body);
    m_scroll->setWidgetResizable(true);
    m_scroll->setFocusPolicy(Qt::NoFocus);
    m_scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(m_scroll->verticalScrollBar(), &QScrollBar::rangeChanged, this, [this] {
        if (m_servers->isAncestorOf(focusWidget())) // its options have unfolded
            m_scroll->ensureWidgetVisible(m_servers, 0, 16);
    });
    return m_scroll;
}

QWidget* ClustersWindow::makeClusters()
{
    auto* left = new QWidget(this);
    m_words = makeParagraph({}, QStringLiteral("secondary"), left, "clustersWords");
    m_forgotten = makeParagraph({}, QStringLiteral("body"), left, "forgottenWords");
    m_forgotten->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_forgotten->hide();
    m_grid = new QGridLayout;
    m_grid->setSpacing(16);
    QVBoxLayout* column = bareColumn(left, 4);
    column->addWidget(makeLabel(tr("Your clusters"), QStringLiteral("title"), left));
    column->addWidget(m_words);
    column->addSpacing(8);
    column->addLayout(m_grid);
    column->addSpacing(8);
    column->addWidget(m_forgotten);
    column->addStretch(1);
    return left;
}

QWidget* ClustersWindow::makeForms()
{
    auto* right = new QWidget(this);
    right->setFixedWidth(formsWidth);
    m_new = new NewClusterForm(right);
    m_servers = new ServersForm(m_theme, right);
    m_attach = new AttachForm(m_theme, right);
    QVBoxLayout* column = bareColumn(right, 16);
    column->addWidget(m_new);
    column->addWidget(m_servers);
    column->addWidget(m_attach);
    column->addStretch(1);
    return right;
}

void ClustersWindow::editAddress(const QString& address)
{
    m_attach->edit(address, tr("No node answers at this address. Correct it, or start the node."));
}

void ClustersWindow::showEvent(QShowEvent* event)
{
    QMainWindow::showEvent(event);
    m_finder.start();
}

void ClustersWindow::hideEvent(QHideEvent* event)
{
    QMainWindow::hideEvent(event);
    m_finder.pause();
}

void ClustersWindow::resizeEvent(QResizeEvent* event)
{
    QMainWindow::resizeEvent(event);
    arrange();
}

// Cards stay the same objects as long as their cluster is known, so that the focus stays where it is.
void ClustersWindow::showClusters()
{
    const QList<KnownCluster>& clusters = m_finder.clusters();
    for (auto at = m_cards.begin(); at != m_cards.end();) {
        if (m_finder.clusterAt(at->first) != nullptr) {
            ++at;
            continue;
        }
        at->second->deleteLater();
        at = m_cards.erase(at);
    }
    for (const KnownCluster& cluster : clusters) {
        ClusterCard*& card = m_cards[cluster.place];
        if (card == nullptr) {
            card = new ClusterCard(m_theme, this);
            card->setMinimumHeight(cardHeight);
            connect(card, &ClusterCard::acted, this,
                    [this, card](ClusterAct act) { carryOut(act, card->cluster()); });
        }
        card->setCluster(cluster);
    }
    m_words->setText(
        !m_finder.hasLooked() ? tr("Looking for clusters…")
        : clusters.isEmpty()
            ? tr("None yet. Create one on this machine or on servers, or attach to a running one.")
            : tr("Each opens in a window of its own. A cluster that cannot be "
                 "reached may well be running."));
    m_new->setKnown(clusters);
    arrange();
    if (m_finder.hasLooked() && !std::exchange(m_hasFocused, true))
        (clusters.isEmpty() ? static_cast<QWidget*>(m_new) : m_cards.at(clusters.first().place))->setFocus();
}

void ClustersWindow::arrange()
{
    const int columns = width() >= widthForTwoCards ? 2 : 1;
    int place = 0;
    for (const KnownCluster& cluster : m_finder.clusters()) {
        m_grid->addWidget(m_cards.at(cluster.place), place / columns, place % columns);
        ++place;
    }
    for (int column = 0; column < 2; ++column)
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
}

void ClustersWindow::carryOut(ClusterAct act, const KnownCluster& cluster)
{
    switch (act) {
    case ClusterAct::Open:
        if (cluster.isLocal || cluster.isOnServers())
            Q_EMIT folderAsked(cluster.place);
        else
            Q_EMIT urlAsked(QUrl(cluster.place));
        return;
    case ClusterAct::Stop:
        return stop(cluster);
    case ClusterAct::Mark:
        return mark(cluster);
    case ClusterAct::TakeOver:
        return m_servers->takeOver(cluster.launch ? adoptionOf(*cluster.launch) : JobRequest());
    case ClusterAct::ChangeAddress:
        return editAddress(cluster.place);
    case ClusterAct::Forget:
        return forget(cluster);
    }
}

// The cluster's folder takes the place of its address, and keeps its mark.
void ClustersWindow::forgetLaunch(const QString& folder, const JobRequest& adoption)
{
    for (const KnownCluster& cluster : m_finder.clusters()) {
        if (!cluster.launch || cluster.launch->cluster != adoption.cluster ||
            cluster.launch->servers != adoption.servers)
            continue;
        cluster_memory::setMark(folder, cluster.mark);
        cluster_memory::forget(cluster.place);
    }
}

void ClustersWindow::forget(const KnownCluster& cluster)
{
    const auto forgetNow = [this, cluster] {
        cluster_memory::forget(cluster.place);
        forgetLogin(cluster.place, cluster.urls, this, [this](const QString& message) {
            m_forgotten->setText(visibleText(message));
            m_forgotten->show();
        });
        m_finder.refresh();
    };
    const Login login = login_store::find(cluster.place);
    const QString place = visibleText(cluster.place);
    const bool hasToken = login.storage != TokenStorage::None;
    const Danger danger{
        hasToken ? tr("Forget %1 and your sign-in?").arg(place) : tr("Forget %1?").arg(place),
        !hasToken
            ? tr("Its addresses and its mark are erased here. Its nodes and their data are not touched.")
        : login.tokenId.isEmpty()
            ? tr("The access token that you have pasted is erased here. It stays valid, because "
                 "other programs may use it.")
            : tr("The window's access token is revoked. The cluster keeps running."),
        tr("Forget")};
    DangerPrompt::ask(danger, {}, this, forgetNow);
}

void ClustersWindow::mark(const KnownCluster& cluster)
{
    MarkPrompt::ask(cluster.mark, m_theme, this, [this, cluster](const ClusterMark& chosen) {
        cluster_memory::setMark(cluster.place, chosen, cluster.urls);
        m_finder.refresh();
    });
}

void ClustersWindow::stop(const KnownCluster& cluster)
{
    const Danger danger{tr("Stop all nodes of %1?").arg(cluster.mark.name),
                        tr("No key can be read or written until they run again. Their data is kept in %1.")
                            .arg(cluster.place),
                        tr("Stop all nodes")};
    DangerPrompt::ask(danger, cluster.mark, this, [this, folder = cluster.place] { stopNow(folder); });
}

void ClustersWindow::stopNow(const QString& folder)
{
    LocalClusterSpec spec;
    spec.folder = folder;
    Result<std::unique_ptr<LocalCluster>> opened = LocalCluster::open(spec);
    if (!opened)
        return m_finder.refresh(); // its card says why
    LocalCluster* cluster = opened->release();
    cluster->setParent(this);
    connect(cluster, &LocalCluster::stopped, this, [this, cluster] {
        cluster->deleteLater();
        m_finder.refresh();
    });
    cluster->stopAll();
}

} // namespace ringmaster
