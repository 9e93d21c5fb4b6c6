// The event loop of a node.
//
// To wake a core that has gone to sleep takes longer than to handle a message: about 40 µs in a virtual machine, and an
// event has four messages in a row. So while messages follow each other closely, the loop looks for the next one for a
// moment before it sleeps (as Linux's guest halt polling does). It yields its core meanwhile to whoever wants it.
// One event at a time is acknowledged in 70 µs instead of 190.
#pragma once

#include <boost/asio/io_context.hpp>

namespace net {

// As io.run(). With less than 5,000 inputs a second it hardly polls, nor if its core is busy with other work. On a
// single core it never does.
void run_event_loop(boost::asio::io_context& io);

}  // namespace net
