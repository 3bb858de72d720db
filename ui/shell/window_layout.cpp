// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/window_layout.h"

#include "ui/session/local_source.h"
#include "ui/shell/page_area.h"
#include "ui/shell/page_deck.h"

#include <QHeaderView>
#include <QSettings>
#include <QTableView>

namespace ringmaster {

using namespace Qt::StringLiterals;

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
                columns.append({header, section, u"%1/column%2"_s.arg(table->objectName()).arg(section)});
        }
    }
    return columns;
}

QString pageSettingOf(const ClusterSource& source)
{
    return u"pages/"_s + QString::fromLatin1(QUrl::toPercentEncoding(source.place()));
}

// Earlier releases kept one page for all clusters. A new cluster may have the folder of a deleted one.
QString lastPageOf(const ClusterSource& source, const QSettings& settings)
{
    if (const auto* local = qobject_cast<const LocalSource*>(&source); local != nullptr && local->isNew())
        return {};
    const bool isByCluster = settings.childGroups().contains(u"pages");
    return settings.value(isByCluster ? pageSettingOf(source) : u"page"_s).toString();
}

} // namespace

void saveWindowLayout(const PageArea& area, const ClusterSource& source, QSettings& settings)
{
    const QWidget& window = *area.window();
    settings.setValue(u"geometry"_s, window.saveGeometry());
    settings.setValue(u"rightColumn"_s, area.columnWidth());
    settings.setValue(u"page"_s, area.deck().current().spec.id);
    settings.setValue(pageSettingOf(source), area.deck().current().spec.id);
    for (const AdjustableColumn& column : adjustableColumns(window)) {
        if (!column.header->isSectionHidden(column.section))
            settings.setValue(column.setting, column.header->sectionSize(column.section));
    }
}

void restoreWindowLayout(PageArea& area, const ClusterSource& source, const QSettings& settings)
{
    QWidget& window = *area.window();
    area.setColumnWidth(settings.value(u"rightColumn"_s).toInt());
    window.restoreGeometry(settings.value(u"geometry"_s).toByteArray());
    for (const AdjustableColumn& column : adjustableColumns(window)) {
        if (const int saved = settings.value(column.setting).toInt(); saved > 0)
            column.header->resizeSection(column.section, qMin(saved, window.width() / 2));
    }
    area.deck().open(lastPageOf(source, settings));
}

} // namespace ringmaster
