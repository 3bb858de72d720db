// SPDX-License-Identifier: GPL-3.0-or-later
// The limits count the JSON of a value without building it.
#include "nodecore/engine/version/crdt/json.h"
#include "nodecore/engine/version/crdt/state.h"

#include <QTest>

#include <random>

using namespace ringmaster;

namespace {

QByteArray randomBytes(std::mt19937& random, bool isText)
{
    static const QByteArrayList pieces{"a",
                                       "Z",
                                       "\"",
                                       "\\",
                                       "/",
                                       "\n",
                                       "\x01",
                                       QByteArray(1, 0),
                                       "\x7f",
                                       "\xc3\xa9",
                                       "\xf0\x9f\x98\x80",
                                       "\xef\xbf\xbf",
                                       "\xef\xbb\xbf",
                                       "\xff",
                                       "\xc3"};
    QByteArray bytes;
    for (auto left = random() % 5; left > 0; --left)
        bytes += pieces[qsizetype(random() % size_t(pieces.size() - (isText ? 3 : 0)))];
    return bytes;
}

crdt::Change randomChange(std::mt19937& random, crdt::Type type, bool areNamesText)
{
    using enum crdt::Change::Verb;
    const QByteArray name = randomBytes(random, areNamesText);
    const auto kind = random() % (type == crdt::Type::Set ? 2 : 4);
    if (kind == 0)
        return {Remove, {name}};
    if (kind == 1)
        return {Put, {name, type == crdt::Type::Set ? QByteArray() : randomBytes(random, false)}};
    return {kind == 2 ? Put : Increment,
            {name, {}, (qint64(random()) - (1LL << 31)) * (1LL << random() % 30)}};
}

} // namespace

class CrdtJsonSizeTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theCountIsTheSizeOfTheJson()
    {
        for (unsigned seed = 0; seed < 200; ++seed) {
            std::mt19937 random(seed);
            const crdt::Type type = seed % 3 == 0 ? crdt::Type::Set : crdt::Type::Map;
            crdt::State joined;
            for (quint64 actor = 1; actor <= 2; ++actor) {
                crdt::State state;
                for (quint64 counter = 1; counter <= seed % 20; ++counter) // an increment of bytes fails
                    std::ignore = state.apply({type, {randomChange(random, type, seed % 2 == 0)}},
                                              {ActorId{actor}, counter});
                joined.join(state);
            }
            const QByteArray json = crdt::toJson(joined.value(type));
            QVERIFY2(crdt::jsonBytesOf(joined, type) == json.size(), QByteArray::number(seed) + ": " + json);
        }
    }
};

QTEST_GUILESS_MAIN(CrdtJsonSizeTest)
#include "crdt_json_size_test.moc"
