"""What the drivers for Python share. `../messages/driver-process.ts` describes their settings and their output."""
import os
import sys
import time

URL = "amqp://guest:guest@{HOST}:{PORT}/{VHOST}".format(**os.environ)
IS_PUBLISHER = os.environ["ROLE"] == "publish"
CONFIRMS = os.environ["CONFIRMS"] == "1"
IS_AUTO_ACK = os.environ["AUTO_ACK"] == "1"
PREFETCH = int(os.environ["PREFETCH"])
MESSAGES = int(os.environ["MESSAGES"])
HANDLER_S = int(os.environ["HANDLER_MS"]) / 1000
TURN_S = 0.05


def report(line):
    # A Celery worker replaces sys.stdout.
    os.write(1, f"{line}\n".encode())


def read_start():
    report("ready")
    return int(sys.stdin.readline()) / 1000


def find_wait(until):
    return max(0, until - time.time())


def build_text(number):
    return f"#{number}".ljust(100)


def publish_in_turns(publish, skips_after_failure=False):
    start = read_start()
    failed_at = 0
    for number in range(MESSAGES):
        due = start + number * TURN_S
        if skips_after_failure and due < failed_at:
            continue
        time.sleep(find_wait(due))
        try:
            publish(build_text(number))
            report(f"accepted #{number}")
        except Exception as error:
            report(f"failed #{number} {type(error).__name__}")
            failed_at = time.time()


def handle(text):
    time.sleep(HANDLER_S)
    report(f"processed {text}")
