# Mutants of the rules of streams; bench/mutants/table.ts says what the fields mean.

- rule: S4-2
  breaks: 'confirms what the writer alone has'
  file: sim/rabbitmq/queues/stream/writer.ts
  original: 'return chunks[Math.floor(chunks.length / 2)]!;'
  replacement: 'return chunks[0]!;'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream without a majority confirms nothing' }

- rule: S4-3
  breaks: 'stores what a channel sends again a second time'
  file: sim/rabbitmq/queues/stream/writer.ts
  original: 'if (stored === undefined || sequence > stored.sequence) {'
  replacement: 'if (stored === undefined || sequence > 0) {'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'are stored once' }

- rule: S4-5
  breaks: 'lets a member write next whose log is shorter'
  file: sim/rabbitmq/queues/stream/stream-changes.ts
  original: 'one.epoch === other.epoch && one.id > other.id'
  replacement: 'one.epoch === other.epoch && one.id < other.id'
  noticed_by: { file: test/rabbitmq/queues/stream/stream-log.test.ts, test: 'the member with the latest epoch and the longest log becomes' }
  quick: true

- rule: S4-7
  breaks: 'lets a replica keep what only it has'
  file: sim/rabbitmq/queues/stream/stream-log.ts
  original: 'if (own?.id === id && own.epoch === epoch) return this.truncateAfter(id);'
  replacement: 'if (own?.id === id && own.epoch === epoch) return [];'
  noticed_by: { file: test/rabbitmq/queues/stream/stream-log.test.ts, test: 'a replica keeps the chunks that the new writer has, too' }

- rule: S4-10
  breaks: 'begins with what is still to come whatever a consumer asks for'
  file: sim/rabbitmq/queues/stream/stream-cursor.ts
  original: "if (asked === undefined || asked === 'next') return nextOffset;"
  replacement: 'if (asked !== 0) return nextOffset;'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'begins at an offset' }

- rule: S4-12
  breaks: 'lets a consumer wait for a replica that has ended'
  file: sim/rabbitmq/queues/stream/stream-cursor.ts
  original: 'this.awaited = -1;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'goes on within a second' }

- rule: S4-15
  breaks: 'keeps everything whatever the limit'
  file: sim/rabbitmq/queues/stream/stream-log.ts
  original: 'if (bytes > left) return at + 1;'
  replacement: 'if (bytes > left) return 0;'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream over its size limit drops its oldest segments (S4-15)' }

- rule: S4-9
  breaks: 'serves a consumer that set no prefetch limit'
  file: sim/rabbitmq/queues/stream/stream-client.ts
  original: 'credit === 0'
  replacement: 'credit < 0'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream refuses each impossible request' }

- rule: S4-4
  breaks: 'reads on from a publisher however many of its messages are open'
  file: sim/rabbitmq/queues/stream/channel-stream.ts
  original: 'if (this.isSlow || this.open.size < SOFT_LIMIT) return;'
  replacement: 'return;'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream without a majority soon blocks its publishers' }

- rule: S4-5
  breaks: 'lets a single member elect itself'
  file: sim/rabbitmq/queues/stream/stream-changes.ts
  original: 'if (!isMajority(nodes.length, candidates.length)) return stream;'
  replacement: 'if (candidates.length === 0) return stream;'
  noticed_by: { file: test/rabbitmq/queues/stream/stream-log.test.ts, test: 'a stream gets no new writer until a majority of the members' }
  quick: true

- rule: S4-6
  breaks: 'waits for ever for a writer that is cut off'
  file: sim/rabbitmq/queues/stream/stream-changes.ts
  original: 'if (member.isWriter) return state.epoch === epoch ? stopAll(down) : stream;'
  replacement: "if (member.isWriter) return state.epoch === epoch && reason !== 'noconnection' ? stopAll(down) : stream;"
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream whose writer is cut off waits for the net tick' }

- rule: S4-8
  breaks: 'goes on telling channels whose node was lost for a moment'
  file: sim/rabbitmq/queues/stream/coordinator-machine.ts
  original: 'if (stream.listeners.some((listener) => listener.pid === pid)) {'
  replacement: "if (reason !== 'noconnection' && stream.listeners.some((listener) => listener.pid === pid)) {"
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream consumer on a node that was lost for a moment' }

- rule: S4-18
  breaks: 'gives consumers what no majority has'
  file: sim/rabbitmq/queues/stream/stream-cursor.ts
  original: 'if (chunk === undefined || chunk.id > committed) return undefined;'
  replacement: 'if (chunk === undefined) return undefined;'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream without a majority confirms nothing' }

- rule: S4-2
  breaks: 'has everything on its disk when the power fails'
  file: sim/rabbitmq/queues/stream/stream-log.ts
  original: 'return nowUs < this.writtenBackAtUs ? this.truncateAfter(this.unwrittenFrom - 1) : [];'
  replacement: 'return [];'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a power loss of all nodes loses the messages that a stream' }

- rule: S4-16
  breaks: 'takes in a replica while another one is far behind'
  file: sim/rabbitmq/queues/stream/membership.ts
  original: "else if (spreadUs > FRESHNESS_LIMIT_US) done('out_of_sync_replica');"
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/stream/replicas.test.ts, test: 'a stream accepts no new replica while another replica is far' }

- rule: S4-17
  breaks: 'has the first node write wherever a stream is declared'
  file: sim/rabbitmq/queues/stream/stream-queue-type.ts
  original: 'isBalanced(context, record) ? balance(members) : context.node'
  replacement: 'members[0]!'
  noticed_by: { file: test/rabbitmq/queues/stream/replicas.test.ts, test: 'the writer of a stream starts where the stream is declared' }

- rule: S4-19
  breaks: 'knows at any time how many messages a stream has'
  file: sim/rabbitmq/queues/stream/writer.ts
  original: 'const lookedUs = Math.floor(this.nowUs / METRICS_INTERVAL_US) * METRICS_INTERVAL_US;'
  replacement: 'const lookedUs = this.nowUs;'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'a stream reports a number of messages that is counted every five' }

- rule: S4-20
  breaks: 'stops a writer once more that waits for its replicas'
  file: sim/rabbitmq/queues/stream/coordinator-actions.ts
  original: "return isWriter && state.kind === 'stopped' ? null : 'stop';"
  replacement: "return 'stop';"
  noticed_by: { file: test/rabbitmq/queues/stream/replicas.test.ts, test: 'a stream that was restarted without its other replica' }

- rule: S4-25
  breaks: 'stores at-most-once dead letters in every version'
  file: sim/rabbitmq/queues/stream/stream-queue-type.ts
  original: 'context.config.streamsIgnoreDeadLetters'
  replacement: 'false'
  noticed_by: { file: test/rabbitmq/queues/stream/run.scenarios.push.test.ts, test: 'messages that are dead-lettered to a stream' }

- rule: S4-26
  breaks: 'resends under the sequence numbers in every version'
  file: sim/rabbitmq/queues/stream/channel-stream.ts
  original: 'context.config.resendsUnderConfirmNumbers'
  replacement: 'false'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'a change of writer on' }

- rule: S4-27
  breaks: 'keeps the stream replicas of a forgotten node'
  file: sim/rabbitmq/node/queue-operations.ts
  original: '!context.config.forgetsStreamReplicas'
  replacement: 'true'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'a forgotten node on' }

- rule: S4-28
  breaks: 'deletes the replica of a dead node in every version'
  file: sim/rabbitmq/queues/stream/membership.ts
  original: '!context.config.deletesUnreachableReplicas'
  replacement: 'false'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'with one node down on' }

- rule: S4-29
  breaks: 'checks the quorum of streams in every version'
  file: sim/rabbitmq/queues/stream/stream-queue-type.ts
  original: 'return context.config.checksStreamQuorum;'
  replacement: 'return true;'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'with one node down on' }

- rule: S4-30
  breaks: 'lets the time choose among equal logs in every version'
  file: sim/rabbitmq/queues/stream/stream-changes.ts
  original: '!variesWriter && equals.length > 1'
  replacement: 'false'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'the next writer on' }

- rule: S4-31
  breaks: 'cancels consumers of a deleted replica in every version'
  file: sim/rabbitmq/queues/stream/coordinator-machine.ts
  original: 'isDeleting && config.cancelsOnReplicaDeletion'
  replacement: 'isDeleting'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'a deleted replica on' }

- rule: S4-32
  breaks: 'never asks a new replica whether it has started'
  file: sim/rabbitmq/queues/stream/coordinator-actions.ts
  original: 'else this.awaitReplica(outcome, started);'
  replacement: 'else started(outcome);'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'an election after stop_app' }

- rule: S4-33
  breaks: 'asks the local member first in every version'
  file: sim/rabbitmq/queues/stream/coordinator.ts
  original: 'if (!config.asksCoordinatorsByName)'
  replacement: 'if (true)'
  noticed_by: { file: test/rabbitmq/node/versions/streams.scenarios.push.test.ts, test: 'a new publisher on' }

- rule: S4-34
  breaks: 'skips a deleted segment at once'
  file: sim/rabbitmq/queues/stream/stream-cursor.ts
  original: 'this.next < log.firstOffset &&'
  replacement: 'false &&'
  noticed_by: { file: test/rabbitmq/node/versions/stream-readers.test.ts, test: 'a slow consumer on' }

- rule: S4-35
  breaks: 'keeps the file open'
  file: sim/rabbitmq/queues/stream/stream-cursor.ts
  original: 'this.isFileClosed = true;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/node/versions/stream-readers.test.ts, test: 'a failover on' }

- rule: S4-36
  breaks: 'resizes the segments of a running member'
  file: sim/rabbitmq/queues/stream/log-member.ts
  original: ', segmentBytes: this.retention.segmentBytes'
  replacement: ''
  noticed_by: { file: test/rabbitmq/node/versions/stream-readers.test.ts, test: 'a later segment size' }

- rule: S4-37
  breaks: 'never checks the age again'
  file: sim/rabbitmq/queues/stream/log-member.ts
  original: 'if (startsSegment)'
  replacement: 'if (false)'
  noticed_by: { file: test/rabbitmq/node/versions/stream-readers.test.ts, test: 'an idle stream on' }

- rule: S4-38
  breaks: 'finds the new writer at once'
  file: sim/rabbitmq/queues/stream/stream-client.ts
  original: ' ?? this.findPredecessor(record)'
  replacement: ''
  noticed_by: { file: test/rabbitmq/node/versions/stream-readers.test.ts, test: 'a redeclared stream on' }
