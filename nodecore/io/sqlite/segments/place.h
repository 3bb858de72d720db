// SPDX-License-Identifier: GPL-3.0-or-later
// The place of a record in the order of the store: by area, then by name.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/io/sqlite/tables/change.h"

#include <compare>
#include <string_view>

namespace ringmaster::segments {

// The longest names are those of expiries: a key behind a byte and a time.
inline constexpr qsizetype maxNameBytes = Key::maxBytes + 9;

inline QByteArrayView afterAllNames()
{
    static const QByteArray name(maxNameBytes, '\xFF');
    return name;
}

// Refers to a name that somebody else owns. An empty name stands before all keys of its slot.
struct Place {
    Area area = 0;
    QByteArrayView name = {};

    friend std::strong_ordering operator<=>(const Place& a, const Place& b)
    {
        return a.area != b.area ? a.area <=> b.area : a.text() <=> b.text();
    }
    friend bool operator==(const Place& a, const Place& b)
    {
        return a.area == b.area && a.text() == b.text();
    }

private:
    std::string_view text() const { return {name.data(), static_cast<size_t>(name.size())}; }
};

// A place that owns its name. By default it stands before all records.
class Bound {
public:
    Bound() = default;
    explicit Bound(Place place)
        : m_area(place.area)
        , m_name(place.name.toByteArray())
    {}

    Place place() const { return {m_area, m_name}; }

private:
    Area m_area = 0;
    QByteArray m_name;
};

inline void writePlace(ByteWriter& to, Place place)
{
    to.varint(place.area);
    to.bytes(place.name);
}

inline Place readPlace(ByteReader& from)
{
    return {static_cast<Area>(from.varint()), from.view(maxNameBytes)};
}

} // namespace ringmaster::segments
