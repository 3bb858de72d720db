// SPDX-License-Identifier: GPL-3.0-or-later
// Datagrams at a closed node: the input as a forgery, as a change of a sealed datagram, and as the order in
// which sealed datagrams arrive.
#include "nodecore/io/peer/datagram_keys.h"
#include "tests/fuzz/fuzz.h"

#include <set>

using namespace ringmaster;
using fuzz::require;

namespace {

constexpr NodeId sender{1};
constexpr NodeId receiver{2};
constexpr DatagramKeys::Time now{};

// libFuzzer watches comparisons, and so learns the real datagram. That one is no forgery.
void checkForgeries(DatagramKeys& keys, const QByteArray& sealed, QByteArrayView input)
{
    const auto isRefused = [&](const QByteArray& forgery) {
        return forgery == sealed || !keys.open(forgery, now);
    };
    require(isRefused(input.toByteArray()), "a forgery is refused");
    require(isRefused(sealed.first(sizeof(quint64)) + input.toByteArray()),
            "a forgery with a known id is refused");
    QByteArray changed = sealed;
    for (qsizetype i = 0; i < input.size(); ++i)
        changed[i % changed.size()] = static_cast<char>(changed[i % changed.size()] ^ input[i]);
    require(isRefused(changed), "a changed datagram is refused");
}

void checkOrder(DatagramKeys& keys, const QByteArrayList& sealed, QByteArrayView order)
{
    std::set<quint64> accepted;
    for (const char byte : order) {
        const quint64 number = static_cast<quint8>(byte) % static_cast<quint64>(sealed.size());
        const bool isTooOld = !accepted.empty() && number + SequenceWindow::width <= *accepted.rbegin();
        const bool isNew = !isTooOld && accepted.insert(number).second;
        const auto opened = keys.open(sealed[static_cast<qsizetype>(number)], now);
        require(opened.has_value() == isNew, "a datagram is accepted once, if it is within the window");
        require(!opened || (opened->from == sender && opened->content == QByteArray::number(number)),
                "a datagram opens to its sender and content");
    }
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    static const QByteArrayList sealed = [] {
        DatagramKeys keys;
        keys.use(keys.add({sender, receiver}, "secret"));
        QByteArrayList all;
        for (int number = 0; number < 200; ++number)
            all += keys.seal(receiver, QByteArray::number(number), now).value();
        return all;
    }();
    DatagramKeys keys;
    keys.add({receiver, sender}, "secret");
    checkForgeries(keys, sealed.first(), fuzz::viewOf(data, size));
    checkOrder(keys, sealed, fuzz::viewOf(data, size));
    return 0;
}
