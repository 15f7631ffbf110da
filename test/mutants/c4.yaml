# Mutants of the rules of classic queues of 4.3; bench/mutants/table.ts says what the fields mean.

- rule: C4-4
  breaks: 'lets a confirm wait for the disk'
  file: sim/rabbitmq/queues/classic/storage.ts
  original: 'waitsForDisk: false,'
  replacement: 'waitsForDisk: true,'
  noticed_by: { file: test/rabbitmq/node/versions/classic-storage.test.ts, test: 'a power loss takes messages that were confirmed in the last half minute' }

- rule: C4-5
  breaks: 'writes what nobody waits for as soon as it is quiet'
  file: sim/rabbitmq/queues/classic/storage.ts
  original: 'writesWhenIdle: false,'
  replacement: 'writesWhenIdle: true,'
  noticed_by: { file: test/rabbitmq/node/versions/classic-storage.test.ts, test: 'a killed VM keeps confirmed messages' }

- rule: C4-8
  breaks: 'tries a minute long to reach a queue that was stopped in order'
  file: sim/rabbitmq/broker/declarations/with-queue.ts
  original: "const hasNoSuccessor = record.state === 'stopped' &&"
  replacement: "const hasNoSuccessor = record.state === 'crashed' &&"
  noticed_by: { file: test/rabbitmq/node/versions/classic-home.test.ts, test: 'a passive declaration fails at once if the home node was shut down' }

- rule: C4-11
  breaks: 'consumes again for the consumers of a lost queue'
  file: sim/rabbitmq/broker/channels/consuming.ts
  original: 'const isCancelled = config.cancelsLostConsumers;'
  replacement: 'const isCancelled = !config.cancelsLostConsumers;'
  noticed_by: { file: test/rabbitmq/node/versions/classic-home.test.ts, test: 'C4-11' }

- rule: C4-13
  breaks: 'takes a queue that is deleted without its node for one that lost its mirrors'
  file: sim/rabbitmq/queues/classic/classic-queue-type.ts
  original: "this.mirroring === null ? 'home_away' : 'abandoned'"
  replacement: "this.mirroring !== null ? 'home_away' : 'abandoned'"
  noticed_by: { file: test/rabbitmq/node/versions/lost-homes.test.ts, test: 'a queue that was deleted while its node was away is lost' }

- rule: C4-14
  breaks: 'keeps the process of a queue whose declaration was given up'
  file: sim/rabbitmq/queues/classic/leader-lifecycle.ts
  original: "this.ended('never_recorded');"
  replacement: ''
  noticed_by: { file: test/rabbitmq/node/versions/lost-homes.test.ts, test: 'a declaration that timed out and is committed later' }

- rule: C4-20
  breaks: 'makes quorum queues of auto-delete ones'
  file: sim/rabbitmq/broker/declarations/queue-methods.ts
  original: 'const isClassic = !durable || exclusive || autoDelete;'
  replacement: 'const isClassic = !durable || exclusive;'
  noticed_by: { file: test/rabbitmq/node/versions/deprecated.test.ts, test: 'default_queue_type applies to durable queues' }

- rule: C4-21
  breaks: 'refuses exclusive queues that are transient'
  file: sim/rabbitmq/broker/declarations/deprecated-features.ts
  original: '!durable && !exclusive ?'
  replacement: '!durable ?'
  noticed_by: { file: test/rabbitmq/node/versions/deprecated.test.ts, test: 'in 4.3, declaring a transient queue that is not exclusive closes' }

- rule: C4-24
  breaks: 'takes the first storage version'
  file: sim/rabbitmq/broker/policies/queue-arguments.ts
  original: '(value === 1 && !refusesFirstStorage)'
  replacement: 'value === 1'
  noticed_by: { file: test/rabbitmq/node/versions/deprecated.test.ts, test: '4.3 refuses x-queue-version 1, but accepts x-queue-mode' }

- rule: C4-12
  breaks: 'lists a queue whose node was killed'
  file: sim/rabbitmq/node/operator/queue-commands.ts
  original: 'return queue.state === ''stopped'' ? { ...queue, state: ''down'' } : null;'
  replacement: 'return { ...queue, state: ''down'' };'
  noticed_by: { file: test/rabbitmq/node/versions/tools.test.ts, test: 'C4-12: list_queues omits a queue on a killed node' }

- rule: C4-27
  breaks: 'deletes without the home node'
  file: sim/rabbitmq/queues/classic/classic-queue-type.ts
  original: 'if (hasAnswered)'
  replacement: 'if (true)'
  noticed_by: { file: test/rabbitmq/node/versions/absent-nodes.test.ts, test: 'a deletion after' }

- rule: C4-1
  breaks: 'accepts a policy with ha-mode in RabbitMQ 4'
  claim: 9-quorum-and-khepri/rabbitmq-4-does-not-mirror
  file: sim/rabbitmq/node/operator/policy-validation.ts
  original: "hasMirrors ? known : known.filter((key) => !key.startsWith('ha-')),"
  replacement: 'known,'
