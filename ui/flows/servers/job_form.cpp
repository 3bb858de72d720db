// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/servers/job_form.h"

#include "nodecore/admin/servers/node_settings.h"
#include "ui/flows/servers/path_field.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/settings/settings_button.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {
namespace {

QString typedIn(const QWidget* editor)
{
    if (const auto* flag = qobject_cast<const QCheckBox*>(editor))
        return flag->isChecked() ? QStringLiteral("true") : QString();
    const auto* line = qobject_cast<const QLineEdit*>(editor);
    return line != nullptr ? line->text() : QString();
}

} // namespace

JobForm::JobForm(JobRequest request, NodeSettings present, QWidget* parent)
    : QWidget(parent)
    , m_request(std::move(request))
    , m_present(std::move(present))
    , m_main(new QWidget(this))
    , m_options(new QWidget(this))
    , m_mainGrid(new QGridLayout(m_main), m_main)
    , m_optionsGrid(new QGridLayout(m_options), m_options)
    , m_fold(makeLink(tr("More options"), this, "jobOptions"))
{
    const JobFieldSet fields = fieldsOf(m_request);
    const JobTexts texts = textsOf(m_request);
    for (const JobField field : fields.main)
        addField(field, texts.value(field), m_mainGrid);
    for (const JobField field : fields.options)
        addField(field, texts.value(field), m_optionsGrid);
    m_fold->setCheckable(true);
    m_fold->setAutoDefault(false);
    m_fold->setHidden(fields.options.isEmpty());
    m_main->setHidden(fields.main.isEmpty());
    m_options->hide();
    QVBoxLayout* layout = bareColumn(this, 4);
    layout->addWidget(m_main);
    layout->addWidget(m_fold, 0, Qt::AlignRight);
    layout->addWidget(m_options);
    connect(m_fold, &QPushButton::toggled, this, [this](bool isOpen) {
        m_options->setVisible(isOpen);
        m_fold->setText(isOpen ? tr("Fewer options") : tr("More options"));
    });
}

void JobForm::addField(JobField field, const QString& text, FormGrid& grid)
{
    using Kind = JobFieldSpec::Input;
    const JobFieldSpec spec = specOf(field, m_request);
    const QString name = QLatin1String(spec.name);
    Input& input = m_inputs[field];
    input.grid = &grid;
    if (spec.input == Kind::Flag) {
        auto* flag = new QCheckBox(spec.label, this);
        flag->setChecked(!text.isEmpty());
        connect(flag, &QCheckBox::toggled, this, &JobForm::takeEdit);
        grid.addAcross(flag);
        input.editor = flag;
    } else if (spec.input == Kind::Settings) {
        input.editor = makeSettings();
        grid.addAcross(input.editor);
    } else {
        const auto pathKind = spec.input == Kind::File ? PathField::Kind::File : PathField::Kind::Folder;
        auto* path = spec.input == Kind::Line ? nullptr : new PathField(pathKind, this);
        auto* line = path != nullptr ? path->line() : new QLineEdit(this);
        line->setText(text);
        line->setPlaceholderText(spec.hint);
        connect(line, &QLineEdit::textChanged, this, &JobForm::takeEdit);
        connect(line, &QLineEdit::returnPressed, this, &JobForm::returnPressed);
        input.editor = line;
        input.row = path != nullptr ? static_cast<QWidget*>(path) : line;
    }
    if (input.row != nullptr)
        grid.addField(spec.label, input.row == input.editor ? name : name + QStringLiteral("Row"), input.row);
    input.editor->setObjectName(name);
    input.editor->setAccessibleName(spec.label);
}

QWidget* JobForm::makeSettings()
{
    m_request.settings = changedSettings(m_present, m_request);
    const auto isOffered = [kind = m_request.kind](const QString& name) {
        return checkSettings({.kind = kind, .unset = {name}}).has_value();
    };
    const auto follow = [this]<class Editor>(Editor* editor) {
        connect(editor, &Editor::edited, this, [this, editor] {
            m_request.settings = editor->settings();
            takeEdit();
        });
        return editor;
    };
    if (m_request.kind == JobKind::Configure)
        return follow(new SettingsForm(m_request.settings, isOffered, this));
    return follow(new SettingsButton(m_request.settings, isOffered, this));
}

void JobForm::takeEdit()
{
    m_mainGrid.clearErrors();
    m_optionsGrid.clearErrors();
    Q_EMIT edited();
}

std::expected<JobRequest, JobFieldError> JobForm::request() const
{
    JobTexts texts;
    for (const auto& [field, input] : m_inputs.asKeyValueRange())
        texts.insert(field, typedIn(input.editor));
    return requestFrom(m_request, texts, m_present);
}

std::optional<JobRequest> JobForm::checkedRequest()
{
    const auto typed = request();
    if (typed)
        return *typed;
    const Input input = m_inputs.value(typed.error().field);
    if (input.grid == &m_optionsGrid)
        m_fold->setChecked(true);
    input.grid->setError(input.row, typed.error().message);
    input.editor->setFocus();
    return std::nullopt;
}

void JobForm::focusFirstField()
{
    const auto typed = request();
    if (!typed)
        m_inputs.value(typed.error().field).editor->setFocus();
    else if (const QList<JobField> fields = fieldsOf(m_request).main; !fields.isEmpty())
        m_inputs.value(fields.first()).editor->setFocus();
}

} // namespace ringmaster
