// Your own way to carry messages between members, in place of TCP and UDP.
//
// A message is a string of bytes. It may be lost, delayed, reordered, duplicated, cut short or damaged, and may reach a
// later process of its member: none of that makes the group wrong, and the protocol retransmits. For progress, most
// messages among a majority of members must arrive, in both directions and well within Timing::answer_timeout. Links
// that keep the order are faster.
//
// What the transport must ensure:
//   - Only members of this group can send. Messages are neither signed nor encrypted.
//   - A message arrives whole and by itself, if at all: a stream needs framing.
//   - Messages of the sizes that occur get through. Most are small; one can have about 128 KiB plus the largest event.
#pragma once

#include <cstddef>
#include <string_view>

namespace bellwether {

// The member's side. Both functions may be called from any thread, also from within Transport::send(), and do not wait
// for the member.
class Receiver {
 public:
  // The bytes are copied. They name their sender.
  virtual void on_message(std::string_view bytes) = 0;
  // Optional: the connection to this member broke, so it is suspected at once, and a new leader is found sooner. A
  // false report may cost an election.
  virtual void on_link_down(std::size_t member) = 0;

 protected:
  ~Receiver() = default;
};

// Members are named by their index in MemberOptions::members. Calls never overlap. An exception stops the member.
class Transport {
 public:
  virtual ~Transport() = default;

  // Once, first. The receiver can be used until close() returns.
  virtual void open(Receiver& receiver) = 0;
  // Must not wait: drop the message if there is no room for it. The bytes are valid during the call.
  virtual void send(std::size_t to, std::string_view bytes) = 0;
  // A batch of send() calls is complete. For transports that gather them.
  virtual void flush() {}
  // Once, last, if open() has returned. Must not throw.
  virtual void close() = 0;
};

}  // namespace bellwether
