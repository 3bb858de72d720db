// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/backup/preview_report.h"

#include "app/ringctl/parts/key_call.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "nodecore/admin/backup/restore_preview.h"
#include "nodecore/base/json_document.h"

#include <QJsonArray>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype mostPreviewedKeys = 5;

struct EffectWords {
    RestoreEffect effect;
    QLatin1StringView word; // for JSON
    QLatin1StringView text;
};

constexpr std::array effectWords{
    EffectWords{RestoreEffect::Added, "added"_L1, "absent, and would be restored"_L1},
    EffectWords{RestoreEffect::AddedBeside, "added_beside"_L1,
                "would get saved values beside the present ones"_L1},
    EffectWords{RestoreEffect::Replaced, "replaced"_L1, "changed since, and would be replaced"_L1},
    EffectWords{RestoreEffect::Pruned, "pruned"_L1, "not in the backup, and would be deleted"_L1},
    EffectWords{
        RestoreEffect::Refused, "refused"_L1,
        "strict only in the backup, strict here and saved with siblings, or a counter, set or map that does not fit; would NOT be restored"_L1},
    EffectWords{RestoreEffect::LeftDeleted, "left_deleted"_L1,
                "deleted since or lost, and would NOT be restored; --undelete restores them"_L1},
    EffectWords{RestoreEffect::LeftChanged, "left_changed"_L1,
                "changed since, and would be kept; --replace goes back"_L1},
    EffectWords{RestoreEffect::LeftNew, "left_new"_L1, "not in the backup, and would be kept"_L1},
    EffectWords{RestoreEffect::LeftExpired, "left_expired"_L1,
                "expired in the backup, and would not be restored"_L1},
    EffectWords{RestoreEffect::Unchanged, "unchanged"_L1, "holding all saved values already"_L1}};

void printPreviewJson(const Manifest& manifest, const RestorePreview& preview, const RestoreOptions& options)
{
    RestoreEffects effects = preview.effectsOf(options);
    QJsonObject all;
    for (const EffectWords& words : effectWords) {
        const KeySample& keys = effects[words.effect];
        QJsonArray first;
        for (const QByteArray& key : keys.first) {
            QJsonObject one;
            setBytesField(one, u"key"_s, key);
            first.append(one);
        }
        all.insert(words.word, QJsonObject{{u"count"_s, keys.count}, {u"first"_s, first}});
    }
    printJson({{u"backup"_s, manifest.summary()},
               {u"dry_run"_s, true},
               {u"effects"_s, all},
               {u"missing_prefixes"_s, strictGapJson(preview.strict, options.mode)},
               {u"missing_indexes"_s, indexGapJson(preview.indexes, options.mode)},
               {u"missing"_s, QJsonArray::fromStringList(preview.missing)}});
}

void printPreviewText(const RestorePreview& preview, const RestoreOptions& options)
{
    if (const QString addition = preview.strict.additionText(options.mode); !addition.isEmpty())
        print(shown(addition.toUtf8()));
    for (const auto& [effect, keys] : preview.effectsOf(options)) {
        const auto words = std::ranges::find(effectWords, effect, &EffectWords::effect);
        print(u"  %1: %2"_s.arg(counted(keys.count, u"key"_s), words->text));
        if (effect == RestoreEffect::Unchanged)
            continue;
        for (const QByteArray& key : keys.first.mid(0, mostPreviewedKeys))
            print(u"    "_s + shown(key));
        if (keys.count > mostPreviewedKeys)
            print(u"    and %1 more"_s.arg(keys.count - mostPreviewedKeys));
    }
    if (!preview.missing.isEmpty())
        note(u"ringctl: warning: %1 cannot be read. A restore needs every replica of a key."_s.arg(
            shown(preview.missing.join(u", "_s).toUtf8())));
    print(u"This was a dry run. Nothing was written."_s);
}

} // namespace

ExitCode reportPreview(const Invocation& in, const VerifiedBackup& backup, const SourceSurvey& target,
                       RestoreOptions options)
{
    InterruptiblePort port;
    Progress progress(u"comparing"_s, segmentCount);
    options.progress = [&](int segments, qint64 keys) { progress.show(keys, segments); };
    const Result<RestorePreview> preview =
        previewRestore(port, target, backup, options, WallTime{QDateTime::currentMSecsSinceEpoch()});
    progress.clear();
    if (!preview)
        return failBackup(preview.error(), in.json);
    warnOfLostStrictness(preview->strict.warnings(options.mode));
    reportIndexGap(in, preview->indexes, options.mode);
    if (in.json)
        printPreviewJson(backup.manifest(), *preview, options);
    else
        printPreviewText(*preview, options);
    return ExitCode::Ok;
}

} // namespace ringmaster::ctl
