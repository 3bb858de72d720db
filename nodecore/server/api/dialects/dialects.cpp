// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/api/dialects/dialects.h"

#include "nodecore/api/dialects/bitacora/routes.h"
#include "nodecore/api/dialects/dropwizard/routes.h"
#include "nodecore/api/dialects/express/routes.h"
#include "nodecore/api/dialects/flask/routes.h"
#include "nodecore/api/dialects/rails/routes.h"

namespace ringmaster {

std::span<const Dialect> allDialects()
{
    static constexpr Dialect dialects[]{
        {QLatin1StringView("rails"), railsDialect},           {QLatin1StringView("express"), expressDialect},
        {QLatin1StringView("dropwizard"), dropwizardDialect}, {QLatin1StringView("flask"), flaskDialect},
        {QLatin1StringView("bitacora"), bitacoraDialect},
    };
    return dialects;
}

QStringList dialectNames()
{
    QStringList names;
    for (const Dialect& dialect : allDialects())
        names.append(dialect.name);
    names.removeDuplicates();
    return names;
}

} // namespace ringmaster
