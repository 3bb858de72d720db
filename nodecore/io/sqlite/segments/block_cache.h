// SPDX-License-Identifier: GPL-3.0-or-later
// Keeps the blocks that were read last. No entry gets outdated, because a block never changes and its id is
// not used twice while the store is open. A cached block hides later damage on the disk, so a check of the
// disk must not use a cache. Used by one thread.
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"

#include <QCache>

namespace ringmaster::segments {

class BlockCache {
public:
    explicit BlockCache(qsizetype blocks)
        : m_blocks(blocks)
    {}

    [[nodiscard]] Result<BlockReader> read(BlobTables& tables, RowId id)
    {
        if (const BlockReader* const known = m_blocks.object(id))
            return *known;
        Result<BlockReader> block = tables.readBlock(id);
        if (block)
            m_blocks.insert(id, new BlockReader(*block));
        return block;
    }

private:
    QCache<RowId, BlockReader> m_blocks;
};

} // namespace ringmaster::segments
