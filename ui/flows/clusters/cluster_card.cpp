// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/cluster_card.h"

#include "nodecore/client/node_client.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/focus.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringmaster {
namespace {

constexpr int clusterSignSize = 9;
constexpr int signColumn = 18;

} // namespace

ClusterCard::ClusterCard(const Theme& theme, QWidget* parent)
    : QFrame(parent)
    , m_theme(theme)
    , m_name(makeLabel({}, QStringLiteral("strong"), this))
    , m_production(makeLabel(tr("production"), QStringLiteral("production"), this))
    , m_where(new ElidedLabel(QStringLiteral("secondary"), this))
    , m_headline(makeLabel({}, QStringLiteral("strong"), this))
    , m_detail(makeParagraph({}, QStringLiteral("secondary"), this))
{
    setProperty("card", QStringLiteral("panel"));
    m_detail->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    m_detail->setTextInteractionFlags(Qt::TextSelectableByMouse);
    auto* title = new QHBoxLayout;
    title->setSpacing(8);
    title->addWidget(m_name);
    title->addWidget(m_production);
    title->addStretch(1);
    auto* state = new QVBoxLayout;
    state->setContentsMargins(signColumn, 0, 0, 0);
    state->setSpacing(2);
    state->addWidget(m_headline);
    state->addWidget(m_detail, 1);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(8);
    m_open = addButton(buttons, QStringLiteral("openCluster"), QStringLiteral("primary"), ClusterAct::Open);
    m_takeOver = addButton(buttons, QStringLiteral("takeOverCluster"), {}, ClusterAct::TakeOver);
    m_change = addButton(buttons, QStringLiteral("changeAddress"), {}, ClusterAct::ChangeAddress);
    m_stop = addButton(buttons, QStringLiteral("stopCluster"), {}, ClusterAct::Stop);
    m_forget = addButton(buttons, QStringLiteral("forgetCluster"), {}, ClusterAct::Forget);
    buttons->addStretch(1);
    addButton(buttons, QStringLiteral("markCluster"), QStringLiteral("link"), ClusterAct::Mark)
        ->setText(tr("Mark…"));
    forwardFocus(this, m_open);
    m_change->setText(tr("Change the address…"));
    m_stop->setText(tr("Stop all"));
    m_takeOver->setText(tr("Take over…"));
    m_takeOver->setToolTip(plainToolTip(tr("Lets this window start, stop, upgrade and back up its nodes")));
    m_forget->setText(tr("Forget…"));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 12, 14, 12);
    layout->setSpacing(2);
    layout->addLayout(title);
    layout->addWidget(m_where);
    layout->addSpacing(8);
    layout->addLayout(state, 1);
    layout->addSpacing(8);
    layout->addLayout(buttons);
}

QPushButton* ClusterCard::addButton(QHBoxLayout* row, const QString& name, const QString& kind,
                                    ClusterAct act)
{
    auto* button = new QPushButton(this);
    button->setObjectName(name);
    button->setProperty("kind", kind);
    connect(button, &QPushButton::clicked, this, [this, act] { Q_EMIT acted(act); });
    row->addWidget(button);
    return button;
}

void ClusterCard::setCluster(const KnownCluster& cluster)
{
    using State = KnownCluster::State;
    m_cluster = cluster;
    const State state = cluster.state;
    const bool isUnreachable = state == State::Unreachable && !cluster.isOnServers();
    m_name->setText(visibleText(cluster.mark.name));
    m_production->setVisible(cluster.mark.production);
    m_where->setWhole(whereWords(cluster));
    m_headline->setText(headlineOf(cluster));
    m_detail->setText(visibleText(detailOf(cluster)));
    m_open->setText(state == State::Stopped ? tr("Start and open") : tr("Open"));
    m_open->setVisible(!isUnreachable && state != State::Unusable);
    m_takeOver->setVisible(cluster.launch.has_value());
    m_change->setVisible(isUnreachable && !cluster.launch);
    m_forget->setVisible(isUnreachable || state == State::Closed ||
                         (!cluster.launch && usesTls(QUrl(cluster.place))));
    m_stop->setVisible(cluster.isLocal && (state == State::Running || state == State::Starting));
    setLook(this, "card", cluster.mark.production ? QStringLiteral("production") : QStringLiteral("panel"));
    setAccessibleName(tr("Cluster %1").arg(cluster.mark.name));
    setAccessibleDescription(m_headline->text() + QStringLiteral(". ") + m_detail->text());
    update();
}

void ClusterCard::paintEvent(QPaintEvent* event)
{
    QFrame::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.palette().cluster(m_cluster.mark.hue));
    painter.drawRoundedRect(QRectF(-3, 14, 7, 22), 3, 3);
    const QRect headline = m_headline->geometry();
    drawHealth(painter,
               QRectF(headline.left() - signColumn, headline.center().y() - clusterSignSize / 2.0,
                      clusterSignSize, clusterSignSize),
               healthOf(m_cluster), m_theme.palette());
}

} // namespace ringmaster
