"""The worker of the reports application. It reads its layout from the Kubernetes API for every report."""
import json
import logging
import os
import ssl
import sys
import time
from urllib.error import HTTPError
from urllib.parse import urlparse
from urllib.request import Request, urlopen

from resp import Redis

logging.basicConfig(level="INFO", format="%(asctime)s %(levelname)s %(message)s")
settings = json.load(open(sys.argv[1]))
broker, queue = urlparse(os.environ["BROKER_URL"]), os.environ["QUEUE"]
if broker.scheme != "redis":
    raise ValueError(f"Unsupported URL scheme: {broker.scheme}")
account = "/var/run/secrets/kubernetes.io/serviceaccount/"
tls = ssl.create_default_context(cafile=account + "ca.crt")


def read_layout():
    url = f"{settings['api']}/api/v1/namespaces/{open(account + 'namespace').read()}/configmaps/{settings['layouts']}"
    request = Request(url, headers={"Authorization": "Bearer " + open(account + "token").read()})
    try:
        return json.load(urlopen(request, context=tls, timeout=5))["data"][settings["layout"]]
    except HTTPError as error:
        raise RuntimeError(f"({error.code}) {json.load(error)['message']}") from None


logging.info("Waiting for work")
while True:
    try:
        redis = Redis(broker.hostname, broker.port or 6379, 2, database=broker.path[1:] or 0)
        task = redis.call("BLPOP", queue, min(1, settings["pollSeconds"]))
        if task:
            report = read_layout() % task[1]
            with open(os.path.join(settings["spool"], "latest"), "w") as file:
                file.write(report)
            redis.call("RPUSH", "done:" + task[1], report)
            redis.call("EXPIRE", "done:" + task[1], settings["keepSeconds"])
            logging.info("Finished report %s", task[1])
    except Exception:
        logging.exception("Report failed")
        time.sleep(2)
