// SPDX-License-Identifier: GPL-3.0-or-later
// Writes the change feed as JSON; see resources/manual/clients/changes.md.
#pragma once

#include "nodecore/engine/node/services.h"
#include "nodecore/engine/storage/changelog/change_feed.h"
#include "nodecore/protocol/json_writer.h"
#include "nodecore/server/http/request.h"

namespace ringmaster {

// Why a reader gets no further changes.
struct FeedRefusal {
    HttpRefusal error;
    std::optional<FeedPosition> resumeAt = {}; // after a gap
};

// A FeedPage as one reader gets it.
struct FeedText {
    QByteArrayList changes; // JSON objects
    FeedPosition next;
    bool hasMore = false;
};

// Cheap to copy. Both services must outlive it.
class FeedJson {
public:
    FeedJson(const KeyService& keys, const NodeNames& names)
        : m_keys(keys)
        , m_names(names)
    {}

    QByteArray textOf(const KeyChange& change) const;
    // Write the fields of an open object.
    void writeInto(JsonWriter& json, const FeedText& page) const;
    void writeInto(JsonWriter& json, const FeedRefusal& refusal) const;
    template <class Content>
    QByteArray objectOf(const Content& content) const
    {
        JsonWriter json;
        json.beginObject();
        writeInto(json, content);
        json.endObject();
        return json.take();
    }
    // Returns one line for each change; for a page without changes, one line with only its token.
    static QByteArray linesOf(const FeedText& page);

private:
    const KeyService& m_keys;
    const NodeNames& m_names;
};

} // namespace ringmaster
