// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/call_options.h"

#include "nodecore/protocol/words/parameter.h"
#include "nodecore/protocol/words/verb_words.h"

#include <QUrlQuery>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::milliseconds serverTimeout{5000}; // default timeout of a node
// Additional time for the node to report that its timeout has passed.
constexpr std::chrono::milliseconds graceTime{1000};

} // namespace

std::chrono::milliseconds answerTimeout(const ClientOptions& options)
{
    const auto timeout = options.timeoutMs ? std::chrono::milliseconds(*options.timeoutMs) : serverTimeout;
    return timeout + graceTime;
}

QByteArray queryOf(const ClientOptions& options, bool write, std::chrono::seconds ttl)
{
    QUrlQuery query;
    if (options.quorum)
        query.addQueryItem(write ? parameter::w : parameter::r, QString::number(*options.quorum));
    if (options.primaryQuorum)
        query.addQueryItem(write ? parameter::pw : parameter::pr, QString::number(*options.primaryQuorum));
    if (options.sloppy)
        query.addQueryItem(parameter::sloppy, *options.sloppy ? u"true"_s : u"false"_s);
    if (options.timeoutMs)
        query.addQueryItem(parameter::timeoutMs, QString::number(*options.timeoutMs));
    if (!write && options.isStale)
        query.addQueryItem(parameter::stale, u"true"_s);
    if (options.trace)
        query.addQueryItem(parameter::trace, u"true"_s);
    if (ttl.count() > 0)
        query.addQueryItem(parameter::ttlS, QString::number(ttl.count()));
    if (write && options.overwrites)
        query.addQueryItem(verb_word::overwrite, u"true"_s);
    if (write && options.returnSiblings)
        query.addQueryItem(parameter::returned, u"siblings"_s);
    return query.isEmpty() ? QByteArray() : '?' + query.toString(QUrl::FullyEncoded).toLatin1();
}

} // namespace ringmaster
