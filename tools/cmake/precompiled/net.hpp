// Precompiled for net/, and for the directories of tools/ that use it.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>
#include <fstream>
#include <nlohmann/json.hpp>
#include <thread>

#include "core/node/node.hpp"

// These instantiate the classes here, once.
static_assert(std::is_move_constructible_v<nlohmann::ordered_json>);
static_assert(std::is_move_constructible_v<boost::asio::ip::tcp::socket>);
static_assert(std::is_move_constructible_v<boost::asio::ip::udp::socket>);
static_assert(std::is_move_constructible_v<boost::asio::steady_timer>);
