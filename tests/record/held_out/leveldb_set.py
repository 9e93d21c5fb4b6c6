"""g-set on LevelDB with synced writes, by its C API. Each range of 25 elements has a database of its own."""

import os
from ctypes import CDLL, byref, c_char_p, c_size_t, c_void_p, string_at
from pathlib import Path

from adapter import Body, serve

LIBRARY = CDLL(next(str(file) for entry in os.get_exec_path() for file in Path(entry).parent.glob("lib/libleveldb.so")))
databases: dict[str, c_void_p] = {}


def call(name: str, *arguments: object) -> c_void_p:
    """Functions that cannot fail ignore the last argument."""
    function, problem = LIBRARY[f"leveldb_{name}"], c_char_p()
    function.restype = c_void_p
    result = function(*arguments, byref(problem))
    if problem.value:
        while databases:  # after a failed write, LevelDB must be opened anew
            call("close", databases.popitem()[1])
        raise OSError(problem.value.decode())
    return c_void_p(result)


def database(name: str) -> c_void_p:
    if name not in databases:
        databases[name] = call("open", OPEN, name.encode())
    return databases[name]


def elements(name: str) -> list[int]:
    cursor, size, found = call("create_iterator", database(name), READ), c_size_t(), []
    call("iter_seek_to_first", cursor)
    while LIBRARY.leveldb_iter_valid(cursor) & 0xFF:
        found.append(int(string_at(call("iter_key", cursor, byref(size)), size.value)))
        call("iter_next", cursor)
    call("iter_destroy", cursor)
    return found


def handle(request: Body) -> Body:
    if request["type"] == "read":
        return {"value": [element for path in Path().glob("range-*") for element in elements(path.name)]}
    key = str(request["element"]).encode()
    call("put", database(f"range-{request['element'] // 25}"), WRITE, key, c_size_t(len(key)), b"", c_size_t(0))
    return {}


OPEN, READ, WRITE = call("options_create"), call("readoptions_create"), call("writeoptions_create")
call("options_set_create_if_missing", OPEN, 1)
call("writeoptions_set_sync", WRITE, 1)
serve(handle)
