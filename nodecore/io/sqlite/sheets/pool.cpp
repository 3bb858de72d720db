// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/pool.h"

namespace ringmaster::sheets {

Result<size_t> Pool::append(quint64 seq, const QByteArray& row)
{
    std::deque<Uses::Use>& uses = m_uses.bySeq;
    Ids ids;
    size_t reused = 0;
    for (RowId lastId = uses.size(); ids.size() * partBytes < row.size();)
        ids.append(isFree(reused) ? uses[reused++].id : ++lastId);
    const bool isOneStatement = ids.size() == 1 && !isEmpty();
    Result<void> done =
        isOneStatement
            ? write(ids, seq, row)
            : m_transactions.begin().and_then([&] { return write(ids, seq, row); }).and_then([this] {
                  return m_transactions.commit();
              });
    if (!done) {
        m_transactions.rollBack();
        return tl::make_unexpected(done.error());
    }
    uses.erase(uses.begin(), uses.begin() + static_cast<ptrdiff_t>(reused));
    for (const RowId id : ids)
        uses.push_back({seq, id});
    return reused;
}

Result<void> Pool::write(const Ids& ids, quint64 seq, const QByteArray& row)
{
    Result<void> done;
    if (isEmpty())
        done = m_table.createIfMissing().and_then(
            [this] { return m_table.replace(markId, encodeMark(m_uses.foldedSeq)); });
    for (qsizetype i = 0; done && i < ids.size(); ++i) {
        const QByteArray sheet = encodeSheet(ids[i], seq, row, i * partBytes);
        done =
            ids[i] <= m_uses.bySeq.size() ? m_table.overwrite(ids[i], sheet) : m_table.insert(ids[i], sheet);
    }
    return done;
}

Result<void> Pool::markFolded(quint64 seq)
{
    return isEmpty() ? Result<void>() : m_table.overwrite(markId, encodeMark(seq));
}

Result<void> Pool::drop(size_t most)
{
    Q_ASSERT(canDrop() && most > 0);
    const RowId last = m_uses.bySeq.size();
    const RowId first = last > most ? last - most + 1 : markId;
    return m_table.remove(first, last).map([&] {
        std::erase_if(m_uses.bySeq, [first](const Uses::Use& use) { return use.id >= first; });
    });
}

} // namespace ringmaster::sheets
