// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_names.h"

#include "nodecore/lab/scenario/cluster_port.h"
#include "ui/session/words.h"

#include <QCoreApplication>

namespace ringmaster {

QString storyKeyName()
{
    return QCoreApplication::translate("Story", "cart");
}

QString shownKeyName(const QByteArray& key)
{
    const bool isOfLoad = key.indexOf('-', scenario::storyKeyPrefix.size()) >= 0;
    return key.startsWith(scenario::storyKeyPrefix) && !isOfLoad ? storyKeyName() : visibleBytes(key);
}

} // namespace ringmaster
