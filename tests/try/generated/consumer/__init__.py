"""A consumer that executes the handler in ./handler.json.

A trial starts it hundreds of times, so it imports only Python's built-in C modules and speaks the simple protocols
itself. Importing json, http.server and psycopg2 would make each start several times as expensive.
"""
