// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/bulk/redis_prompt.h"

#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/command/command_link.h"

#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

RedisPrompt::RedisPrompt(ClusterSource& source, std::function<QList<QUrl>()> nodes, QWidget* parent)
    : QDialog(parent)
    , m_nodes(std::move(nodes))
    , m_count(makeParagraph({}, u"strong"_s, this, "redisCount"))
    , m_details(new QPlainTextEdit(this))
    , m_problem(makeParagraph({}, u"bad"_s, this, "redisProblem"))
    , m_compare(makeButton(tr("Compare"), this, "compareRedis"))
    , m_import(makeButton(tr("Import"), this, "importRedis"))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Import from Redis"));
    resize(680, 640);
    m_details->setObjectName(u"redisDetails"_s);
    m_details->setAccessibleName(tr("What cannot come along"));
    m_details->setPlaceholderText(
        tr("Keys that cannot be imported, and commands that Ringmaster lacks, appear here."));
    m_details->setReadOnly(true);
    m_details->setTabChangesFocus(true);
    connect(m_compare, &QPushButton::clicked, this, &RedisPrompt::compare);
    connect(m_import, &QPushButton::clicked, this, &RedisPrompt::askImport);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->addWidget(makeLabel(windowTitle(), u"title"_s, this));
    layout->addWidget(
        makeLabel(tr("Copies strings, hashes and sets with their TTLs. The server is only read."),
                  u"secondary"_s, this));
    m_form = makeForm();
    layout->addSpacing(4);
    layout->addLayout(m_form);
    layout->addWidget(m_count);
    layout->addWidget(m_details, 1);
    layout->addWidget(m_problem);
    auto* buttons = new DialogButtons(this);
    buttons->addAside(new CommandLink(
        source, [this] { return arguments(); }, this));
    buttons->addMain(m_import);
    buttons->pressOnReturn(buttons->addAct(m_compare));
    layout->addLayout(buttons);
    m_address->setFocus();
    forgetComparison();
}

QLineEdit* RedisPrompt::addField(QFormLayout* form, const QString& label, const QString& name,
                                 const QString& hint)
{
    auto* field = new QLineEdit(this);
    field->setObjectName(name);
    field->setAccessibleName(label);
    field->setPlaceholderText(hint);
    connect(field, &QLineEdit::textChanged, this, &RedisPrompt::forgetComparison);
    form->addRow(label, field);
    return field;
}

QFormLayout* RedisPrompt::makeForm()
{
    auto* form = new QFormLayout;
    m_address = addField(form, tr("Address"), u"redisAddress"_s,
                         tr("redis://HOST:6379/0, or rediss://USER@HOST with TLS"));
    m_password = addField(form, tr("Password"), u"redisPassword"_s, tr("none"));
    m_master = addField(form, tr("Sentinel's master"), u"redisMaster"_s,
                        tr("its name, if the address is a Sentinel with several"));
    m_sentinelPassword =
        addField(form, tr("Sentinel's password"), u"redisSentinelPassword"_s, tr("none, or the same"));
    for (QLineEdit* secret : {m_password, m_sentinelPassword})
        secret->setEchoMode(QLineEdit::Password);
    m_authority = addField(form, tr("Trusted authority"), u"redisAuthority"_s,
                           tr("a file; empty: the authorities that this machine trusts"));
    m_certificate = addField(form, tr("Your certificate"), u"redisCertificate"_s,
                             tr("optional: NAME.crt, with its key in NAME.key"));
    m_prefix = addField(form, tr("Only the prefix"), u"redisPrefix"_s, tr("all keys"));
    return form;
}

Result<RedisImport> RedisPrompt::request() const
{
    const QString typed = m_address->text().trimmed();
    return RedisAddress::parse(typed.contains(u"://") ? typed : u"redis://"_s + typed)
        .transform([this](RedisAddress source) {
            if (!m_password->text().isEmpty())
                source.password = m_password->text().toUtf8();
            source.master = m_master->text().trimmed().toUtf8();
            source.sentinelPassword = m_sentinelPassword->text().toUtf8();
            if (source.usesTls)
                source.tls = {
                    .authority = m_authority->text(), .certificate = m_certificate->text(), .key = {}};
            return RedisImport{.source = std::move(source), .prefix = m_prefix->text().toUtf8()};
        });
}

// The passwords stay out: ringctl takes them from its environment.
QStringList RedisPrompt::arguments() const
{
    const RedisImport asked = request().value_or(RedisImport{.source = {.host = u"HOST"_s}});
    QStringList words{u"import"_s, asked.source.text(), u"--keep-going"_s};
    for (const auto& [option, value] : {std::pair{u"--source-ca="_s, asked.source.tls.authority},
                                        {u"--source-cert="_s, asked.source.tls.certificate},
                                        {u"--source-master="_s, m_master->text().trimmed()},
                                        {u"--prefix="_s, m_prefix->text()}}) {
        if (!value.isEmpty())
            words.append(option + value);
    }
    return words;
}

void RedisPrompt::forgetComparison()
{
    m_comparison.reset();
    const Result<RedisImport> asked = request();
    for (QLineEdit* field : {m_authority, m_certificate})
        m_form->setRowVisible(field, asked && asked->source.usesTls);
    m_count->setText(tr("Compare first, to see what would be imported."));
    m_details->clear();
    m_problem->clear();
    m_import->setEnabled(false);
}

void RedisPrompt::compare()
{
    forgetComparison();
    Result<RedisImport> asked = request();
    if (!asked)
        return m_problem->setText(asked.error().message);
    asked->others = RedisImport::Others::AreNamed;
    m_comparison = std::make_unique<RedisImportJob>(m_nodes(), *asked, BulkOptions{.isDryRun = true});
    connect(m_comparison.get(), &BulkJob::progressed, this, &RedisPrompt::showComparison);
    connect(m_comparison.get(), &BulkJob::finished, this, &RedisPrompt::showComparison);
    m_count->setText(tr("Connecting…"));
    m_comparison->begin();
}

void RedisPrompt::showComparison()
{
    const BulkReport& report = m_comparison->report();
    const auto keys = [](qint64 count) { return counted(count, tr("key"), tr("keys")); };
    QStringList counts{tr("%1 to import").arg(keys(report.done))};
    for (const auto& [count, words] : {std::pair{report.skipped, tr("%1 equal")},
                                       {report.failed, tr("%1 left out")},
                                       {m_comparison->pruned(), tr("%1 only in this cluster, which stay")}}) {
        if (count > 0)
            counts.append(words.arg(grouped(count)));
    }
    const bool isFinished = m_comparison->isFinished();
    m_count->setText(report.problem ? QString()
                                    : counts.join(u" · "_s) + (isFinished ? QString() : tr(" so far")));
    m_problem->setText(report.problem ? visibleText(report.problem->message) : QString());
    m_import->setEnabled(report.done > 0 && !report.problem);
    if (!isFinished)
        return;
    QStringList lines;
    for (const QString& warning : report.warnings)
        lines.append(visibleText(warning));
    for (auto reason = m_comparison->leftOut().cbegin(); reason != m_comparison->leftOut().cend(); ++reason)
        lines.append(tr("%1 left out: %2").arg(keys(reason.value()), visibleText(reason.key())));
    if (!report.failures.isEmpty())
        lines.append(QString());
    for (const BulkFailure& failure : report.failures)
        lines.append(tr("%1: %2").arg(visibleBytes(failure.key), visibleText(failure.error.message)));
    m_details->setPlainText(lines.isEmpty() && !report.problem ? tr("Everything can come along.")
                                                               : lines.join(u'\n'));
}

void RedisPrompt::askImport()
{
    const Result<RedisImport> asked = request();
    accept();
    if (asked)
        Q_EMIT importAsked(*asked);
}

} // namespace ringmaster
