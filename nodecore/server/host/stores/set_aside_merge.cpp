// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/host/stores/set_aside_merge.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/storage/hint_store.h"

#include <QTimer>

#include <algorithm>

namespace ringmaster {

namespace {

constexpr int recordsPerPage = 256;
constexpr qsizetype bytesPerPage = qsizetype{1024} * 1024;

} // namespace

Result<void> SetAsideMerge::start(const SetAsideStore& folder)
{
    const QString& name = m_node.config().name;
    if (m_progress.isRunning)
        return failure(ErrorCode::Conflict,
                       QStringLiteral("%1 is still merging %2.").arg(name, m_progress.folder));
    if (!m_node.isServing())
        return failure(ErrorCode::Conflict,
                       QStringLiteral("%1 does not serve, so it takes no data.").arg(name));
    SqliteStoreOptions options;
    options.directory = folder.path;
    options.cacheBytes = bytesPerPage;
    options.checkUpToBytes = 0; // the check would block the node; each set is verified anyway
    options.reserveBytes = 0;
    Result<std::unique_ptr<SqliteStore>> opened = SqliteStore::open(options);
    if (!opened)
        return tl::make_unexpected(opened.error());
    m_source = std::move(*opened);
    m_path = folder.path;
    m_progress = {};
    m_progress.folder = folder.name;
    m_progress.isRunning = true;
    m_nextObject = ObjectCursor{};
    m_lastHint = QByteArray();
    continueLater();
    return {};
}

void SetAsideMerge::continueLater()
{
    QTimer::singleShot(0, &m_timers, [this] { mergeNext(); });
}

void SetAsideMerge::mergeNext()
{
    if (m_sets.empty()) {
        if (!m_nextObject && !m_lastHint)
            return finish({});
        if (const Result<void> read = m_nextObject ? readObjects() : readHints(); !read)
            return finish(read);
        std::erase_if(m_sets, [](const Replica::Received& one) { return isReservedKey(one.key.bytes()); });
        return continueLater();
    }
    m_node.mergeSets(m_sets, [this](const Result<Replica::Merged>& merged) {
        if (!merged)
            return finish(tl::make_unexpected(merged.error()));
        m_progress.merged += merged->complete - merged->skipped.size();
        m_progress.skipped += merged->skipped.size();
        m_sets.erase(m_sets.begin(), m_sets.begin() + static_cast<ptrdiff_t>(merged->complete));
        continueLater();
    });
}

Result<void> SetAsideMerge::readObjects()
{
    Result<ObjectPage> page =
        m_source->scan(m_nextObject.value_or(ObjectCursor{}), lastSlot, recordsPerPage, bytesPerPage);
    if (!page)
        return tl::make_unexpected(page.error());
    for (ObjectRecord& record : page->records)
        m_sets.push_back({std::move(record.key), std::move(record.bytes)});
    m_nextObject = std::move(page->next);
    return {};
}

// A page ends before the second hint of a key, because one merge takes each key once.
Result<void> SetAsideMerge::readHints()
{
    constexpr int hintsPerPage = 16;
    const auto entries =
        m_source->sideScan(SideTable::Hints, m_lastHint.value_or(QByteArray()), hintsPerPage);
    if (!entries)
        return tl::make_unexpected(entries.error());
    m_lastHint.reset();
    for (const SideEntry& entry : *entries) {
        const Result<HintStore::Hint> hint = HintStore::decode(entry);
        if (!hint)
            ++m_progress.skipped;
        else if (std::none_of(m_sets.begin(), m_sets.end(),
                              [&](const Replica::Received& one) { return one.key == hint->key; }))
            m_sets.push_back({hint->key, hint->set});
        else
            break;
        m_lastHint = entry.name;
    }
    return {};
}

void SetAsideMerge::finish(const Result<void>& outcome)
{
    m_source.reset();
    m_sets.clear();
    const Result<void> marked = outcome && m_progress.skipped == 0 ? markAsMerged(m_path) : outcome;
    m_progress.isRunning = false;
    m_node.repairNow(std::nullopt);
    if (marked)
        return m_log.write(
            {Severity::Warning,
             "set-aside-merged",
             QStringLiteral("merged {keys} keys from {folder}, and skipped {skipped}"),
             {{"keys", m_progress.merged}, {"folder", m_path}, {"skipped", m_progress.skipped}}});
    m_progress.problem = marked.error().message;
    m_log.write({Severity::Error,
                 "set-aside-not-merged",
                 QStringLiteral("the merge of {folder} has stopped, and can be repeated: {why}"),
                 {{"folder", m_path}, {"why", m_progress.problem}}});
}

} // namespace ringmaster
