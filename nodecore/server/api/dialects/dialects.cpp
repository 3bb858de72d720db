// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/api/dialects/dialects.h"

#include "nodecore/server/api/dialects/bitacora/routes.h"
#include "nodecore/server/api/dialects/dropwizard/routes.h"
#include "nodecore/server/api/dialects/express/routes.h"
#include "nodecore/server/api/dialects/flask/routes.h"
#include "nodecore/server/api/dialects/rails/routes.h"

namespace ringmaster {

std::span<const Dialect> allDialects()
{
    static constexpr Dialect dialects[]{
        {dialect_name::rails, railsDialect},           {dialect_name::express, expressDialect},
        {dialect_name::dropwizard, dropwizardDialect}, {dialect_name::flask, flaskDialect},
        {dialect_name::bitacora, bitacoraDialect},
    };
    return dialects;
}

} // namespace ringmaster
