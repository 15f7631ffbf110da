"""pika's BlockingConnection in an application that reconnects 1 s after an error or a cancel."""
import time

import pika

import driver


def open_channel():
    return pika.BlockingConnection(pika.URLParameters(driver.URL)).channel()


class Publisher:
    def __init__(self):
        self.connect()

    def connect(self):
        self.channel = open_channel()
        self.reconnect_at = None
        if driver.CONFIRMS:
            self.channel.confirm_delivery()

    def publish(self, text):
        if self.reconnect_at is not None and time.time() >= self.reconnect_at:
            self.reconnect_at += 1
            self.connect()
        try:
            self.channel.basic_publish("", "work", text, pika.BasicProperties(delivery_mode=2))
        finally:
            if not self.channel.is_open and self.reconnect_at is None:
                self.reconnect_at = time.time() + 1


def receive(channel, delivery, _properties, body):
    driver.handle(body.decode())
    if not driver.IS_AUTO_ACK:
        channel.basic_ack(delivery.delivery_tag)


def consume():
    channel = open_channel()
    if not driver.IS_AUTO_ACK:
        channel.basic_qos(prefetch_count=driver.PREFETCH)
    channel.basic_consume("work", receive, auto_ack=driver.IS_AUTO_ACK)
    channel.start_consuming()


if driver.IS_PUBLISHER:
    publisher = Publisher()
    driver.publish_in_turns(publisher.publish)
    input()
else:
    time.sleep(driver.find_wait(driver.read_start()))
    while True:
        try:
            consume()
        except pika.exceptions.AMQPError as error:
            driver.report(f"note {type(error).__name__}")
        time.sleep(1)
