// SPDX-License-Identifier: GPL-3.0-or-later
// The context tokens of the answers that the forms have displayed, by the clocks in their rows. Only a node
// can create a token, so a write can use only clocks of earlier answers.
#pragma once

#include "nodecore/client/node_client.h"
#include "ui/widgets/clocks/key_clocks.h"
#include "ui/widgets/forms/sibling_row.h"

#include <deque>
#include <optional>

namespace ringmaster {

class SeenContexts {
public:
    static constexpr size_t maxAnswers = 64; // older ones are dropped

    void remember(const Key& key, const ClientValue& answer);
    // How the cards and the inspector draw the selected key. Their clocks may have more cells than the rows.
    void setDrawn(const Key& key, const KeyClocks& clocks) { m_drawn.emplace(key, clocks); }
    // Returns the token from the latest answer about the key in which one row, or all rows merged, had this
    // clock: "n1:4 n3:2" in any order, or the numbers of the cells, "4 0 2". Returns nothing if several
    // clocks of the key look like that.
    std::optional<QByteArray> find(const Key& key, const QString& words, const ClusterFacts& facts) const;
    // Returns the clock that belongs to a token; nothing if no answer had the token.
    std::optional<SiblingClock> clockOfToken(const Key& key, const QByteArray& token) const;
    bool hasDot(const Key& key, const QString& dot) const;

private:
    struct Named {
        SiblingClock clock;
        QByteArray token;
        QStringList dots; // of the siblings that the token covers
    };
    struct Answer {
        Key key;
        std::vector<Named> contexts; // the first is that of the whole answer
        QStringList dots;
    };

    std::optional<QByteArray> findDrawn(const Key& key, const QStringList& typed) const;

    std::deque<Answer> m_answers; // newest first
    std::optional<std::pair<Key, KeyClocks>> m_drawn;
};

} // namespace ringmaster
