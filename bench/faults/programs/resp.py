"""A Redis client that starts much faster than the redis package."""
import socket


class RedisError(Exception):
    pass


class Redis:
    def __init__(self, host, port, timeout, password=None, database=0):
        try:
            self.stream = socket.create_connection((host, port), timeout).makefile("rwb")
        except OSError as error:
            raise ConnectionError(f"Error connecting to {host}:{port}. {error}") from None
        if password:
            self.call("AUTH", password)
        self.call("SELECT", database)

    def call(self, *words):
        parts = [str(word).encode() for word in words]
        self.stream.write(b"*%d\r\n" % len(parts) + b"".join(b"$%d\r\n%s\r\n" % (len(part), part) for part in parts))
        self.stream.flush()
        return self.read()

    def read(self):
        line = self.stream.readline().decode().strip()
        if not line:
            raise ConnectionError("Connection closed by server.")
        kind, rest = line[0], line[1:]
        if kind == "-":
            raise RedisError(rest)
        if rest == "-1":
            return None
        if kind == "*":
            return [self.read() for _ in range(int(rest))]
        return self.stream.read(int(rest) + 2)[:-2].decode() if kind == "$" else rest
