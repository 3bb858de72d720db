# Sets of headers that most units of a layer read. A change to one of them compiles all users of the set again.

# CMake's prologue would make our headers system headers, in which the compiler reports no warnings.
set(CMAKE_PCH_PROLOGUE "")

# ringmaster_header_set(NAME [EXTENDS set...] USES library... HEADERS header...)
function(ringmaster_header_set name)
    cmake_parse_arguments(ARG "" "" "EXTENDS;USES;HEADERS" ${ARGN})
    add_library(headers_${name} INTERFACE)
    list(TRANSFORM ARG_EXTENDS PREPEND headers_)
    target_link_libraries(headers_${name} INTERFACE ${ARG_EXTENDS} ${ARG_USES})
    target_precompile_headers(headers_${name} INTERFACE ${ARG_HEADERS})
    # A precompiled header serves only the level of optimisation that it was compiled with.
    foreach(target precompiled_${name} precompiled_${name}_unoptimised)
        add_library(${target} STATIC EXCLUDE_FROM_ALL "${CMAKE_BINARY_DIR}/empty.cxx")
        target_link_libraries(${target} PRIVATE headers_${name})
    endforeach()
    target_compile_options(precompiled_${name}_unoptimised PRIVATE ${ringmaster_unoptimised})
endfunction()
file(CONFIGURE OUTPUT empty.cxx CONTENT "")

# ringmaster_precompiled(TARGET SET [UNOPTIMISED]): compiles the target with that set of headers.
function(ringmaster_precompiled target set)
    if(ARGN STREQUAL "UNOPTIMISED")
        target_compile_options(${target} PRIVATE ${ringmaster_unoptimised})
        string(APPEND set _unoptimised)
    endif()
    target_precompile_headers(${target} REUSE_FROM precompiled_${set})
endfunction()

ringmaster_header_set(engine USES ringmaster_options Qt6::Core HEADERS
    <algorithm> <array> <chrono> <cmath> <deque> <functional> <map> <memory> <numeric> <optional> <set> <span>
    <unordered_map> <utility> <variant> <vector>
    <QHash> <QMap> <QObject> <QSet> <QStringList> <QtEndian>
    <nodecore/base/env/clock.h> <nodecore/base/env/log.h> <nodecore/base/env/timers.h> <nodecore/base/env/transport.h>
    <nodecore/engine/membership/table/member_table.h> <nodecore/engine/request/client_request.h>
    <nodecore/engine/ring/partitioner.h> <nodecore/engine/ring/ring_view.h>
    <nodecore/engine/version/crdt/state.h> <nodecore/engine/version/kinds.h> <nodecore/engine/wire/message.h>)

# This set serves several groups, so it has headers that some of them may not use. tests/repo/layers keeps them apart.
ringmaster_header_set(network EXTENDS engine USES Qt6::Network Qt6::Sql HEADERS
    <condition_variable> <mutex> <thread>
    <QCoreApplication> <QDateTime> <QDeadlineTimer> <QDir> <QElapsedTimer> <QFile> <QHostAddress> <QJsonArray>
    <QJsonDocument> <QJsonObject> <QPointer> <QProcess> <QRandomGenerator> <QRegularExpression> <QSocketNotifier>
    <QSslConfiguration> <QStringDecoder> <QTcpServer> <QTcpSocket> <QThread> <QTimer> <QUrl>
    <nodecore/base/json_document.h> <nodecore/client/client_json.h> <nodecore/client/node_client.h>
    <nodecore/protocol/route.h> <nodecore/protocol/words/error_word.h>)

ringmaster_header_set(window EXTENDS network USES Qt6::WebSockets Qt6::Widgets HEADERS
    <QAction> <QApplication> <QBoxLayout> <QButtonGroup> <QDialog> <QFormLayout> <QGridLayout> <QHeaderView> <QKeyEvent>
    <QLabel> <QLineEdit> <QListView> <QMenu> <QPainter> <QPlainTextEdit> <QPushButton> <QScrollArea> <QStyledItemDelegate>
    <QTableView> <QToolButton> <QTreeView>
    <ui/session/session.h> <ui/theme/theme.h>)

ringmaster_header_set(tests EXTENDS network USES Qt6::Test HEADERS
    <QtTest> <tests/support/patience.h> <tests/support/virtual_cluster.h>)

ringmaster_header_set(window_tests EXTENDS window USES Qt6::Test HEADERS
    <QMainWindow> <QtTest> <tests/support/patience.h>)
