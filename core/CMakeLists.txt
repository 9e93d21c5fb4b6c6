# The protocol and its applications. A directory uses only those before it.
folder(base TUNE CORE)
folder(event USES core/base)
folder(group TUNE CORE USES core/event)
folder(detect TUNE CORE USES core/group)
folder(order TUNE CORE USES core/group)
folder(message TUNE NODE USES core/order)
folder(trace USES core/message)
folder(store TUNE CORE USES core/message)
folder(app TUNE CORE USES core/trace)
folder(node TUNE NODE USES core/detect core/store core/app)
set_target_properties(bellwether_core_node PROPERTIES UNITY_BUILD_BATCH_SIZE 12)  # the largest: a change recompiles half
folder(apps/key_value TUNE RECORDS USES core/app)
folder(apps/city TUNE RECORDS USES core/app)

if(whole_library)
  folder(library TUNE RECORDS USES core/app)
  public_library(library node)
endif()
