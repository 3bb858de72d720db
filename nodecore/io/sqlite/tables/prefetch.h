// SPDX-License-Identifier: GPL-3.0-or-later
// Starts to load memory that will be needed soon. Records lie all over the heap, so a loop over many of them
// would mostly wait. No address needs to be valid.
#pragma once

#include <QByteArray>

#include <algorithm>
#include <bit>

namespace ringmaster {

inline void prefetchLine(const void* address)
{
    __builtin_prefetch(address);
    asm volatile(""); // GCC drops the calls of a function that only prefetches
}

inline void prefetchBytes(const void* first, size_t count)
{
    constexpr size_t cacheLine = 64;
    if (first == nullptr || count == 0)
        return;
    for (size_t at = 0; at < count; at += cacheLine)
        prefetchLine(static_cast<const char*>(first) + at);
    prefetchLine(static_cast<const char*>(first) + count - 1);
}

template <class Object>
void prefetchObject(const Object* object)
{
    prefetchBytes(object, sizeof(Object));
}

// The reference count, which stands right before the bytes.
inline void prefetchCount(const QByteArray& bytes)
{
    prefetchLine(std::bit_cast<const void*>(std::bit_cast<quintptr>(bytes.constData()) - sizeof(QArrayData)));
}

// The count and the first bytes; the processor fetches the rest by itself.
inline void prefetch(const QByteArray& bytes)
{
    prefetchCount(bytes);
    prefetchBytes(bytes.constData(), static_cast<size_t>(std::min<qsizetype>(bytes.size(), 256)));
}

} // namespace ringmaster
