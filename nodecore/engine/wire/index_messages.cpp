// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/wire/index_messages.h"

#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/wire/message_layouts.h"

namespace ringmaster::wire {

quint64 subjectOf(const NamesRequest& request)
{
    return checksumOf(request.keys.end.value_or(QByteArray()),
                      checksumOf(request.keys.start, static_cast<quint64>(request.order)));
}

void writeDeclarations(ByteWriter& to, const std::vector<IndexDeclaration>& declarations)
{
    layout::Writer{to}(layout::declarationList(declarations));
}

std::vector<IndexDeclaration> readDeclarations(ByteReader& from)
{
    std::vector<IndexDeclaration> declarations;
    layout::Reader{from}(layout::declarationList(declarations));
    return declarations;
}

void writePrefixes(ByteWriter& to, const QByteArrayList& prefixes)
{
    layout::Writer{to}(layout::prefixList(prefixes));
}

QByteArrayList readPrefixes(ByteReader& from)
{
    QByteArrayList prefixes;
    layout::Reader{from}(layout::prefixList(prefixes));
    return prefixes;
}

} // namespace ringmaster::wire
