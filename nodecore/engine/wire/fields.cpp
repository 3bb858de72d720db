// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/wire/fields.h"

#include "nodecore/engine/wire/message_layouts.h"

namespace ringmaster::wire {

bool readFlag(ByteReader& from)
{
    bool flag = false;
    layout::Reader{from}(flag);
    return flag;
}

void writeOptionalKey(ByteWriter& to, const std::optional<Key>& key)
{
    layout::Writer{to}(key);
}

std::optional<Key> readOptionalKey(ByteReader& from)
{
    std::optional<Key> key;
    layout::Reader{from}(key);
    return key;
}

void writeReceipts(ByteWriter& to, const std::vector<Receipt>& receipts)
{
    layout::Writer{to}(layout::receiptList(receipts, receipts.size()));
}

std::vector<Receipt> readReceipts(ByteReader& from, quint64 most)
{
    std::vector<Receipt> receipts;
    layout::Reader{from}(layout::receiptList(receipts, most));
    return receipts;
}

} // namespace ringmaster::wire
