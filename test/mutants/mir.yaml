# Mutants of the rules of mirrored queues; bench/mutants/table.ts says what the fields mean.

- rule: MIR-1
  breaks: 'mirrors a queue whatever its policy says'
  file: sim/rabbitmq/queues/mirrored/placement.ts
  original: 'findHaMode(record) !== undefined &&'
  replacement: 'record.policy !== null &&'
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-1: a policy without ha-mode' }

- rule: MIR-2
  breaks: 'leaves one node without a mirror under ha-mode all'
  claim: 2-placement/all-mirrors-on-every-node
  file: sim/rabbitmq/queues/mirrored/placement.ts
  original: 'possible.filter((node) => node !== actual.leader)'
  replacement: 'possible.filter((node) => node !== actual.leader).slice(0, 1)'
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-2: ha-mode all: a node that joins later gets a mirror' }

- rule: MIR-3
  breaks: 'keeps one replica more than ha-mode exactly asks for'
  file: sim/rabbitmq/queues/mirrored/placement.ts
  original: "(typeof params === 'number' ? params : 1) - 1"
  replacement: "typeof params === 'number' ? params : 1"
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-3, MIR-19, MIR-24' }

- rule: MIR-4
  breaks: 'keeps a leader that ha-mode nodes does not list'
  claim: 2-placement/nodes-moves-an-unlisted-leader
  file: sim/rabbitmq/queues/mirrored/mirror-set.ts
  original: 'if (suggestNodes(context, record).leader === leaderNode) return;'
  replacement: 'if (leaderNode !== undefined) return;'
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-4: ha-mode nodes: an unlisted leader stays until a listed' }

- rule: MIR-5
  breaks: 'mirrors exclusive queues'
  file: sim/rabbitmq/queues/mirrored/placement.ts
  original: 'findHaMode(record) !== undefined && record.exclusiveOwner === null'
  replacement: 'findHaMode(record) !== undefined'
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-5: an exclusive queue' }

- rule: MIR-6
  breaks: 'keeps dead mirrors in the list of synchronised ones'
  file: sim/rabbitmq/queues/mirrored/queue-store.ts
  original: 'syncSlavePids: syncSlavePids.filter((pid) => slavePids.includes(pid))'
  replacement: 'syncSlavePids'
  noticed_by: { file: test/rabbitmq/queues/mirrored/replication.test.ts, test: 'MIR-6: the live record' }

- rule: MIR-7
  breaks: 'asks the configuration before policy and arguments'
  file: sim/rabbitmq/queues/classic/leader-location.ts
  original: 'record.arguments[''x-queue-master-locator''], record.policy?.definition[''queue-master-locator''], context.config.queueMasterLocator,'
  replacement: 'context.config.queueMasterLocator, record.policy?.definition[''queue-master-locator''], record.arguments[''x-queue-master-locator''],'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-type.test.ts, test: 'MIR-7: the argument for the place of the leader wins over' }

- rule: MIR-8
  breaks: 'sends a publish to the leader alone'
  file: sim/rabbitmq/queues/classic/client.ts
  original: 'if (!mirrored) return;'
  replacement: 'if (mirrored || !mirrored) return;'
  noticed_by: { file: test/rabbitmq/queues/classic/client.test.ts, test: 'MIR-8: a channel casts each publish to the leader' }

- rule: MIR-9
  breaks: 'answers a declaration before the mirrors have started'
  file: sim/rabbitmq/queues/mirrored/create-mirroring.ts
  original: 'addMirrors(process, queue, nodes, ''sync'','
  replacement: 'addMirrors(process, queue, nodes, ''async'','
  noticed_by: { file: test/rabbitmq/queues/mirrored/replication.test.ts, test: 'MIR-9: a declaration is answered after all mirrors have started' }

- rule: MIR-10
  breaks: 'does not tell mirrors what was acknowledged'
  file: sim/rabbitmq/queues/mirrored/leader-queue.ts
  original: "if (serials.length > 0) this.broadcast({ type: 'ack', serials });"
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-33: unacknowledged messages of a dead leader return' }

- rule: MIR-11
  breaks: 'lets direct copies and the ring wait in one line'
  file: sim/rabbitmq/queues/mirrored/mirror.ts
  original: 'const ofRing = this.context.config.mirrorsKeepOrder ? 0 : 5;'
  replacement: 'const ofRing = 0;'
  noticed_by: { file: test/rabbitmq/queues/mirrored/survivors.scenarios.push.test.ts, test: 'MIR-11: a busy mirror handles messages from the ring' }

- rule: MIR-12
  breaks: 'passes no broadcast on to the next member'
  file: sim/rabbitmq/queues/mirrored/gm.ts
  original: 'this.sendActivity(onward);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/gm.scenarios.push.test.ts, test: 'MIR-12: a broadcast reaches the members' }

- rule: MIR-13
  breaks: 'enters the ring beside the oldest member always'
  file: sim/rabbitmq/queues/mirrored/gm.ts
  original: '.pick(alive).pid'
  replacement: '.pick([alive[0]!]).pid'
  noticed_by: { file: test/rabbitmq/queues/mirrored/gm.scenarios.push.test.ts, test: 'MIR-13: a new member joins the ring to the right of a random' }

- rule: MIR-14
  breaks: 'says nothing in a quiet ring'
  file: sim/rabbitmq/queues/mirrored/coordinator.ts
  original: 'this.send(this.gm.pid, HEARTBEAT);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-14: in a quiet ring' }

- rule: MIR-15
  breaks: 'records a death in the ring at once'
  file: sim/rabbitmq/queues/mirrored/gm.ts
  original: 'const DEATH_PAUSE_US = 100_000;'
  replacement: 'const DEATH_PAUSE_US = 1_000;'
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-15: a mirror is promoted between 100 and 500 ms' }

- rule: MIR-16
  breaks: 'promotes the youngest mirror'
  claim: 4-promotion/oldest-mirror-is-promoted
  file: sim/rabbitmq/queues/mirrored/removal.ts
  original: 'const [leader, ...mirrors] = alive.length > 0 ? alive :'
  replacement: 'const [leader, ...mirrors] = alive.length > 0 ? alive.toReversed() :'
  noticed_by: { file: test/rabbitmq/queues/mirrored/replication.test.ts, test: 'MIR-16, MIR-34: the oldest mirror' }
  quick: true

- rule: MIR-17
  breaks: 'promotes an unsynchronised mirror under when-synced'
  claim: 4-promotion/promote-on-failure
  file: sim/rabbitmq/queues/mirrored/removal.ts
  original: 'before.syncSlavePids.length === 0 &&'
  replacement: 'before.syncSlavePids.length < 0 &&'
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-17, MIR-20: with when-synced' }

- rule: MIR-17
  breaks: 'looks whether the mirror itself is synchronised, not whether any is'
  file: sim/rabbitmq/queues/mirrored/removal.ts
  original: 'before.syncSlavePids.length === 0 &&'
  replacement: '!before.syncSlavePids.includes(self) &&'
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-17: with when-synced, an empty mirror is promoted' }

- rule: MIR-18
  breaks: 'promotes no unsynchronised mirror by default'
  file: sim/rabbitmq/queues/mirrored/removal.ts
  original: "readPolicyKey(record, 'ha-promote-on-failure') === 'when-synced' ?"
  replacement: "readPolicyKey(record, 'ha-promote-on-failure') !== 'always' ?"
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-18, MIR-23: a promoted mirror that was not synchronised loses' }

- rule: MIR-19
  breaks: 'replaces no dead mirror'
  claim: 2-placement/exactly-replaces-a-lost-mirror
  file: sim/rabbitmq/queues/mirrored/removal.ts
  original: 'if (extra.length > 0) context.vm.markRule(MIR_19); return extra;'
  replacement: 'return extra.slice(0, 0);'
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-3, MIR-19, MIR-24' }

- rule: MIR-20
  breaks: 'does not take a leaderless queue back when its node returns'
  file: sim/rabbitmq/queues/classic/classic-queue-type.ts
  original: 'return live === undefined || !context.vm.isProcessAlive(pid);'
  replacement: 'return live === undefined;'
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-17, MIR-20: with when-synced' }

- rule: MIR-21
  breaks: 'hands over to an unsynchronised mirror at a clean stop'
  claim: 4-promotion/promote-on-shutdown
  file: sim/rabbitmq/queues/mirrored/create-mirroring.ts
  original: 'if (getMirrors(record).syncSlavePids.length > 0 || mayPromote) return done();'
  replacement: 'if (getMirrors(record).slavePids.length > 0 || mayPromote) return done();'
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-21: a leader that stops without a synchronised mirror removes' }

- rule: MIR-21
  breaks: 'gives way to nobody at a clean stop'
  claim: 4-promotion/shutdown-needs-a-synchronised-mirror
  file: sim/rabbitmq/queues/mirrored/create-mirroring.ts
  original: 'if (getMirrors(record).syncSlavePids.length > 0 || mayPromote) return done();'
  replacement: 'if (mayPromote) return done();'
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-21: a synchronised mirror takes over from a leader that stops' }

- rule: MIR-22
  breaks: 'keeps mirrors that the policy does not want any more'
  file: sim/rabbitmq/queues/mirrored/mirror-set.ts
  original: 'for (const node of unwanted) dropMirror(context, caller, record.name, node, MIR_25);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-22: a policy that needs fewer mirrors removes the surplus' }

- rule: MIR-23
  breaks: 'lets a booting node keep copies of queues it does not lead'
  file: sim/rabbitmq/queues/classic/classic-queue-type.ts
  original: 'if (!kept.has(queue)) eraseFile(context, queue, decidedBy);'
  replacement: 'if (kept.has(queue)) eraseFile(context, queue, decidedBy);'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-type.test.ts, test: 'MIR-23: a node erases the files of queues that are not recovered' }

- rule: MIR-25
  breaks: 'does not follow a policy that stops mirroring'
  file: sim/rabbitmq/queues/mirrored/create-mirroring.ts
  original: 'stopAllMirrors(leader, queue, MIR_22, () => (leader.work.backingQueue = queue.inner));'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/placement.test.ts, test: 'MIR-25: a policy starts mirroring' }

- rule: MIR-26
  breaks: 'executes what the ring says although it is not listed'
  file: sim/rabbitmq/queues/mirrored/mirror.ts
  original: '() => isListedMirror(this.record(), process.pid)'
  replacement: '() => this.record() !== undefined'
  noticed_by: { file: test/rabbitmq/queues/mirrored/copy-matcher.test.ts, test: 'MIR-26: a mirror that is no longer listed stops at the next' }

- rule: MIR-27
  breaks: 'takes itself for synchronised while messages are missing'
  file: sim/rabbitmq/queues/mirrored/mirror.ts
  original: 'return delta === 0 && known !== 0;'
  replacement: 'return delta >= 0 && known !== 0;'
  noticed_by: { file: test/rabbitmq/queues/mirrored/synchronisation.test.ts, test: 'MIR-27: a mirror is synchronised' }

- rule: MIR-28
  breaks: 'serves its clients during a synchronisation'
  file: sim/rabbitmq/queues/mirrored/leader-sync.ts
  original: 'process.receiveOnly((message) => this.accepts(message));'
  replacement: "process.receiveOnly((message) => message.type === 'info');"
  noticed_by: { file: test/rabbitmq/queues/mirrored/synchronisation.test.ts, test: 'MIR-28: sync_queue copies all messages to the mirror' }

- rule: MIR-28
  breaks: 'is filled without being emptied first'
  file: sim/rabbitmq/queues/mirrored/mirror-sync.ts
  original: 'this.empty(''purged_for_sync'', MIR_28, start.round.request);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/synchronisation.test.ts, test: 'MIR-28: the old messages of a mirror' }

- rule: MIR-29
  breaks: 'keeps what an interrupted synchronisation had brought'
  claim: 3-synchronisation/interrupted-synchronisation-loses-all
  file: sim/rabbitmq/queues/mirrored/mirror-sync.ts
  original: 'this.empty(''sync_interrupted'', MIR_29, NO_RECORD);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/synchronisation.test.ts, test: 'MIR-29: cancel_sync_queue leaves an empty mirror' }

- rule: MIR-30
  breaks: 'confirms when the first replica has'
  claim: 2-placement/confirms-wait-for-every-mirror
  file: sim/rabbitmq/queues/classic/unconfirmed.ts
  original: 'if ((mask & REPLICA_BITS) !== 0) this.masks[at] = mask; else'
  replacement: 'if (mask === 0) this.masks[at] = mask; else'
  noticed_by: { file: test/rabbitmq/queues/classic/client.test.ts, test: 'MIR-30: a publish is confirmed when the last of its replicas' }

- rule: MIR-31
  breaks: 'confirms at a mirror before its disk has the message'
  file: sim/rabbitmq/queues/mirrored/copy-matcher.ts
  original: 'if (awaitsDisk && message.properties.persistent && this.owner.isDurable())'
  replacement: 'if (!awaitsDisk && message.properties.persistent && this.owner.isDurable())'
  noticed_by: { file: test/rabbitmq/queues/mirrored/copy-matcher.test.ts, test: 'MIR-31: a mirror confirms a persistent message' }

- rule: MIR-32
  breaks: 'confirms what no replica had confirmed'
  file: sim/rabbitmq/queues/classic/unconfirmed.ts
  original: '(mask === 0 ? rejected : confirmed).push'
  replacement: '(mask === -1 ? rejected : confirmed).push'
  noticed_by: { file: test/rabbitmq/queues/classic/client.test.ts, test: 'MIR-30, MIR-32: the channel does not wait for replicas' }

- rule: MIR-33
  breaks: 'forgets at its promotion what the dead leader had out'
  claim: 5-clients/unacknowledged-messages-come-again
  file: sim/rabbitmq/queues/mirrored/promotion.ts
  original: 'const requeued = requeueAll(mirror);'
  replacement: 'const requeued: number[] = [];'
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-33: unacknowledged messages of a dead leader return' }

- rule: MIR-33
  breaks: 'drops what only came directly when it is promoted'
  file: sim/rabbitmq/queues/classic/queue-messages.ts
  original: 'for (const { delivery, channel } of promotion.unmatched) this.deliverOrEnqueue(delivery, channel, true);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/mirroring-seam.test.ts, test: 'MIR-33: a promoted mirror keeps its pid' }

- rule: MIR-34
  breaks: 'flags nothing after a failover'
  claim: 5-clients/promotion-flags-every-message
  file: sim/rabbitmq/queues/mirrored/execution.ts
  original: 'mirror.content.publish(message, properties, true, channel);'
  replacement: 'mirror.content.publish(message, properties, false, channel);'
  noticed_by: { file: test/rabbitmq/queues/mirrored/replication.test.ts, test: 'MIR-16, MIR-34: the oldest mirror' }

- rule: MIR-35
  breaks: 'does not recognise a direct copy that comes after the ring'
  file: sim/rabbitmq/queues/mirrored/copy-matcher.ts
  original: 'if (status === undefined) return this.sender(copy.channel).unmatched.push(copy);'
  replacement: 'if (status === undefined || status.type !== undefined) return this.sender(copy.channel).unmatched.push(copy);'
  noticed_by: { file: test/rabbitmq/queues/mirrored/copy-matcher.test.ts, test: 'MIR-31: a mirror confirms a message when it has both copies' }

- rule: MIR-36
  breaks: 'forgets a channel when one account of its death is in'
  file: sim/rabbitmq/queues/mirrored/copy-matcher.ts
  original: 'if (sender.lifecycle === ''running'' || sender.lifecycle === account) {'
  replacement: 'if (sender.lifecycle === account) {'
  noticed_by: { file: test/rabbitmq/queues/mirrored/copy-matcher.test.ts, test: 'MIR-36: a mirror that alone knows a dead channel forgets' }

- rule: MIR-37
  breaks: 'enqueues a late direct copy a second time'
  file: sim/rabbitmq/queues/mirrored/leader-queue.ts
  original: 'this.process.vm.markRule(MIR_37); this.seen.delete(message.serial);'
  replacement: 'this.process.vm.markRule(MIR_37); if (this.seen.delete(message.serial)) return false;'
  noticed_by: { file: test/rabbitmq/queues/mirrored/copy-matcher.test.ts, test: 'MIR-37: a promoted mirror drops a late direct copy' }

- rule: MIR-38
  breaks: 'looks past a direct copy that has no broadcast'
  file: sim/rabbitmq/queues/mirrored/copy-matcher.ts
  original: '} else this.owner.markRule(MIR_38);'
  replacement: '} else { unmatched.shift(); this.broadcast(instruction); }'
  noticed_by: { file: test/rabbitmq/queues/mirrored/copy-matcher.test.ts, test: 'MIR-38: a direct copy without a broadcast blocks the confirms' }

- rule: MIR-39
  breaks: 'sends acknowledgements to the leader that delivered'
  file: sim/rabbitmq/queues/classic/client.ts
  original: "this.fanOut.castTo(leader, { type, ackTags"
  replacement: "this.fanOut.castTo(queuePid, { type, ackTags"
  noticed_by: { file: test/rabbitmq/queues/classic/client.test.ts, test: 'MIR-39: a channel sends acknowledgements to the current leader' }

- rule: MIR-40
  breaks: 'loses what a dead channel had'
  file: sim/rabbitmq/queues/classic/queue-messages.ts
  original: 'this.requeue(ackTags, decidedBy, why.gone(channel) || why.acts(channel.process));'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'MIR-40: the messages of a dead channel are requeued for other' }

- rule: MIR-41
  breaks: 'counts an acknowledgement before the mirrors have it'
  file: sim/rabbitmq/queues/mirrored/execution.ts
  original: "case 'ack': {"
  replacement: "case 'ack': { if (mirror.depthDelta === 0) return false;"
  noticed_by: { file: test/rabbitmq/queues/mirrored/failover.test.ts, test: 'MIR-33: unacknowledged messages of a dead leader return' }

- rule: MIR-42
  breaks: 'does not count what was handed out unacknowledged'
  claim: 3-synchronisation/consumers-synchronise-a-mirror
  file: sim/rabbitmq/queues/mirrored/execution.ts
  original: 'return !ackRequired && mirror.shrinkDelta(count - dropped);'
  replacement: 'return false;'
  noticed_by: { file: test/rabbitmq/queues/mirrored/synchronisation.test.ts, test: 'MIR-42: a mirror is also synchronised by a consumer' }

- rule: MIR-43
  breaks: 'lets consumers of a dead leader consume no more'
  file: sim/rabbitmq/broker/channels/consuming.ts
  original: 'if (spec.arguments[''x-cancel-on-ha-failover''] === true) give();'
  replacement: 'if (spec.arguments[''x-cancel-on-ha-failover''] !== false) give();'
  noticed_by: { file: test/rabbitmq/broker/channels/consuming.test.ts, test: 'a channel consumes from the new leader under the same tag' }

- rule: MIR-44
  breaks: 'sends a cancel to clients that cannot understand it'
  claim: 5-clients/lost-queue-cancels-its-consumers
  file: sim/rabbitmq/broker/channels/consuming.ts
  original: 'if (!channel.owner.consumerCancelNotify) return;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/channels/consuming.test.ts, test: 'a client that cannot understand basic.cancel is not notified' }

- rule: MIR-45
  breaks: 'waits less than a second for a new leader'
  file: sim/rabbitmq/broker/declarations/with-queue.ts
  original: 'const RETRIES = 2000;'
  replacement: 'const RETRIES = 20;'
  noticed_by: { file: test/rabbitmq/broker/channels/consuming.test.ts, test: 'basic.get waits a minute for a dead leader' }

- rule: MIR-46
  breaks: 'deletes a leaderless queue that was to be deleted only if empty'
  file: sim/rabbitmq/queues/classic/classic-queue-type.ts
  original: 'if (options.ifEmpty) return queueNotEmpty(name);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/queue-type.test.ts, test: 'MIR-46: queue.delete removes a queue without a living replica' }

- rule: MIR-47
  breaks: 'spends one credit for a message to a mirror'
  file: sim/rabbitmq/queues/classic/client.ts
  original: 'if (!context.config.mirrorsCostOneCredit) this.spend(mirror);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/client.test.ts, test: 'MIR-47: a channel is blocked at the 200th publish by a silent' }

- rule: MIR-49
  breaks: 'never waits for the node of the recorded leader'
  file: sim/rabbitmq/metadata/mnesia/loading.ts
  original: 'return others.every((node) => peers.get(node)?.wasLast === false && vm.node < node);'
  replacement: 'return true;'
  noticed_by: { file: test/rabbitmq/metadata/mnesia/mnesia.test.ts, test: 'CLU-12: the node that stopped first waits' }

- rule: MIR-50
  breaks: 'restarts a queue that crashes for ever'
  file: sim/rabbitmq/queues/classic/queue-supervisor.ts
  original: 'const CRASHES_MAX = 5;'
  replacement: 'const CRASHES_MAX = 500;'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-type.test.ts, test: 'MIR-50: a queue stays crashed after six crashes within ten seconds' }

- rule: MIR-53
  breaks: 'takes nothing over from a dead neighbour'
  file: sim/rabbitmq/queues/mirrored/gm.ts
  original: 'this.handleActivity(missed);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/mirrored/gm.scenarios.push.test.ts, test: 'MIR-53, MIR-12: survivors' }

- rule: MIR-55
  breaks: 'promotes with the current policy'
  file: sim/rabbitmq/queues/mirrored/promotion.ts
  original: 'startedWith: mirror.startedWith'
  replacement: 'startedWith: record'
  noticed_by: { file: test/recordings/clauses.recorded.push.test.ts, test: 'has the real counts of messages' }

- rule: MIR-56
  breaks: 'waits for disk alarms instead'
  file: sim/rabbitmq/queues/mirrored/syncer.ts
  original: 'findOldest(''memory'')'
  replacement: 'findOldest(''disk'')'
  noticed_by: { file: test/rabbitmq/queues/mirrored/held-synchronisation.test.ts, test: 'MIR-56: a memory alarm that begins midway' }

- rule: MIR-57
  breaks: 'never pauses'
  file: sim/rabbitmq/queues/mirrored/leader-sync.ts
  original: 'if (pauseUs === 0)'
  replacement: 'if (pauseUs >= 0)'
  noticed_by: { file: test/rabbitmq/queues/mirrored/held-synchronisation.test.ts, test: 'MIR-57: a cancellation waits' }

- rule: MIR-58
  breaks: 'survives the interruption'
  file: sim/rabbitmq/queues/mirrored/leader-sync.ts
  original: 'if (!this.hasLowerPriorityLeft())'
  replacement: 'if (true)'
  noticed_by: { file: test/recordings/clauses.recorded.push.test.ts, test: 'has the real counts of messages' }

- rule: MIR-59
  breaks: 'requeues only on the new leader'
  file: sim/rabbitmq/queues/mirrored/promotion.ts
  original: 'requeued.length > 0'
  replacement: 'false'
  noticed_by: { file: test/recordings/clauses.recorded.push.test.ts, test: 'has the real counts of messages' }

- rule: MIR-60
  breaks: 'keeps the time of x-expires'
  file: sim/rabbitmq/queues/mirrored/queue-store.ts
  original: '''expires'') === null'
  replacement: '''expires'') !== null'
  noticed_by: { file: test/recordings/clauses.recorded.push.test.ts, test: 'has the real counts of messages' }

- rule: MIR-1
  breaks: 'mirrors a queue without a policy'
  claim: 1-cluster/messages-stay-on-the-home-node
  file: sim/rabbitmq/queues/mirrored/placement.ts
  original: 'const name = readPolicyKey(record, ''ha-mode'');'
  replacement: 'const name = readPolicyKey(record, ''ha-mode'') ?? ''all'';'

- rule: MIR-4
  breaks: 'places mirrors on nodes that ha-mode nodes does not list'
  claim: 2-placement/nodes-uses-only-listed-nodes
  file: sim/rabbitmq/queues/mirrored/placement.ts
  original: 'const available = wanted.filter((node) => possible.includes(node));'
  replacement: 'const available = possible;'

- rule: MIR-28
  breaks: 'synchronises a new mirror under ha-sync-mode manual'
  claim: 3-synchronisation/new-mirror-starts-empty
  file: sim/rabbitmq/queues/mirrored/mirror-set.ts
  original: 'readPolicyKey(record, ''ha-sync-mode'') !== ''automatic'' || record.pid === null'
  replacement: 'record.pid === null'

- rule: MIR-28
  breaks: 'answers sync_queue without synchronising'
  claim: 3-synchronisation/sync-queue-copies-the-backlog
  file: sim/rabbitmq/queues/mirrored/operator-calls.ts
  original: 'askLeader(caller, record, SYNC_MIRRORS, done);'
  replacement: 'done(''ok'');'

- rule: MIR-17
  breaks: 'promotes no mirror at all under when-synced'
  claim: 4-promotion/when-synced-still-fails-over
  file: sim/rabbitmq/queues/mirrored/removal.ts
  original: 'before.syncSlavePids.length === 0 &&'
  replacement: ''

- rule: MIR-43
  breaks: 'ignores x-cancel-on-ha-failover'
  claim: 5-clients/consumers-follow-the-new-leader
  file: sim/rabbitmq/broker/channels/consuming.ts
  original: 'spec.arguments[''x-cancel-on-ha-failover''] === true'
  replacement: 'false'

- rule: MIR-5
  breaks: 'declares an exclusive queue without its owner, so that it gets mirrors'
  claim: 2-placement/exclusive-queues-are-not-mirrored
  file: sim/rabbitmq/broker/declarations/queue-methods.ts
  original: 'exclusiveOwner: method.exclusive ? operation.connection : null,'
  replacement: 'exclusiveOwner: null,'

- rule: MIR-28
  breaks: 'handles every message during a synchronisation'
  claim: 3-synchronisation/synchronisation-blocks-the-queue
  file: sim/rabbitmq/queues/mirrored/leader-sync.ts
  original: 'process.receiveOnly((message) => this.accepts(message));'
  replacement: ''

- rule: MIR-25
  breaks: 'drops no replica when the policy changes'
  claim: 2-placement/new-policy-moves-the-mirrors
  file: sim/rabbitmq/queues/mirrored/mirror-set.ts
  original: 'for (const node of unwanted) dropMirror(context, caller, record.name, node, MIR_25);'
  replacement: ''

- rule: MIR-28
  breaks: 'copies messages without their TTL'
  claim: 3-synchronisation/synchronisation-keeps-the-ttl
  file: sim/rabbitmq/queues/mirrored/mirror-sync.ts
  original: '{ needsConfirming: false, expiresAtUs }'
  replacement: '{ needsConfirming: false, expiresAtUs: 0 }'

- rule: MIR-33
  breaks: 'forgets at its promotion the publishes that the dead leader never passed on'
  claim: 5-clients/new-leader-confirms-pending-publishes
  file: sim/rabbitmq/queues/mirrored/copy-matcher.ts
  original: 'return { seen, awaitingConfirm, unmatched };'
  replacement: 'return { seen, awaitingConfirm, unmatched: [] };'

- rule: MIR-33
  breaks: 'never confirms the publishes that waited for its disk at its promotion'
  claim: 5-clients/confirms-wait-for-the-mirrors-disk
  file: sim/rabbitmq/queues/mirrored/copy-matcher.ts
  original: 'return { seen, awaitingConfirm, unmatched };'
  replacement: 'return { seen, awaitingConfirm: [], unmatched };'

- rule: MIR-29
  breaks: 'answers cancel_sync_queue without ending the synchronisation'
  claim: 3-synchronisation/cancelling-a-synchronisation-unblocks
  file: sim/rabbitmq/queues/mirrored/leader-sync.ts
  original: "if (this.isOver) return process.reply(from, 'not_syncing');"
  replacement: "if (!this.isOver) return process.reply(from, 'ok');"

- rule: MIR-17
  breaks: 'lets ha-promote-on-shutdown overrule ha-promote-on-failure'
  claim: 4-promotion/shutdown-needs-both-keys
  file: sim/rabbitmq/queues/mirrored/removal.ts
  original: "promoteOnFailure(record) === 'when-synced' ) {"
  replacement: "promoteOnFailure(record) === 'when-synced' && readPolicyKey(record, 'ha-promote-on-shutdown') !== 'always') {"

- rule: MIR-10
  breaks: 'purges the leader, but not its mirrors'
  claim: 4-promotion/removed-messages-stay-removed
  file: sim/rabbitmq/queues/mirrored/leader-queue.ts
  original: "this.broadcast({ type: 'drop', length: 0, count: this.inner.length, ackRequired: false });"
  replacement: ''

- rule: MIR-35
  breaks: 'takes a direct copy that comes after the ring copy for a new message'
  claim: 5-clients/late-copy-is-no-duplicate
  file: sim/rabbitmq/queues/mirrored/copy-matcher.ts
  original: "this.bothHere(status.type === 'publish' || status.type === 'publish_delivered', copy);"
  replacement: 'this.sender(copy.channel).unmatched.push(copy);'

- rule: MIR-43
  breaks: 'cancels consumers with automatic acknowledgements in a failover'
  claim: 5-clients/consumers-follow-the-new-leader
  file: sim/rabbitmq/broker/channels/consuming.ts
  original: "if (spec.arguments['x-cancel-on-ha-failover'] === true) give();"
  replacement: "if (spec.arguments['x-cancel-on-ha-failover'] === true || spec.noAck) give();"
