// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/proxy/built_in_templates.h"

#include <QDir>
#include <QFile>

// The macro does not work inside a namespace.
static void linkProxyTemplates()
{
    Q_INIT_RESOURCE(proxy_templates);
}

namespace ringmaster::proxy {

using namespace Qt::StringLiterals;

Result<ConfigTemplate> builtInTemplate(const QString& format)
{
    linkProxyTemplates();
    const QDir folder(u":/ringmaster/proxy"_s);
    const QStringList formats = folder.entryList();
    QFile file(folder.filePath(format));
    if (!formats.contains(format) || !file.open(QIODevice::ReadOnly))
        return failure(ErrorCode::Malformed,
                       u"There is no format \"%1\". Use %2."_s.arg(format, formats.join(u" or "_s)));
    return ConfigTemplate::parse(file.readAll(), format);
}

} // namespace ringmaster::proxy
