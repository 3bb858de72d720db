// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/common/utf8_locale.h"

#include <QByteArray>

#include <clocale>
#include <cstring>
#include <langinfo.h>

namespace ringmaster::cli {

void useUtf8Locale()
{
    if (std::setlocale(LC_ALL, "") == nullptr || std::strcmp(nl_langinfo(CODESET), "UTF-8") != 0)
        qputenv("LC_ALL", "C.UTF-8");
}

} // namespace ringmaster::cli
