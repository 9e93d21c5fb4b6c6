"""g-set on a table of an embedded DuckDB, with 16 kB a row. After a fatal error the database is opened anew."""

import os

import duckdb
from adapter import Body, error, serve

idle: list[duckdb.DuckDBPyConnection] = []


def handle(request: Body) -> Body:
    try:
        if not idle:
            idle.append(duckdb.connect("set.db", config={"threads": 1, "checkpoint_threshold": "64KB"}))
            idle[0].execute("create table if not exists elements (element int, document text)")
        if request["type"] == "read":
            return {"value": [row[0] for row in idle[0].execute("select element from elements").fetchall()]}
        idle[0].execute(f"insert into elements values ({request['element']}, '{os.urandom(8000).hex()}')")
        return {}
    except duckdb.Error as problem:
        if isinstance(problem, duckdb.FatalException):
            idle.clear()
        return error(0, problem)


serve(handle)
