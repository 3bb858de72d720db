// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/paths/paths.h"

namespace ringmaster {

QString sourceFolder()
{
    return QStringLiteral(RINGMASTER_SOURCE_DIR);
}

QString sourcePath(const char* relativePath)
{
    return sourceFolder() + u'/' + QString::fromUtf8(relativePath);
}

QString programFolder()
{
    return QStringLiteral(RINGMASTER_BIN_DIR);
}

QString programPath(const char* name)
{
    return programFolder() + u'/' + QString::fromUtf8(name);
}

} // namespace ringmaster
