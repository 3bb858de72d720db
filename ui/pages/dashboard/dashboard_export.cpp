// SPDX-License-Identifier: GPL-3.0-or-later
// DashboardPage: the charts as a picture and as a table.
#include "nodecore/io/files/durable_file.h"
#include "ui/pages/dashboard/charts/chart_grid.h"
#include "ui/pages/dashboard/dashboard_page.h"
#include "ui/pages/dashboard/figures/figure_table.h"
#include "ui/pages/dashboard/health/health_overview.h"
#include "ui/theme/elided_label.h"

#include <QBuffer>
#include <QDateTime>
#include <QFileDialog>
#include <QPainter>

namespace ringmaster {

void DashboardPage::askExport(const QString& suffix)
{
    auto* dialog = new QFileDialog(window(), tr("Export the Overview"), {},
                                   QStringLiteral("%1 (*.%2)").arg(suffix.toUpper(), suffix));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(suffix);
    connect(dialog, &QFileDialog::fileSelected, this, &DashboardPage::exportTo);
    dialog->open();
}

// The shown charts, also those that are scrolled away, with the cluster's name and the date.
QPixmap DashboardPage::picture() const
{
    constexpr int margin = 16;
    constexpr int lineHeight = 28;
    const QPixmap charts = m_charts->picture();
    const QSize size = charts.deviceIndependentSize().toSize();
    const int width = size.width() + 2 * margin;
    const int height = m_overview->height() + lineHeight + size.height() + 2 * margin;
    QPixmap picture(QSize(width, height) * devicePixelRatioF());
    picture.setDevicePixelRatio(devicePixelRatioF());
    picture.fill(m_context.theme.palette().background);
    QPainter painter(&picture);
    painter.drawPixmap(margin, margin, m_overview->grab());
    painter.setFont(m_context.theme.font(FontRole::Secondary));
    painter.setPen(m_context.theme.palette().secondary);
    const QString date = QDateTime::fromMSecsSinceEpoch(m_span.toMs).toString(Qt::ISODate);
    painter.drawText(QRect(margin, margin + m_overview->height(), width - 2 * margin, lineHeight),
                     Qt::AlignLeft | Qt::AlignVCenter,
                     tr("%1 · %2 · until %3").arg(m_context.session.mark().name, m_subtitle->whole(), date));
    painter.drawPixmap(margin, margin + m_overview->height() + lineHeight, charts);
    return picture;
}

void DashboardPage::exportTo(const QString& path)
{
    QByteArray bytes;
    if (path.endsWith(QLatin1String(".png"), Qt::CaseInsensitive)) {
        QBuffer buffer(&bytes);
        buffer.open(QIODevice::WriteOnly);
        picture().save(&buffer, "PNG");
    } else {
        bytes = figureTable(shownFigures(), m_node, m_span);
    }
    const Result<void> written = writeDurably(path, bytes, Readers::OwnerOnly);
    m_context.say(written ? tr("Saved to %1.").arg(path) : written.error().message);
}

} // namespace ringmaster
