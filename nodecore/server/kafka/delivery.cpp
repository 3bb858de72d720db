// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/kafka/delivery.h"

namespace ringmaster {

Result<void> Delivery::writeTo(TopicWriter& writer, const std::stop_token& stop)
{
    size_t window = records.size();
    while (done < records.size()) {
        const size_t tried = std::min(window, records.size() - done);
        const TopicWriter::Written written = writer.write(std::span(records).subspan(done, tried), stop);
        done += written.records;
        window = written.error ? 1 : 2 * tried;
        if (written.error && written.error->code != ErrorCode::TooLarge)
            return std::unexpected(*written.error);
        if (!written.error || tried > 1)
            continue;
        if (records[done].header(record_header::omitted)) {
            ++done;
            ++leftOut;
        } else {
            tooLarge.append(records[done].key);
            records[done] = withoutValues(records[done]);
        }
    }
    return {};
}

} // namespace ringmaster
