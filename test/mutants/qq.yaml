# Mutants of the rules of quorum queues; bench/mutants/table.ts says what the fields mean.

- rule: QQ-2
  breaks: 'places a member on every node'
  file: sim/rabbitmq/queues/shared/placement.ts
  original: 'members = preferred.slice(0, size);'
  replacement: 'members = preferred;'
  noticed_by: { file: test/rabbitmq/queues/quorum/membership.test.ts, test: 'has three members' }

- rule: QQ-3
  breaks: 'commits what one member has'
  claim: 9-quorum-and-khepri/half-is-no-majority
  file: sim/world/raft/replicating.ts
  original: 'return have * 2 > peers.length + 1 - state.learners.length;'
  replacement: 'return have > 0;'
  noticed_by: { file: test/rabbitmq/queues/quorum/durability.scenarios.push.test.ts, test: 'a slow disk delays confirms only if a majority of the members' }

- rule: QQ-3
  breaks: 'elects a leader with its own vote'
  file: sim/world/raft/electing.ts
  original: 'if (this.votes !== state.majority) return;'
  replacement: 'if (this.votes !== 1) return;'
  noticed_by: { file: test/rabbitmq/queues/quorum/elections.scenarios.push.test.ts, test: 'a quorum queue without a majority waits' }

- rule: QQ-4
  breaks: 'counts what is only in memory as copied'
  file: sim/world/raft/following.ts
  original: 'const lastIndex = log.lastWritten;'
  replacement: 'const lastIndex = log.lastIndex;'
  noticed_by: { file: test/world/raft/safety.test.ts, test: 'a follower acknowledges only synced entries, and asks' }

- rule: QQ-4
  breaks: 'tells a channel that it is stored when it is only in the log of the leader'
  file: sim/world/raft/leading.ts
  original: 'const agreed = this.replicating.agreedIndex();'
  replacement: 'const agreed = state.log.lastIndex;'
  noticed_by: { file: test/rabbitmq/queues/quorum/durability.scenarios.push.test.ts, test: 'a slow disk delays confirms only if a majority of the members' }

- rule: QQ-5
  breaks: 'asks for votes without asking for pre-votes'
  file: sim/world/raft/electing.ts
  original: "this.stand('pre_vote', state.term);"
  replacement: 'this.callElection();'
  noticed_by: { file: test/world/raft/voting.test.ts, test: 'a candidate asks for pre-votes first, and does not raise' }
  quick: true

- rule: QQ-5
  breaks: 'votes for a log that is shorter'
  file: sim/world/raft/electing.ts
  original: 'lastIndex >= log.lastIndex'
  replacement: 'lastIndex >= 0'
  noticed_by: { file: test/world/raft/voting.test.ts, test: 'a member votes only for a candidate whose log is at least' }
  quick: true

- rule: QQ-5
  breaks: 'votes twice in a term'
  file: sim/world/raft/electing.ts
  original: '|| (term === state.term && votedFor !== null && votedFor !== candidate)'
  replacement: ''
  noticed_by: { file: test/world/raft/voting.test.ts, test: 'a member votes once in a term, and remembers its vote' }

- rule: QQ-5
  breaks: 'lets a pre-vote unseat a leader that is there'
  file: sim/world/raft/electing.ts
  original: "if (term > state.term && state.peers().includes(request.candidate)) member.stepDown(term); else {"
  replacement: "if (state.peers().includes(request.candidate)) member.stepDown(term); else {"
  noticed_by: { file: test/world/raft/voting.test.ts, test: 'a leader answers a pre-vote with a message to its followers' }

- rule: QQ-5
  breaks: 'waits as long for a dead leader as for a suspected one'
  file: sim/world/raft/state-timer.ts
  original: 'short: [101, 600],'
  replacement: 'short: [5001, 6000],'
  noticed_by: { file: test/rabbitmq/queues/quorum/elections.scenarios.push.test.ts, test: 'replaces a killed leader within a second' }

- rule: QQ-6
  breaks: 'takes no notice of a leader that is silent'
  claim: 9-quorum-and-khepri/quorum-needs-only-a-majority
  file: sim/world/raft/member.ts
  original: "this.waits.suspect(node); this.timer.setElection('long');"
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/elections.scenarios.push.test.ts, test: 'a quorum queue replaces an unreachable leader before the net tick' }

- rule: QQ-6
  breaks: 'elects on a suspicion that was taken back'
  file: sim/world/raft/member.ts
  original: "if (event === 'up') return this.cancelElectionTimer(); this.waits.suspect(node); this.timer.setElection('long');"
  replacement: "if (event === 'up') return; this.waits.suspect(node); this.timer.setElection('short');"
  noticed_by: { file: test/rabbitmq/queues/quorum/elections.scenarios.push.test.ts, test: 'keeps its leader through a cut' }

- rule: QQ-7
  breaks: 'leaves what the old leader could not commit in its log'
  file: sim/world/raft/following.ts
  original: 'log.truncateAfter(index);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/elections.scenarios.push.test.ts, test: 'QQ-8: a quorum queue works only on the majority side' }

- rule: QQ-10
  breaks: 'says nothing of a publish that it could not register for'
  file: sim/rabbitmq/queues/quorum/fifo-client.ts
  original: 'if (confirmNumber > 0) this.port.rejected(this.queue, [confirmNumber], because);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/channels.test.ts, test: 'a publisher that first publishes without a majority gets a nack' }

- rule: QQ-11
  breaks: 'stores what is sent twice twice'
  file: sim/rabbitmq/queues/quorum/fifo-apply.ts
  original: 'if (enqueueNumber !== enqueuer.nextEnqueueNumber) {'
  replacement: 'if (enqueueNumber > enqueuer.nextEnqueueNumber) {'
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'enqueues of a channel are accepted once' }

- rule: QQ-11
  breaks: 'takes what comes behind a gap'
  file: sim/rabbitmq/queues/quorum/fifo-apply.ts
  original: 'if (enqueueNumber !== enqueuer.nextEnqueueNumber) {'
  replacement: 'if (enqueueNumber < enqueuer.nextEnqueueNumber) {'
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'enqueues of a channel are accepted once' }

- rule: QQ-12
  breaks: 'sends nothing again to the next leader'
  file: sim/rabbitmq/queues/quorum/fifo-client.ts
  original: "case 'leader_change': this.turnTo(from); return this.resendAll();"
  replacement: "case 'leader_change': this.turnTo(from); return;"
  noticed_by: { file: test/rabbitmq/queues/quorum/elections.scenarios.push.test.ts, test: 'replaces a killed leader within a second' }

- rule: QQ-13
  breaks: 'takes a publish behind a gap for stored'
  file: sim/rabbitmq/queues/quorum/fifo-client.ts
  original: 'if (pending.confirmNumber > 0 || !this.port.context.config.forgetsSkippedPublishes) continue;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/channels.test.ts, test: 'fewer than 32 lost messages are not sent again' }

- rule: QQ-14
  breaks: 'never counts a channel as slow'
  file: sim/rabbitmq/queues/quorum/fifo-client.ts
  original: 'if (this.pending.size > SOFT_LIMIT && !this.holdsBack) this.becomeSlow();'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/channels.test.ts, test: 'lost messages are sent again ten seconds after 32 of them' }

- rule: QQ-15
  breaks: 'lets publishers go on as soon as there is room for one'
  file: sim/rabbitmq/queues/quorum/fifo-checkout.ts
  original: 'const LOW_LIMIT = 0.8;'
  replacement: 'const LOW_LIMIT = 1;'
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'until it is down to four fifths' }

- rule: QQ-16
  breaks: 'has every member publish what died'
  file: sim/rabbitmq/queues/quorum/machine-effects.ts
  original: 'this.asLeader(() => { member.vm.markRule(QQ_16);'
  replacement: 'member.applying.later(() => { member.vm.markRule(QQ_16);'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'is sent once, by the leader alone' }

- rule: QQ-17
  breaks: 'takes a delivery that comes twice twice'
  file: sim/rabbitmq/queues/quorum/consumption.ts
  original: 'const news = selectNewItems(consumer.lastId, items);'
  replacement: 'const news = items;'
  noticed_by: { file: test/rabbitmq/queues/quorum/consumption.test.ts, test: 'a channel accepts a delivery only once (QQ-17)' }

- rule: QQ-17
  breaks: 'does not ask for deliveries that got lost'
  file: sim/rabbitmq/queues/quorum/consumption.ts
  original: 'if (first.id === next) this.hand'
  replacement: 'if (first.id >= next) this.hand'
  noticed_by: { file: test/rabbitmq/queues/quorum/consumption.test.ts, test: 'a channel asks for lost deliveries' }

- rule: QQ-20
  breaks: 'leaves with a suspected consumer what it held'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: 'returnAll(state, context, consumer, version.rules.lostNode, isFailure);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'the messages of a consumer on a lost node go to other consumers' }

- rule: QQ-20
  breaks: 'never counts on a suspected consumer again'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: "consumer.status = consumer.overdue.size > 0 ? 'timed_out' : consumer.before;"
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'the messages of a consumer on a lost node go to other consumers' }

- rule: QQ-21
  breaks: 'settles for a consumer what was taken from it'
  file: sim/rabbitmq/queues/quorum/fifo-checkout.ts
  original: 'release(consumer, id);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'the messages of a consumer on a lost node go to other consumers' }

- rule: QQ-22
  breaks: 'counts no returns'
  file: sim/rabbitmq/queues/quorum/fifo-checkout.ts
  original: 'const deliveryCount = queued.deliveryCount + (isFailure ? 1 : 0);'
  replacement: 'const { deliveryCount } = queued;'
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'a failed message returns to the front, a requeued one to the back' }

- rule: QQ-23
  breaks: 'puts back to the end what belongs to the front'
  file: sim/rabbitmq/queues/quorum/fifo-checkout.ts
  original: 'if (waitUs === 0) state.returns.push(returned);'
  replacement: 'if (waitUs === 0) state.ready.push(returned);'
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'a failed message returns to the front, a requeued one to the back' }

- rule: QQ-23
  breaks: 'puts to the front what a consumer refused, without a limit'
  file: sim/rabbitmq/queues/quorum/quorum-machine.ts
  original: "if (state.config.returnsGoFirst) append("
  replacement: "if (true) append("
  noticed_by: { file: test/rabbitmq/queues/quorum/channels.test.ts, test: 'a consumer without a delivery limit gets refused messages again' }

- rule: QQ-24
  breaks: 'gives up one return too early'
  file: sim/rabbitmq/queues/quorum/fifo-checkout.ts
  original: '(version.limitsFailures ? deliveryCount : acquiredCount) > limit'
  replacement: '(version.limitsFailures ? deliveryCount : acquiredCount) >= limit'
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'a message is dropped after it was returned more often' }

- rule: QQ-25
  breaks: 'settles a dead letter that it has only sent'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: 'this.pending.set(number, pending);'
  replacement: 'this.pending.set(number, pending); this.done.push(id);'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'a dead letter without a target stays in its queue, and is not lost' }

- rule: QQ-25
  breaks: 'settles a dead letter with the first of several confirms'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: 'if (pending.unsettled.size + pending.rejected.size === 0) this.finish'
  replacement: 'this.finish'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'a dead letter stays in its queue until every target queue has it' }

- rule: QQ-25
  breaks: 'takes a refusal for a confirm'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: 'pending?.rejected.add(queue);'
  replacement: 'this.settled(queue, number);'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'each dead letter for a full target is sent again three minutes' }

- rule: QQ-25
  breaks: 'sends everything again when the timer fires, whenever it was sent'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: 'if (publishedAtUs === null || publishedAtUs + this.confirmTimeoutUs <= nowUs)'
  replacement: 'if (publishedAtUs === null || publishedAtUs < nowUs)'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'each dead letter for a full target is sent again three minutes' }

- rule: QQ-25
  breaks: 'tries again after one minute'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: 'const DEAD_LETTER_CONFIRM_TIMEOUT_US = 180_000_000;'
  replacement: 'const DEAD_LETTER_CONFIRM_TIMEOUT_US = 60_000_000;'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'dead letters reach an exchange that is declared later' }

- rule: QQ-25
  breaks: 'waits for its timer although the settings have changed'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: "case 'look_up_topology': this.lookUpTopology(); this.redeliver();"
  replacement: "case 'look_up_topology': this.lookUpTopology();"
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'any new policy of the queue sends unroutable dead letters again' }

- rule: QQ-25
  breaks: 'drops a dead letter that would go round'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: 'const queues = dropCycles(context, found, letter, reason);'
  replacement: 'const queues = dropCycles(context, found, letter, reason); if (queues.length === 0) this.done.push(id);'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'a dead letter that would return to its own queue stays there' }

- rule: QQ-25
  breaks: 'gives the next worker nothing of what the last one held'
  file: sim/rabbitmq/queues/quorum/dead-letters.ts
  original: 'if (held.length > 0) {'
  replacement: 'if (held.length > 100) {'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letters.test.ts, test: 'a new dead-letter worker gets all open dead letters again' }

- rule: QQ-25
  breaks: 'has no worker beside the next leader'
  file: sim/rabbitmq/queues/quorum/dead-letter-worker.ts
  original: 'if (workerPid !== null && member.vm.isProcessAlive(workerPid)) return;'
  replacement: 'if (workerPid !== null) return;'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letter-worker.scenarios.push.test.ts, test: 'the worker of a new leader sends open dead letters again' }

- rule: QQ-25
  breaks: 'does not count what it keeps against the limits'
  file: sim/rabbitmq/queues/quorum/fifo-checkout.ts
  original: '(maxLength !== null && messagesLimited > maxLength)'
  replacement: '(maxLength !== null && messagesLimited - deadLetters.count > maxLength)'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letters.test.ts, test: 'dead letters count against the limits of the queue' }

- rule: QQ-25
  breaks: 'gives the worker more than it asked for'
  file: sim/rabbitmq/queues/quorum/dead-letters.ts
  original: 'while (worker.out.size < worker.prefetch) {'
  replacement: 'while (worker.out.size <= worker.prefetch) {'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letters.test.ts, test: 'the dead-letter worker gets the oldest dead letters first' }

- rule: QQ-25
  breaks: 'keeps dead letters although the queue drops its head when full'
  file: sim/rabbitmq/queues/quorum/fifo-config.ts
  original: "settings.deadLetter !== null && overflow === 'reject-publish'"
  replacement: 'settings.deadLetter !== null'
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letters.test.ts, test: 'a queue keeps dead letters only with at-least-once' }

- rule: QQ-25
  breaks: 'forgets the place in the log of what it keeps'
  file: sim/rabbitmq/queues/quorum/fifo-checkout.ts
  original: 'state.total -= 1; state.deadLetters.add('
  replacement: 'forget(state, queued); state.deadLetters.add('
  noticed_by: { file: test/rabbitmq/queues/quorum/dead-letters.test.ts, test: 'a dead letter keeps its place in the log until it is settled' }

- rule: QQ-26
  breaks: 'sets no limit where none was asked for'
  file: sim/rabbitmq/queues/quorum/quorum-client.ts
  original: 'credit: prefetch === 0 ? PREFETCH_WITHOUT_LIMIT : prefetch,'
  replacement: 'credit: prefetch === 0 ? 1_000_000_000 : prefetch,'
  noticed_by: { file: test/rabbitmq/queues/quorum/channels.test.ts, test: 'a consumer without a prefetch gets 2000 messages at a time (QQ-26)' }

- rule: QQ-26
  breaks: 'serves the lowest priority first'
  file: sim/rabbitmq/queues/quorum/waiting-messages.ts
  original: 'this.rows[at]!.priority > priority) at += 1;'
  replacement: 'this.rows[at]!.priority < priority) at += 1;'
  noticed_by: { file: test/rabbitmq/queues/quorum/fifo.test.ts, test: 'are served in turn, by priority' }

- rule: QQ-27
  breaks: 'begins with an empty log after a restart'
  claim: 9-quorum-and-khepri/quorum-followers-keep-their-log
  file: sim/world/raft/raft-log.ts
  original: 'this.truncateAfter(Math.max(this.written, this.first - 1));'
  replacement: 'this.truncateAfter(0);'
  noticed_by: { file: test/rabbitmq/queues/quorum/durability.scenarios.push.test.ts, test: 'confirmed messages survive a power cut of all nodes (seed' }

- rule: QQ-4
  breaks: "vouches for entries that nobody has compared with the leader's"
  file: sim/world/raft/following.ts
  original: 'this.reportUpTo(Math.max(lastCompared, state.lastApplied));'
  replacement: 'this.reportUpTo(log.lastIndex);'
  noticed_by: { file: test/world/raft/safety.test.ts, test: 'a follower acknowledges no entry that was not compared' }

- rule: QQ-3
  breaks: 'commits what a leader of before left without an entry of its own'
  file: sim/world/raft/leading.ts
  original: 'if (agreed > state.commitIndex && state.log.termAt(agreed) === state.term) {'
  replacement: 'if (agreed > state.commitIndex) {'
  noticed_by: { file: test/world/raft/safety.test.ts, test: 'a leader commits entries of an earlier term only together' }
  quick: true

- rule: QQ-4
  breaks: 'forgets a confirm that cannot be sent at the moment'
  file: sim/world/raft/applying.ts
  original: 'if (!this.send(pid, event, bytes)) this.unsent.set(pid, commands);'
  replacement: 'this.send(pid, event, bytes);'
  noticed_by: { file: test/rabbitmq/queues/quorum/channels.test.ts, test: 'a reset link loses at most one confirm (QQ-4)' }

- rule: QQ-27
  breaks: 'leaves out what a snapshot holds'
  file: sim/world/raft/applying.ts
  original: 'member.stateMachine.install(snapshot.state);'
  replacement: ''
  noticed_by: { file: test/world/raft/group.test.ts, test: 'a member that was away gets a snapshot for the truncated' }

- rule: QQ-44
  breaks: 'does not renew x-expires for a policy'
  file: sim/rabbitmq/queues/quorum/fifo-apply.ts
  original: 'if (state.version.settingsRenewExpiry) renewExpiry(state, context);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/departures.test.ts, test: 'renews x-expires' }

- rule: QQ-45
  breaks: 'never applies a missed policy'
  file: sim/rabbitmq/queues/quorum/quorum-machine.ts
  original: 'repairSettings(this, because);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/without-leader.test.ts, test: 'applies a missed' }

- rule: QQ-46
  breaks: 'waits for the first tick after an election'
  file: sim/rabbitmq/queues/quorum/quorum-machine.ts
  original: 'this.tick(promotion);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/without-leader.test.ts, test: 'x-expires running out without a quorum' }

- rule: QQ-47
  breaks: 'repeats dead letters on a follower too'
  file: sim/world/raft/applying.ts
  original: 'if (isLeader) this.repeats?'
  replacement: 'this.repeats?'
  noticed_by: { file: test/rabbitmq/queues/quorum/without-leader.test.ts, test: 's after dead-lettering' }

- rule: QQ-48
  breaks: 'leaves its messages with an outranked consumer'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: 'else if (state.config.singleActive) takeFromFormerActive(state, context, consumer);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/departures.test.ts, test: 'gives up its message' }

- rule: QQ-4
  breaks: 'confirms a publish without waiting for its commit'
  claim: 9-quorum-and-khepri/quorum-minority-confirms-nothing
  file: sim/rabbitmq/queues/quorum/fifo-client.ts
  original: "this.nextEnqueueNumber += 1; this.send(command, 'low', confirmNumber);"
  replacement: "this.nextEnqueueNumber += 1; this.send(command, 'low', 0); this.port.confirmed(this.queue, [confirmNumber]);"

- rule: QQ-62
  breaks: 'applies a policy with a key that the old release lacks'
  file: sim/catalog/versions/old-releases/releases.ts
  original: '[...quorum.unsupportedPolicyKeys, ...lacking]'
  replacement: 'quorum.unsupportedPolicyKeys'
  noticed_by: { file: test/catalog/versions/old-releases.test.ts, test: 'QQ-62: on' }

- rule: QQ-62
  breaks: 'accepts a TTL on a quorum queue of an old release'
  file: sim/scenario/build/old-release.ts
  original: 'Object.keys(queue.arguments)'
  replacement: '[] as string[]'
  noticed_by: { file: test/catalog/versions/old-releases.test.ts, test: 'QQ-62: 3.9 refuses' }

- rule: QQ-62
  breaks: 'keeps an argument that the old release does not know'
  file: sim/scenario/checks/arguments.ts
  original: 'if (release === undefined) return table;'
  replacement: 'if (release !== ''3.7'') return table;'
  noticed_by: { file: test/catalog/versions/old-releases.test.ts, test: 'QQ-62: 3.9 refuses' }

- rule: QQ-22
  breaks: 'does not flag the first redelivery'
  claim: 9-quorum-and-khepri/quorum-redelivers-only-what-was-lost
  file: sim/rabbitmq/queues/quorum/commands.ts
  original: 'countReportedDeliveries(queued) > 0'
  replacement: 'countReportedDeliveries(queued) > 1'

- rule: QQ-2
  breaks: 'ignores x-quorum-initial-group-size'
  claim: 9-quorum-and-khepri/quorum-counts-members-not-nodes
  file: sim/rabbitmq/queues/quorum/quorum-queue-type.ts
  original: "typeof asked === 'number' && asked > 0 ? asked"
  replacement: "typeof asked === 'number' && asked > 3 ? asked"
