# For each task, the differences that it is known to find, by reason and case. See "Known differences" in README.md.
answers:
  - reason: The fix removes damage in this or other runs, but one run waits longer, gets stuck or loses a race. The
      answer shows that under its steps or in its table.
    cases:
      textbook-57203-31:
        - '[advice: does not win] Give "checkout" the address of every node, let "checkout" reconnect to the next node
          after 10 s without a confirm, and let "ledger" resume from the last stream offset. Let "checkout" keep each
          message in an outbox until it is confirmed.'
      textbook-57203-34:
        - '[advice: does not win] Switch to pause_minority, and make "payments" a quorum queue (with 5 replicas). Give
          "checkout" the address of every node, and let "checkout" republish unconfirmed messages and reconnect to the
          next node after 10 s without a confirm.'
  - reason: The only step is optional, and improves no figure of the compared runs.
    cases:
      pairs-57203-28-broken:
        - '[advice: does not win] Optionally, put every node behind "lb".'
  - reason: A dead letter that no queue accepts counts as an endless outage, which the lanes do not draw.
    cases:
      pairs-57203-24-broken:
        - "[false timeline] lanes"
  - reason: Not traced. A replay draws a working link as cut.
    cases:
      textbook-57203-41:
        - "[false picture] frame: the link between mq1 and mq3 is cut"

conformance:
  - reason: >-
      In one or two seeds, two nodes lose each other once more than in the three real runs. In seed 9 of v54, their
      first connection after the partition closes as it opens, and the next follows 7 ms later. The other two
      experiments were not traced, and three runs cannot tell whether real nodes do this.
    cases:
      v49-alarm-on-a-node-that-is-cut-off:
        - rabbit1 rabbit_down rabbit3
        - rabbit1 nodedown rabbit3
        - rabbit3 nodedown rabbit1
        - rabbit1 rabbit_up rabbit2
        - rabbit2 rabbit_up rabbit1
        - rabbit1 nodeup rabbit3
        - rabbit3 nodeup rabbit1
        - rabbit1 rabbit_up rabbit3
      v52-bindings-during-a-cut:
        - rabbit2 nodedown rabbit3
        - rabbit3 nodedown rabbit2
      v54-active-consumer-cut-off:
        - rabbit2 rabbit_down rabbit3
        - rabbit2 nodedown rabbit3
        - rabbit3 nodedown rabbit2
        - rabbit1 rabbit_up rabbit2
        - rabbit2 rabbit_up rabbit1
        - rabbit2 nodeup rabbit3
        - rabbit3 nodeup rabbit2
        - rabbit2 rabbit_up rabbit3
  - reason: >-
      In some seeds, such as 15, rabbit3 takes 6 s to stop. It is then still up when rabbit1 starts, which connects
      to it and boots without waiting for the others. Neither real run had that overlap.
    cases:
      u23-full-stop-and-start-as-4.2:
        - rabbit1 nodeup rabbit2
        - rabbit1 nodeup rabbit3
        - rabbit2 nodeup rabbit3
        - rabbit1 nodedown rabbit3
  - reason: >-
      Three seeds nack messages, and no real run on the idle machine did. In seed 13, autoheal starts a second round,
      which promotes an unsynchronised mirror. In those real runs, the resumed leader stayed stopped instead.
    cases:
      t08-freeze-master-autoheal:
        - figure nacked
  - reason: The notes in test/recordings/conformance give the reason for each of these comparisons.
    cases:
      t05-pause-minority-three-ways: [1 in the notes]
      t07-partial-ignore: [4 in the notes]
      t08-freeze-master-autoheal: [19 in the notes]
      t08-freeze-master-ignore: [1 in the notes]
      t20-abrupt-close: [2 in the notes]
      t20-narrow-link-300kbit: [4 in the notes]
      t20-narrow-link-700kbit: [6 in the notes]
      t24-ram-nodes: [2 in the notes]
      u13-flags-30s-after-the-last-node: [1 in the notes]
      u13-flags-5s-after-the-last-node: [1 in the notes]
      u16-khepri-while-a-node-is-cut-off: [3 in the notes]
      u17-transient-queue-and-4.3: [1 in the notes]
      u24-straight-to-4.3-what-the-old-nodes-answer: [2 in the notes]
      u26-consumers-that-come-while-the-flags-are-enabled: [2 in the notes]
      u3-straight-from-3.13-to-4.3: [2 in the notes]
      u5-straight-from-4.0-to-4.3: [7 in the notes]
      u7-straight-from-3.13-to-4.3-left-alone: [2 in the notes]
      v05-metadata-leader-cut-off: [3 in the notes]
      v05-metadata-leader-cut-off-on-3.10: [1 in the notes]
      v06-two-of-three-down: [9 in the notes]
      v06-two-of-three-down-on-3.10: [1 in the notes]
      v14-long-cut-pause-minority-set: [4 in the notes]
      v24-queue-from-a-failed-declaration: [11 in the notes]
      v24-queue-from-a-failed-declaration-on-3.10: [1 in the notes]
      v30-quorum-publisher-on-a-cut-off-leader: [4 in the notes]
      v31-declaring-around-a-metadata-election: [3 in the notes]
      v38-deleted-during-a-cut: [4 in the notes]
      v42-two-members-lost-in-turn: [4 in the notes]
      v43-five-nodes-two-cut-off: [12 in the notes]
      v45-no-confirms-over-a-cut: [4 in the notes]
      v50-auto-delete-across-a-cut: [4 in the notes]
      v52-bindings-during-a-cut: [6 in the notes]
      w20-publisher-on-a-cut-off-leader: [3 in the notes]

pairs:
  - reason: With MassTransit, outputs share a channel with the copies of failed messages, which is in confirm mode. So the
      planted mistake has no effect.
    cases:
      pairs-52709-18:
        - the mistake is not caught
  - reason: The clean session of the subscriber loses nothing in the cells that the sound setup passes.
    cases:
      pairs-52709-25:
        - the mistake is not caught
  - reason: After an accepted split-brain, one side still lists the reply queue of an RPC client, so the run ends with a
      queue down.
    cases:
      pairs-52709-13:
        - freeze:core-0 fails
      pairs-52709-19:
        - freeze:core-1 fails
      pairs-52709-25:
        - freeze:core-0 fails
        - freeze:core-2 fails
      pairs-52709-33:
        - freeze:core-1 fails
      pairs-52709-37:
        - freeze:core-0 fails
        - freeze:core-1 fails
        - freeze:core-2 fails
      pairs-52709-69:
        - freeze:core-1 fails
        - freeze:core-2 fails
        - isolate:core-1 fails
        - isolate:core-2 fails
      pairs-52709-2:
        - freeze:core-1 fails
      pairs-52709-8:
        - freeze:core-2 fails
      pairs-52709-47:
        - freeze:core-2 fails
  - reason: After an accepted split-brain, the calls of an RPC client get no reply any more.
    cases:
      pairs-52709-8:
        - freeze:core-1 fails
      pairs-52709-11:
        - freeze:core-1 fails
      pairs-52709-19:
        - freeze:core-0 fails
        - freeze:core-2 fails
      pairs-52709-21:
        - freeze:core-1 fails
        - freeze:core-2 fails
      pairs-52709-23:
        - freeze:core-1 fails
      pairs-52709-25:
        - freeze:core-1 fails
      pairs-52709-38:
        - freeze:core-1 fails
        - freeze:core-2 fails
      pairs-52709-47:
        - freeze:core-1 fails
      pairs-52709-51:
        - freeze:core-0 fails
        - freeze:core-1 fails
        - freeze:core-2 fails
      pairs-52709-54:
        - freeze:core-0 fails
        - freeze:core-1 fails
        - freeze:core-2 fails
      pairs-52709-59:
        - freeze:core-0 fails
        - freeze:core-1 fails
        - freeze:core-2 fails
      pairs-52709-69:
        - freeze:core-0 fails
  - reason: The same, and a duplicate federation link, which is accepted too, loses an order.
    cases:
      pairs-52709-11:
        - freeze:core-0 fails with unfinished orders
      pairs-52709-38:
        - freeze:core-0 fails with unfinished orders
  - reason: After an accepted split-brain, the orders of a federated queue stay stuck, and new ones do not arrive.
    cases:
      pairs-52709-7:
        - isolate:core-2 fails with unfinished orders
  - reason: A proxy keeps a dead session of a Celery service, whose publishing connection has no heartbeat.
    cases:
      pairs-52709-58:
        - zone_power_off:a fails
        - zone_cut_off:a fails
  - reason: On 3.11, a channel does not reach the new leader of a quorum queue until the failed zone returns.
    cases:
      pairs-52709-28:
        - zone_power_off:a fails
        - zone_cut_off:a fails
  - reason: After a split-brain, new messages go to one leader of the mirrored queue, while its consumers wait on the other.
    cases:
      pairs-52709-34:
        - freeze:core-0 fails with unfinished orders
  - reason: A channel misses a leader change of the stream, and keeps publishing to the old leader.
    cases:
      pairs-52709-47:
        - freeze:core-0 fails with unfinished orders
  - reason: The outputs of a NestJS service that are in flight when its connection is lost stay unconfirmed.
    cases:
      pairs-52709-8:
        - power_off:core-0 fails with unfinished orders
  - reason: Orders stay stuck after a node or zone fails. All three setups federate a queue, but the cause was not traced.
    cases:
      pairs-52709-23:
        - power_off:core-0 fails with unfinished orders
        - freeze:core-0 fails with unfinished orders
        - isolate:core-0 fails with unfinished orders
      pairs-52709-29:
        - power_off:core-0 fails with unfinished orders
        - zone_power_off:a fails with unfinished orders
        - zone_cut_off:a fails with unfinished orders
      pairs-52709-30:
        - freeze:core-1 fails with unfinished orders
        - freeze:core-2 fails with unfinished orders
  - reason: Orders stay stuck or unconfirmed after a node is frozen or isolated. The cause was not traced.
    cases:
      pairs-52709-2:
        - freeze:core-0 fails with unfinished orders
        - freeze:core-2 fails with unfinished orders
      pairs-52709-8:
        - freeze:core-0 fails with unfinished orders
        - isolate:core-0 fails with unfinished orders
      pairs-52709-17:
        - freeze:core-1 fails with unfinished orders
      pairs-52709-20:
        - isolate:core-0 fails with unfinished orders
      pairs-52709-34:
        - freeze:core-2 fails with unfinished orders
        - isolate:core-0 fails with unfinished orders
      pairs-52709-66:
        - freeze:core-0 fails with unfinished orders
