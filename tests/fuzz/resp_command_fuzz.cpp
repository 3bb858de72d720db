// SPDX-License-Identifier: GPL-3.0-or-later
// A client's stream of bytes at the Redis port. The first byte of the input says how the stream is cut up.
// The words of the first command are matched with each other as patterns.
#include "nodecore/protocol/glob.h"
#include "nodecore/server/api/resp/command_reader.h"
#include "nodecore/server/api/resp/leading_gets.h"
#include "tests/fuzz/fuzz.h"

using namespace ringmaster;
using fuzz::require;

namespace {

constexpr qsizetype maxCommandBytes = 1000;

class Receiver {
public:
    bool receive(QByteArrayView bytes)
    {
        m_in += bytes;
        QByteArrayView rest = m_in;
        while (const std::optional<RespCommand> command = m_reader.next(rest)) {
            require(!command->words.empty(), "a command has a name");
            require(command->bytes() <= maxCommandBytes || command->isWhole, "a command is bounded");
            commands.push_back(command->words);
        }
        m_in = rest.toByteArray();
        require(m_in.size() <= RespCommandReader::maxLineBytes, "bytes are used when they arrive");
        return m_reader.problem().isEmpty();
    }
    std::vector<std::vector<QByteArray>> commands;

private:
    RespCommandReader m_reader{maxCommandBytes};
    QByteArray m_in;
};

void checkLeadingGets(QByteArrayView stream)
{
    const LeadingGets gets = leadingGetsIn(stream);
    RespCommandReader reader(2 * Key::maxBytes);
    QByteArrayView rest = stream;
    for (size_t i = 0; i < gets.keys.size(); ++i) {
        const std::optional<RespCommand> command = reader.next(rest);
        require(command && command->words.size() == 2 && command->words[0].toUpper() == "GET" &&
                    command->words[1] == gets.keys[i].bytes() && stream.size() - rest.size() == gets.ends[i],
                "the short way reads what the reader reads");
    }
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size)
{
    QByteArrayView stream = fuzz::viewOf(data, size);
    const quint8 pattern = fuzz::takeChoice(stream);
    checkLeadingGets(stream);
    Receiver whole;
    whole.receive(stream);
    Receiver cut;
    fuzz::inPieces(stream, pattern, [&](QByteArrayView piece) { return cut.receive(piece); });
    require(cut.commands == whole.commands, "commands do not depend on how the stream is cut up");

    if (whole.commands.empty() || whole.commands.front().size() < 2)
        return 0;
    const QByteArray& glob = whole.commands.front()[0];
    const QByteArray& text = whole.commands.front()[1];
    require(!Glob(glob).matches(text) || text.startsWith(literalPrefixOf(glob)), "a match has the prefix");
    return 0;
}
