"""Rows for `history`. All histories are valid: an operation takes effect between its invocation and its result."""

import json
import random
import re

from desk import Row, command, filter_peer


class Registers:
    def __init__(self, operations_per_key):
        self.operations_per_key = operations_per_key
        self.values = {}

    def invoke(self, draw, number):
        f = draw.choice(("read", "write", "cas"))
        value = {"read": None, "write": draw.randrange(5), "cas": [draw.randrange(5), draw.randrange(5)]}[f]
        return f, [number // self.operations_per_key, value]

    def apply(self, f, pair):
        key, value = pair
        if f == "read":
            return "ok", [key, self.values.get(key)]
        if f == "cas" and self.values.get(key) != value[0]:
            return "fail", pair
        self.values[key] = value[1] if f == "cas" else value
        return "ok", pair


class Transactions:
    def __init__(self, write):
        self.write = write
        self.values = {}

    def invoke(self, draw, number):
        keys = [number // 100 * 5 + draw.randrange(5) for _ in range(draw.randint(1, 4))]
        return "txn", [draw.choice(([self.write, key, 4 * number + i + 1], ["r", key, None]))
                       for i, key in enumerate(keys)]

    def apply(self, _, steps):
        done = []
        for verb, key, value in steps:
            if verb != "r":
                self.values[key] = [*self.values.get(key, []), value] if verb == "append" else value
            done.append([verb, key, self.values.get(key) if verb == "r" else value])
        return "ok", done


class Set:
    """It is read twenty times, and at the end."""

    def __init__(self, operations):
        self.operations = operations
        self.elements = []

    def invoke(self, _, number):
        reads = number % (self.operations // 20) == 9 or number >= self.operations - 5
        return ("read", None) if reads else ("add", number)

    def apply(self, f, value):
        if f == "add":
            self.elements.append(value)
        return "ok", value if f == "add" else list(self.elements)


class Counter:
    total = 0

    def invoke(self, draw, number):
        return ("read", None) if number % 2 else ("add", draw.randint(1, 5))

    def apply(self, f, value):
        self.total += value or 0
        return "ok", value if f == "add" else self.total


class Bank:
    def __init__(self, accounts):
        self.balances = {str(account): 20 for account in range(accounts)}

    def invoke(self, draw, number):
        payer, payee = draw.sample(range(5), 2)
        return ("read", None) if number % 2 else ("transfer", {"from": payer, "to": payee, "amount": 3})

    def apply(self, f, value):
        if f == "read":
            return "ok", dict(self.balances)
        if self.balances[str(value["from"])] < value["amount"]:
            return "fail", value
        self.balances[str(value["from"])] -= value["amount"]
        self.balances[str(value["to"])] += value["amount"]
        return "ok", value


def entries(model, operations, clients, timeouts):
    draw, processes, begun = random.Random(1), list(range(clients)), 0
    requests, results = {}, {}  # by client
    while begun < operations or requests:
        client = draw.randrange(clients)
        if client in results:
            (f, asked), (kind, value) = requests.pop(client), results.pop(client)
            is_lost = f != "read" and draw.random() < timeouts
            yield (processes[client], "info", f, asked) if is_lost else (processes[client], kind, f, value)
            processes[client] += clients if is_lost else 0
        elif client in requests:
            results[client] = model.apply(*requests[client])
        elif begun < operations:
            requests[client] = model.invoke(draw, begun)
            begun += 1
            yield processes[client], "invoke", *requests[client]


def as_json(process, kind, f, value):
    return json.dumps({"process": process, "type": kind, "f": f, "value": value})


def as_edn(process, kind, f, value):
    return f"{{:process {process}, :type :{kind}, :f :{f}, :value {json.dumps(value).replace('null', 'nil')}}}"


def file_of(name, model, operations, clients, timeouts=0, form=as_json):
    """`model` and `operations` are functions of the size."""
    def file(desk, size):
        lines = (form(*entry) for entry in entries(model(size), round(operations(size)), clients, timeouts))
        return desk.file(re.sub(r"\W+", "-", name) + f"-{size}", lines)
    return file


def row(name, workload, usual, clients, model, peer=("jq", "-c", "."), **options):
    """`model` is a function of the number of operations."""
    file = file_of(name, lambda size: model(round(usual * size)), lambda size: usual * size, clients, **options)
    return Row(f"history, {name}", f"{10 * usual:,} operations", command("history", file, "-w", workload),
               filter_peer(*peer, file=file) if peer else ())


PORCUPINE = ("porcupine",)
ACCOUNTS = file_of("accounts", lambda size: Bank(round(1000 * size)), lambda _: 20, 2)
ROWS = [
    row("lin-kv", "lin-kv", 10_000, 5, lambda _: Registers(200), PORCUPINE),
    row("EDN", "lin-kv", 10_000, 5, lambda _: Registers(200), (), form=as_edn),
    row("one key", "lin-kv", 5000, 10, Registers, PORCUPINE),
    row("20 clients", "lin-kv", 2000, 20, Registers, ()),
    row("timeouts", "lin-kv", 1000, 5, Registers, PORCUPINE, timeouts=0.02),
    row("list-append", "list-append", 5000, 10, lambda _: Transactions("append")),
    row("rw-register", "rw-register", 5000, 10, lambda _: Transactions("w")),
    row("set-full", "set-full", 5000, 5, Set),
    row("counter", "counter", 5000, 5, lambda _: Counter()),
    row("bank", "bank", 5000, 5, lambda _: Bank(5)),
    Row("history, accounts", "10,000 accounts", command("history", ACCOUNTS, "-w", "bank"),
        filter_peer("jq", "-c", ".", file=ACCOUNTS)),
]
