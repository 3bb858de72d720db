// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/folder/open_mark.h"

#include "nodecore/io/files/durable_file.h"

#include <QFile>

namespace ringmaster {

OpenMark::State OpenMark::state() const
{
    QFile file(m_path);
    if (!file.exists())
        return State::Absent;
    if (m_boot.isEmpty() || !file.open(QIODevice::ReadOnly))
        return State::OfAnotherBoot;
    const QByteArray boot = file.readAll();
    return boot == m_boot ? State::OfThisBoot : boot.isEmpty() ? State::Invalidated : State::OfAnotherBoot;
}

Result<void> OpenMark::set() const
{
    return writeDurably(m_path, m_boot);
}

Result<void> OpenMark::invalidate() const
{
    return writeDurably(m_path, {});
}

void OpenMark::clear() const
{
    QFile::remove(m_path);
}

} // namespace ringmaster
