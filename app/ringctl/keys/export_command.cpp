// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/keys/export_command.h"

#include "app/ringctl/keys/export_target.h"
#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/key_pages.h"
#include "app/ringctl/parts/member_calls.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/admin/bulk/files/record_writer.h"
#include "nodecore/admin/bulk/key_exporter.h"
#include "nodecore/client/batch/key_batcher.h"

#include <QEventLoop>
#include <QJsonArray>

#include <algorithm>
#include <cstdio>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype firstKeysAtOnce = 64;
constexpr qint64 valueBytesAtOnce = 64 * 1024 * 1024; // in memory, if no value is larger than those before it

// Reads the keys in parallel. Returns the answers in the order of the keys.
QList<ClientResult<ClientValue>> readAll(KeyBatcher& client, const QList<QByteArray>& keys)
{
    QEventLoop loop;
    QList<std::optional<ClientResult<ClientValue>>> answers(keys.size());
    qsizetype missing = keys.size();
    for (qsizetype i = 0; i < keys.size(); ++i) {
        const auto key = Key::fromBytes(keys.at(i));
        if (!key) { // only a faulty node lists an invalid key
            ClientError error;
            error.word = ErrorWord::BadAnswer;
            error.message = key.error().message;
            answers[i] = tl::make_unexpected(error);
            --missing;
            continue;
        }
        client.get(*key, [&, i](ClientResult<ClientValue> answer) {
            answers[i] = std::move(answer);
            if (--missing == 0)
                loop.quit();
        });
    }
    if (missing > 0)
        loop.exec();
    QList<ClientResult<ClientValue>> all;
    for (auto& answer : answers)
        all.append(std::move(*answer));
    return all;
}

class ExportRun {
public:
    ExportRun(const Invocation& in, ExportForm form)
        : m_in(in)
        , m_writer(form, [this](const QByteArray& bytes) { return m_target.write(bytes); })
        , m_client(in.nodes)
        , m_batcher(nodesForManyKeys(in), {.needsContentTypes = true}, {})
        , m_target(in.arguments.at(0))
    {}

    ExitCode run();

private:
    bool exportKeys(const QList<QByteArray>& keys); // false: stop
    bool exportKey(const QByteArray& key, const ClientResult<ClientValue>& value);
    bool skipKey(ExitCode code, const QByteArray& key, const QString& why); // false: stop
    void stopOnWriteError(const Error& error);
    ExitCode report();

    const Invocation& m_in;
    RecordWriter m_writer;
    NodeClient m_client;
    KeyBatcher m_batcher;
    ExportTarget m_target;
    HiddenTypes m_hiddenTypes;
    Progress m_progress{u"exporting"_s, 0};
    qsizetype m_keysAtOnce = firstKeysAtOnce;
    qsizetype m_largestRecord = 1; // in bytes
    qint64 m_exported = 0;
    qint64 m_failed = 0;
    bool m_hasGaps = false; // some ranges could not be listed
    QString m_problem;      // why the export stopped
    QString m_advice;
    ExitCode m_code = ExitCode::Ok;
};

ExitCode ExportRun::run()
{
    if (const auto opened = m_target.open(); !opened)
        return fail(opened.error(), m_in.json);
    const AtGap atGap = m_in.isSet(u"keep-going"_s) ? AtGap::GoOn : AtGap::Fail;
    KeyPages pages(m_client, m_in.value(u"prefix"_s).toUtf8(), atGap);
    while (!pages.atEnd()) {
        const auto page = pages.next(KeyPages::maxPerPage);
        if (!page)
            return fail(page.error(), m_in.json && !m_target.isStandardOutput());
        for (qsizetype at = 0; at < page->size();) {
            const QList<QByteArray> keys = page->mid(at, m_keysAtOnce);
            if (!exportKeys(keys))
                return report();
            at += keys.size();
        }
    }
    if (!pages.gaps().isEmpty()) {
        m_progress.clear();
        note(u"ringctl: The export may be incomplete. "_s + pages.gaps().words());
        m_code = exitCodeFor(pages.gaps().error());
        m_hasGaps = true;
    }
    if (const auto finished = m_writer.finish().and_then([this] { return m_target.finish(); }); !finished)
        stopOnWriteError(finished.error());
    return report();
}

bool ExportRun::exportKeys(const QList<QByteArray>& keys)
{
    const auto values = readAll(m_batcher, keys);
    for (qsizetype i = 0; i < keys.size(); ++i) {
        if (!exportKey(keys.at(i), values.at(i)))
            return false;
    }
    m_progress.show(m_exported, 0);
    m_keysAtOnce = std::clamp<qint64>(valueBytesAtOnce / m_largestRecord, 1, KeyPages::maxPerPage);
    return true;
}

bool ExportRun::exportKey(const QByteArray& key, const ClientResult<ClientValue>& value)
{
    if (!value)
        return skipKey(exitCodeFor(value.error()), key, value.error().message);
    if (value->siblingsLeft > 0)
        return skipKey(ExitCode::Conflict, key, siblingsLeftText(value->siblingsLeft));
    const Record record = recordOf(key, *value);
    if (record.values.isEmpty())
        return true; // deleted after it was listed
    m_largestRecord = qMax(m_largestRecord, key.size() + record.values.join().size());
    if (const auto written = m_writer.write(record); !written) {
        if (written.error().code == ErrorCode::Malformed)
            return skipKey(ExitCode::Conflict, key, written.error().message + u'.');
        stopOnWriteError(written.error());
        return false;
    }
    m_hiddenTypes.add(key, *value);
    ++m_exported;
    return true;
}

bool ExportRun::skipKey(ExitCode code, const QByteArray& key, const QString& why)
{
    ++m_failed;
    m_code = code;
    const QString message = u"%1: %2"_s.arg(shown(key), why);
    if (!m_in.isSet(u"keep-going"_s)) {
        m_problem = message;
        m_advice = u" With --keep-going the export skips such keys."_s;
        return false;
    }
    m_progress.clear();
    note(u"ringctl: "_s + message);
    return true;
}

void ExportRun::stopOnWriteError(const Error& error)
{
    m_problem = error.message;
    m_code = ExitCode::Failed;
}

ExitCode ExportRun::report()
{
    m_progress.clear();
    const bool whole = m_problem.isEmpty();
    const QStringList warnings = whole ? m_writer.warnings() + m_hiddenTypes.warnings() : QStringList();
    QString done = u"exported %1 in %2 s"_s.arg(counted(m_exported, u"key"_s),
                                                QString::number(m_progress.seconds(), 'f', 1));
    if (m_failed > 0)
        done += u", skipped %1"_s.arg(m_failed);
    if (m_in.json && !m_target.isStandardOutput())
        printJson({{u"exported"_s, whole ? m_exported : 0},
                   {u"failed"_s, m_failed},
                   {u"has_gaps"_s, m_hasGaps},
                   {u"message"_s, m_problem},
                   {u"warnings"_s, QJsonArray::fromStringList(warnings)}});
    else if (whole)
        note(done);
    for (const QString& warning : warnings)
        note(u"ringctl: warning: "_s + shown(warning.toUtf8()));
    if (!whole)
        note(u"ringctl: %1\n  The export stopped; %2.%3"_s.arg(m_problem, m_target.stateAfterFailure(),
                                                               m_advice));
    return m_code;
}

} // namespace

ExitCode exportFile(const Invocation& in)
{
    const std::optional<RecordFormat> format = recordFormatNamed(in.value(u"format"_s));
    if (in.isSet(u"format"_s) && !format)
        return fail(ExitCode::Usage, u"usage"_s, u"--format must be jsonl, csv, tsv, json or xlsx."_s,
                    in.json);
    const QString path = in.arguments.at(0);
    const Result<ExportForm> form = ExportForm::of(path, format);
    if (!form)
        return fail(ExitCode::Usage, u"usage"_s, form.error().message, in.json);
    const ExitCode code = ExportRun(in, *form).run();
    const QString endings = QFileInfo(path).completeSuffix().toLower();
    if (code == ExitCode::Ok && !format && !endings.isEmpty() && !endings.contains(nameOf(form->format)) &&
        !endings.contains(u"ndjson"))
        note(u"The format is jsonl, with one record on each line; --format json makes one array."_s);
    return code;
}

} // namespace ringmaster::ctl
