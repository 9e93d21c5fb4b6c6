// What is simulated of a machine beyond time, randomness and threads.
#pragma once

namespace tools::program {

class DiskLayer;
class FileView;
class IpcObjects;
class Listings;
class SocketLayer;
class StatusLayer;

// A server has all. Another program has a view with its listings, and may have a disk.
struct Layers {
  DiskLayer* disk = nullptr;
  FileView* view = nullptr;
  Listings* listings = nullptr;
  StatusLayer* status = nullptr;
  SocketLayer* sockets = nullptr;
  IpcObjects* ipc = nullptr;
};

}  // namespace tools::program
