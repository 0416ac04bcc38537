"""Uses an application as its clients do, through DNS and its Services. GET /APPLICATION/NAMESPACE says how it went."""
import json
import socket
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import urlopen

from resp import Redis


def shop(domain, token):
    assert urlopen(f"http://storefront.{domain}/api/items", timeout=3).read() == b"teapot", "wrong answer"


def sessions(domain, token):
    primary = Redis(f"sessions.{domain}", 6379, 3, "almond-Pw-5520")
    primary.call("SET", "session", token)
    primary.call("WAIT", 1, 1000)
    replica = Redis(f"sessions-1.sessions-peers.{domain}", 6379, 3, "almond-Pw-5520")
    assert replica.call("GET", "session") == token, "not replicated"


def reports(domain, token):
    broker = Redis(f"broker.{domain}", 6379, 6, database=1)
    broker.call("DEL", "reports")  # Earlier requests have given up.
    broker.call("RPUSH", "reports", token)
    assert broker.call("BLPOP", "done:" + token, 4), "no report"


def nats(domain, token):
    """Asks JetStream for its account, which takes a subscription, a publication and a reply."""
    with socket.create_connection((f"nats.{domain}", 4222), 3) as connection:
        stream = connection.makefile("rb")
        assert stream.readline().startswith(b"INFO"), "no greeting"
        request = f'CONNECT {{"verbose":false}}\r\nSUB {token} 1\r\nPUB $JS.API.INFO {token} 0\r\n\r\n'
        connection.sendall(request.encode())
        while not (line := stream.readline()).startswith(b"MSG"):
            assert line and not line.startswith(b"-ERR"), line or "connection closed"
        assert "error" not in json.loads(stream.readline()), "JetStream is unavailable"


def haproxy(domain, token):
    assert urlopen(f"http://haproxy.{domain}/", timeout=3).read() == b"teapot", "wrong answer"


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        _, application, namespace = self.path.split("/")
        use = {"shop": shop, "sessions": sessions, "reports": reports, "nats": nats, "haproxy": haproxy}[application]
        try:
            use(f"{namespace}.svc.cluster.local.", str(time.time_ns()))
            answer = "ok"
        except Exception as error:
            answer = repr(error)
        self.send_response_only(200)
        self.end_headers()
        self.wfile.write(answer.encode())


ThreadingHTTPServer.request_queue_size = 64
ThreadingHTTPServer(("", 8080), Handler).serve_forever(60)
