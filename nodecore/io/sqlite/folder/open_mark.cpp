// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/folder/open_mark.h"

#include "nodecore/io/files/durable_file.h"

#include <QFile>

namespace ringmaster {

bool OpenMark::isOfAnotherBoot() const
{
    QFile file(m_path);
    if (!file.exists())
        return false;
    return m_boot.isEmpty() || !file.open(QIODevice::ReadOnly) || file.readAll() != m_boot;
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
