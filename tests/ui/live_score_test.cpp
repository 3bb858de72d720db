// SPDX-License-Identifier: GPL-3.0-or-later
// The count of lost writes, without a cluster.
#include "ui/flows/samples/write_ledger.h"
#include "ui/pages/live/score_card.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

using Read = WriteLedger::Read;
using Fate = WriteLedger::Fate;

ClientValue answerWith(const QByteArray& value)
{
    ClientValue answer;
    answer.siblings.resize(1);
    answer.siblings.first().value = value;
    answer.context = "after " + value;
    return answer;
}

ClientResult<ClientValue> doubtfulFailure()
{
    ClientError error;
    error.mayExist = true;
    return std::unexpected(error);
}

struct Books {
    WriteLedger ledger{"t:"};
    MonoTime now;

    WriteLedger::Write write(const ClientResult<ClientValue>& result = answerWith("own"))
    {
        const WriteLedger::Write sent = ledger.beginWrite(u"n1"_s);
        ledger.endWrite(sent, result, now);
        return sent;
    }
    // Returns the fate of the last write. answer: nothing for one that has the write.
    Fate readBack(Read read, const std::optional<ClientResult<ClientValue>>& answer = {})
    {
        now = now + WriteLedger::readAgainAfter;
        Fate fate = Fate::Unknown;
        for (const WriteLedger::Write& due : ledger.beginReadBack(now))
            fate = ledger.endReadBack(due, answer.value_or(answerWith(due.value)), read);
        return fate;
    }
    QString shown() const
    {
        const LostWords words = lostWords(ledger.counts());
        return words.figure + u' ' + words.caption;
    }
};

} // namespace

class LiveScoreTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void onlyWhatWasReadBackCountsAsKept()
    {
        Books books;
        books.write();
        QCOMPARE(books.shown(), u"? lost; none read back"_s);
        books.readBack(Read::Partial);
        books.write();
        QCOMPARE(books.shown(), u"0 lost of 1 read back"_s);
        books.readBack(Read::Final, doubtfulFailure());
        QCOMPARE(books.shown(), u"? lost; 1 unconfirmed"_s);
        books.ledger.takeKeys();
        QCOMPARE(books.shown(), u"? lost; 1 unconfirmed"_s);
    }

    void aWriteIsLostOnlyAfterTwoFinalReads()
    {
        Books books;
        books.write();
        books.readBack(Read::Partial);
        books.ledger.readAllAgain();
        for (const Read read : {Read::Partial, Read::Partial, Read::Final})
            books.readBack(read, ClientValue());
        QCOMPARE(books.shown(), u"? lost; 1 unconfirmed"_s);
        books.readBack(Read::Final, answerWith("an older value"));
        books.ledger.readAllAgain();
        books.readBack(Read::Final, ClientValue());
        books.readBack(Read::Final, ClientValue());
        QCOMPARE(books.shown(), u"1 lost of 1 read back"_s);
    }

    void aReadFromBeforeAChangeProvesNothing()
    {
        Books books;
        books.write();
        const WriteLedger::Write due = books.ledger.beginReadBack(books.now).first();
        books.ledger.readAllAgain();
        QCOMPARE(books.ledger.endReadBack(due, answerWith(due.value), Read::Final), Fate::Unknown);
        QCOMPARE(books.ledger.counts().readBack, 0);
    }

    void aFailedWriteHasAFateAndIsNoLoss()
    {
        Books books;
        books.write(doubtfulFailure());
        QCOMPARE(books.readBack(Read::Partial), Fate::Stored);
        books.write(doubtfulFailure());
        QCOMPARE(books.readBack(Read::Final, ClientValue()), Fate::Unknown);
        QCOMPARE(books.readBack(Read::Final, ClientValue()), Fate::NotStored);
        QCOMPARE(books.ledger.counts().lost, 0);
        QCOMPARE(books.ledger.takeKeys().removable.size(), 1);
    }

    void noWriteIsReplacedUnreadAndMemoryIsBounded()
    {
        Books books;
        QSet<QByteArray> keys;
        for (size_t count = 0; count < WriteLedger::mostKeys; ++count)
            keys.insert(books.write().key.bytes());
        QCOMPARE(size_t(keys.size()), WriteLedger::mostKeys);
        QVERIFY(books.ledger.isFull() && books.ledger.keyToRead());
        books.readBack(Read::Final);
        QVERIFY(!books.ledger.isFull());
        QCOMPARE(books.write().context, "after own");
    }

    void anExpiredValueIsNoLoss()
    {
        Books books;
        books.write();
        books.readBack(Read::Final);
        books.now = books.now + WriteLedger::valuesLast;
        books.readBack(Read::Final, ClientValue());
        books.ledger.readAllAgain();
        books.readBack(Read::Final, ClientValue());
        books.readBack(Read::Final, ClientValue());
        QCOMPARE(books.shown(), u"0 lost of 1 read back"_s);
    }
};

QTEST_GUILESS_MAIN(LiveScoreTest)
#include "live_score_test.moc"
