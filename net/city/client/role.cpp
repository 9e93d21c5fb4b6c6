#include "net/city/client/role.hpp"

#include "net/city/client/ambulance.hpp"
#include "net/city/client/car.hpp"
#include "net/city/client/hospital.hpp"

namespace net {

std::unique_ptr<Role> role_of(const std::string& type, std::string id, const ClientBehaviour& behaviour) {
  if (type == "car") return std::make_unique<Car>(std::move(id), behaviour);
  if (type == "ambulance") return std::make_unique<Ambulance>(std::move(id), behaviour);
  if (type == "hospital") return std::make_unique<Hospital>(std::move(id), behaviour);
  return nullptr;
}

}  // namespace net
