// SPDX-License-Identifier: GPL-3.0-or-later
// The context tokens of the answers that the forms have displayed, by the clocks in their rows. Only a node
// can create a token, so a write can use only clocks of earlier answers.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/engine/version/version_vector.h"
#include "ui/widgets/forms/rails_text.h"

#include <deque>
#include <optional>

namespace ringmaster {

class SeenContexts {
public:
    static constexpr size_t maxAnswers = 64; // older ones are dropped

    void remember(const Key& key, const ClientValue& answer);
    // Returns the token from the latest answer about the key in which one row, or all rows merged, had this
    // clock.
    std::optional<QByteArray> find(const Key& key, const VersionVector& clock) const;
    // The same for a clock in the words of the window, "n1:4 n2:2". Returns nothing if several clocks of the
    // key have these words.
    std::optional<QByteArray> find(const Key& key, const QString& words, const ClusterFacts& facts) const;
    // Returns the clock that belongs to a token; nothing if no answer had the token.
    std::optional<SiblingClock> clockOfToken(const Key& key, const QByteArray& token) const;
    bool hasDot(const Key& key, const QString& dot) const;

private:
    struct Named {
        VersionVector clock; // without times
        QByteArray token;
    };
    struct Answer {
        Key key;
        std::vector<Named> contexts;
        QStringList dots;
    };
    const Named* entryFor(const Key& key, const VersionVector& clock) const;

    std::deque<Answer> m_answers; // newest first
};

} // namespace ringmaster
