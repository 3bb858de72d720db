// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <array>
#include <linux/capability.h>
#include <sys/syscall.h>
#include <unistd.h>

namespace ringmaster {

// While this object lives, the calling thread and the threads that it starts obey the permissions of
// files, even as root.
class FilePermissionsApply {
public:
    FilePermissionsApply()
    {
        if (::syscall(SYS_capget, &m_header, m_before.data()) != 0)
            return;
        Capabilities fewer = m_before;
        fewer[0].effective &= ~(CAP_TO_MASK(CAP_DAC_OVERRIDE) | CAP_TO_MASK(CAP_DAC_READ_SEARCH));
        m_isInForce = ::syscall(SYS_capset, &m_header, fewer.data()) == 0;
    }
    ~FilePermissionsApply()
    {
        if (m_isInForce)
            ::syscall(SYS_capset, &m_header, m_before.data());
    }
    FilePermissionsApply(const FilePermissionsApply&) = delete;
    FilePermissionsApply& operator=(const FilePermissionsApply&) = delete;

    bool isInForce() const { return m_isInForce; }

private:
    using Capabilities = std::array<__user_cap_data_struct, _LINUX_CAPABILITY_U32S_3>;

    __user_cap_header_struct m_header{.version = _LINUX_CAPABILITY_VERSION_3, .pid = 0};
    Capabilities m_before{};
    bool m_isInForce = false;
};

} // namespace ringmaster
