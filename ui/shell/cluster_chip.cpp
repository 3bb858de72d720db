// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/cluster_chip.h"

#include "ui/session/words.h"
#include "ui/theme/style_sheet.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPainter>

namespace ringmaster {
namespace {

constexpr int chipHeight = 30;

} // namespace

ClusterChip::ClusterChip(const Theme& theme, QWidget* parent)
    : QPushButton(parent)
    , m_theme(theme)
    , m_name(makeLabel({}, QStringLiteral("strong"), this))
    , m_production(makeLabel(tr("production"), QStringLiteral("production"), this))
    , m_numbers(makeLabel({}, QStringLiteral("secondary"), this))
{
    setProperty("kind", QStringLiteral("chip"));
    setObjectName(QStringLiteral("clusterChip"));
    setFixedHeight(chipHeight);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(14, 0, 8, 0);
    layout->setSpacing(8);
    for (QLabel* label : {m_name, m_production, m_numbers}) {
        label->setAttribute(Qt::WA_TransparentForMouseEvents);
        layout->addWidget(label, 0, Qt::AlignVCenter);
    }
}

void ClusterChip::setFacts(const ClusterFacts& facts, const ClusterMark& mark, const QString& place)
{
    const ClusterSnapshot& s = facts.snapshot;
    const QSize sizeBefore = sizeHint();
    if (std::exchange(m_hue, mark.hue) != m_hue)
        update();
    m_name->setText(mark.name.isEmpty() ? tr("no cluster yet") : visibleText(mark.name));
    m_production->setVisible(mark.production);
    // Until a node has answered, the window knows only some of the nodes.
    const qsizetype nodes = std::ranges::count(facts.nodes, false, &NodeRow::isFormer);
    const QString numbers = s.replicas == 0 ? tr("no answer yet")
                                            : tr("%1 · %2 of each key")
                                                  .arg(counted(nodes, tr("node"), tr("nodes")),
                                                       counted(s.replicas, tr("copy"), tr("copies")));
    m_numbers->setText(numbers + QStringLiteral("  ▾"));
    setAccessibleName(tr("Cluster %1, %2. Show all clusters").arg(m_name->text(), numbers));
    setToolTip(
        plainToolTip(tr("%1\nN %2: nodes that hold each key. R %3: answers that a read waits for. W %4: the "
                        "same for a write.\n"
                        "Click to see your other clusters.")
                         .arg(place, grouped(s.replicas), grouped(s.readQuorum), grouped(s.writeQuorum))));
    if (sizeHint() != sizeBefore)
        updateGeometry();
}

QSize ClusterChip::sizeHint() const
{
    return {layout()->sizeHint().width(), chipHeight};
}

void ClusterChip::paintEvent(QPaintEvent* event)
{
    QPushButton::paintEvent(event);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.palette().cluster(m_hue));
    painter.drawRoundedRect(QRectF(5, 8, 3, height() - 16), 1.5, 1.5);
}

} // namespace ringmaster
