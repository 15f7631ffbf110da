# Mutants of the rules of 4.3's quorum queues; bench/mutants/table.ts says what the fields mean.

- rule: Q4-3
  breaks: 'replaces a member whose node is merely down'
  file: sim/rabbitmq/queues/quorum/reconciler.ts
  original: 'const gone = members.filter((member) => !cluster.includes(member));'
  replacement: 'const gone = members.filter((member) => !cluster.includes(member) || !this.context.database.isRunning(member));'
  noticed_by: { file: test/rabbitmq/queues/quorum/membership.test.ts, test: 'a node that is down is not replaced' }

- rule: Q4-12
  breaks: 'hands the leader to a member that is still learning'
  file: sim/world/raft/leading.ts
  original: "if (!state.isVoter(node)) return 'non_voter';"
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/timed-run.scenarios.push.test.ts, test: 'transfer_leadership refuses a member that is still catching up' }

- rule: Q4-16
  breaks: 'tells nobody of a node that is back'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: 'if (!isSilent) for (const pid of prompted) context.effects.notifyLeaderChange(pid);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a consumer on a lost node keeps its messages for a minute' }

- rule: Q4-19
  breaks: 'counts what is delayed for nothing'
  file: sim/rabbitmq/queues/quorum/fifo-state.ts
  original: 'return this.messagesReady + this.delayed.length + this.deadLetters.count;'
  replacement: 'return this.messagesReady + this.deadLetters.count;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a delayed message counts against the length limit (Q4-19)' }

- rule: Q4-20
  breaks: 'looks at the first message alone for what has expired'
  file: sim/rabbitmq/queues/quorum/fifo-state.ts
  original: 'const expired = ready.shiftExpired(nowUs);'
  replacement: 'const expired = isExpired(ready.peek() ?? { expiresAtUs: 0 }, nowUs) ? ready.shift() : undefined;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'messages expire only at the head of each priority (Q4-20)' }

- rule: Q4-25
  breaks: 'gives a message without a priority the lowest'
  file: sim/rabbitmq/queues/quorum/waiting-messages.ts
  original: 'const DEFAULT = 4;'
  replacement: 'const DEFAULT = 0;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'messages are delivered by priority, from 31 down to 0' }

- rule: Q4-26
  breaks: 'serves returned messages last'
  file: sim/rabbitmq/queues/quorum/fifo-state.ts
  original: 'const returned = this.returns.shift();'
  replacement: 'const returned = this.ready.length > 0 ? undefined : this.returns.shift();'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a returned message is delivered before all others' }

- rule: Q4-27
  breaks: 'counts a nack as a failure'
  file: sim/rabbitmq/queues/quorum/quorum-parts.ts
  original: "? ['requeue', 'discard']"
  replacement: "? ['requeue', 'release', 'discard']"
  noticed_by: { file: test/rabbitmq/queues/quorum/timed-run.scenarios.push.test.ts, test: 'a message that is refused with a nack never reaches the delivery' }

- rule: Q4-28
  breaks: 'takes no limit for a limit of one'
  file: sim/rabbitmq/queues/quorum/fifo-config.ts
  original: 'return numbers.length > 0 ? null : fallback;'
  replacement: 'return fallback;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed-run.scenarios.push.test.ts, test: 'a negative delivery limit means no limit (Q4-28)' }

- rule: Q4-29
  breaks: 'waits the same time after each failure'
  file: sim/rabbitmq/queues/quorum/waiting-messages.ts
  original: 'return Math.min(retry.minUs * Math.max(1, deliveryCount), retry.maxUs);'
  replacement: 'return Math.min(retry.minUs, retry.maxUs);'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'waits longer with each failure' }

- rule: Q4-30
  breaks: 'takes back everything when one message is overdue'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: 'if (dueUs > context.timeUs) {'
  replacement: 'if (dueUs > context.timeUs && overdue.length === 0) {'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a consumer that times out loses the late message' }

- rule: Q4-31
  breaks: 'never serves a consumer again that was late'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: 'consumer.status = consumer.before;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a consumer that times out loses the late message' }

- rule: Q4-32
  breaks: 'waits for no lost node'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: 'consumer.lostAtUs = context.timeUs + state.config.keepsForLostNodesUs!;'
  replacement: 'consumer.lostAtUs = context.timeUs + 1;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a consumer on a lost node keeps its messages for a minute' }

- rule: Q4-33
  breaks: 'takes a second loss for the first'
  file: sim/rabbitmq/queues/quorum/deadlines.ts
  original: 'becomeStuck(context, consumer);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a consumer that is reported lost twice keeps its messages locked' }

- rule: Q4-34
  breaks: 'lets nobody give way to a more urgent consumer'
  file: sim/rabbitmq/queues/quorum/fifo-consumers.ts
  original: 'if (next.priority <= current.priority) return;'
  replacement: 'return;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a single active consumer gives way to a higher priority' }

- rule: Q4-34
  breaks: 'gives the place of a lost consumer away at once'
  file: sim/rabbitmq/queues/quorum/fifo-consumers.ts
  original: "const standing = status === 'suspected' ? before : status;"
  replacement: 'const standing = status;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'a single active consumer stays active for a minute after its node' }

- rule: Q4-38
  breaks: 'keeps dead letters in a purge'
  file: sim/rabbitmq/queues/quorum/quorum-parts.ts
  original: 'purgesDeadLetters: version.purgesDeadLetters,'
  replacement: 'purgesDeadLetters: false,'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed.test.ts, test: 'in 4.3, a purge deletes delayed messages and kept dead letters' }

- rule: Q4-4
  breaks: 'lets a new member vote at once'
  file: sim/world/raft/leading.ts
  original: 'const isNew = joins && member.rules.learning !== undefined;'
  replacement: 'const isNew = false;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed-run.scenarios.push.test.ts, test: 'a new member does not count for the majority until it has caught' }

- rule: Q4-8
  breaks: 'goes on watching a leader that it had lost for a moment'
  file: sim/world/raft/followed-leader.ts
  original: 'if (former !== null) detector'
  replacement: 'if (former !== null && former !== leader) detector'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed-run.scenarios.push.test.ts, test: 'after a reset of its connections' }

- rule: Q4-13
  breaks: 'sends a new channel to the leader that the record names'
  file: sim/rabbitmq/queues/quorum/queue-group.ts
  original: 'member instanceof Member ? member.state.leader : null;'
  replacement: 'null;'
  noticed_by: { file: test/rabbitmq/queues/quorum/timed-run.scenarios.push.test.ts, test: 'a new channel finds the new leader although the metadata cannot' }
