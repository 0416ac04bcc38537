"""The API of the shop application."""
import configparser
import getopt
import os
import sys
import traceback
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from resp import Redis

options = dict(getopt.getopt(sys.argv[1:], "", ["config="])[0])
settings = configparser.ConfigParser()
settings.read_file(open(options["--config"]))
server, store = settings["server"], settings["store"]
address = os.environ["STORE_HOST"], int(os.environ.get("STORE_PORT", "6379"))


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/ready":
            self.send_response_only(200)
            return self.end_headers()
        if self.path != server["prefix"] + "/items":
            return self.send_error(404)
        try:
            redis = Redis(*address, float(store["timeout"]), os.environ.get("STORE_PASSWORD"), int(store["database"]))
            redis.call("SADD", "items", "teapot")
            items = redis.call("SMEMBERS", "items")[: int(store["page_size"])]
        except Exception:
            traceback.print_exc()
            return self.send_error(500)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(",".join(items).encode())


print("Listening on port", server["port"])
ThreadingHTTPServer((server["bind"], int(server["port"])), Handler).serve_forever(60)
