// SPDX-License-Identifier: GPL-3.0-or-later
// MainWindow: the layout that is kept from one start to the next.
#include "ui/session/local_source.h"
#include "ui/shell/main_window.h"
#include "ui/shell/page_deck.h"

#include <QHeaderView>
#include <QSettings>
#include <QTableView>

namespace ringmaster {
namespace {

struct AdjustableColumn {
    QHeaderView* header = nullptr;
    int section = 0;
    QString setting;
};

// Returns the columns whose width the user can drag, of all tables that have an object name.
QList<AdjustableColumn> adjustableColumns(const QWidget& window)
{
    QList<AdjustableColumn> columns;
    for (const QTableView* table : window.findChildren<QTableView*>()) {
        QHeaderView* header = table->horizontalHeader();
        if (table->objectName().isEmpty() || header->isHidden())
            continue;
        const int count = header->count() - (header->stretchLastSection() ? 1 : 0);
        for (int section = 0; section < count; ++section) {
            if (header->sectionResizeMode(section) == QHeaderView::Interactive)
                columns.append(
                    {header, section, QStringLiteral("%1/column%2").arg(table->objectName()).arg(section)});
        }
    }
    return columns;
}

QString pageSettingOf(const ClusterSource& source)
{
    return QStringLiteral("pages/") + QString::fromLatin1(QUrl::toPercentEncoding(source.place()));
}

// Earlier releases kept one page for all clusters. A new cluster may have the folder of a deleted one.
QString lastPageOf(const ClusterSource& source, const QSettings& settings)
{
    if (const auto* local = qobject_cast<const LocalSource*>(&source); local != nullptr && local->isNew())
        return {};
    const bool isByCluster = settings.childGroups().contains(u"pages");
    return settings.value(isByCluster ? pageSettingOf(source) : QStringLiteral("page")).toString();
}

} // namespace

void MainWindow::saveLayout(QSettings& settings) const
{
    settings.setValue(QStringLiteral("geometry"), saveGeometry());
    settings.setValue(QStringLiteral("rightColumn"), m_columnWidth);
    settings.setValue(QStringLiteral("page"), m_deck->current().spec.id);
    settings.setValue(pageSettingOf(m_source), m_deck->current().spec.id);
    for (const AdjustableColumn& column : adjustableColumns(*this)) {
        if (!column.header->isSectionHidden(column.section))
            settings.setValue(column.setting, column.header->sectionSize(column.section));
    }
}

void MainWindow::restoreLayout(const QSettings& settings)
{
    m_columnWidth = settings.value(QStringLiteral("rightColumn")).toInt();
    restoreGeometry(settings.value(QStringLiteral("geometry")).toByteArray());
    for (const AdjustableColumn& column : adjustableColumns(*this)) {
        if (const int saved = settings.value(column.setting).toInt(); saved > 0)
            column.header->resizeSection(column.section, qMin(saved, width() / 2));
    }
    openPage(lastPageOf(m_source, settings));
}

} // namespace ringmaster
