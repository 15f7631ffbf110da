"""Subscribes, leaves, publishes and resumes with Paho. Prints what it saw as JSON. Arguments: host, port, 4 or 5."""
import json
import queue
import sys

import paho.mqtt.client as mqtt
from paho.mqtt.packettypes import PacketTypes
from paho.mqtt.properties import Properties

host, port, level = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
topic = f"paho{level}/news"


def connect(name, clean):
    events = queue.Queue()
    options = {}
    if level == 5:
        client = mqtt.Client(name, protocol=mqtt.MQTTv5)
        properties = Properties(PacketTypes.CONNECT)
        properties.SessionExpiryInterval = 60
        options = {"clean_start": clean, "properties": properties}
    else:
        client = mqtt.Client(name, clean_session=clean)
    client.on_connect = lambda _client, _data, flags, *_: events.put(flags["session present"])
    client.on_subscribe = lambda *_: events.put("subscribed")
    client.on_message = lambda _client, _data, message: events.put([message.payload.decode(), message.qos])
    client.connect(host, port, **options)
    client.loop_start()
    return client, events


def leave(client):
    client.disconnect()
    client.loop_stop()


subscriber, events = connect(f"paho{level}-subscriber", False)
seen = [events.get()]
subscriber.subscribe(f"paho{level}/+", 1)
seen.append(events.get())
leave(subscriber)
publisher, events = connect(f"paho{level}-publisher", True)
events.get()
for payload, qos in [("zero", 0), ("one", 1)]:
    publisher.publish(topic, payload, qos).wait_for_publish()
subscriber, events = connect(f"paho{level}-subscriber", False)
seen += [events.get() for _ in range(3)]
publisher.publish(topic, "live", 1).wait_for_publish()
seen.append(events.get())
leave(publisher)
leave(subscriber)
print(json.dumps(seen))
