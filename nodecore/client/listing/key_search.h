// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the keys of a cluster by prefix, by range, by pattern, or by text in their values.
//
// Keys lie in hash order, so a search goes round the whole ring. It lists several parts of the ring at
// once, each through another node; keys therefore arrive in no useful order. What GET /keys promises holds
// for the search: a key that exists throughout is found. It may be found twice if a node of an earlier
// release makes the search begin anew in one part. The nodes compare the prefix. This
// class matches the pattern, and reads each remaining key if the query has a text.
//
// A search may begin with an index, which gives the keys of the prefix in order, at the price of one read for
// each. The search then goes round the ring only for the keys that the index has not given.
#pragma once

#include "nodecore/base/key_interval.h"
#include "nodecore/client/listing/page_request.h"

#include <memory>
#include <vector>

namespace ringmaster {

class Glob;
class KeyBatcher;
struct ClientRangePage;

// A key must meet all fields; an empty field asks for nothing.
struct KeyQuery {
    QByteArray prefix = {};
    QByteArray pattern = {}; // for the whole key; see Glob
    QByteArray text = {};    // bytes that one of the key's values contains
    KeyInterval range = {};

    // True if the keys that match are neighbours in the order of the keys.
    bool isContiguous() const { return pattern.isEmpty() && text.isEmpty(); }
    bool isOnlyPrefix() const { return isContiguous() && range == KeyInterval(); }
    friend bool operator==(const KeyQuery&, const KeyQuery&) = default;
};

class KeySearch : public QObject {
    Q_OBJECT
public:
    enum class State {
        Paused, // also before the first run()
        Running,
        Complete, // see gaps()
        Failed,   // see error()
    };

    explicit KeySearch(KeyQuery query, AtGap atGap = AtGap::Fail, QObject* parent = nullptr);
    ~KeySearch() override;

    // Takes up to `mostKeys` keys with prefix() from an index first; see indexBudget(). If a node refuses the
    // range, the search goes on without the index. REQUIRES: run() has not been called.
    void beginWithIndex(KeyOrder order, int mostKeys);
    // Lists the ring as one part, so no key is found twice. keysPerPage: 0 for the usual number. REQUIRES:
    // run() has not been called.
    void keepRingOrder(int keysPerPage = 0);
    // Applies to the next requests.
    void goOnAtGaps() { m_atGap = AtGap::GoOn; }
    // While the search is held, it asks for no further page. Pages that are under way still arrive.
    void hold(bool isHeld);
    // Begins, or goes on after pause() or a failure. Emits nothing before it returns.
    void run(const QList<QUrl>& nodes);
    // Drops the requests under way. Emits nothing, and may be called from a slot of found().
    void pause();

    const KeyQuery& query() const { return m_query; }
    State state() const { return m_state; }
    const ClientError& error() const { return m_error; }
    const ListingGaps& gaps() const { return m_gaps; } // so far; empty with AtGap::Fail
    double share() const;                              // of the ring that has been searched, 0 to 1

    const QByteArray& prefix() const { return m_prefix; } // of all keys that can match
    bool readsIndex() const { return m_index.keysLeft > 0; }
    // The search will find no further key in this interval, because the index has passed it.
    const KeyInterval& passed() const { return m_index.passed; }

Q_SIGNALS:
    // One more page has been searched; keys may be empty. A slot must not delete the search or call run().
    void found(const QList<QByteArray>& keys);
    // The state has become Complete or Failed. The same holds for its slots.
    void ended();

private:
    // A part of the ring, which is listed page by page.
    struct Part {
        int first = 0;
        int end = 0;  // the slot after the last
        int next = 0; // the slot in which the next page begins
        QString cursor = {};
        // Grows when a page fails, because the node may be cut off from the others while it answers clients.
        qsizetype node = 0;           // the one to ask first, modulo their number
        NodeClient* client = nullptr; // a child of m_calls
    };

    struct IndexWalk {
        KeyOrder order = KeyOrder::Ascending;
        int keysLeft = 0;
        QString cursor = {};
        KeyInterval passed = {.end = QByteArray()};
    };
    using TakeMatches = std::function<void(const QList<QByteArray>&)>;

    void divideRing(int parts);
    int keysPerPage() const;
    void askIndexOrRing();
    void askIndex();
    void advanceInIndex(const ClientRangePage& page, const QList<QByteArray>& matches);
    void ask(Part& part);
    void match(QList<QByteArray> keys, const TakeMatches& take);
    void keepThoseWithText(const QList<QByteArray>& keys, const TakeMatches& take);
    void advance(Part& part, const ClientKeysPage& page, const QList<QByteArray>& matches);
    void report(const QList<QByteArray>& matches);
    void end(State state, const ClientError& error = {});

    KeyQuery m_query;
    AtGap m_atGap;
    QByteArray m_prefix;          // that the nodes compare
    std::unique_ptr<Glob> m_glob; // null without a pattern
    IndexWalk m_index;
    std::vector<Part> m_parts;
    QObject* m_calls = nullptr;     // a child; owns all requests. Null unless the state is Running
    KeyBatcher* m_reader = nullptr; // a child of m_calls; null without a text
    std::vector<std::function<void()>> m_heldRequests;
    bool m_isHeld = false;
    int m_keysPerPage = 0;
    State m_state = State::Paused;
    ClientError m_error;
    ListingGaps m_gaps;
};

} // namespace ringmaster
