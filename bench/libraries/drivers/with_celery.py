"""Celery with one prefork process. It has no automatic acks, so its default early ack takes their place."""
import os

from celery import Celery

import driver

app = Celery("jobs", broker=driver.URL)
app.conf.update(task_default_queue="work", task_default_queue_type=os.environ["QUEUE_TYPE"])


@app.task(name="job")
def job(text):
    driver.handle(text)


if driver.IS_PUBLISHER:
    app.conf.broker_transport_options = {"confirm_publish": driver.CONFIRMS}
    # Loads the modules that the first publish would wait for.
    app.amqp.producer_pool
    job.backend
    # A call only fails after 0.6 s without a connection, in which the other turns would have failed too.
    driver.publish_in_turns(job.delay, skips_after_failure=True)
    input()
else:
    if not driver.IS_AUTO_ACK:
        app.conf.update(task_acks_late=True, worker_prefetch_multiplier=driver.PREFETCH)
    worker = app.Worker(concurrency=1, loglevel="ERROR", quiet=True)
    # The worker does not wait for the start, because it needs about as long to subscribe.
    driver.read_start()
    worker.start()
