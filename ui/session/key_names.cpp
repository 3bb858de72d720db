// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_names.h"

#include <QCoreApplication>

namespace ringmaster {

QString storyKeyName()
{
    return QCoreApplication::translate("Story", "cart");
}

} // namespace ringmaster
