// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/admin/bulk/files/column_meaning.h"

#include "nodecore/admin/bulk/files/column_names.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QHash<QString, ColumnMeaning> usualColumnNames()
{
    using enum ColumnKind;
    // Spaces separate meanings, and slashes the words for one meaning.
    const std::pair<ColumnKind, QString> kinds[] = {
        {Key, u"key/keys/schlüssel/clé/clave"_s},
        {Value, u"value/values/val/wert/valeur/valor"_s},
        {Identifier, u"id uuid/guid sku isbn ean"_s},
        {Name, u"name/nom/nombre product/produkt/produit/producto item/artikel email"_s},
        {Content, u"price/preis/prix/precio amount/betrag/montant count/anzahl quantity/qty/menge cost stock "
                  "total weight description/bezeichnung/beschreibung data payload"_s},
        {Other, u"code number/nummer title label city country date status"_s}};
    QHash<QString, ColumnMeaning> names;
    for (const auto& [kind, meanings] : kinds) {
        for (const QString& meaning : meanings.split(u' ')) {
            const QStringList words = meaning.split(u'/');
            for (const QString& word : words)
                names.insert(word, {kind, words.first()});
        }
    }
    return names;
}

} // namespace

ColumnMeaning meaningOf(const QByteArray& name)
{
    static const QHash<QString, ColumnMeaning> usual = usualColumnNames();
    static const QRegularExpression owner(
        u"^(user|item|artikel|product|customer|order|session|first|last|full|unit)"_s);
    const QString plain = plainName(name);
    if (usual.contains(plain))
        return usual.value(plain);
    const QString prefix = owner.match(plain).captured();
    const ColumnMeaning rest = usual.value(plain.sliced(prefix.size()));
    if (rest.kind == ColumnKind::Unknown)
        return {};
    if (rest.kind == ColumnKind::Key || rest.word == u"code" || rest.word == u"number")
        return {ColumnKind::Identifier, prefix + rest.word};
    return {rest.kind == ColumnKind::Value ? ColumnKind::Content : rest.kind, prefix + rest.word};
}

qsizetype identifierAmong(const QByteArrayList& names, const QList<qsizetype>& candidates)
{
    const auto found = std::ranges::find_if(candidates, [&names](qsizetype column) {
        const ColumnKind kind = meaningOf(names.value(column)).kind;
        return kind == ColumnKind::Key || kind == ColumnKind::Identifier;
    });
    return found == candidates.end() ? -1 : *found;
}

qsizetype likelyKeyAmong(const QByteArrayList& names, const QList<qsizetype>& candidates)
{
    const auto kindOf = [&names](qsizetype column) { return meaningOf(names.value(column)).kind; };
    const qsizetype first = candidates.first();
    if (kindOf(first) != ColumnKind::Content && kindOf(first) != ColumnKind::Value)
        return first;
    if (const qsizetype identifier = identifierAmong(names, candidates); identifier >= 0)
        return identifier;
    const auto named = std::ranges::find(candidates, ColumnKind::Name, kindOf);
    return named == candidates.end() ? first : *named;
}

} // namespace ringmaster
