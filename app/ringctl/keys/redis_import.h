// SPDX-License-Identifier: GPL-3.0-or-later
// ringctl import redis://HOST.
#pragma once

#include "app/ringctl/parts/command.h"
#include "nodecore/admin/bulk/redis/redis_import_job.h"

namespace ringmaster::ctl {

QList<QCommandLineOption> redisImportOptions();
ExitCode importFromRedis(const Invocation& in, OnConflict onConflict, BulkOptions options);

} // namespace ringmaster::ctl
