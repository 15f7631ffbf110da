"""A Celery application with default settings: `send FIRST LAST` publishes tasks, and `work` runs a prefork worker."""
import os
import sys
import time

from celery import Celery

app = Celery("jobs", broker=os.environ["AMQP_URL"])
app.conf.task_default_queue = "jobs"


def report(line):
    os.write(1, f"{line}\n".encode())


@app.task(name="job")
def job(number):
    report(f"start {number}")
    if number == 7:
        raise RuntimeError("poison")
    time.sleep(3600 if number > 10 and os.environ.get("HOLD") else 0.05)
    report(f"done {number}")


if __name__ == "__main__":
    if sys.argv[1] == "send":
        for each in range(int(sys.argv[2]), int(sys.argv[3]) + 1):
            job.delay(each)
        app.close()
    else:
        app.worker_main(["--quiet", "worker", "--concurrency=2", "--loglevel=CRITICAL", "--without-mingle"])
