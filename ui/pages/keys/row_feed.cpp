// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/keys/row_feed.h"

#include "ui/pages/keys/key_catalog.h"
#include "ui/pages/keys/key_table.h"

namespace ringmaster {
namespace {

constexpr std::chrono::milliseconds rowsChangeEvery{200};
constexpr std::chrono::milliseconds scrollingPause{40};
constexpr std::chrono::seconds refreshEvery{5};

} // namespace

RowFeed::RowFeed(KeyCatalog& catalog, KeyDetails& details, KeyTable& table)
    : QObject(&table)
    , m_catalog(catalog)
    , m_details(details)
    , m_table(table)
{
    m_rowsDue.setSingleShot(true);
    m_settled.setSingleShot(true);
    connect(&catalog, &KeyCatalog::shownKeysChanged, this, [this] {
        m_areRowsOutdated = true;
        if (!m_rowsDue.isActive() || m_table.keyModel().rowCount() == 0)
            showRows();
    });
    connect(&catalog, &KeyCatalog::stateChanged, this, [this] {
        if (m_catalog.shown().state() != KeyListing::State::Reading)
            showRows();
    });
    connect(&details, &KeyDetails::changed, this, [this] {
        m_areRowsOutdated |= m_table.sortsByDetails();
        showRowsSoon();
    });
    connect(&table, &KeyTable::orderChanged, this, &RowFeed::reset);
    connect(&table, &KeyTable::chosenChanged, this, &RowFeed::showRowsSoon);
    connect(&table, &KeyTable::screenChanged, this, [this] {
        if (m_isActive && !m_settled.isActive())
            m_settled.start(scrollingPause);
    });
    connect(&m_rowsDue, &QTimer::timeout, this, &RowFeed::showRows);
    connect(&m_settled, &QTimer::timeout, this, [this] { m_details.want(m_table.keysOnScreen()); });
    connect(&m_refresh, &QTimer::timeout, &details, &KeyDetails::refresh);
}

void RowFeed::setActive(bool isActive)
{
    m_isActive = isActive;
    if (isActive) {
        m_refresh.start(refreshEvery);
        m_settled.start(scrollingPause);
    } else {
        m_refresh.stop();
        m_settled.stop();
        m_details.want({});
    }
    refresh();
}

void RowFeed::reset()
{
    m_catalog.setOrder(m_table.keyOrder());
    m_areRowsOutdated = false;
    m_rowsDue.stop();
    m_table.resetKeys(m_catalog.shown().rows());
    survey();
    Q_EMIT changed();
}

void RowFeed::refresh()
{
    m_details.survey({});
    m_details.refresh();
    survey();
}

bool RowFeed::isHeldBack() const
{
    return m_areRowsOutdated && m_table.holdsRows();
}

void RowFeed::showRows()
{
    if (!m_areRowsOutdated)
        return;
    if (!m_table.holdsRows()) {
        m_areRowsOutdated = false;
        m_table.updateKeys(m_catalog.shown().rows());
        survey();
        m_rowsDue.start(rowsChangeEvery);
    }
    Q_EMIT changed();
}

void RowFeed::showRowsSoon()
{
    if (m_areRowsOutdated && !m_rowsDue.isActive())
        m_rowsDue.start(rowsChangeEvery);
}

void RowFeed::survey()
{
    const SortedKeys keys = m_isActive && m_table.sortsByDetails() ? m_catalog.shown().rows() : SortedKeys();
    m_details.survey(keys.size() <= KeyDetails::mostSurveyed ? keys : SortedKeys());
}

} // namespace ringmaster
