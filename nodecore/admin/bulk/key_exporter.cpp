// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/key_exporter.h"

#include <numeric>

namespace ringmaster {

using namespace Qt::StringLiterals;

Record recordOf(const QByteArray& key, const ClientValue& value)
{
    Record record{.key = key, .values = {}, .isStrict = value.isStrict()};
    for (const ClientSibling& sibling : value.siblings) {
        if (!sibling.deleted)
            record.append(sibling.whole());
    }
    return record;
}

void HiddenTypes::add(const QByteArray& key, const ClientValue& value)
{
    if (value.hidesContentTypes)
        m_keys.add(key);
}

QStringList HiddenTypes::warnings() const
{
    if (m_keys.isEmpty())
        return {};
    return {
        u"A node of an earlier release does not show the content types of siblings, so the file may lack them: %1."_s
            .arg(m_keys.text())};
}

namespace {

qint64 bytesOf(const ClientValue& value)
{
    return std::accumulate(
        value.siblings.begin(), value.siblings.end(), qint64{0},
        [](qint64 sum, const ClientSibling& sibling) { return sum + sibling.value.size(); });
}

} // namespace

KeyExporter::KeyExporter(const QList<QUrl>& nodes, std::function<Result<void>(const Record&)> write,
                         QObject* parent)
    : QObject(parent)
    , m_keys(nodes, {.needsContentTypes = true}, {})
    , m_write(std::move(write))
{}

void KeyExporter::add(const QByteArray& key)
{
    auto job = std::make_shared<Job>(Job{key, {}});
    m_jobs.push_back(job);
    m_keys.get(*Key::fromBytes(key), [this, job](ClientResult<ClientValue> answer) {
        job->answer = std::move(answer);
        if (*job->answer)
            m_largest = qMax(m_largest, bytesOf(**job->answer));
        writeAnswered();
    });
}

void KeyExporter::writeAnswered()
{
    while (!m_jobs.empty() && m_jobs.front()->answer) {
        const std::shared_ptr<Job> job = m_jobs.front();
        m_jobs.pop_front();
        const QString problem = m_whyStopped.isEmpty() ? write(*job) : m_whyStopped;
        if (!problem.isEmpty())
            Q_EMIT keyFailed(job->key, problem);
        Q_EMIT keyDone();
    }
}

QString KeyExporter::write(const Job& job)
{
    const ClientResult<ClientValue>& answer = *job.answer;
    if (!answer)
        return answer.error().message;
    if (answer->siblingsLeft > 0)
        return u"It has more siblings than one answer holds. Resolve them first."_s;
    const Record record = recordOf(job.key, *answer);
    if (record.values.isEmpty())
        return {}; // deleted after it was listed
    m_hiddenTypes.add(job.key, *answer);
    const Result<void> written = m_write(record);
    if (written)
        ++m_exported;
    else if (written.error().code != ErrorCode::Malformed)
        m_whyStopped = written.error().message;
    return written ? QString() : written.error().message;
}

} // namespace ringmaster
