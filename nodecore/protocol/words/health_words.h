// SPDX-License-Identifier: GPL-3.0-or-later
// The codes, severities and remedies of findings. resources/manual/operating/health.md describes each.
#pragma once

#include "nodecore/protocol/words/word.h"

#include <cstdint>

namespace ringmaster {

enum class FindingSeverity : std::uint8_t {
    Notice,   // worth knowing; no alert
    Warning,  // the next mishap may hurt
    Critical, // requests fail, or data is lost
};

template <>
inline constexpr auto wordsOf<FindingSeverity> = std::to_array<Word<FindingSeverity>>({
    {FindingSeverity::Notice, QLatin1StringView("notice")},
    {FindingSeverity::Warning, QLatin1StringView("warning")},
    {FindingSeverity::Critical, QLatin1StringView("critical")},
});

// In the order in which findings are mended: no remedy waits for that of a later code.
enum class FindingCode : std::uint8_t {
    NotManaged,
    ClusterLost,
    NodeExcluded,
    HostKeyChanged,
    AuthorityMissing,
    ServerIncomplete,
    CertificateExpired,
    AddressChanged,
    ServerBehind,
    NodePaused,
    NodeDown,
    StoreDamaged,
    Split, // a new node must reach all that run
    ServerDown,
    ServerWiped,
    DiskFull,
    JobUnfinished,
    NoAnswer,
    WritesLost,
    NodeNotServing,
    Refilling,
    PortClosed,
    RedisPortClosed,
    AvroPortClosed,
    LoginsRefused,
    KeysUnavailable,
    StrictKeysUnavailable,
    RangesUnavailable,
    SlowLink,
    RequestsFail,
    ServerReturned,
    FewReplicas,
    TokenExpires,
    TimerLost,
    BackupMissing,
    BackupFailed,
    BackupOld,
    BackupCopyFailed,
    NoBackups,
    DiskFillsUp,
    DamagedRecords,
    Backlog,
    ClockSkew,
    CertificateExpires,
    Unsupervised,
    UpgradeUnfinished,
    NoAlerts,
    AuthorityUnsaved,
    BackupsOnOneServer,
    Unknown,
};

template <>
inline constexpr auto wordsOf<FindingCode> = std::to_array<Word<FindingCode>>({
    {FindingCode::NotManaged, QLatin1StringView("not_managed")},
    {FindingCode::ClusterLost, QLatin1StringView("cluster_lost")},
    {FindingCode::NodeExcluded, QLatin1StringView("node_excluded")},
    {FindingCode::HostKeyChanged, QLatin1StringView("host_key_changed")},
    {FindingCode::AuthorityMissing, QLatin1StringView("authority_missing")},
    {FindingCode::ServerIncomplete, QLatin1StringView("server_incomplete")},
    {FindingCode::CertificateExpired, QLatin1StringView("certificate_expired")},
    {FindingCode::AddressChanged, QLatin1StringView("address_changed")},
    {FindingCode::ServerBehind, QLatin1StringView("server_behind")},
    {FindingCode::NodePaused, QLatin1StringView("node_paused")},
    {FindingCode::NodeDown, QLatin1StringView("node_down")},
    {FindingCode::StoreDamaged, QLatin1StringView("store_damaged")},
    {FindingCode::Split, QLatin1StringView("split")},
    {FindingCode::ServerDown, QLatin1StringView("server_down")},
    {FindingCode::ServerWiped, QLatin1StringView("server_wiped")},
    {FindingCode::DiskFull, QLatin1StringView("disk_full")},
    {FindingCode::JobUnfinished, QLatin1StringView("job_unfinished")},
    {FindingCode::NoAnswer, QLatin1StringView("no_answer")},
    {FindingCode::WritesLost, QLatin1StringView("writes_lost")},
    {FindingCode::NodeNotServing, QLatin1StringView("node_not_serving")},
    {FindingCode::Refilling, QLatin1StringView("refilling")},
    {FindingCode::PortClosed, QLatin1StringView("port_closed")},
    {FindingCode::RedisPortClosed, QLatin1StringView("redis_port_closed")},
    {FindingCode::AvroPortClosed, QLatin1StringView("avro_port_closed")},
    {FindingCode::LoginsRefused, QLatin1StringView("logins_refused")},
    {FindingCode::KeysUnavailable, QLatin1StringView("keys_unavailable")},
    {FindingCode::StrictKeysUnavailable, QLatin1StringView("strict_keys_unavailable")},
    {FindingCode::RangesUnavailable, QLatin1StringView("ranges_unavailable")},
    {FindingCode::SlowLink, QLatin1StringView("slow_link")},
    {FindingCode::RequestsFail, QLatin1StringView("requests_fail")},
    {FindingCode::ServerReturned, QLatin1StringView("server_returned")},
    {FindingCode::FewReplicas, QLatin1StringView("few_replicas")},
    {FindingCode::TokenExpires, QLatin1StringView("token_expires")},
    {FindingCode::TimerLost, QLatin1StringView("timer_lost")},
    {FindingCode::BackupMissing, QLatin1StringView("backup_missing")},
    {FindingCode::BackupFailed, QLatin1StringView("backup_failed")},
    {FindingCode::BackupOld, QLatin1StringView("backup_old")},
    {FindingCode::BackupCopyFailed, QLatin1StringView("backup_copy_failed")},
    {FindingCode::NoBackups, QLatin1StringView("no_backups")},
    {FindingCode::DiskFillsUp, QLatin1StringView("disk_fills_up")},
    {FindingCode::DamagedRecords, QLatin1StringView("damaged_records")},
    {FindingCode::Backlog, QLatin1StringView("backlog")},
    {FindingCode::ClockSkew, QLatin1StringView("clock_skew")},
    {FindingCode::CertificateExpires, QLatin1StringView("certificate_expires")},
    {FindingCode::Unsupervised, QLatin1StringView("unsupervised")},
    {FindingCode::UpgradeUnfinished, QLatin1StringView("upgrade_unfinished")},
    {FindingCode::NoAlerts, QLatin1StringView("no_alerts")},
    {FindingCode::AuthorityUnsaved, QLatin1StringView("authority_unsaved")},
    {FindingCode::BackupsOnOneServer, QLatin1StringView("backups_on_one_server")},
    {FindingCode::Unknown, QLatin1StringView("unknown")},
});

// An operator may have good reasons for what these findings say, and can dismiss them unless they are
// critical.
inline constexpr std::array dismissibleFindings{
    FindingCode::PortClosed, FindingCode::RedisPortClosed,  FindingCode::AvroPortClosed,
    FindingCode::NoBackups,  FindingCode::Unsupervised,     FindingCode::UpgradeUnfinished,
    FindingCode::NoAlerts,   FindingCode::AuthorityUnsaved, FindingCode::BackupsOnOneServer};

enum class RemedyAction : std::uint8_t {
    None, // only a person can help; see Remedy::advice
    Wait, // the cluster mends it by itself
    Adopt,
    Rebuild,     // a new cluster from a backup
    Start,       // the whole cluster: brings addresses, units, the timer and the servers' files up to date
    StartNodes,  // targets: nodes
    ResumeNodes, // targets: nodes
    Mend,        // targets: servers
    Rejoin,      // targets: nodes
    Replace,     // targets: servers, each of which needs a spare one
    Reinstall,   // targets: wiped servers, which replace themselves
    Retire,      // targets: servers, or nodes
    AddServer,
    Renew,
    NewAuthority,
    Continue,
    AcceptLoss,
    BackUp,
    Schedule,
    RaiseReplicas,
    Finalize,
    SetAlerts,
    SaveAuthority,
};

template <>
inline constexpr auto wordsOf<RemedyAction> = std::to_array<Word<RemedyAction>>({
    {RemedyAction::None, QLatin1StringView("none")},
    {RemedyAction::Wait, QLatin1StringView("wait")},
    {RemedyAction::Adopt, QLatin1StringView("adopt")},
    {RemedyAction::Rebuild, QLatin1StringView("rebuild")},
    {RemedyAction::Start, QLatin1StringView("start")},
    {RemedyAction::StartNodes, QLatin1StringView("start_nodes")},
    {RemedyAction::ResumeNodes, QLatin1StringView("resume_nodes")},
    {RemedyAction::Mend, QLatin1StringView("mend")},
    {RemedyAction::Rejoin, QLatin1StringView("rejoin")},
    {RemedyAction::Replace, QLatin1StringView("replace")},
    {RemedyAction::Reinstall, QLatin1StringView("reinstall")},
    {RemedyAction::Retire, QLatin1StringView("retire")},
    {RemedyAction::AddServer, QLatin1StringView("add_server")},
    {RemedyAction::Renew, QLatin1StringView("renew")},
    {RemedyAction::NewAuthority, QLatin1StringView("new_authority")},
    {RemedyAction::Continue, QLatin1StringView("continue")},
    {RemedyAction::AcceptLoss, QLatin1StringView("accept_loss")},
    {RemedyAction::BackUp, QLatin1StringView("back_up")},
    {RemedyAction::Schedule, QLatin1StringView("schedule")},
    {RemedyAction::RaiseReplicas, QLatin1StringView("raise_replicas")},
    {RemedyAction::Finalize, QLatin1StringView("finalize")},
    {RemedyAction::SetAlerts, QLatin1StringView("set_alerts")},
    {RemedyAction::SaveAuthority, QLatin1StringView("save_authority")},
});

} // namespace ringmaster
