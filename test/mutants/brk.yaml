# Mutants of the rules of the broker; bench/mutants/table.ts says what the fields mean.

- rule: BRK-1
  breaks: 'knows no queue by the default exchange'
  file: sim/rabbitmq/broker/routing/router.ts
  original: 'for (const key of keys) names.add(toResourceName(vhost, key));'
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/routing/routing.test.ts, test: 'the default exchange routes to the queue that the routing key' }

- rule: BRK-2
  breaks: 'lets a direct exchange ignore the key'
  file: sim/rabbitmq/broker/routing/router.ts
  original: 'return source.byKey.get(routingKey) ?? [];'
  replacement: 'return source.all;'
  noticed_by: { file: test/rabbitmq/broker/routing/routing.test.ts, test: 'a direct exchange needs an equal key' }

- rule: BRK-3
  breaks: 'takes # for exactly one word'
  file: sim/rabbitmq/broker/routing/topic-trie.ts
  original: 'for (let next = from; next < end; next++) collect(hash, words, next, found, tried);'
  replacement: 'collect(hash, words, from + 1, found, tried);'
  noticed_by: { file: test/rabbitmq/broker/routing/topic-trie.test.ts, test: 'topic patterns match random routing keys as specified' }

- rule: BRK-5
  breaks: 'follows no binding between exchanges'
  file: sim/rabbitmq/broker/routing/router.ts
  original: 'exchanges.add(binding.destination);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/routing/routing.test.ts, test: 'a queue gets one copy of a message' }

- rule: BRK-8
  breaks: 'takes in what comes after the channel''s error'
  file: sim/rabbitmq/broker/channels/publishing.ts
  original: 'if (channel.closing) return this.drop(method, BRK_8);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/routing/routing.test.ts, test: 'a publish to a missing exchange closes the channel' }

- rule: BRK-9
  breaks: 'returns what was not mandatory'
  file: sim/rabbitmq/broker/channels/publishing.ts
  original: 'if (mandatory) { const text'
  replacement: 'if (!mandatory) { const text'
  noticed_by: { file: test/rabbitmq/broker/routing/routing.test.ts, test: 'an unroutable mandatory message is returned first' }

- rule: BRK-10
  breaks: 'never confirms what is routed nowhere'
  file: sim/rabbitmq/broker/channels/publishing.ts
  original: 'vm.markRule(BRK_10); this.confirms.addSettled(confirmNumber);'
  replacement: 'vm.markRule(BRK_10);'
  noticed_by: { file: test/rabbitmq/broker/routing/routing.test.ts, test: 'an unroutable message without the mandatory flag is confirmed' }

- rule: BRK-12
  breaks: 'accepts a declaration that differs'
  file: sim/rabbitmq/broker/declarations/equivalence.ts
  original: 'return current === asked ? null :'
  replacement: 'return current !== undefined ? null :'
  noticed_by: { file: test/rabbitmq/broker/declarations/declaring.test.ts, test: 'a second declaration with another flag is refused' }

- rule: BRK-13
  breaks: 'lets an exclusive queue be durable'
  file: sim/rabbitmq/broker/declarations/queue-methods.ts
  original: 'const durable = method.durable && !method.exclusive;'
  replacement: 'const durable = method.durable;'
  noticed_by: { file: test/rabbitmq/broker/declarations/declaring.test.ts, test: 'a durable queue has a durable record' }

- rule: BRK-14
  breaks: 'says that a queue does not exist while its node is down'
  file: sim/rabbitmq/broker/declarations/with-queue.ts
  original: 'if (durable === undefined) return [''not_found'', errors.queueNotFound(name)];'
  replacement: 'if (durable === undefined || durable !== null) return [''not_found'', errors.queueNotFound(name)];'
  noticed_by: { file: test/rabbitmq/broker/declarations/declaring.test.ts, test: 'a queue whose home node is down refuses consume, get, bind' }

- rule: BRK-15
  breaks: 'leaves the bindings of a dead transient queue'
  file: sim/rabbitmq/broker/declarations/dead-queues.ts
  original: 'removeBindingsTo(transaction, ''queue'', names, ''transient'')'
  replacement: '[]'
  noticed_by: { file: test/rabbitmq/broker/declarations/metadata.test.ts, test: 'a dead node leaves durable queues absent (BRK-14)' }

- rule: BRK-16
  breaks: 'leaves an exclusive queue behind when its owner dies'
  file: sim/rabbitmq/queues/classic/leader.ts
  original: 'this.life.delete(''exclusive_owner_down'', this.context.vm.why.gone(target), () => {});'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-16: an exclusive queue is deleted with its owner' }

- rule: BRK-17
  breaks: 'deletes an auto-delete queue that never had a consumer'
  file: sim/rabbitmq/queues/classic/leader.ts
  original: '!this.hasHadConsumers ||'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-17: a dead channel without a consumer does not delete' }

- rule: BRK-19
  breaks: 'writes transient messages to the disk'
  claim: 1-cluster/persistent-messages-survive-a-restart
  file: sim/rabbitmq/queues/classic/variable-queue.ts
  original: 'if (this.index !== undefined && message.properties.persistent)'
  replacement: 'if (this.index !== undefined)'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-type.test.ts, test: 'CLU-23, BRK-21: an orderly stop' }

- rule: BRK-22
  breaks: 'syncs for a waiting publisher after two seconds only'
  file: sim/rabbitmq/queues/classic/sync-schedule.ts
  original: 'export const LEADER_SYNC_INTERVAL_US = 200_000;'
  replacement: 'export const LEADER_SYNC_INTERVAL_US = 2_000_000;'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-22: a busy queue syncs its publishes after 200 ms' }

- rule: BRK-23
  breaks: 'leaves what nobody waits for unflushed for long'
  file: sim/rabbitmq/queues/classic/sync-schedule.ts
  original: 'const IDLE_FLUSH_US = 200_000;'
  replacement: 'const IDLE_FLUSH_US = 20_000_000;'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-23: a queue flushes messages without confirms after 200 ms' }

- rule: BRK-24
  breaks: 'moves the delivered watermark over gaps'
  file: sim/rabbitmq/queues/classic/variable-queue.ts
  original: 'if (sequence !== this.watermark) return;'
  replacement: 'if (sequence < this.watermark) return;'
  noticed_by: { file: test/rabbitmq/queues/classic/variable-queue.test.ts, test: 'BRK-24: after a clean restart has dropped a transient message' }

- rule: BRK-25
  breaks: 'has an acknowledgement on disk at once'
  file: sim/rabbitmq/queues/classic/variable-queue.ts
  original: 'if ((flags & FLUSHED) !== 0) this.acks.add(sequence);'
  replacement: 'if ((flags & FLUSHED) !== 0) this.index!.remove(sequence);'
  noticed_by: { file: test/rabbitmq/queues/classic/variable-queue.test.ts, test: 'BRK-23, BRK-25: a crash loses unflushed publishes and brings back' }

- rule: BRK-26
  breaks: 'flags nothing after a crash'
  file: sim/rabbitmq/queues/classic/queue-index.ts
  original: 'return { nextSequence, watermark: nextSequence };'
  replacement: 'return { nextSequence, watermark: 0 };'
  noticed_by: { file: test/rabbitmq/queues/classic/variable-queue.test.ts, test: 'BRK-26: after a clean stop' }
  quick: true

- rule: BRK-27
  breaks: 'serves consumers of low priority first'
  file: sim/rabbitmq/queues/classic/queue-consumers.ts
  original: 'this.groups[at]!.priority > consumer.priority'
  replacement: 'this.groups[at]!.priority < consumer.priority'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-27: a queue serves consumers in turn' }

- rule: BRK-27
  breaks: 'hands a channel whatever its writer has sent or not'
  file: sim/rabbitmq/queues/classic/queue-consumers.ts
  original: 'return this.isSuspended || this.unsent >= UNSENT_MESSAGE_LIMIT;'
  replacement: 'return this.isSuspended;'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-27: a queue gives a channel at most 200 deliveries' }

- rule: BRK-27
  breaks: 'reports what a writer that stands still has not sent'
  file: sim/rabbitmq/queues/classic/client.ts
  original: 'if (replica.sent >= REPORT_SENT_AFTER && !this.port.isWriterStalled) this.reportSent(replica);'
  replacement: 'if (replica.sent >= REPORT_SENT_AFTER) this.reportSent(replica);'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-27: a blocked writer stops the deliveries to its channel' }

- rule: BRK-28
  breaks: 'hands a consumer one message more than its prefetch'
  file: sim/rabbitmq/queues/classic/queue-consumers.ts
  original: 'this.outstanding < this.prefetch'
  replacement: 'this.outstanding <= this.prefetch'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-28: a consumer never holds more messages than its prefetch' }

- rule: BRK-30
  breaks: 'counts nothing as unacknowledged before the client has it'
  file: sim/rabbitmq/queues/classic/queue-messages.ts
  original: 'else this.consumers.recordDelivery(consumer, ackTag);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'MIR-40: the messages of a dead channel are requeued for other' }

- rule: BRK-31
  breaks: 'puts a rejected message back'
  file: sim/rabbitmq/queues/classic/queue-messages.ts
  original: 'if (requeue) this.requeue(ackTags, BRK_32, NO_RECORD);'
  replacement: 'if (requeue || !requeue) this.requeue(ackTags, BRK_32, NO_RECORD);'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-34, BRK-31: basic.get takes the head of the queue' }

- rule: BRK-31
  breaks: 'takes an unknown delivery tag for none'
  file: sim/rabbitmq/broker/channels/delivering.ts
  original: 'if (unacked === undefined) this.failUnknown(tag);'
  replacement: 'if (unacked === undefined) return;'
  noticed_by: { file: test/rabbitmq/broker/channels/consuming.test.ts, test: 'closes the channel (BRK-31)' }

- rule: BRK-32
  breaks: 'never flags a requeued message'
  file: sim/rabbitmq/queues/classic/variable-queue.ts
  original: '(flags & SEEN) !== 0 : sequence < this.watermark;'
  replacement: '(flags & SEEN) !== 0 : sequence < 0;'
  noticed_by: { file: test/rabbitmq/queues/classic/variable-queue.test.ts, test: 'BRK-32: requeued messages return to their old places' }

- rule: BRK-33
  breaks: 'lets an auto-ack delivery wait for the disk'
  file: sim/rabbitmq/queues/classic/queue-messages.ts
  original: 'if (this.awaitingConfirm.delete(message.serial)) this.confirmAtOnce(message, channel, confirmNumber); this.backingQueue.discard'
  replacement: 'this.backingQueue.discard'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-33: a persistent message for an auto-ack consumer' }

- rule: BRK-34
  breaks: 'forgets who got a message by basic.get'
  file: sim/rabbitmq/queues/classic/queue-messages.ts
  original: 'this.consumers.channel(channel).unacked.add(ackTag, null);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-34: messages that a dead channel got with basic.get' }

- rule: BRK-35
  breaks: 'lets a client sit on a delivery for ever'
  file: sim/rabbitmq/broker/channels/delivering.ts
  original: 'context.vm.simulation.nowUs - oldest.deliveredAtUs > timeoutUs'
  replacement: 'oldest.deliveredAtUs > context.vm.simulation.nowUs'
  noticed_by: { file: test/rabbitmq/broker/channels/consuming.test.ts, test: 'an unacknowledged delivery closes the channel after 30 to 31' }

- rule: BRK-36
  breaks: 'closes a channel before its queues have its messages back'
  file: sim/rabbitmq/queues/classic/client.ts
  original: 'if (told.length === 0)'
  replacement: 'if (told.length >= 0)'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-36: an orderly close of a channel waits until its queues' }

- rule: BRK-37
  breaks: 'drops what is in a channel''s mailbox at an orderly close'
  file: sim/rabbitmq/broker/connections/connection.ts
  original: 'for (const channel of this.channels) channel.queueClose(TERMINATE);'
  replacement: 'for (const channel of this.channels) channel.shutdown(''shutdown'');'
  noticed_by: { file: test/rabbitmq/broker/connections/connection.test.ts, test: 'an orderly close waits for earlier publishes (BRK-37)' }

- rule: BRK-38
  breaks: 'lets others consume beside an exclusive consumer'
  file: sim/rabbitmq/queues/classic/leader.ts
  original: 'if (this.exclusiveConsumer !== null || (spec.exclusive'
  replacement: 'if ((spec.exclusive'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-38: an exclusive consumer keeps others out' }

- rule: BRK-42
  breaks: 'covers a refused publish with a multiple'
  file: sim/rabbitmq/broker/channels/confirms.ts
  original: 'Math.min(firstOpen, opposite[0] ?? Infinity)'
  replacement: 'firstOpen'
  noticed_by: { file: test/rabbitmq/broker/channels/confirms.test.ts, test: 'a multiple ack never covers a refused publish' }

- rule: BRK-46
  breaks: 'reads on although a channel has no credit left'
  file: sim/rabbitmq/broker/connections/connection.ts
  original: 'if (channel.credit === 0) this.gate.channelIsSlow();'
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/connections/connection.test.ts, test: 'a channel that gets no credit' }

- rule: BRK-47
  breaks: 'gives a client a hundred seconds to shake hands'
  file: sim/rabbitmq/broker/connections/connection.ts
  original: 'const HANDSHAKE_TIMEOUT_US = 10_000_000;'
  replacement: 'const HANDSHAKE_TIMEOUT_US = 100_000_000;'
  noticed_by: { file: test/rabbitmq/broker/connections/connection.test.ts, test: 'a connection without a handshake is closed after ten seconds' }

- rule: BRK-48
  breaks: 'takes a silent client for dead after one look'
  file: sim/rabbitmq/broker/connections/heartbeat-monitor.ts
  original: 'const LOOKS_WITHOUT_NEWS = 2;'
  replacement: 'const LOOKS_WITHOUT_NEWS = 1;'
  noticed_by: { file: test/rabbitmq/broker/connections/connection.test.ts, test: 'a client that is cut off' }

- rule: BRK-52
  breaks: 'purges what is out for acknowledgement, too'
  file: sim/rabbitmq/queues/classic/queue-messages.ts
  original: 'if (!pending) this.records.ended(message, ''purged'', BRK_52);'
  replacement: 'this.records.ended(message, ''purged'', BRK_52);'
  noticed_by: { file: test/rabbitmq/queues/classic/queue-process.test.ts, test: 'BRK-52: the journal accounts for each message of a purged' }

- rule: BRK-43
  breaks: 'sends what a transaction publishes before it is committed'
  file: sim/rabbitmq/broker/channels/publishing.ts
  original: 'if (transaction === null) this.dispatch'
  replacement: 'if (transaction === null || confirmNumber > 0) this.dispatch'
  noticed_by: { file: test/rabbitmq/broker/channels/transactions.test.ts, test: 'the publishes of a transaction reach their queues at the commit' }

- rule: BRK-43
  breaks: 'answers a commit before every queue has confirmed'
  file: sim/rabbitmq/broker/channels/transaction.ts
  original: "if (this.state === 'open' || this.isDispatching || this.channel.publishing.confirms.unconfirmed > 0) return;"
  replacement: "if (this.state === 'open' || this.isDispatching) return;"
  noticed_by: { file: test/rabbitmq/broker/channels/transactions.test.ts, test: 'the publishes of a transaction reach their queues at the commit' }

- rule: BRK-43
  breaks: 'commits in spite of a queue that refused'
  file: sim/rabbitmq/broker/channels/transaction.ts
  original: "else if (this.state === 'committing') this.state = 'failed';"
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/channels/transactions.test.ts, test: 'a commit fails if a queue refuses one publish' }

- rule: BRK-43
  breaks: 'forgets the acknowledgements that a rollback takes back'
  file: sim/rabbitmq/broker/channels/transaction.ts
  original: 'this.channel.delivering.unacked.reinstate(taken);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/channels/transactions.test.ts, test: 'a rollback takes back acknowledgements' }

- rule: BRK-29
  breaks: 'counts each queue of a limited channel for itself'
  file: sim/rabbitmq/broker/channels/limiter.ts
  original: 'if (needsAck) this.volume += 1;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/channels/limiter.test.ts, test: 'a limiter counts for all queues together' }

- rule: BRK-29
  breaks: 'tells no queue when a limited channel has room again'
  file: sim/rabbitmq/broker/channels/limiter.ts
  original: 'if (!wasFull || this.isFull) return;'
  replacement: 'return;'
  noticed_by: { file: test/rabbitmq/broker/channels/limiter.test.ts, test: 'a limiter counts for all queues together' }

- rule: BRK-38
  breaks: 'goes on with what was ready when the active consumer is cancelled'
  file: sim/rabbitmq/queues/classic/leader.ts
  original: 'if (!removed || !this.context.config.deliversAfterCancel) return;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/single-active.test.ts, test: 'after a cancel of the active consumer' }

- rule: BRK-47
  breaks: 'counts connections of one node only against a limit'
  file: sim/rabbitmq/broker/access/connection-tracking.ts
  original: 'process.callNodes(nodes, count'
  replacement: 'process.callNodes([context.node], count'
  noticed_by: { file: test/language/vhosts.test.ts, test: 'are counted over all nodes' }

- rule: BRK-71
  breaks: 'recovers a purged queue cleanly'
  file: sim/rabbitmq/queues/classic/variable-queue.ts
  original: 'this.wasReset && this.storage.purgeLosesTerms === true'
  replacement: 'false'
  noticed_by: { file: test/recordings/differential/corpus.recorded.push.test.ts, test: 'as on RabbitMQ' }

- rule: BRK-72
  breaks: 'dead-letters rejected messages in the order of delivery'
  file: sim/rabbitmq/queues/classic/priority-queue.ts
  original: '(a % BANDS_MAX) - (b % BANDS_MAX)'
  replacement: '0'
  noticed_by: { file: test/recordings/differential/corpus.recorded.push.test.ts, test: 'as on RabbitMQ' }

- rule: BRK-73
  breaks: 'ignores the rejection of an unknown delivery'
  file: sim/rabbitmq/queues/classic/queue-limits.ts
  original: 'message === undefined && deadLetters'
  replacement: 'false'
  noticed_by: { file: test/recordings/differential/corpus.recorded.push.test.ts, test: 'as on RabbitMQ' }

- rule: BRK-74
  breaks: 'forgets the state of a deleted queue'
  file: sim/rabbitmq/queues/shared/channel-client.ts
  original: 'if (client.queue === queue) return true;'
  replacement: 'if (client.queue === queue) return false;'
  noticed_by: { file: test/recordings/differential/corpus.recorded.push.test.ts, test: 'as on RabbitMQ' }

- rule: BRK-17
  breaks: 'counts the end of a publisher as use'
  file: sim/rabbitmq/queues/classic/leader.ts
  original: 'else if (wasConsuming)'
  replacement: 'else'
  noticed_by: { file: test/recordings/clauses.recorded.push.test.ts, test: 'has the real counts of messages' }

- rule: BRK-88
  breaks: 'syncs large bodies on 3.13'
  file: sim/rabbitmq/queues/classic/storage.ts
  original: '!config.syncsMessageStore'
  replacement: 'false'
  noticed_by: { file: test/rabbitmq/queues/classic/storage.test.ts, test: 'BRK-88: with' }

- rule: BRK-33
  breaks: 'keeps a delivery for a consumer with automatic acknowledgements'
  claim: 5-clients/automatic-acks-lose-messages
  file: sim/rabbitmq/queues/classic/queue-consumers.ts
  original: 'this.noAck = spec.noAck;'
  replacement: 'this.noAck = false;'

- rule: BRK-95
  breaks: 'keeps its links running in a minority'
  file: sim/rabbitmq/node/links/mirrored-supervisor.ts
  original: 'isInMinority || owner !== this.pid'
  replacement: 'owner !== this.pid'
  noticed_by: { file: test/rabbitmq/node/links/ends.scenarios.push.test.ts, test: 'BRK-95' }

- rule: BRK-96
  breaks: 'always takes over after a healed partition'
  file: sim/rabbitmq/node/links/mirrored-supervisor.ts
  original: 'this.comesFirst(unmonitored)'
  replacement: 'this.comesFirst([])'
  noticed_by: { file: test/rabbitmq/node/links/ends.scenarios.push.test.ts, test: 'BRK-96' }

- rule: BRK-97
  breaks: 'forwards a message that has used up its hops'
  file: sim/rabbitmq/node/links/exchange-link.ts
  original: '.length >= this.upstream.maxHops'
  replacement: '.length > this.upstream.maxHops'
  noticed_by: { file: test/rabbitmq/node/links/ends.scenarios.push.test.ts, test: 'BRK-97' }

- rule: BRK-98
  breaks: 'admits a client with the former password'
  file: sim/rabbitmq/broker/access/users.ts
  original: 'user?.changedBy === undefined'
  replacement: 'true'
  noticed_by: { file: test/language/client-mistakes.test.ts, test: 'BRK-98' }

- rule: BRK-99
  breaks: 'keeps the upstream queue when its channel is closed'
  file: sim/rabbitmq/node/links/exchange-link.ts
  original: 'side !== ''source'' || !this.isSetUp'
  replacement: 'true'
  noticed_by: { file: test/rabbitmq/node/links/ends.scenarios.push.test.ts, test: 'BRK-99' }

- rule: BRK-100
  breaks: 'finds cycles by the order of the deaths in every release'
  file: sim/rabbitmq/broker/policies/dead-letter.ts
  original: 'config.sortsDeathsByName ? byName : deaths'
  replacement: 'deaths'
  noticed_by: { file: test/rabbitmq/node/versions/dead-letters.test.ts, test: 'BRK-100' }

- rule: BRK-14
  breaks: 'takes a durable queue for a transient one'
  claim: 1-cluster/durable-queue-waits-for-its-node
  file: sim/rabbitmq/broker/declarations/queue-methods.ts
  original: 'type: type.name, durable,'
  replacement: 'type: type.name, durable: false,'

- rule: V44-1
  breaks: 'lets refused messages circle on 4.3.7'
  file: sim/catalog/versions/behaviours/links.ts
  original: '{ since: { patch: 7, value: true } }'
  replacement: '{ since: { patch: 8, value: true } }'
  noticed_by: { file: test/rabbitmq/node/versions/inherited-series.test.ts, test: 'V44-1: on 4.3.7' }

- rule: V44-4
  breaks: 'keeps the old limit of channels on 4.4.1'
  file: sim/catalog/versions/settings/rows.ts
  original: 'before: ''4.4.1'''
  replacement: 'before: ''4.4.2'''
  noticed_by: { file: test/rabbitmq/node/versions/inherited-series.test.ts, test: 'V44-4: on 4.4.1' }

- rule: BRK-93
  breaks: 'lets a blocked shovel stop slowly on 4.3.8'
  file: sim/catalog/versions/behaviours/links.ts
  original: '{ since: { patch: 8, value: false } }'
  replacement: '{}'
  noticed_by: { file: test/rabbitmq/node/links/supervision.scenarios.push.test.ts, test: 'BRK-93: on 4.3.8' }

- rule: V44-4
  breaks: 'replaces a written limit of channels in an upgrade'
  file: sim/catalog/versions/versions.ts
  original: 'written.includes(key) ||'
  replacement: ''
  noticed_by: { file: test/rabbitmq/node/versions/inherited-series.test.ts, test: 'V44-4: after an upgrade' }
