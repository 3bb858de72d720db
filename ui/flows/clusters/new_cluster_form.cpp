// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/clusters/new_cluster_form.h"

#include "ui/theme/details_link.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/forms/form_grid.h"
#include "ui/widgets/settings/settings_button.h"

#include <QButtonGroup>
#include <QFileDialog>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace ringmaster {
namespace {

constexpr int numberWidth = 44;

QPushButton* addChoice(QButtonGroup* group, QHBoxLayout* row, const QString& text, int id)
{
    auto* button = new QPushButton(text, row->parentWidget());
    button->setProperty("kind", QStringLiteral("choice"));
    button->setCheckable(true);
    group->addButton(button, id);
    row->addWidget(button);
    return button;
}

} // namespace

NewClusterForm::NewClusterForm(QWidget* parent)
    : QFrame(parent)
{
    setProperty("card", QStringLiteral("panel"));
    auto* fields = new QWidget(this);
    m_grid = std::make_unique<FormGrid>(new QGridLayout(fields), fields);
    addFields();
    auto* more = new DetailsLink(tr("More options of the new cluster"), this, tr("More options"));
    more->setObjectName(QStringLiteral("newMore"));
    auto* rare = new QWidget(this);
    rare->hide();
    connect(more, &DetailsLink::toggled, rare, &QWidget::setVisible);
    addRareFields(rare);
    m_problem = makeParagraph({}, QStringLiteral("bad"), this, "newClusterProblem");
    m_problem->hide();
    m_create = makeButton(tr("Create and open"), this, "createCluster");
    m_create->setProperty("kind", QStringLiteral("primary"));
    forwardFocus(this, m_create);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 14, 20, 16);
    layout->setSpacing(8);
    layout->addWidget(makeLabel(tr("New local cluster"), QStringLiteral("headline"), this));
    layout->addWidget(fields);
    layout->addWidget(more, 0, Qt::AlignLeft);
    layout->addWidget(rare);
    layout->addWidget(m_problem);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_create);
    buttons->addStretch(1);
    buttons->addWidget(makeSettings());
    layout->addLayout(buttons);
    connect(m_create, &QPushButton::clicked, this, &NewClusterForm::create);
    for (QLineEdit* edit : findChildren<QLineEdit*>())
        connect(edit, &QLineEdit::returnPressed, this, &NewClusterForm::create);
    showDefaults();
}

NewClusterForm::~NewClusterForm() = default;

void NewClusterForm::addFields()
{
    m_name = m_grid->addLine(tr("Name"), QStringLiteral("newName"), false);
    m_grid->addField(tr("Nodes"), QStringLiteral("newNodes"), makeNodeChoice());
    m_grid->addField(tr("Copies"), QStringLiteral("newCopies"), makeCopies());
    connect(m_name, &QLineEdit::textEdited, this, &NewClusterForm::showDefaults);
    connect(m_nodes, &QButtonGroup::idClicked, this, &NewClusterForm::showDefaults);
    for (QLineEdit* edit : {m_replicas, m_readQuorum, m_writeQuorum})
        connect(edit, &QLineEdit::textChanged, this, &NewClusterForm::showMeaning);
}

void NewClusterForm::addRareFields(QWidget* rare)
{
    FormGrid rareGrid(new QGridLayout(rare), rare);
    m_basePort = rareGrid.addLine(tr("Base port"), QStringLiteral("newBasePort"), false);
    m_basePort->setPlaceholderText(tr("any free ports"));
    rareGrid.addField(tr("Folder"), QStringLiteral("newFolderRow"), makeFolder());
    rareGrid.addField(tr("Partitioner"), QStringLiteral("newPartitioner"), makePartitioners());
}

QWidget* NewClusterForm::makeSettings()
{
    const auto isOffered = [](const QString& name) {
        static const QStringList ownFields =
            QStringLiteral("replicas read-quorum write-quorum partitioner").split(u' ');
        return !ownFields.contains(name) && checkLocalSettings({.kind = JobKind::Create, .unset = {name}});
    };
    m_settings = new SettingsButton(NewCluster().settings, isOffered, this);
    m_settings->setObjectName(QStringLiteral("newSettings"));
    m_settings->setProperty("kind", QStringLiteral("link"));
    return m_settings;
}

QWidget* NewClusterForm::makeNodeChoice()
{
    auto* owner = new QWidget(this);
    QHBoxLayout* row = bareRow(owner, 8);
    m_nodes = new QButtonGroup(this);
    for (const int count : {1, 3, 5, 7, 12}) {
        auto* button = addChoice(m_nodes, row, QString::number(count), count);
        button->setObjectName(QStringLiteral("newNodes%1").arg(count));
        button->setAccessibleName(tr("%1 nodes").arg(count));
    }
    m_nodes->button(3)->setChecked(true);
    row->addStretch(1);
    return owner;
}

QWidget* NewClusterForm::makeCopies()
{
    auto* owner = new QWidget(this);
    QHBoxLayout* row = bareRow(owner, 8);
    const auto add = [&](const QString& letter, const QString& name, const QString& meaning) {
        auto* edit = new QLineEdit(owner);
        edit->setFixedWidth(numberWidth);
        edit->setObjectName(name);
        edit->setAccessibleName(meaning);
        edit->setToolTip(plainToolTip(meaning));
        row->addWidget(makeLabel(letter, QStringLiteral("strong"), owner));
        row->addWidget(edit);
        return edit;
    };
    m_replicas = add(tr("N"), QStringLiteral("newReplicas"), tr("Nodes that hold each key"));
    m_readQuorum = add(tr("R"), QStringLiteral("newReadQuorum"), tr("Answers that a read waits for"));
    m_writeQuorum = add(tr("W"), QStringLiteral("newWriteQuorum"), tr("Nodes that must store a write"));
    m_meaning = makeParagraph({}, QStringLiteral("secondary"), owner);
    row->addWidget(m_meaning, 1);
    return owner;
}

QWidget* NewClusterForm::makePartitioners()
{
    auto* owner = new QWidget(this);
    QHBoxLayout* row = bareRow(owner, 8);
    m_partitioner = new QButtonGroup(this);
    addChoice(m_partitioner, row, QStringLiteral("md5"), 0)->setChecked(true);
    addChoice(m_partitioner, row, QStringLiteral("md5-mod-10000"), 1)
        ->setToolTip(plainToolTip(tr("For tokens that are placed by hand at 0 to 9999")));
    row->addStretch(1);
    return owner;
}

QWidget* NewClusterForm::makeFolder()
{
    auto* owner = new QWidget(this);
    QHBoxLayout* row = bareRow(owner, 8);
    m_folder = new QLineEdit(owner);
    m_folder->setObjectName(QStringLiteral("newFolder"));
    m_folder->setAccessibleName(tr("Folder"));
    auto* choose = new QPushButton(tr("Choose…"), owner);
    row->addWidget(m_folder, 1);
    row->addWidget(choose);
    connect(choose, &QPushButton::clicked, this, &NewClusterForm::chooseFolder);
    return owner;
}

void NewClusterForm::chooseFolder()
{
    auto* dialog = new QFileDialog(this, tr("Choose an empty folder"), m_folder->text());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& folder) {
        m_folder->setText(folder);
        m_folder->setModified(true);
    });
    dialog->open();
}

void NewClusterForm::setKnown(const QList<KnownCluster>& known)
{
    QStringList before;
    QStringList now;
    for (const KnownCluster& cluster : m_known)
        before.append(cluster.place);
    for (const KnownCluster& cluster : known)
        now.append(cluster.place);
    m_known = known;
    if (before != now)
        showDefaults();
}

// A field that was edited keeps its text.
void NewClusterForm::showDefaults()
{
    const int nodes = m_nodes->checkedId();
    if (!m_name->isModified())
        m_name->setText(freeClusterName(m_known));
    if (!m_folder->isModified())
        m_folder->setText(folderFor(m_name->text().trimmed()));
    if (!m_basePort->isModified()) {
        const int base = freeBasePort(m_known, nodes);
        m_basePort->setText(base > 0 ? QString::number(base) : QString());
    }
    const int replicas = std::min(3, nodes);
    if (!m_replicas->isModified())
        m_replicas->setText(QString::number(replicas));
    for (QLineEdit* quorum : {m_readQuorum, m_writeQuorum}) {
        if (!quorum->isModified())
            quorum->setText(QString::number(replicas / 2 + 1));
    }
    showMeaning();
}

void NewClusterForm::showMeaning()
{
    const Replication r = wanted().replication;
    m_meaning->setText(r.isStrong() ? tr("R + W > N: reads are fresh while no node fails")
                                    : tr("R + W ≤ N: a read may miss the last write"));
}

NewCluster NewClusterForm::wanted() const
{
    NewCluster cluster;
    cluster.name = m_name->text().trimmed();
    cluster.nodes = m_nodes->checkedId();
    cluster.replication = {m_replicas->text().toInt(), m_readQuorum->text().toInt(),
                           m_writeQuorum->text().toInt()};
    bool isNumber = true;
    const QString base = m_basePort->text().trimmed();
    cluster.basePort = base.isEmpty() ? 0 : base.toInt(&isNumber);
    if (!isNumber)
        cluster.basePort = -1; // refused with the range
    cluster.partitioner = m_partitioner->checkedButton()->text();
    cluster.folder = m_folder->text().trimmed();
    cluster.settings = m_settings->settings();
    return cluster;
}

void NewClusterForm::create()
{
    const NewCluster cluster = wanted();
    const Result<void> done = createCluster(cluster);
    m_problem->setText(done ? QString() : done.error().message);
    m_problem->setVisible(!done);
    if (!done)
        return;
    for (QLineEdit* edit : findChildren<QLineEdit*>())
        edit->setModified(false); // the next cluster needs other names
    Q_EMIT created(cluster.folder);
}

} // namespace ringmaster
