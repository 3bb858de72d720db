// SPDX-License-Identifier: GPL-3.0-or-later
// A file of keys and values, as it is imported. The first byte of the input chooses the options, the second
// says how the file is cut up.
#include "nodecore/admin/bulk/files/record_writer.h"
#include "tests/fuzz/fuzz.h"

using namespace ringmaster;
using fuzz::require;

namespace {

struct Outcome {
    std::optional<Record> record; // nothing: a line was refused
    qint64 line = 0;
    friend bool operator==(const Outcome&, const Outcome&) = default;
};

class Import {
public:
    explicit Import(ReadOptions options)
        : m_reader(std::move(options))
    {}
    void feed(QByteArrayView piece)
    {
        m_reader.feed(piece.toByteArray());
        takeAll();
    }
    std::vector<Outcome> finish()
    {
        m_reader.end();
        takeAll();
        require(!m_reader.next(), "after the end there is nothing");
        return m_reader.findings().refusal ? std::vector<Outcome>() : std::move(m_outcomes);
    }

private:
    void takeAll()
    {
        while (const std::optional<Result<Record>> next = m_reader.next()) {
            const bool good = next->has_value();
            m_outcomes.push_back({good ? std::optional(**next) : std::nullopt, m_reader.line()});
            if (good)
                m_outcomes.back().record->ttls.clear(); // they depend on the time
        }
    }
    RecordReader m_reader;
    std::vector<Outcome> m_outcomes;
};

// Written out again they are read as the same.
void checkRoundTrip(RecordFormat format, const std::vector<Outcome>& outcomes)
{
    Import import({.fileName = u'.' + nameOf(format)});
    RecordWriter writer({format}, [&](const QByteArray& bytes) {
        import.feed(bytes);
        return Result<void>();
    });
    std::vector<Record> written;
    for (const Outcome& outcome : outcomes) {
        if (outcome.record && writer.write(*outcome.record))
            written.push_back(*outcome.record);
    }
    require(writer.finish().has_value(), "the export ends");
    const std::vector<Outcome> again = import.finish();
    require(std::equal(again.begin(), again.end(), written.begin(), written.end(),
                       [](const Outcome& read, const Record& record) {
                           return read.record && read.record->key == record.key &&
                                  read.record->values == record.values;
                       }),
            "records come back from their format");
}

ReadOptions optionsOf(quint8 choice)
{
    if (choice >= 176 && choice < 192)
        return {.format = RecordFormat::RedisJson};
    return {.fileName = u'.' + nameOf(static_cast<RecordFormat>(choice % 6)),
            .rowAsJson = choice >= 192,
            .asCounters = choice >= 160 && choice < 176};
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayView bytes = fuzz::viewOf(data, size);
    const ReadOptions options = optionsOf(fuzz::takeChoice(bytes));
    const quint8 pattern = fuzz::takeChoice(bytes);
    (void)recordFormatOfLine(bytes.toByteArray());
    Import whole(options);
    whole.feed(bytes);
    const std::vector<Outcome> outcomes = whole.finish();
    Import cut(options);
    fuzz::inPieces(bytes, pattern, [&](QByteArrayView piece) {
        cut.feed(piece);
        return true;
    });
    require(cut.finish() == outcomes, "records do not depend on how a file is cut up");
    for (const RecordFormat other : {RecordFormat::JsonLines, RecordFormat::Csv, RecordFormat::Tsv})
        checkRoundTrip(other, outcomes);
    return 0;
}
