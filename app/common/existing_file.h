// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps a command from replacing a file that its user may have named by a slip.
#pragma once

#include "nodecore/base/result.h"

#include <QFileInfo>

namespace ringmaster::cli {

// Fails with Conflict if the path names a file that has content. The message names --overwrite.
[[nodiscard]] inline Result<void> checkNothingIsReplaced(const QString& path)
{
    if (const QFileInfo there(path); !there.isFile() || there.size() == 0)
        return {};
    return failure(
        ErrorCode::Conflict,
        QStringLiteral("%1 exists. Nothing was written. Choose another name, or add --overwrite.").arg(path));
}

} // namespace ringmaster::cli
