// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/delete_prefix.h"

#include "app/common/interrupt.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/key_pages.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/removal_run.h"
#include "app/ringctl/ring/ring_change.h"
#include "nodecore/client/client_json.h"

#include <QFile>
#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxListed = 10;

struct Outcome {
    qint64 counted = 0;
    qint64 deleted = 0;
    QList<RemovalRun::Left> left;            // keys that could not be deleted
    std::optional<ClientError> listingError; // set if the keys could not be listed to the end
    ListingGaps gaps;                        // of the latest listing
    QString receiptProblem;                  // empty if the receipt is complete, or none was wanted
    bool isInterrupted = false;
};

ClientResult<Outcome> countKeys(const Invocation& in, const QByteArray& prefix)
{
    NodeClient client(in.nodes);
    KeyPages pages(client, prefix, AtGap::GoOn);
    Progress progress(u"counting"_s, 0);
    qint64 count = 0;
    while (!pages.atEnd()) {
        const auto page = pages.next(KeyPages::maxPerPage);
        if (!page)
            return tl::make_unexpected(page.error());
        count += page->size();
        progress.show(count, count);
    }
    Outcome outcome;
    outcome.counted = count;
    outcome.gaps = pages.gaps();
    return outcome;
}

// Works page by page, so the keys need not fit into memory. Deleting keys does not invalidate the listing's
// cursor.
void deleteAll(const Invocation& in, const QByteArray& prefix, QFile& receipt, Outcome& outcome)
{
    RemovalRun remover(in.nodes, u"deleting"_s, outcome.counted);
    cli::Interrupt interrupt;
    QObject::connect(&interrupt, &cli::Interrupt::interrupted, &remover, &RemovalRun::stop);
    QObject::connect(&remover.remover(), &KeyRemover::valuesRemoved, &remover,
                     [&](const RemovedKey& removed) {
                         const QByteArray line = receiptLine(removed);
                         if (receipt.isOpen() && receipt.write(line) != line.size()) {
                             outcome.receiptProblem = receipt.errorString();
                             remover.stop();
                         }
                     });
    NodeClient client(in.nodes);
    KeyPages pages(client, prefix, AtGap::GoOn);
    // If no key of a page could be deleted, the next page would fail too.
    bool isWorthGoingOn = true;
    while (isWorthGoingOn && !pages.atEnd() && !remover.isStopped()) {
        const auto page = pages.next(KeyPages::maxPerPage);
        if (!page) {
            outcome.listingError = page.error();
            break;
        }
        std::vector<KeyToRemove> keys;
        for (const QByteArray& key : *page)
            keys.push_back({key});
        const QList<RemovalRun::Left> left = remover.remove(std::move(keys));
        isWorthGoingOn = left.isEmpty() || left.size() < page->size();
        for (const RemovalRun::Left& one : left) {
            if (!one.why.message.isEmpty()) // empty: interrupted before this key
                outcome.left.append(one);
        }
    }
    outcome.gaps = pages.gaps();
    outcome.deleted = remover.removed();
    outcome.isInterrupted = remover.isStopped();
}

ExitCode codeOf(const Outcome& outcome)
{
    if (outcome.listingError)
        return exitCodeFor(*outcome.listingError);
    if (!outcome.left.isEmpty())
        return exitCodeFor(outcome.left.first().why);
    if (!outcome.gaps.isEmpty())
        return exitCodeFor(outcome.gaps.error());
    return outcome.isInterrupted ? ExitCode::Failed : ExitCode::Ok;
}

void printOutcome(const Outcome& outcome)
{
    print(u"deleted %1 of %2"_s.arg(outcome.deleted).arg(counted(outcome.counted, u"key"_s)));
    for (const RemovalRun::Left& one : outcome.left.first(qMin(maxListed, outcome.left.size())))
        note(u"%1 could not be deleted: %2"_s.arg(shown(one.key), one.why.message));
    if (outcome.left.size() > maxListed)
        note(u"... and %1 more"_s.arg(outcome.left.size() - maxListed));
    if (outcome.listingError)
        note(u"The remaining keys could not be listed: %1"_s.arg(outcome.listingError->message));
    if (!outcome.gaps.isEmpty())
        note(u"Some keys may be left. "_s + outcome.gaps.words());
    if (!outcome.receiptProblem.isEmpty())
        note(u"The receipt lacks some of the deleted keys: %1"_s.arg(outcome.receiptProblem));
    if (codeOf(outcome) != ExitCode::Ok)
        note(u"Run the command again to delete the remaining keys."_s);
}

ExitCode report(const Invocation& in, const QByteArray& prefix, const Outcome& outcome)
{
    if (!in.json) {
        printOutcome(outcome);
        return codeOf(outcome);
    }
    QJsonArray left;
    for (const RemovalRun::Left& one : outcome.left) {
        QJsonObject object{{u"error"_s, one.why.message}};
        setBytesField(object, u"key"_s, one.key);
        left.append(object);
    }
    QJsonObject object{{u"counted"_s, outcome.counted},
                       {u"deleted"_s, outcome.deleted},
                       {u"interrupted"_s, outcome.isInterrupted},
                       {u"left"_s, left}};
    setBytesField(object, u"prefix"_s, prefix);
    if (outcome.listingError)
        object.insert(u"error"_s, outcome.listingError->message);
    else if (!outcome.gaps.isEmpty())
        object.insert(u"error"_s, outcome.gaps.words());
    if (!outcome.receiptProblem.isEmpty())
        object.insert(u"receipt_error"_s, outcome.receiptProblem);
    printJson(object);
    return codeOf(outcome);
}

} // namespace

ExitCode deletePrefix(const Invocation& in)
{
    for (const QString& option : {u"context"_s, u"quorum"_s, u"timeout"_s, u"trace"_s}) {
        if (in.isSet(option))
            return fail(ExitCode::Usage, u"usage"_s,
                        u"--%1 cannot be combined with --prefix. Nothing was deleted."_s.arg(option),
                        in.json);
    }
    const auto prefix = keyBytesFrom(in, in.value(u"prefix"_s));
    if (!prefix)
        return fail(prefix.error(), in.json);
    // An unset "$PREFIX" must not delete everything.
    if (prefix->isEmpty())
        return fail(ExitCode::Usage, u"usage"_s,
                    u"--prefix is empty, which would match every key of the cluster. Nothing was deleted."_s,
                    in.json);
    const auto count = countKeys(in, *prefix);
    if (!count)
        return fail(count.error(), in.json);
    Outcome outcome = *count;
    if (outcome.counted == 0 && !outcome.gaps.isEmpty())
        return fail(outcome.gaps.error(), in.json);
    if (!in.json)
        print(u"%1%2 with the prefix %3"_s.arg(outcome.gaps.isEmpty() ? QString() : u"at least "_s,
                                               counted(outcome.counted, u"key"_s), shown(*prefix)));
    if (outcome.counted == 0)
        return in.json ? report(in, *prefix, outcome) : ExitCode::Ok;
    if (const auto declined = confirm(in))
        return *declined;
    QFile receipt(in.value(u"receipt"_s));
    if (in.isSet(u"receipt"_s) && !receipt.open(QIODevice::Append | QIODevice::Unbuffered))
        return fail(ExitCode::Failed, u"failed"_s,
                    u"The receipt cannot be written: %1. Nothing was deleted."_s.arg(receipt.errorString()),
                    in.json);
    deleteAll(in, *prefix, receipt, outcome);
    return report(in, *prefix, outcome);
}

} // namespace ringmaster::ctl
