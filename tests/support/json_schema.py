"""Serves json_schema.cpp: reads a line with a schema and a line with a document, and writes a line with the errors."""
import functools
import json
import sys

from jsonschema import Draft7Validator


@functools.cache
def validator_of(schema):
    return Draft7Validator(json.loads(schema))


while schema_line := sys.stdin.buffer.readline():
    errors = validator_of(schema_line).iter_errors(json.loads(sys.stdin.buffer.readline()))
    print(json.dumps("".join(f"{error.json_path}: {error.message}\n" for error in errors)), flush=True)
