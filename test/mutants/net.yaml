# Mutants of the rules of the distribution; bench/mutants/table.ts says what the fields mean.

- rule: NET-1
  breaks: 'looks at its links only twice in net_ticktime'
  file: sim/world/erlang/net-ticktime.ts
  original: 'this.tickIntervalUs = Math.floor(options.netTicktimeUs / LOOKS_PER_TICKTIME);'
  replacement: 'this.tickIntervalUs = Math.floor(options.netTicktimeUs / 2);'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-3, NET-5: each end gives up a silent connection' }

- rule: NET-2
  breaks: 'counts every look as silent, whatever was heard'
  file: sim/world/erlang/net-ticktime.ts
  original: 'if (peer.end!.lastHeardUs() > peer.lastLookUs) peer.silentLooks = 0;'
  replacement: 'if (peer.end!.lastHeardUs() > nowUs) peer.silentLooks = 0;'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-7: messages that are sent during a short cut' }

- rule: NET-3
  breaks: 'gives a silent link up one look early'
  claim: 6-detection/silent-node-is-detected-by-the-tick
  file: sim/world/erlang/net-ticktime.ts
  original: 'if (peer.silentLooks >= LOOKS_PER_TICKTIME)'
  replacement: 'if (peer.silentLooks >= LOOKS_PER_TICKTIME - 1)'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-3, NET-5: each end gives up a silent connection' }

- rule: NET-4
  breaks: 'leaves idle links between brokers silent'
  file: sim/world/erlang/net-kernel.ts
  original: 'const CHATTER_INTERVAL_US = 100_000;'
  replacement: 'const CHATTER_INTERVAL_US = 0;'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-3, NET-5: each end gives up a silent connection' }

- rule: NET-5
  breaks: 'lets all nodes look at the same moment'
  file: sim/world/erlang/net-ticktime.ts
  original: 'simulation.after(options.tickPhaseUs, Priority.timer'
  replacement: 'simulation.after(0 * options.tickPhaseUs, Priority.timer'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-3, NET-5: each end gives up a silent connection' }

- rule: NET-6
  breaks: 'goes on talking in the direction that still works'
  file: sim/world/network/tcp-stall.ts
  original: 'if (this.stream.ackLink.isCut) this.begin();'
  replacement: ''
  noticed_by: { file: test/world/network/tcp.test.ts, test: 'NET-6: a cut of one direction silences both ends of a busy' }

- rule: NET-7
  breaks: 'forgets what waited through a cut'
  claim: 6-detection/short-partition-goes-unnoticed
  file: sim/world/network/tcp-stream.ts
  original: 'this.lastArrivalUs = simulation.nowUs;'
  replacement: 'this.lastArrivalUs = simulation.nowUs; this.segments.queue.clear();'
  noticed_by: { file: test/world/network/tcp.test.ts, test: 'NET-7, NET-8: a connection delivers everything once' }

- rule: NET-8
  breaks: 'repeats its packets every 200 ms however long a cut lasts'
  file: sim/world/network/tcp-stall.ts
  original: 'this.backoffUs = Math.min(2 * this.backoffUs, RETRANSMISSION_MAX_US);'
  replacement: 'this.backoffUs = Math.min(this.backoffUs, RETRANSMISSION_MAX_US);'
  noticed_by: { file: test/world/network/tcp.test.ts, test: 'NET-8: after a cut of' }

- rule: NET-9
  breaks: 'leaves the clients of a killed VM without a word'
  file: sim/world/erlang/vm.ts
  original: 'for (const end of [...this.machine.ends]) end.close(''reset'');'
  replacement: 'for (const end of [...this.machine.ends]) end.vanish();'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'NET-9: a client notices the death of its node' }

- rule: NET-9
  breaks: 'closes the sockets of a machine that loses power'
  file: sim/world/network/tcp.ts
  original: 'for (const end of this.ends) end.vanish();'
  replacement: 'for (const end of this.ends) end.close(''reset'');'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-9: peers notice a killed VM within a round trip' }

- rule: NET-10
  breaks: 'sends to nodes only that are connected already'
  file: sim/world/erlang/vm.ts
  original: "this.signal(to.node, { kind: 'send', to, message }, true, bytes);"
  replacement: "this.signal(to.node, { kind: 'send', to, message }, false, bytes);"
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-10: a send to a node without a connection opens' }

- rule: NET-11
  breaks: 'takes a reconnecting peer back without a nodedown'
  file: sim/world/erlang/net-kernel.ts
  original: 'this.drop(known, ''called_anew''); } else {'
  replacement: 'this.abandon(known); } else {'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-11: a peer that reconnects causes nodedown' }

- rule: NET-12
  breaks: 'sends what waited for a connection in the wrong order'
  file: sim/world/erlang/net-kernel.ts
  original: 'for (const { signal, bytes } of peer.queue) peer.end!.send(signal, bytes);'
  replacement: 'for (const { signal, bytes } of peer.queue.toReversed()) peer.end!.send(signal, bytes);'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-12: messages from before the connection' }

- rule: NET-13
  breaks: 'sends everything straight, however many share a node'
  file: sim/rabbitmq/broker/delegates/fan-out.ts
  original: 'if (!shared) return null;'
  replacement: 'if (shared || !shared) return null;'
  noticed_by: { file: test/rabbitmq/broker/delegates/fan-out.test.ts, test: 'NET-13: a cast to two processes of another node goes through a delegate there' }
  quick: true

- rule: NET-13
  breaks: 'lets a delegate hand on in no time'
  file: sim/rabbitmq/broker/delegates/delegate.ts
  original: 'this.sleep(draws.lognormalUs(WAKE_MEDIAN_US, WAKE_P99_US), then);'
  replacement: 'then();'
  noticed_by: { file: test/rabbitmq/broker/delegates/fan-out.test.ts, test: 'NET-13: a delegate takes tens of microseconds' }

- rule: NET-14
  breaks: 'never suspends who fills a connection'
  file: sim/world/erlang/erlang-process.ts
  original: 'if (this.vm.send(to, message, bytes)) this.awaitPort(to.node);'
  replacement: 'this.vm.send(to, message, bytes);'
  noticed_by: { file: test/world/erlang/busy-port.test.ts, test: 'a process that fills a busy connection to its limit' }

- rule: NET-14
  breaks: 'lets the suspended go as soon as anything has drained'
  file: sim/world/network/tcp-stream.ts
  original: 'this.isFull && this.outstandingBytes < this.lowWatermarkBytes'
  replacement: 'this.isFull'
  noticed_by: { file: test/world/erlang/busy-port.test.ts, test: 'a sender on a busy connection stays suspended' }

- rule: NET-14
  breaks: 'queues what must not suspend its sender on a full connection'
  file: sim/world/erlang/net-kernel.ts
  original: 'else if (peer.end!.isFull) { this.options.markRule(NET_14); return false; }'
  replacement: ''
  noticed_by: { file: test/world/erlang/busy-port.test.ts, test: 'a busy connection drops messages that must not suspend' }

- rule: NET-15
  breaks: 'does not tell monitors that a link is lost'
  file: sim/world/erlang/vm.ts
  original: 'this.connectionFailed(node); for (const process of this.processes) {'
  replacement: 'for (const process of this.processes) {'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-15: a lost connection fires a monitor once' }

- rule: NET-17
  breaks: 'gives an attempt to connect up after one second'
  file: sim/world/erlang/net-kernel.ts
  original: 'const NET_SETUPTIME_US = 7_000_000;'
  replacement: 'const NET_SETUPTIME_US = 1_000_000;'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'NET-17: a round of pings takes 7 s for each silent node' }

- rule: NET-18
  breaks: 'lets a dial that is under way not profit from a healed link'
  file: sim/world/network/dial.ts
  original: 'this.simulation.after(redialUs(), Priority.network, () => this.sendFirstPacket());'
  replacement: ''
  noticed_by: { file: test/world/network/dial.test.ts, test: 'with redialUs, a dial repeats its packet that long' }

- rule: NET-19
  breaks: 'reads what had arrived before a reset'
  file: sim/world/erlang/net-kernel.ts
  original: "if (peer.state === 'gone' || (peer.isReset && signal.message?.outlastsReset !== true)) return;"
  replacement: "if (peer.state === 'gone') return;"
  noticed_by: { file: test/world/erlang/frozen.test.ts, test: 'NET-19: a disconnect by reset loses messages that had' }

- rule: NET-20
  breaks: 'lets nodes in whatever their cookie is'
  file: sim/world/erlang/net-kernel.ts
  original: 'if (greeting.cookie !== this.options.cookie)'
  replacement: 'if (greeting.cookie === undefined)'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-20: a node with another cookie is refused' }

- rule: NET-21
  breaks: 'lets a frozen node go on reading from its clients'
  file: sim/rabbitmq/broker/connections/broker-socket.ts
  original: 'if (this.vm.runnable)'
  replacement: 'if (this.vm.isAlive)'
  noticed_by: { file: test/rabbitmq/broker/connections/connection.test.ts, test: 'a frozen broker reads nothing until it thaws' }

- rule: NET-35
  breaks: 'answers the packets of a half-open connection with a reset'
  file: sim/world/network/tcp.ts
  original: 'return this.host.powered && !this.isCutOff;'
  replacement: 'return this.host.powered;'
  noticed_by: { file: test/language/half-open.test.ts, test: 'NET-35: via a, the old consumer' }

- rule: NET-3
  breaks: 'adds up the silences of separate cuts'
  claim: 6-detection/short-partition-goes-unnoticed
  file: sim/world/erlang/net-ticktime.ts
  original: 'peer.lastLookUs) peer.silentLooks = 0; else peer.silentLooks++;'
  replacement: 'peer.lastLookUs) peer.silentLooks += 0; else peer.silentLooks++;'
