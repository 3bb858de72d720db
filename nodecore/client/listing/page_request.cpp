// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/listing/page_request.h"

#include "nodecore/client/client_json.h"
#include "nodecore/protocol/route.h"
#include "nodecore/protocol/words/reach_words.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString pathOfPage(const PageRequest& request)
{
    QString path = route::keys + u"?limit=%1"_s.arg(request.limit);
    if (request.slots)
        path += u"&first=%1&last=%2"_s.arg(request.slots->first.value).arg(request.slots->last.value);
    if (!request.prefix.isEmpty())
        path += u"&prefix="_s + QString::fromLatin1(pathSegment(request.prefix));
    if (!request.cursor.isEmpty())
        path += u"&cursor="_s + QString::fromLatin1(pathSegment(request.cursor.toUtf8()));
    if (request.atGap == AtGap::GoOn)
        path += u"&%1=true"_s.arg(reach_word::partial);
    return path;
}

Parsed<ListedPage> listedPageFrom(const QJsonObject& object)
{
    Parsed<ClientKeysPage> page = keysPageFrom(object);
    Parsed<ListingGaps> gaps = ListingGaps::from(object);
    if (!page || !gaps)
        return std::unexpected(page ? gaps.error() : page.error());
    return ListedPage{std::move(*page), std::move(*gaps)};
}

} // namespace

void listPage(NodeClient& client, const PageRequest& request, QObject* context,
              ClientCallback<ListedPage> done)
{
    client.json(pathOfPage(request), context, parsedBy<ListedPage>(listedPageFrom, std::move(done)));
}

} // namespace ringmaster
