// SPDX-License-Identifier: GPL-3.0-or-later
// The bytes of every message, with and without its optional parts. Nodes of other releases send and expect
// them, so never change a row: add one.
#include "nodecore/engine/wire/message.h"

#include <QtTest>

#include <chrono>
#include <set>
#include <vector>

using namespace ringmaster;
using namespace ringmaster::wire;

namespace {

struct Pinned {
    Message message;
    QByteArray hex;
};

constexpr RequestId id = RequestId::received(0xa1, 0xa2);
constexpr ReplyTo to{id, 0xa3};
constexpr Budget budget{0xb1, 0xb2};
constexpr Dot dot{ActorId{0xd1}, 300};

Key key(const QByteArray& bytes = "k")
{
    return *Key::fromBytes(bytes);
}

Error error()
{
    return {ErrorCode::ReadOnly, QStringLiteral("full")};
}

ForwardRequest plainWrite()
{
    VersionVector context;
    context.raise(ActorId{3}, 300, WallTime{4});
    return {id, budget, key(), QByteArray("v"), context, 2, 1, false, TraceId{5}, true, "once"};
}

ForwardReply forwardReply()
{
    const ReplicaOutcome outcome{NodeId{4}, 1, quint8{2}, 250, QStringLiteral("why")};
    const TraceStep step{
        TraceEvent::HintKept,          NodeId{5}, true, NodeId{6}, {dot}, QStringLiteral("so"),
        std::chrono::microseconds(260)};
    return {to, error(), true, dot, "set", 3, 2, NodeId{1}, {outcome}, {step}};
}

std::vector<Pinned> requests()
{
    return {
        {ReadRequest{id, budget, key(), true},
         "0100000000000000a100000000000000a2000000b100000000000000b2016b01"},
        {ReadRequest{id, budget, key(), false, true},
         "0100000000000000a100000000000000a2000000b100000000000000b2016b0001"},
        {ReadRequest{id, budget, key(), false, false, 7},
         "0100000000000000a100000000000000a2000000b100000000000000b2016b00020000000000000007"},
        {ReadReply{to, error(), "set"},
         "0200000000000000a100000000000000a200000000000000a301070466756c6c03736574"},
        {ReadReply{to, {}, {}, WallTime{7}, true},
         "0200000000000000a100000000000000a200000000000000a30003ffff450000000000000007"},
        {WriteRequest{id, budget, key(), "set", NodeId{1}, TraceId{2}},
         "0300000000000000a100000000000000a2000000b100000000000000b2016b0373657401000000000000000100000000"
         "00000002"},
        {WriteReply{to, error()}, "0400000000000000a100000000000000a200000000000000a301070466756c6c"},
        {KeysRequest{id, budget, true, Slot{1}, key(), Slot{2}, "p", 3},
         "0700000000000000a100000000000000a2000000b100000000000000b201000101016b000201700003"},
        {KeysReply{to, error(), {{Slot{1}, key("a")}}, true, Slot{2}, key("b")},
         "0800000000000000a100000000000000a200000000000000a301070466756c6c0100010161010002010162"},
        {ReadBatchRequest{id, {{key(), 7}}}, "1d00000000000000a100000000000000a201016b0000000000000007"},
        {ReadBatchRequest{id, {{key(), 7}}, true},
         "1d00000000000000a100000000000000a201016b000000000000000701"},
        {ReadBatchReply{to, {1, 0}}, "1e00000000000000a100000000000000a200000000000000a3020100"},
        {WriteBatchRequest{id, budget, {{key(), "set"}}},
         "1f00000000000000a100000000000000a2000000b100000000000000b201016b03736574"},
        {WriteBatchReply{to, {std::nullopt, error()}},
         "2000000000000000a100000000000000a200000000000000a3020001070466756c6c"},
    };
}

std::vector<Pinned> forwards()
{
    ForwardRequest removal = plainWrite();
    removal.content.reset();
    removal.replacesAll = true;
    removal.forwarder = {.distrustsCoordinator = true, .clockDigest = 6};
    ForwardRequest update = plainWrite();
    update.isUpdate = true;
    update.precondition = Precondition::Present;
    update.replaces = {dot};
    update.ttl = Ttl(1000);
    update.contextExpiry = WallTime{6};
    update.wantsOwnContext = true;
    update.contentType = "a/b";
    update.endsAt = WallTime{7};
    ForwardRequest renewal = plainWrite();
    renewal.renews = dot;
    renewal.seenRenewal = 400;
    renewal.needsMajority = true;
    renewal.began = 6;
    renewal.forwarder = {.asksOnlyForRepeat = true, .needsNoValue = true};
    ForwardReply shown = forwardReply();
    shown.shownAt = WallTime{7};
    return {
        {plainWrite(),
         "0500000000000000a100000000000000a2000000b100000000000000b2016b010176010000000000000003ac02000000"
         "0000000004020100000000000000000501046f6e6365d233da92bdfaef90"},
        {removal,
         "0500000000000000a100000000000000a2000000b100000000000000b2016b00010000000000000003ac020000000000"
         "000004020100000000000000000501046f6e63657c54ebcf9b02848b8000520faf014b225ac701000100000000000000"
         "0600"},
        {update,
         "0500000000000000a100000000000000a2000000b100000000000000b2016b020176010000000000000003ac02000000"
         "0000000004020100000000000000000501046f6e63650af01fa6e43bc66c7e0100000000000000d1ac02e80700000000"
         "0000000603612f6200000000000000071bd079c98be5b7fc"},
        {renewal,
         "0500000000000000a100000000000000a2000000b100000000000000b2016b010176010000000000000003ac02000000"
         "0000000004020100000000000000000501046f6e6365d233da92bdfaef9000003325230e1f2855050201000000000000"
         "000000060100000000000000d1ac02019003d91df782d6b5791c00010001"},
        {forwardReply(),
         "0600000000000000a100000000000000a200000000000000a301070466756c6c0100000000000000d1ac020373657403"
         "020000000000000001010000000000000004010102fa0103776879018402070000000000000005010000000000000006"
         "0100000000000000d1ac0202736f"},
        {shown,
         "0600000000000000a100000000000000a200000000000000a301070466756c6c0100000000000000d1ac020373657403"
         "020000000000000001010000000000000004010102fa0103776879018402070000000000000005010000000000000006"
         "0100000000000000d1ac0202736f0000000000000007"},
        {ForwardCheck{id, ForwardCheck::Step::Awaited, 1200}, "2900000000000000a100000000000000a201000004b0"},
    };
}

std::vector<Pinned> repairs()
{
    return {
        {TreeRequest{id, "ring", 3, {1, 4095}}, "0b00000000000000a100000000000000a20472696e67030200010fff"},
        {TreeReply{to, true, {1, 2}},
         "0c00000000000000a100000000000000a200000000000000a3010200000000000000010000000000000002"},
        {SlotsRequest{id, 300, 2, 3, {{Slot{4}, false, key()}}},
         "0d00000000000000a100000000000000a2ac020000000200030100040001016b"},
        {SlotsReply{to, error(), 2, key("a"), {{Slot{3}, key("b"), 4, "set"}}},
         "0e00000000000000a100000000000000a200000000000000a301070466756c6c00020101610100030162000000000000"
         "000403736574"},
        {SyncRequest{id, {{key(), "set"}}}, "0f00000000000000a100000000000000a201016b03736574"},
        {SyncReply{to, error(), 3, {1, 2}, {{key(), "set"}}},
         "1000000000000000a100000000000000a200000000000000a301070466756c6c0003020001000201016b03736574"},
        {HandoffRequest{id, {{key(), "set"}}}, "1100000000000000a100000000000000a201016b03736574"},
        {HandoffReply{to, error(), 3, {1, 2}},
         "1200000000000000a100000000000000a200000000000000a301070466756c6c00030200010002"},
        {wire::HintsReturned{NodeId{1}, {TraceId{2}, TraceId{3}}},
         "1300000000000000010200000000000000020000000000000003"},
        {ReapCheckRequest{id, "ring", RequestId::received(1, 2), {{key(), 3}}},
         "1400000000000000a100000000000000a20472696e670000000000000001000000000000000201016b00000000000000"
         "03"},
        {ReapCheckRequest{id, "ring", {}, {}, 300},
         "1400000000000000a100000000000000a20472696e670000000000000000000000000000000000ac02"},
        {ReapCheckReply{to, error(), {1, 0}},
         "1500000000000000a100000000000000a200000000000000a301070466756c6c020100"},
        {ReapCheckReply{to, {}, {}, 300}, "1500000000000000a100000000000000a200000000000000a30000ac02"},
        {ReapRequest{{{key(), 3}}}, "1601016b0000000000000003"},
        {ReapRequest{{{key(), 3}}, 300}, "1601016b0000000000000003ac02"},
        {ExpiryCheckRequest{id, {{key(), dot}}},
         "1b00000000000000a100000000000000a201016b00000000000000d1ac02"},
        {ExpiryCheckReply{to, {1, 0}}, "1c00000000000000a100000000000000a200000000000000a3020100"},
    };
}

std::vector<Pinned> clusterMessages()
{
    const RingState::OwnStore store{StoreCondition::Older, 300, 8};
    return {
        {Probe{"ping"}, "090470696e67"},
        {Members{{"one", "two"}, {"secret"}, "settings"},
         "0a02036f6e650374776f01067365637265740873657474696e6773"},
        {Members{{}, {}, {}, 3}, "0a00000000000003"},
        {Members{{}, {}, {}, 0, 2}, "0a0000000000000002"},
        {Echo{id, true}, "1700000000000000a100000000000000a201"},
        {CountsRequest{id, {{Slot{1}, Slot{2}}}}, "1800000000000000a100000000000000a20100010002"},
        {CountsReply{to, {1, 300}, 2}, "1900000000000000a100000000000000a200000000000000a30201ac0200000002"},
        {RingState{1, 2, 3, true, 4, 5, false, 6, {{NodeId{7}, 8, true}}},
         "1a0000000000000001000000000000000200000000000000030100000000000000040000000000000005000000000601"
         "00000000000000070000000801"},
        {RingState{1, 2, 3, false, 4, 5, true, 6, {}, store},
         "1a0000000000000001000000000000000200000000000000030000000000000000040000000000000005010000000600"
         "02ac0208"},
        {StopNotice{StopNotice::Step::Release}, "2a01"},
        {NamesRequest{id, 2, {"a", "b"}, KeyOrder::Descending, 3, budget},
         "2b00000000000000a100000000000000a200000000000000020161010162010003000000b100000000000000b2"},
        {NamesReply{to, {key("a")}, key("b"), error(), std::vector{SlotRange{Slot{1}, Slot{2}}}, 3, {"set"}},
         "2c00000000000000a100000000000000a200000000000000a301016101016201070466756c6c01010001000200000000"
         "000000030103736574"},
        {IndexState{{{"a", 300, true}}, {"b"}, 40}, "2d010161ac020101016228"},
    };
}

std::vector<Pinned> votes()
{
    const PullRequest::Cursor cursor{true, Slot{7}, key("a")};
    const Receipt receipt{1, 2, 300, -4};
    const Receipt withTerms{1, 2, 300, 4, 5};
    return {
        {VoteRequest{{{id, key(), Phase::Accept, 1, {300, 302}, 301, "set", {3, 4}}}},
         "210100000000000000a100000000000000a2016b020000000000000001ac02ae02ad0203736574020000000000000003"
         "0000000000000004"},
        {VoteRequest{{{id, key("a")}, {id, key("b"), Phase::Prepare, 0, {}, 0, {}, {}, 5}}},
         "210200000000000000a100000000000000a20161000000000000000000000000000000000000000000a1000000000000"
         "00a20162010000000000000000000000000000010000000000000005"},
        {VoteReply{302, {{id, key(), Verdict::Busy, 301, true, "set", {receipt}}}},
         "22ae020100000000000000a100000000000000a2016b06ad02010373657401000000000000000100000002ac02fcffff"
         "ffffffffffff01"},
        {VoteReply{302, {{id, key(), Verdict::Granted, 301, false, {}, {withTerms}, 303}}, WallTime{6}},
         "22ae020100000000000000a100000000000000a2016b00ad02000001000000000000000100000002ac02040000000000"
         "000006af0200000005"},
        {VoteReply{302, {{id, key(), Verdict::Granted, 301, false, {}, {}, 0, "copy"}}, WallTime{6}},
         "22ae020100000000000000a100000000000000a2016b00ad0200000000000000000000060004636f7079"},
        {PullRequest{id, 1, cursor, Slot{2}, {{Slot{3}, 4}}},
         "2300000000000000a100000000000000a2000000000000000101000701016100020100030000000000000004"},
        {PullReply{id, true, 302, {{key(), 301, false, "set"}}, cursor},
         "2400000000000000a100000000000000a201ae0201016bad02000373657401010007010161"},
        {VoterState{1, 2, true, false, false, 3, PrefixStage::Clear, "history"},
         "250000000000000001000000000000000201000000000000000000030207686973746f7279"},
        {VoterState{1, 2, false, true, false, 3, PrefixStage::Busy, {}, 300},
         "250000000000000001000000000000000200010000000000000000030000ac02"},
        {LeadRequest{false, -5, true, plainWrite()},
         "260001fffffffffffffffb0100000000000000a100000000000000a2000000b100000000000000b2016b010176010000"
         "000000000003ac020000000000000004020100000000000000000501046f6e6365d233da92bdfaef90"},
        {LeadReply{forwardReply()},
         "2700000000000000a100000000000000a200000000000000a301070466756c6c0100000000000000d1ac020373657403"
         "020000000000000001010000000000000004010102fa0103776879018402070000000000000005010000000000000006"
         "0100000000000000d1ac0202736f"},
        {Turn{Turn::Step::Grant, key()}, "2801016b"},
    };
}

std::vector<Pinned> allPinned()
{
    std::vector<Pinned> all;
    for (const auto& group : {requests(), forwards(), repairs(), clusterMessages(), votes()})
        all.insert(all.end(), group.begin(), group.end());
    return all;
}

} // namespace

class MessageBytesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void messagesKeepTheirBytes()
    {
        for (const Pinned& pinned : allPinned()) {
            QCOMPARE(encode(pinned.message).toHex(), pinned.hex);
            QVERIFY2(decode(QByteArray::fromHex(pinned.hex)) == pinned.message, pinned.hex.constData());
        }
    }

    void everyTypeOfMessageIsPinned()
    {
        std::set<size_t> types;
        for (const Pinned& pinned : allPinned())
            types.insert(pinned.message.index());
        QCOMPARE(types.size(), std::variant_size_v<Message>);
    }
};

QTEST_GUILESS_MAIN(MessageBytesTest)
#include "message_bytes_test.moc"
