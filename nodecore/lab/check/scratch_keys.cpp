// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/check/scratch_keys.h"

#include <QRandomGenerator>

namespace ringmaster::check {

namespace {

constexpr int keysPerSweepPage = 1000;
static_assert(keysPerSweepPage <= KeyRemover::maxInFlight);

} // namespace

ScratchKeys::ScratchKeys(const QByteArray& beginning)
    : m_prefix(beginning + QByteArray::number(QRandomGenerator::system()->generate64() >> 16, 16) + '-')
{}

void ScratchKeys::remove(const KeyToRemove& key)
{
    if (m_nodes.isEmpty() || (m_remover && !m_remover->hasRoom())) {
        m_mayBeLeft = true;
        return;
    }
    if (!m_remover) {
        m_remover = std::make_unique<KeyRemover>(m_nodes, m_retries);
        connect(m_remover.get(), &KeyRemover::keyRemoved, this, &ScratchKeys::proceedLater);
        connect(m_remover.get(), &KeyRemover::keyFailed, this, [this] {
            m_mayBeLeft = true;
            proceedLater();
        });
    }
    m_remover->add(key);
}

void ScratchKeys::finish(Sweep sweep, std::function<void(bool)> done)
{
    m_mayBeLeft |= sweep == Sweep::Always;
    m_done = std::move(done);
    proceedLater();
}

// Not from within a signal of the remover, because proceed() destroys it.
void ScratchKeys::proceedLater()
{
    QMetaObject::invokeMethod(this, &ScratchKeys::proceed, Qt::QueuedConnection);
}

void ScratchKeys::proceed()
{
    if (m_remover && !m_remover->isIdle())
        return;
    m_remover.reset();
    if (!m_done || m_isListing)
        return;
    if (m_mayBeLeft && !std::exchange(m_hasSwept, true)) {
        m_mayBeLeft = false;
        m_nextCursor = QString();
    }
    if (m_nextCursor)
        return sweepPage(*std::exchange(m_nextCursor, std::nullopt));
    std::exchange(m_done, nullptr)(!m_mayBeLeft);
}

void ScratchKeys::sweepPage(const QString& cursor)
{
    m_isListing = true;
    m_lister.setNodes(m_nodes);
    m_lister.keys(m_prefix, cursor, keysPerSweepPage, this, [this](const ClientResult<ClientKeysPage>& page) {
        m_isListing = false;
        m_mayBeLeft |= !page;
        for (const QByteArray& key : page ? page->keys : QList<QByteArray>()) {
            if (key.startsWith(m_prefix) && Key::fromBytes(key))
                remove({key});
        }
        if (page && !page->nextCursor.isEmpty())
            m_nextCursor = page->nextCursor;
        proceedLater();
    });
}

} // namespace ringmaster::check
