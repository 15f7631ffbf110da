# What is known about the differences between the recordings of RabbitMQ 4.2.9 and the simulator; the keys are those of notes.yaml.
everywhere: {}
experiments:
  v10-poison-message-on-4.2:
    laboratory:
      - on: [acked, "figure acked", delivered_after_ack, "figure delivered_after_ack"]
        within: 400
        reason: The laboratory counts every answer of a consumer as an acknowledgement, refusals too.
  stream-replica-deleted-on-4.2:
    machine: { timings.cli: "{ median: 2s, p99: 4s }" }
    laboratory:
      - on: [duplicated, "figure duplicated( of events)?", delivered_after_ack, "figure delivered_after_ack"]
        within: 150
        reason: Each consumer of a stream reads all messages. The laboratory counts the other consumers' deliveries as repeats.
      - on: ["archive channel_closed 406.*"]
        reason: The consumer tries again every second, so the count depends on how long the command took to start.
    chance:
      - on: ["at the end: events as rabbit[123] sees it"]
        answers: ["down, master rabbit[12]"]
        rules: [S4-5]
        reason: Either of two replicas with equally long logs can become the writer.
