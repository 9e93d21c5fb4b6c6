"""What a single, right server does for each workload. A method maps a request's fields to its answer's."""


class Model:
    def __init__(self):
        self.items, self.keys, self.committed, self.events = [], {}, {}, []

    def apply(self, request):
        fields = {name: value for name, value in request.items() if name not in ("type", "msg_id")}
        return getattr(self, request["type"])(**fields) or {}


def error(code):
    return {"type": "error", "code": code}


class Echo(Model):
    def echo(self, echo):
        return {"echo": echo}


class Ids(Model):
    def generate(self):
        self.items.append(1)
        return {"id": len(self.items)}


class Broadcast(Model):
    def broadcast(self, message):
        self.items.append(message)

    def read(self):
        return {"messages": list(self.items)}


class Set(Model):
    def add(self, element):
        self.items.append(element)

    def read(self):
        return {"value": list(self.items)}


class Counter(Model):
    def add(self, delta):
        self.items.append(delta)

    def read(self):
        return {"value": sum(self.items)}


class Registers(Model):
    def read(self, key):
        return {"value": self.keys[key]} if key in self.keys else error(20)

    def write(self, key, value):
        self.keys[key] = value

    def cas(self, key, to, **old):
        if self.keys.get(key) != old["from"]:
            return error(22 if key in self.keys else 20)
        return self.write(key, to)


class Logs(Model):
    def send(self, key, msg):
        self.keys.setdefault(key, []).append(msg)
        return {"offset": len(self.keys[key]) - 1}

    def poll(self, offsets):
        return {"msgs": {key: list(enumerate(self.keys.get(key, [])))[first:] for key, first in offsets.items()}}

    def commit_offsets(self, offsets):
        self.committed |= {key: max(offset, self.committed.get(key, 0)) for key, offset in offsets.items()}

    def list_committed_offsets(self, keys):
        return {"offsets": {key: self.committed[key] for key in keys if key in self.committed}}


class Transactions(Model):
    def txn(self, txn):
        return {"txn": [[step, key, self.step(step, key, value)] for step, key, value in txn]}

    def step(self, step, key, value):
        if step == "r":
            return self.keys.get(key)
        self.keys[key] = value if step == "w" else [*self.keys.get(key, []), value]
        return value


class Order(Model):
    def submit(self, event, depends_on):
        if not set(depends_on) <= set(self.events):
            return error(11)
        return self.events.append(event)


class Locks(Model):
    def acquire(self, key, owner):
        return None if self.keys.setdefault(key, owner) == owner else error(22)

    def release(self, key, owner):
        if self.keys.get(key) == owner:
            del self.keys[key]


class Bank(Model):
    def __init__(self):
        super().__init__()
        self.keys = dict.fromkeys(range(5), 20)

    def transfer(self, to, amount, **source):
        if self.keys[source["from"]] < amount:
            return error(22)
        self.keys[source["from"]] -= amount
        self.keys[to] = self.keys.get(to, 0) + amount
        return None

    def read(self):
        return {"value": dict(self.keys)}


MODELS = {"echo": Echo, "unique-ids": Ids, "broadcast": Broadcast, "g-set": Set, "g-counter": Counter,
          "pn-counter": Counter, "lin-kv": Registers, "kafka": Logs, "txn-list-append": Transactions,
          "txn-rw-register": Transactions, "total-order": Order, "mutex": Locks, "bank": Bank}
