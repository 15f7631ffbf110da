# Mutants of the rules of the metadata store of 4.3; bench/mutants/table.ts says what the fields mean.

- rule: K-3
  breaks: 'gives a change up where the leader has gone'
  file: sim/rabbitmq/metadata/khepri/request.ts
  original: "if (reason === 'timeout') timedOut(); else again();"
  replacement: 'timedOut();'
  noticed_by: { file: test/rabbitmq/metadata/khepri/khepri.test.ts, test: 'K-3, K-10' }

- rule: K-5
  breaks: 'forgets what a change was once its caller has given it up'
  file: sim/rabbitmq/metadata/khepri/khepri.ts
  original: 'if (change.isGivenUp) this.member.vm.markRule(K_5);'
  replacement: 'if (change.isGivenUp) return undefined;'
  noticed_by: { file: test/rabbitmq/node/versions/lost-homes.test.ts, test: 'a declaration that timed out and is committed later' }

- rule: K-6
  breaks: 'takes a message that only a late node cannot route for one that nobody can'
  file: sim/rabbitmq/broker/routing/router.ts
  original: 'if (newer === null) return null;'
  replacement: 'if (newer !== null || newer === null) return null;'
  noticed_by: { file: test/rabbitmq/node/versions/lost-homes.test.ts, test: 'a publish is lost if its node has not yet heard of the new queue' }

- rule: K-11
  breaks: 'lets a leader look after its members once a minute'
  file: sim/rabbitmq/metadata/khepri/khepri.ts
  original: 'const TICK_INTERVAL_US = 1_000_000;'
  replacement: 'const TICK_INTERVAL_US = 60_000_000;'
  noticed_by: { file: test/rabbitmq/node/versions/public-reports.test.ts, test: 'issue 12934' }

- rule: K-16
  breaks: 'lets a boot wait for a leader for ever'
  file: sim/rabbitmq/node/khepri/boot.ts
  original: 'if (timeoutUs <= 0) return false;'
  replacement: 'if (timeoutUs < -1e15) return false;'
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'K-16' }

- rule: K-20
  breaks: 'begins a cluster of its own as soon as nobody answers'
  file: sim/rabbitmq/node/peer-discovery.ts
  original: 'if (retriesLeft === 0) return null;'
  replacement: 'if (retriesLeft >= 0) return null;'
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'an empty node begins its own cluster if no configured node answers' }

- rule: K-22
  breaks: 'leaves the classic queues of a forgotten node on record'
  file: sim/rabbitmq/node/khepri/membership.ts
  original: "if (record?.type !== 'classic' || record.pid?.node !== dead) continue;"
  replacement: "if (record?.type !== 'classic' || record.pid?.node === dead) continue;"
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'K-22' }

- rule: K-25
  breaks: 'cuts a node off that was reset'
  file: sim/rabbitmq/node/khepri/membership.ts
  original: "node.wipe('reset', K_25, by.because);"
  replacement: "node.wipe('reset', K_25, by.because); for (const name of others) vm.netKernel.disconnect(name);"
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'leaves by a reset' }

- rule: K-31
  breaks: 'deletes transient queues whose processes live when their node is back'
  file: sim/rabbitmq/node/khepri/recovery.ts
  original: 'transient.filter((_record, at) => alive?.[at] === false)'
  replacement: 'transient.filter((_record, at) => alive?.[at] === true)'
  noticed_by: { file: test/rabbitmq/node/versions/public-reports.test.ts, test: 'in 4.3, an exclusive queue that was cut off goes on after the cut' }

- rule: K-36
  breaks: 'lets half of the members suffice for a majority'
  file: sim/rabbitmq/metadata/khepri/khepri.ts
  original: '2 * left.length <= members.length'
  replacement: '2 * left.length < members.length - 1'
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'K-35, K-36' }

- rule: K-18
  breaks: 'takes a forced reset for done'
  file: sim/rabbitmq/node/khepri/membership.ts
  original: 'this.refuse(''Forced reset is unsupported with Khepri'', done);'
  replacement: 'done(null);'
  noticed_by: { file: test/rabbitmq/node/versions/tools.test.ts, test: 'in 4.3, force_reset and join_cluster --ram are refused' }

- rule: K-19
  breaks: 'says that a node stands alone, and lets it wait'
  file: sim/rabbitmq/node/khepri/membership.ts
  original: 'steps.call(addressMember(vm.node, METADATA_GROUP), force, { reply: over, failed: over });'
  replacement: 'over();'
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'K-19' }

- rule: K-21
  breaks: 'leaves a node stopped that has joined'
  file: sim/rabbitmq/node/khepri/membership.ts
  original: 'yield* wait((started) => node.startApplication(''start_app'', started, by.because));'
  replacement: 'yield* wait((started) => started());'
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'a node joins while its application runs' }

- rule: K-35
  breaks: 'lets a node under maintenance lead the store'
  file: sim/rabbitmq/metadata/khepri/khepri.ts
  original: 'if (this.member?.state.isLeader !== true || to === undefined)'
  replacement: 'if (to === undefined || to !== undefined)'
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'K-35, K-36: the quorum check fails if a node is already down' }

- rule: K-37
  breaks: 'reports every node that it lost as a partition'
  file: sim/rabbitmq/node/khepri/peer-monitor.ts
  original: 'readonly partitions: readonly string[] = [];'
  replacement: 'get partitions(): readonly string[] { return this.port.members().filter((node) => node !== this.vm.node && !this.vm.connectedNodes().includes(node)); }'
  noticed_by: { file: test/rabbitmq/node/versions/tools.test.ts, test: 'K-37: cluster_status of 4.3 shows no partition after a cut' }

- rule: K-37
  breaks: 'tells operators of every node that it lost as of a partition'
  file: sim/rabbitmq/node/khepri/peer-monitor.ts
  original: 'const status: MonitorStatus = { partitions: [],'
  replacement: 'const status: MonitorStatus = { partitions: this.port.members().filter((node) => node !== this.vm.node && !this.vm.connectedNodes().includes(node)),'
  noticed_by: { file: test/rabbitmq/node/versions/tools.test.ts, test: 'K-37: cluster_status of 4.3 shows no partition after a cut' }

- rule: K-2
  breaks: 'answers before the node of whoever asked has made the change'
  file: sim/rabbitmq/metadata/khepri/request.ts
  original: "answeredBy: 'nearest' }"
  replacement: "answeredBy: 'leader' }"
  noticed_by: { file: test/rabbitmq/metadata/khepri/khepri.test.ts, test: 'a node also sees its own change at once if it does not lead' }

- rule: K-38
  breaks: 'stops without asking for the lock'
  file: sim/rabbitmq/node/silent-peers.ts
  original: 'else notedWait(steps, then, (done) => takeLock(steps, done));'
  replacement: 'else then();'
  noticed_by: { file: test/rabbitmq/metadata/khepri/silent-peers.test.ts, test: 'a stop waits until a frozen node' }

- rule: K-3
  breaks: 'drops a change that comes while there is no leader'
  file: sim/world/raft/followed-leader.ts
  original: 'else this.pending.push({ request, from });'
  replacement: ''
  noticed_by: { file: test/world/raft/group.test.ts, test: 'a command that comes before the first election is answered' }

- rule: K-13
  breaks: 'keeps the store running on a node whose application is stopped'
  file: sim/rabbitmq/metadata/khepri/khepri.ts
  original: 'this.supervisor?.exit(reason); member?.exit(reason);'
  replacement: 'if (member?.isLeader === true) return;'
  noticed_by: { file: test/rabbitmq/node/versions/metadata.test.ts, test: 'K-13: with two of three applications stopped' }

- rule: K-39
  breaks: 'spares a successor'
  file: sim/rabbitmq/queues/classic/record-removal.ts
  original: 'if (!goesByName)'
  replacement: 'if (true)'
  noticed_by: { file: test/rabbitmq/node/versions/absent-nodes.test.ts, test: 'a late removal on' }

- rule: K-40
  breaks: 'waits for a silent node'
  file: sim/rabbitmq/node/khepri/recovery.ts
  original: 'if (!isRunning)'
  replacement: 'if (false)'
  noticed_by: { file: test/rabbitmq/node/versions/absent-nodes.test.ts, test: 'a freeze of' }

- rule: K-41
  breaks: 'gives up a drain'
  file: sim/rabbitmq/broker/connections/maintenance.ts
  original: 'caller.vm.markRule(K_41);'
  replacement: 'return;'
  noticed_by: { file: test/rabbitmq/node/versions/absent-nodes.test.ts, test: 'a drain without' }

- rule: K-42
  breaks: 'checks only in the transaction'
  file: sim/rabbitmq/broker/declarations/exchange-methods.ts
  original: 'isNew && database.group !== undefined'
  replacement: 'false'
  noticed_by: { file: test/rabbitmq/node/versions/absent-nodes.test.ts, test: 'a binding to a missing' }

- rule: K-4
  breaks: 'sends every change to the first member, so that a majority without it declares nothing'
  claim: 9-quorum-and-khepri/khepri-has-no-split-brain
  file: sim/rabbitmq/metadata/khepri/khepri.ts
  original: 'return this.member?.state.leader ?? this.vm.node;'
  replacement: 'return this.member?.state.members.toSorted()[0] ?? this.vm.node;'

- rule: K-22
  breaks: 'removes the buckets of a forgotten queue'
  file: sim/rabbitmq/node/khepri/membership.ts
  original: '{ keepsBuckets: true }'
  replacement: '{ keepsBuckets: false }'
  noticed_by: { file: test/rabbitmq/node/versions/removed-nodes.test.ts, test: 'K-22: a hash ring' }

- rule: K-16
  breaks: 'waits only ten seconds for a majority when it boots'
  claim: 9-quorum-and-khepri/khepri-starts-with-any-majority
  file: sim/rabbitmq/node/khepri/boot.ts
  original: 'const deadlineUs = vm.simulation.nowUs + LEADER_TIMEOUT_US;'
  replacement: 'const deadlineUs = vm.simulation.nowUs + SETTLING_US * 2;'
