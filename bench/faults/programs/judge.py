"""Uses an application as its clients do, through DNS and its Services. GET /APPLICATION/NAMESPACE says how it went."""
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


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        _, application, namespace = self.path.split("/")
        use = {"shop": shop, "sessions": sessions, "reports": reports}[application]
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
