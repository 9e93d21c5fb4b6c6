// What is simulated of a machine beyond time, randomness and threads.
#pragma once

namespace tools::program {

class DiskLayer;
class FileView;
class IpcObjects;
class SocketLayer;
class StatusLayer;

// A server has all. Another program may have a disk.
struct Layers {
  DiskLayer* disk = nullptr;
  FileView* view = nullptr;
  StatusLayer* status = nullptr;
  SocketLayer* sockets = nullptr;
  IpcObjects* ipc = nullptr;
};

}  // namespace tools::program
