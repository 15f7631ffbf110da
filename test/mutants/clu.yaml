# Mutants of the rules of clusters; bench/mutants/table.ts says what the fields mean.

- rule: CLU-2
  breaks: 'names the newest member last'
  file: sim/rabbitmq/metadata/mnesia/membership.ts
  original: 'return [change.member, ...schema.filter((member) => member.name !== change.member.name)];'
  replacement: 'return [...schema.filter((member) => member.name !== change.member.name), change.member];'
  noticed_by: { file: test/rabbitmq/metadata/mnesia/membership.test.ts, test: 'CLU-2, PAR-20: a joining node is a member on all nodes' }

- rule: CLU-3
  breaks: 'refuses a member that joins again'
  file: sim/rabbitmq/node/mnesia/membership.ts
  original: 'if (this.store.members().some((member) => member.name === target)) return done(null, true);'
  replacement: ''
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'CLU-3: join_cluster on a member succeeds' }

- rule: CLU-4
  breaks: 'boots although a running peer has forgotten it'
  file: sim/rabbitmq/node/mnesia/mnesia-store.ts
  original: 'view?.members.includes(self) === false'
  replacement: 'false'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'CLU-4, CLU-21: a forgotten node' }

- rule: CLU-6
  breaks: 'leaves the cluster by a reset but keeps what it has'
  file: sim/rabbitmq/node/mnesia/membership.ts
  original: "this.abandonQueues(member); this.wipe('reset', CLU_6);"
  replacement: "this.abandonQueues(member);"
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'CLU-6: reset empties a node, and only reset removes it from the members of the other nodes' }

- rule: CLU-7
  breaks: 'recovers no binding with its queue'
  file: sim/rabbitmq/broker/declarations/recovery.ts
  original: 'if (!isBack(binding) ||'
  replacement: 'if (isBack(binding) ||'
  noticed_by: { file: test/rabbitmq/broker/declarations/metadata.test.ts, test: 'a node that boots recovers its own durable queues' }

- rule: CLU-8
  breaks: 'ends a transaction before the other nodes have it'
  file: sim/rabbitmq/metadata/mnesia/transactions.ts
  original: 'if (running.committing!.size === 0) this.finish(running);'
  replacement: 'if (running.committing!.size >= 0) this.finish(running);'
  noticed_by: { file: test/rabbitmq/metadata/mnesia/mnesia.test.ts, test: 'CLU-8: a transaction ends when every running node has its changes' }

- rule: CLU-9
  breaks: 'waits for a dead node to answer a commit'
  file: sim/rabbitmq/metadata/mnesia/transactions.ts
  original: 'if (running.committing.delete(node)) this.finishIfCommitted(running);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/metadata/mnesia/transactions.test.ts, test: 'CLU-9: after a node falls silent at any moment' }

- rule: CLU-9
  breaks: 'leaves the locks of a dead node in place'
  file: sim/rabbitmq/metadata/mnesia/decisions.ts
  original: 'locker.releaseNode(node, this.inDoubt);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/metadata/mnesia/transactions.test.ts, test: 'CLU-9: a single remaining node also frees the lock of a silent' }

- rule: CLU-10
  breaks: 'reports a partition when only one side has noticed it'
  file: sim/rabbitmq/metadata/mnesia/mnesia.ts
  original: 'if (!alsoDown) return;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/millisecond-races.test.ts, test: 'CLU-10: a thawed node always reports the partition, and a peer in some seeds' }

- rule: CLU-10
  breaks: 'reports no partition after a heal'
  file: sim/rabbitmq/metadata/mnesia/mnesia.ts
  original: 'this.hooks.inconsistentDatabase(node);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-17, PAR-20: autoheal waits for the end of the partition' }

- rule: CLU-11
  breaks: 'keeps its own tables when it starts beside a running node'
  file: sim/rabbitmq/metadata/mnesia/loading.ts
  original: 'store.install(copy.tables); return this.finish(lock);'
  replacement: 'return this.finish(lock);'
  noticed_by: { file: test/rabbitmq/metadata/mnesia/mnesia.test.ts, test: 'CLU-10, CLU-11: after a healed partition' }

- rule: CLU-12
  breaks: 'takes itself for the last if any other node went down before'
  claim: 1-cluster/last-node-down-starts-first
  file: sim/rabbitmq/metadata/mnesia/loading.ts
  original: 'others.every((node) => mnesia.directory.downs.has(node))'
  replacement: 'others.some((node) => mnesia.directory.downs.has(node))'
  noticed_by: { file: test/rabbitmq/metadata/mnesia/loading.test.ts, test: 'CLU-12: any order of stopping and starting' }

- rule: CLU-12
  breaks: 'lets every node load its own copy when nobody was last'
  file: sim/rabbitmq/metadata/mnesia/loading.ts
  original: 'peers.get(node)?.wasLast === false && vm.node < node'
  replacement: 'peers.get(node)?.wasLast === false'
  noticed_by: { file: test/rabbitmq/metadata/mnesia/loading.test.ts, test: 'CLU-12: after a kill of all nodes, all wait for all' }

- rule: CLU-13
  breaks: 'waits for its tables for ever'
  file: sim/rabbitmq/node/mnesia/mnesia-store.ts
  original: 'if (retriesLeft > 0) this.waitForTables(retriesLeft - 1, failed);'
  replacement: 'if (retriesLeft > -1000) this.waitForTables(retriesLeft - 1, failed);'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'CLU-13: a node waits for its tables ten times' }

- rule: CLU-14
  breaks: 'waits for its peers in spite of force_boot'
  claim: 4-promotion/offline-forget-promotes-the-survivor
  file: sim/rabbitmq/metadata/mnesia/loading.ts
  original: 'if (directory.forceLoad) {'
  replacement: 'if (directory.forceLoad && this.wasLast) {'
  noticed_by: { file: test/rabbitmq/metadata/mnesia/mnesia.test.ts, test: 'CLU-14: force_boot loads without waiting' }

- rule: CLU-15
  breaks: 'tells nobody that its application runs'
  file: sim/rabbitmq/node/application.ts
  original: 'this.store.monitor!.announce();'
  replacement: ''
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'CLU-15: all nodes learn when a node has booted' }

- rule: CLU-17
  breaks: 'purges mirrored queues of a dead node as well'
  file: sim/rabbitmq/broker/declarations/dead-queues.ts
  original: 'pid.node === deadNode && !isReplicated(context, record)'
  replacement: 'pid.node === deadNode'
  noticed_by: { file: test/rabbitmq/broker/declarations/metadata.test.ts, test: 'a dead node leaves durable queues absent (BRK-14)' }

- rule: CLU-19
  breaks: 'gives a forgotten node''s queue to the youngest mirror'
  file: sim/rabbitmq/queues/mirrored/rehome.ts
  original: 'listRecoverableSlaves(record).find('
  replacement: 'listRecoverableSlaves(record).findLast('
  noticed_by: { file: test/rabbitmq/queues/mirrored/survivors.scenarios.push.test.ts, test: 'CLU-19, CLU-20: forget_cluster_node gives a durable queue' }

- rule: CLU-20
  breaks: 'lets a node that forgot others offline wait for them still'
  file: sim/rabbitmq/node/mnesia/membership.ts
  original: 'this.forceBoot();'
  replacement: ''
  noticed_by: { file: test/bundled/other-chapters.scenarios.push.test.ts, test: 'scenarios/failover/forget-cluster-node-offline.yaml the scenario meets its expectations' }

- rule: CLU-21
  breaks: 'accepts a forgotten node that still believes in its cluster'
  file: sim/rabbitmq/node/mnesia/mnesia-store.ts
  original: 'this.checkConsistency(steps, others, failed,'
  replacement: 'this.checkConsistency(steps, [], failed,'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'CLU-4, CLU-21: a forgotten node' }

- rule: CLU-22
  breaks: 'closes its connections without a word when it stops'
  file: sim/rabbitmq/broker/connections/connection.ts
  original: "this.say({ type: 'connection.close', code: 320, text });"
  replacement: ''
  noticed_by: { file: test/rabbitmq/broker/connections/connection.test.ts, test: 'a stopping broker sends the client the reason' }

- rule: CLU-23
  breaks: 'forgets at a clean stop what had been delivered'
  file: sim/rabbitmq/queues/classic/variable-queue.ts
  original: 'this.index?.close({ nextSequence, watermark, ...(this.storage.flagsEachMessage ? { failures: this.listFailures() } : { pagedOut: this.listPagedOut() }), });'
  replacement: ''
  noticed_by: { file: test/rabbitmq/queues/classic/variable-queue.test.ts, test: 'BRK-26: after a clean stop' }

- rule: CLU-24
  breaks: 'completes a write although its VM has died'
  file: sim/rabbitmq/queues/classic/variable-queue.ts
  original: 'if (!this.vm.isAlive || this.flushing === undefined) return;'
  replacement: 'if (this.flushing === undefined) return;'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'CLU-24, BRK-20: a kill leaves' }

- rule: CLU-26
  breaks: 'lets the policy of the lowest priority win'
  file: sim/rabbitmq/broker/policies/policies.ts
  original: '.toSorted((a, b) => b.priority - a.priority)'
  replacement: '.toSorted((a, b) => a.priority - b.priority)'
  noticed_by: { file: test/rabbitmq/broker/policies/policies.test.ts, test: 'the policy with the highest priority wins' }
  quick: true

- rule: CLU-31
  breaks: 'takes the fewer replicas'
  file: sim/rabbitmq/broker/policies/operator-policies.ts
  original: 'Math.max(user, operator)'
  replacement: 'Math.min(user, operator)'
  noticed_by: { file: test/rabbitmq/broker/policies/operator-policies.test.ts, test: 'CLU-31: the wider replication' }

- rule: CLU-33
  breaks: 'keeps the queues of a forgotten node'
  claim: 1-cluster/forgetting-a-node-deletes-its-queues
  file: sim/rabbitmq/queues/mirrored/rehome.ts
  original: 'forgetQueueRecords(transaction, new Set(deleted));'
  replacement: ''

- rule: CLU-19
  breaks: 'deletes a forgotten node''s queue although a stopped node has a mirror'
  claim: 4-promotion/forgetting-a-leader-promotes-a-stopped-mirror
  file: sim/rabbitmq/queues/mirrored/rehome.ts
  original: 'if (home === undefined) deleted.push(name);'
  replacement: 'if (home !== deadNode) deleted.push(name);'

- rule: CLU-37
  breaks: 'routes by a binding that the cleanup has broken'
  file: sim/rabbitmq/broker/routing/router.ts
  original: 'binding.isUnindexed !== true'
  replacement: 'true'
  noticed_by: { file: test/rabbitmq/node/versions/removed-nodes.test.ts, test: 'CLU-37' }

- rule: CLU-38
  breaks: 'lets a command wait for a node that is gone'
  file: sim/rabbitmq/node/rabbit-node.ts
  original: 'watchers.add(ended);'
  replacement: ''
  noticed_by: { file: test/language/interrupted-commands.test.ts, test: 'CLU-38: a command fails at the moment' }

- rule: CLU-39
  breaks: 'removes nodes that peer discovery lists'
  file: sim/rabbitmq/node/node-cleanup.ts
  original: ', ...settings.listDiscovered()]'
  replacement: ']'
  noticed_by: { file: test/language/node-cleanup.test.ts, test: 'CLU-39: among pods' }

- rule: CLU-39
  breaks: 'lets the backend for Kubernetes remove pods on 4.3.7'
  file: sim/engine/run/cleanup-settings.ts
  original: 'cleanupNeedsWholeList && listsPartOfCluster(backend.name)'
  replacement: 'false'
  noticed_by: { file: test/language/node-cleanup.test.ts, test: 'CLU-39: among pods' }

- rule: CLU-4
  breaks: 'asks no further peer after one has disagreed'
  file: sim/rabbitmq/node/mnesia/mnesia-store.ts
  original: 'steps.callNode(node, MembershipService.view, (view) => {'
  replacement: 'dissenter !== undefined ? next() : steps.callNode(node, MembershipService.view, (view) => {'
  noticed_by: { file: test/language/node-cleanup.test.ts, test: 'CLU-4: a removed node' }
