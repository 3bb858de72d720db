// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_probe.h"

#include <QSet>

namespace ringmaster {
namespace {

// Returns no dots for a deleted key, because a read of a deleted key returns no tombstones.
QSet<QString> readableDots(const QList<ClientSibling>& siblings)
{
    QSet<QString> dots;
    bool hasValue = false;
    for (const ClientSibling& sibling : siblings) {
        dots.insert(sibling.dot);
        hasValue |= !sibling.deleted;
    }
    return hasValue ? dots : QSet<QString>();
}

bool holdsOtherVersions(const ClientPlacement& placement, const ClientValue& value)
{
    QList<ClientSibling> held;
    for (const ClientPlacement::Replica& replica : placement.replicas)
        held += replica.siblings.value_or(QList<ClientSibling>());
    return readableDots(held) != readableDots(value.siblings);
}

} // namespace

KeyProbe::KeyProbe(KeyValuePort& port, QObject* parent)
    : QObject(parent)
    , m_port(port)
{}

void KeyProbe::inspect(const Key& key, std::optional<ClientValue> value)
{
    if (m_key != key) {
        clear();
        m_key = key;
    }
    m_problem.clear();
    if (value) {
        m_reading.reset();
        m_value = std::move(value);
    } else {
        askValue();
    }
    askPlacement();
    Q_EMIT changed();
}

void KeyProbe::refresh()
{
    // A running request will return the current state.
    if (!m_key || m_reading || m_placing)
        return;
    askPlacement();
}

void KeyProbe::clear()
{
    m_reading.reset();
    m_placing.reset();
    m_key.reset();
    m_value.reset();
    m_placement.reset();
    m_problem.clear();
}

void KeyProbe::askPlacement()
{
    m_placing = m_port.placement(*m_key, [this](const ClientResult<ClientPlacement>& result) {
        finish(m_placing);
        if (result)
            m_placement = *result;
        else
            m_problem = result.error().message;
        // Unlike a placement, a read counts as a client's request and fills the page Requests.
        if (result && !m_reading &&
            (!m_value || !m_problem.isEmpty() || holdsOtherVersions(*result, *m_value)))
            askValue();
        Q_EMIT changed();
    });
}

void KeyProbe::askValue()
{
    m_reading = m_port.read(*m_key, std::nullopt, [this](const ClientResult<ClientValue>& result) {
        finish(m_reading);
        if (result) {
            m_value = *result;
            m_problem.clear();
        } else {
            m_problem = result.error().message;
        }
        Q_EMIT changed();
    });
}

} // namespace ringmaster
