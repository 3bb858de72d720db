// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/editor/key_draft.h"

#include "nodecore/client/client_ttl.h"
#include "nodecore/client/rewrite.h"
#include "ui/session/cluster_facts.h"
#include "ui/session/strict_sides.h"
#include "ui/session/words.h"
#include "ui/widgets/forms/form_checks.h"
#include "ui/widgets/forms/sibling_row.h"
#include "ui/widgets/updates/update_words.h"
#include "ui/widgets/values/picture_type.h"

namespace ringmaster {
namespace {

using Expiry = std::optional<std::chrono::seconds>;

Result<Expiry> checkExpiry(const QString& typed)
{
    const QString text = typed.trimmed();
    if (text.isEmpty())
        return Expiry();
    if (text.compare(KeyDraft::tr("never"), Qt::CaseInsensitive) == 0)
        return Expiry(0);
    return parseTtl(text).transform([](std::chrono::seconds ttl) { return Expiry(ttl); });
}

QString updateAnnouncement(const KeyDraft& draft, const Expiry& ttl)
{
    const QString kind = UpdateWords::kind(*draft.kind());
    if (!draft.exists())
        return KeyDraft::tr("The key has no value. The first update creates the %1.").arg(kind);
    if (ttl)
        return ttl->count() > 0 ? KeyDraft::tr("Save lets the %1 expire in %2.").arg(kind, ttlText(*ttl))
                                : KeyDraft::tr("Save removes the expiry.");
    if (draft.opened->siblings.size() > 1)
        return KeyDraft::tr(
                   "This is the %1 of the largest side. The sides join their updates when the split heals.")
            .arg(kind);
    return KeyDraft::tr("Each update is sent at once, and merges with those of other clients.");
}

} // namespace

QByteArray KeyDraft::openedValue() const
{
    if (!exists())
        return {};
    if (kind())
        return opened->siblings.first().value;
    const auto rank = [](const ClientSibling& each) { return std::pair(!each.deleted, each.writtenMs); };
    return std::ranges::max_element(opened->siblings, {}, rank)->value;
}

QString KeyDraft::openedType() const
{
    return opened ? QString::fromLatin1(keptValueOf(opened->siblings).contentType) : QString();
}

QString KeyDraft::suitingType() const
{
    return QString::fromLatin1(typeAfterEdit(original, value.value_or(original.bytes)));
}

bool KeyDraft::hasTypedType() const
{
    const bool followsValue = contentType == suitingType() && contentType.toLatin1() != original.contentType;
    return contentType != openedType() && !followsValue;
}

bool KeyDraft::isUnsaved() const
{
    if (kind() && !exists())
        return false;
    const bool isRenamed = purpose == Purpose::Rename && name.toUtf8() != key->bytes();
    return opened && (value != openedValue() || !expiry.trimmed().isEmpty() || contentType != openedType() ||
                      isRenamed || isMerging);
}

Result<KeyEdit> KeyDraft::edit() const
{
    const Result<Key> target = purpose == Purpose::Edit ? *key : checkKey(name);
    const Result<Expiry> ttl = checkExpiry(expiry);
    if (!target)
        return std::unexpected(target.error());
    if (!value)
        return std::unexpected(value.error());
    if (!ttl)
        return std::unexpected(ttl.error());
    KeyEdit edit{.key = key.value_or(*target), .opened = *opened, .value = *value, .ttl = *ttl};
    if (contentType != openedType()) {
        const Result<QByteArray> type = parseContentType(contentType);
        if (!type)
            return std::unexpected(type.error());
        edit.contentType = *type;
    }
    if (edit.key != *target)
        edit.newName = *target;
    return edit;
}

Result<UpdateOrder> KeyDraft::orderOf(const crdt::Update& update) const
{
    return edit().transform([&](const KeyEdit& planned) {
        return UpdateOrder{.key = planned.key,
                           .update = update,
                           .ttl = (exists() ? Expiry() : planned.ttl).value_or(std::chrono::seconds(0)),
                           .ifAbsent = purpose == Purpose::Create};
    });
}

QString KeyDraft::announcement(const ClusterFacts& facts) const
{
    if (isConflict())
        return tr("This key has %1 siblings, and the latest value is shown. Merge them to edit it.")
            .arg(opened->siblings.size());
    const Result<KeyEdit> planned = edit();
    if (!planned)
        return planned.error().message;
    if (kind() && !planned->newName)
        return updateAnnouncement(*this, planned->ttl);
    if (planned->newName && isStrict(facts, planned->key) && !isStrict(facts, *planned->newName))
        return tr("A strict key cannot get a name that is not strict. Duplicate makes an ordinary copy.");
    QStringList dots;
    for (const SiblingRow& row : exists() ? siblingRows(opened->siblings, facts) : QList<SiblingRow>())
        dots += row.words;
    const QString versions = listed(dots, tr("and"));
    QStringList sentences;
    if (planned->newName)
        sentences += tr("Save writes the new name, unless it has a value, and deletes %1.").arg(versions);
    else if (!exists())
        sentences += tr("Save creates the key, unless it has a value.");
    else if (dots.size() > 1)
        sentences += tr("Save replaces the siblings %1.").arg(versions);
    else
        sentences += tr("Save replaces the version that you opened, %1.").arg(versions);
    if (exists() && planned->value == openedValue() && isUnsaved())
        sentences += tr("The value stays.");
    if (exists() && planned->contentType)
        sentences += planned->contentType->isEmpty() ? tr("It loses its type.") : tr("Its type changes.");
    if (planned->newName && isStrict(facts, *planned->newName) && !isStrict(facts, planned->key))
        sentences += tr("The new name is strict.");
    if (planned->ttl)
        sentences += planned->ttl->count() > 0 ? tr("It expires in %1.").arg(ttlText(*planned->ttl))
                                               : tr("It never expires.");
    return sentences.join(u' ');
}

} // namespace ringmaster
