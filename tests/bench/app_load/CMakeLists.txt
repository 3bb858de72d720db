# The clients of the applications in ../peers/applications.py.
ringmaster_find_optional(Nghttp2::nghttp2 NGHTTP2 nghttp2/nghttp2.h nghttp2 "the benchmark's applications")
if(TARGET Nghttp2::nghttp2)
    add_executable(app_load main.cpp link.cpp redis_clients.cpp store_clients.cpp stores.cpp ../etcd_load/grpc_channel.cpp)
    target_link_libraries(app_load PRIVATE ringmaster_options Qt6::Core Qt6::Network Nghttp2::nghttp2)
endif()
