// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/backups/restore_card.h"

#include "ui/pages/backups/backup_texts.h"
#include "ui/session/access/permissions.h"
#include "ui/session/words.h"
#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QButtonGroup>
#include <QCheckBox>
#include <QGridLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QRadioButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

RestoreCard::RestoreCard(const PageContext& context, QWidget* parent)
    : QFrame(parent)
    , m_context(context)
    , m_title(new ElidedLabel(u"headline"_s, this))
    , m_modes(new QButtonGroup(this))
{
    setProperty("card", u"panel"_s);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(16, 12, 16, 12);
    layout->setSpacing(8);
    layout->addWidget(m_title);
    layout->addLayout(buildModes());
    layout->addLayout(buildScope());
    layout->addLayout(buildTables(), 1);
    layout->addLayout(buildActs());
    connect(m_modes, &QButtonGroup::idToggled, this, &RestoreCard::refresh);
    for (const QCheckBox* box : {m_prunes, m_users})
        connect(box, &QCheckBox::toggled, this, &RestoreCard::refresh);
    connect(m_prefix, &QLineEdit::textChanged, this, [this] { setPreview({}); });
    connect(m_prefix, &QLineEdit::returnPressed, m_compare, &QPushButton::click);
    connect(m_effects, &TextTable::chosen, this, &RestoreCard::showKeys);
    refresh();
}

QLayout* RestoreCard::buildModes()
{
    auto* grid = new QGridLayout;
    grid->setVerticalSpacing(0);
    grid->setColumnStretch(1, 1);
    int row = 0;
    const auto add = [&](RestoreMode mode, const QString& name, const QString& title,
                         const QString& meaning) {
        auto* button = new QRadioButton(title, this);
        button->setObjectName(name);
        button->setAccessibleDescription(meaning);
        m_modes->addButton(button, int(mode));
        m_forecasts[mode] = new ElidedLabel(u"secondary"_s, this);
        m_forecasts[mode]->setObjectName(name + u"Forecast"_s);
        QLabel* explanation = makeParagraph(meaning, u"secondary"_s, this);
        explanation->setContentsMargins(28, 0, 0, 4);
        grid->addWidget(button, row, 0);
        grid->addWidget(m_forecasts[mode], row++, 1);
        grid->addWidget(explanation, row++, 0, 1, 2);
    };
    add(RestoreMode::Undelete, u"restoreUndelete"_s, tr("Bring back deleted keys"),
        tr("Keys that were deleted or lost get their saved values. Values written since the backup stay."));
    add(RestoreMode::Merge, u"restoreMerge"_s, tr("Fill a new cluster"),
        tr("Adds only values that this cluster has never had. A value that it has deleted stays deleted."));
    add(RestoreMode::Replace, u"restoreReplace"_s, tr("Go back to the backup"),
        tr("Every key of the backup gets its saved values. Values written since are replaced."));
    m_modes->button(int(RestoreMode::Undelete))->setChecked(true);
    m_prunes = new QCheckBox(tr("Also delete keys that the backup does not have"), this);
    m_prunes->setObjectName(u"restorePrunes"_s);
    auto* indented = new QHBoxLayout;
    indented->addSpacing(22);
    indented->addWidget(m_prunes);
    indented->addStretch();
    grid->addLayout(indented, row, 0, 1, 2);
    return grid;
}

QLayout* RestoreCard::buildScope()
{
    m_prefix = new QLineEdit(this);
    m_prefix->setObjectName(u"restorePrefix"_s);
    m_prefix->setProperty("data", true);
    m_prefix->setAccessibleName(tr("Restore only keys that begin with"));
    m_prefix->setPlaceholderText(tr("all keys"));
    m_users = new QCheckBox(this);
    m_users->setObjectName(u"restoreUsers"_s);
    auto* row = new QHBoxLayout;
    row->addWidget(makeLabel(tr("Only the prefix"), u"secondary"_s, this));
    row->addWidget(m_prefix, 1);
    row->addWidget(m_users);
    return row;
}

QLayout* RestoreCard::buildTables()
{
    m_effects = new TextTable(m_context.theme,
                              {{tr("Keys"), 84, Qt::AlignRight}, {tr("What happens, and why")}}, this);
    m_effects->setObjectName(u"restoreEffects"_s);
    m_effects->setAccessibleName(tr("What the restore would change"));
    m_keys = new TextTable(m_context.theme, {{tr("First keys")}}, this);
    m_keys->setObjectName(u"restoreKeys"_s);
    m_keys->setAccessibleName(tr("The first keys of the chosen row"));
    auto* row = new QHBoxLayout;
    row->setSpacing(16);
    for (TextTable* table : {m_effects, m_keys}) {
        table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
        table->setMinimumHeight(76);
        row->addWidget(table, table == m_effects ? 2 : 1);
    }
    return row;
}

QLayout* RestoreCard::buildActs()
{
    m_caveat = new ElidedLabel(u"warning"_s, this);
    m_caveat->setObjectName(u"restoreCaveat"_s);
    m_compare = makeButton(tr("Preview"), this, "previewRestore");
    m_restore = makeButton(tr("Restore…"), this, "restore");
    m_restore->setProperty("kind", u"primary"_s);
    ClusterSource& source = m_context.session.source();
    const auto arguments = [this] { return BackupTexts::restoreArguments(m_choice, options()); };
    new PartCommand(
        tr("Preview"), source, [arguments] { return arguments() << u"--dry-run"_s; }, this);
    new PartCommand(tr("Restore"), source, arguments, this);
    auto* row = new QHBoxLayout;
    row->addWidget(m_compare);
    row->addWidget(m_restore);
    row->addWidget(m_caveat, 1);
    return row;
}

void RestoreCard::setBackup(const QString& folder, const ListedBackup& backup)
{
    if (folder != m_choice.folder || backup.number != m_backup.number || backup.began != m_backup.began)
        m_preview.reset();
    m_choice = {folder, backup.number};
    m_backup = backup;
    refresh();
}

void RestoreCard::setPreview(const std::optional<RestorePreview>& preview)
{
    m_preview = preview;
    m_effects->choose({});
    refresh();
}

void RestoreCard::setState(const QString& whyNot, bool isBusy)
{
    m_whyNot = whyNot;
    m_isBusy = isBusy;
    showActs();
}

RestoreOptions RestoreCard::options() const
{
    return optionsFor(RestoreMode(m_modes->checkedId()));
}

RestoreOptions RestoreCard::optionsFor(RestoreMode mode) const
{
    return {.mode = mode,
            .prefix = m_prefix->text().toUtf8(),
            .prunes = mode == RestoreMode::Replace && m_prunes->isChecked(),
            .includesUsers = m_backup.counts.reserved > 0 && m_users->isChecked()};
}

void RestoreCard::refresh()
{
    m_title->setWhole(m_backup.began.isValid()
                          ? tr("Restore backup %1 of %2")
                                .arg(QString::number(m_backup.number), BackupTexts::time(m_backup.began))
                          : tr("Restore"));
    for (const auto& [mode, label] : m_forecasts) {
        const RestoreEffects effects = m_preview ? m_preview->effectsOf(optionsFor(mode)) : RestoreEffects();
        const bool needsCare = std::ranges::any_of(effects, [](const auto& each) {
            return each.first != RestoreEffect::Added && each.first <= RestoreEffect::LeftDeleted;
        });
        const QString calmRole = effects.contains(RestoreEffect::Added) ? u"good"_s : u"secondary"_s;
        setLook(label, "role", needsCare ? u"warning"_s : calmRole);
        label->setWhole(m_preview ? BackupTexts::forecast(effects) : QString(), Qt::ElideRight);
    }
    const QList<TextRow> rows =
        m_preview ? BackupTexts::rows(m_preview->effectsOf(options())) : QList<TextRow>();
    m_effects->setRows(rows);
    m_effects->choose(rows.value(0).id);
    m_effects->setEmptyText(m_preview ? tr("Neither the backup nor the cluster has such a key.")
                                      : tr("Preview compares the backup with the cluster, and shows what "
                                           "each choice would change. It writes nothing."));
    QString caveat =
        m_preview && m_preview->isForeign ? tr("This is a backup of another cluster.") : QString();
    const RestoreMode mode = options().mode;
    if (m_preview && !(m_preview->strict.warnings(mode) + m_preview->indexes.warnings(mode)).isEmpty())
        caveat = BackupTexts::missingPrefixes(m_preview->strict, m_preview->indexes, mode).first();
    if (m_preview && !m_preview->missing.isEmpty())
        caveat = tr("A restore needs every replica, but cannot read %1.")
                     .arg(visibleText(listed(m_preview->missing, tr("and"))));
    m_caveat->setWhole(caveat, Qt::ElideRight);
    showKeys();
    showActs();
}

void RestoreCard::showActs()
{
    const RestoreOptions chosen = options();
    const bool isReady = m_backup.began.isValid() && !m_isBusy;
    QString whyNotRestore = m_whyNot;
    if (whyNotRestore.isEmpty() && !m_preview)
        whyNotRestore = tr("Preview the restore first.");
    else if (whyNotRestore.isEmpty() && !m_preview->missing.isEmpty())
        whyNotRestore = tr("A restore would stop halfway. Preview again when all nodes answer.");
    else if (whyNotRestore.isEmpty() && !chosen.includesUsers &&
             m_preview->strict.prefixesOf(RestoredKind::Strict, chosen.mode).isEmpty() &&
             m_preview->indexes.added(chosen.mode).isEmpty() &&
             BackupTexts::changedKeys(m_preview->effectsOf(chosen)) == 0)
        whyNotRestore = tr("This choice would change nothing.");
    setAllowed(m_compare, m_whyNot, isReady);
    setAllowed(m_restore, whyNotRestore, isReady);
    setAllowed(m_prunes,
               chosen.mode == RestoreMode::Replace ? QString() : tr("Only when going back to the backup."),
               true);
    m_users->setText(BackupTexts::reservedChoice(m_backup));
    setAllowed(m_users,
               m_backup.counts.reserved > 0 ? QString() : tr("The backup has neither users nor alerts."),
               true);
    m_prefix->setReadOnly(m_isBusy);
}

void RestoreCard::showKeys()
{
    QList<TextRow> rows;
    if (m_preview && !m_effects->rows().isEmpty()) {
        const KeySample sample =
            m_preview->effectsOf(options())[RestoreEffect(m_effects->chosenId().toInt())];
        for (const QByteArray& key : sample.first)
            rows.append({key, {{visibleBytes(key), FontRole::Mono}}});
        if (const qint64 more = sample.count - sample.first.size(); more > 0)
            rows.append({QByteArray(1, '\0'), {{tr("and %1 more").arg(grouped(more)), FontRole::Secondary}}});
    }
    m_keys->setRows(rows);
}

} // namespace ringmaster
