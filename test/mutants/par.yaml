# Mutants of the rules of partition handling; bench/mutants/table.ts says what the fields mean.

- rule: PAR-1
  breaks: 'keeps no list of whom it is partitioned from'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'if (!this.partitions.includes(peer))'
  replacement: 'if (this.partitions.includes(peer))'
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-2: a partitioned node lists the nodes of the other side' }

- rule: PAR-2
  breaks: 'never forgets whom it was partitioned from'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'if (!this.partitions.every(isGone)) return; this.setPartitions([]);'
  replacement: ''
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-2: a partitioned node lists the nodes of the other side' }

- rule: PAR-3
  breaks: 'takes every member to be alive, connected or not'
  file: sim/rabbitmq/partitions/alive.ts
  original: 'node === port.vm.node || connected.includes(node)'
  replacement: 'node === port.vm.node || connected.length >= 0'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-6, PAR-7: a node without a majority pauses' }

- rule: PAR-4
  breaks: 'counts a stopped application as a lost node'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'this.forgetPartitions(leaving); this.ensurePingTimer();'
  replacement: 'this.strategy.nodeDown(node); this.forgetPartitions(leaving); this.ensurePingTimer();'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'PAR-4: one of two nodes may stop' }

- rule: PAR-5
  breaks: 'stops a side under ignore'
  claim: 7-split-brain/ignore-leaves-a-split-brain
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'nodeDown: () => port.vm.markRule(PAR_5),'
  replacement: 'nodeDown: () => actions.pauseUntil(() => true),'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'PAR-32: under ignore only nodes that pause or restart disconnect their clients' }

- rule: PAR-6
  breaks: 'takes half of the members for a majority'
  claim: 8-pausing/pause-minority-stops-both-of-two
  file: sim/rabbitmq/partitions/alive.ts
  original: '2 * alive.length > port.members().length'
  replacement: '2 * alive.length >= port.members().length'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-8: a cut between two nodes pauses both' }
  quick: true

- rule: PAR-6
  breaks: 'pauses at every nodedown, majority or not'
  claim: 8-pausing/pause-minority-stops-the-minority
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'if (hasMajority(port, node)) return;'
  replacement: ''
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-6, PAR-7: a node without a majority pauses' }

- rule: PAR-7
  breaks: 'resumes without looking whether there is a majority'
  file: sim/rabbitmq/partitions/outside-process.ts
  original: 'if (this.condition()) return this.startApplication(''resumed'');'
  replacement: 'if (this.port.vm.isAlive) return this.startApplication(''resumed'');'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'PAR-7: a paused node stays down' }

- rule: PAR-8
  breaks: 'lets the side with the first member go on in an even split'
  file: sim/rabbitmq/partitions/alive.ts
  original: 'return 2 * alive.length > port.members().length;'
  replacement: 'return 2 * alive.length > port.members().length || (2 * alive.length === port.members().length && alive.includes(port.members()[0]!));'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-8: a cut between two pairs of nodes pauses all four' }

- rule: PAR-10
  breaks: 'confirms although it is about to pause'
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'return lastAnswer;'
  replacement: 'return lastVersion >= -1;'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-10: a node without a majority confirms nothing once its VM' }

- rule: PAR-10
  breaks: 'looks only once whether it may confirm'
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'if (version !== lastVersion)'
  replacement: 'if (lastVersion === -1)'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-10: a node without a majority confirms nothing once its VM' }

- rule: PAR-11
  breaks: 'notices a cut before its tick says so'
  file: sim/world/erlang/net-ticktime.ts
  original: 'if (peer.silentLooks >= LOOKS_PER_TICKTIME)'
  replacement: 'if (peer.silentLooks >= 1)'
  noticed_by: { file: test/world/erlang/distribution.test.ts, test: 'NET-3, NET-5: each end gives up a silent connection' }

- rule: PAR-13
  breaks: 'tells nobody that a lost peer can still be seen'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'if (creation !== check.nodeCreation || !this.alive) return;'
  replacement: 'if (creation === check.nodeCreation || !this.alive) return;'
  noticed_by: { file: test/rabbitmq/partitions/partial.test.ts, test: 'PAR-15, pause_minority: the node that notices the cut first' }

- rule: PAR-14
  breaks: 'pauses in a partial partition only until it has a majority'
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'actions.pauseUntil(() => allMembersAlive(port));'
  replacement: 'actions.pauseUntil(() => hasMajority(port));'
  noticed_by: { file: test/rabbitmq/partitions/partial.test.ts, test: 'PAR-15, pause_minority: the node that notices the cut first' }

- rule: PAR-14
  breaks: 'lets the witness of a partial partition stay under ignore'
  claim: 6-detection/partial-partition-is-made-complete
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'partialPartition: (proxy) => actions.upgradeToFullPartition(proxy),'
  replacement: 'partialPartition: () => {},'
  noticed_by: { file: test/rabbitmq/partitions/partial.test.ts, test: 'PAR-14, PAR-15, ignore: the node that notices the cut first also leaves the third node (t07-partial-ignore)' }

- rule: PAR-15
  breaks: 'comes back at once after a forced disconnect'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'yield* wait((over) => this.sleep(FORCED_DISCONNECT_US, over));'
  replacement: ''
  noticed_by: { file: test/rabbitmq/partitions/partial.test.ts, test: 'PAR-14, PAR-15' }

- rule: PAR-16
  breaks: 'asks for healing before everybody is connected'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'if (allMembersAlive(this.port)) this.autoheal.maybeStart();'
  replacement: 'if (this.alive) this.autoheal.maybeStart();'
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-16, PAR-19, PAR-27: autoheal decides nothing before all nodes' }

- rule: PAR-17
  breaks: 'heals nothing'
  claim: 7-split-brain/autoheal-discards-the-losing-side
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'heals: true,'
  replacement: 'heals: false,'
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-17, PAR-20: autoheal waits for the end of the partition' }

- rule: PAR-18
  breaks: 'lets the last member by name decide'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'this.actions.members().toSorted()[0]!'
  replacement: 'this.actions.members().toSorted().at(-1)!'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-16, PAR-18: a node that knows of a partition asks the first' }

- rule: PAR-19
  breaks: 'decides although somebody is not connected to everybody'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'if (disconnected.length > 0)'
  replacement: 'if (disconnected.length > others.length)'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-19: the leader denies a decision while a monitor is silent' }

- rule: PAR-19
  breaks: 'decides although a monitor does not answer'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'if (silent.length > 0)'
  replacement: 'if (silent.length > others.length)'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-19: the leader denies a decision while a monitor is silent' }

- rule: PAR-20
  breaks: 'lets the side with the fewest connections win'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'b.connections - a.connections ||'
  replacement: 'a.connections - b.connections ||'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-20: the best of three sides wins, and all others lose' }

- rule: PAR-20
  breaks: 'settles a tie by the smaller name'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'compareLists(b.nodes, a.nodes)'
  replacement: 'compareLists(a.nodes, b.nodes)'
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-20: of two nodes with equal connections' }

- rule: PAR-21
  breaks: 'lets the larger side win, whoever the clients are at'
  claim: 7-split-brain/autoheal-counts-connections-then-nodes
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'b.connections - a.connections || b.nodes.length - a.nodes.length'
  replacement: 'b.nodes.length - a.nodes.length || b.connections - a.connections'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-21: a side with one more connection wins' }

- rule: PAR-22
  breaks: 'tells only the first loser'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: "for (const loser of losers) actions.tell(loser, { type: 'winner_is', winner: actions.self }); this.state"
  replacement: "for (const loser of losers.slice(0, 1)) actions.tell(loser, { type: 'winner_is', winner: actions.self }); this.state"
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-22, PAR-23: the winner waits until all losers have stopped' }

- rule: PAR-22
  breaks: 'begins although the application of a loser does not run'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'if (down.length > 0)'
  replacement: 'if (down.length > losers.length)'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-22: the winner gives up at once if the application of a loser' }

- rule: PAR-23
  breaks: 'frees the losers when the first of them has stopped'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'if (outstanding.length === 0 && this.state.outstanding.length > 0)'
  replacement: 'if (this.state.outstanding.length > 0)'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-22, PAR-23: the winner waits until all losers have stopped' }

- rule: PAR-24
  breaks: 'lets a loser wait ten minutes for its winner'
  file: sim/rabbitmq/partitions/outside-process.ts
  original: 'const SAFE_TO_START_TIMEOUT_US = 60_000_000;'
  replacement: 'const SAFE_TO_START_TIMEOUT_US = 600_000_000;'
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-24: a woken node restarts' }

- rule: PAR-24
  breaks: 'leaves a loser waiting when its winner dies'
  file: sim/rabbitmq/partitions/outside-process.ts
  original: 'this.whenDown({ node: winner, name: NODE_MONITOR }, () => this.decide(null));'
  replacement: ''
  noticed_by: { file: test/rabbitmq/partitions/healing.test.ts, test: 'PAR-24: a loser whose winner dies' }

- rule: PAR-25
  breaks: 'heals on although a node is lost'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: "case 'winner_waiting': return this.abort([node], this.state.losers);"
  replacement: "case 'winner_waiting': return;"
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-25: the winner gives up if a loser is lost' }

- rule: PAR-26
  breaks: 'lets a loser keep its tables'
  file: sim/rabbitmq/metadata/mnesia/loading.ts
  original: 'store.install(copy.tables); return this.finish(lock);'
  replacement: 'return this.finish(lock);'
  noticed_by: { file: test/bundled/networks.scenarios.test.ts, test: 'scenarios/partitions/autoheal-leader-in-minority.yaml the scenario meets its expectations' }

- rule: PAR-27
  breaks: 'heals sides that do not all see each other'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'members.some((member) => !answers.get(node)!.nodes.includes(member)),'
  replacement: 'members.every((member) => !answers.get(node)!.nodes.includes(member)),'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-19: the leader denies a decision while a monitor is silent' }

- rule: PAR-28
  breaks: 'wants to see all of the listed nodes'
  claim: 8-pausing/pause-if-all-down-with-both-sides-listed
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'listAliveMembers(port, listed).some((node) => node !== exceptDown)'
  replacement: 'listed.every((node) => node !== exceptDown && listAliveMembers(port).includes(node))'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'PAR-28: one running node of pause_if_all_down is enough' }

- rule: PAR-28
  breaks: 'pauses everybody where the list names no member'
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'if (listed.length === 0) return true;'
  replacement: 'if (listed.length === 0) return false;'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-28: a listed node counts itself' }

- rule: PAR-29
  breaks: 'never heals under pause_if_all_down'
  file: sim/rabbitmq/partitions/strategies.ts
  original: "heals: preference.recover === 'autoheal',"
  replacement: 'heals: false,'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-29: if several sides stay up' }

- rule: PAR-30
  breaks: 'confirms although no listed node is in sight'
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'return preferred(); })'
  replacement: 'return true; })'
  noticed_by: { file: test/rabbitmq/partitions/pausing.test.ts, test: 'PAR-30: a node that sees no listed node confirms nothing' }

- rule: PAR-31
  breaks: 'waits ten seconds before it promotes a mirror'
  file: sim/rabbitmq/queues/mirrored/gm.ts
  original: 'const DEATH_PAUSE_US = 100_000;'
  replacement: 'const DEATH_PAUSE_US = 10_000_000;'
  noticed_by: { file: test/world/rules-at-work.test.ts, test: 'PAR-31: a mirror is promoted a moment after' }

- rule: PAR-34
  breaks: 'lets a leader without a partition choose a winner'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'actions.partitions().length === 0'
  replacement: 'actions.partitions().length < 0'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-34: a leader that lists no partition' }

- rule: PAR-35
  breaks: 'keeps a waiting winner waiting'
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'waitingWinnerYields !== true'
  replacement: 'waitingWinnerYields !== null'
  noticed_by: { file: test/rabbitmq/partitions/decision.test.ts, test: 'PAR-35: a waiting winner restarts' }

- rule: PAR-37
  breaks: 'announces itself in every version'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'announcesOnNodeup !== true'
  replacement: 'announcesOnNodeup === null'
  noticed_by: { file: test/rabbitmq/node/versions/partition-handling.test.ts, test: 'PAR-37: from 4.2 on' }

- rule: PAR-38
  breaks: 'stops without the lock'
  file: sim/rabbitmq/node/mnesia/mnesia-store.ts
  original: '!this.owner.settings.config.locksFlagsToStop'
  replacement: 'true'
  noticed_by: { file: test/rabbitmq/node/versions/partition-handling.test.ts, test: 'PAR-38: from 3.13 on' }

- rule: PAR-39
  breaks: 'ends the node monitor at once'
  file: sim/rabbitmq/partitions/node-monitor.ts
  original: 'if (this.isSuspended) this.vm.markRule(PAR_39);'
  replacement: 'this.shutdown();'
  noticed_by: { file: test/rabbitmq/node/versions/partition-handling.test.ts, test: 'PAR-39: a pausing node' }

- rule: PAR-28
  breaks: 'pauses the minority instead of the side without a listed node'
  claim: 8-pausing/pause-if-all-down-follows-its-list
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'if (!preferred(node)) actions.pauseUntil(() => preferred());'
  replacement: 'if (!hasMajority(port, node)) actions.pauseUntil(() => hasMajority(port));'

- rule: PAR-7
  breaks: 'stays paused until all members are back'
  claim: 8-pausing/pause-minority-resumes-with-a-majority
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'actions.pauseUntil(() => hasMajority(port));'
  replacement: 'actions.pauseUntil(() => allMembersAlive(port));'

- rule: PAR-19
  breaks: 'heals without asking the members that it is not partitioned from'
  claim: 7-split-brain/autoheal-needs-every-node
  file: sim/rabbitmq/partitions/autoheal.ts
  original: 'const members = actions.members();'
  replacement: 'const members = [actions.self, ...actions.partitions()];'

- rule: PAR-28
  breaks: 'never pauses if pause_if_all_down recovers by autoheal'
  claim: 8-pausing/pause-if-all-down-needs-one-listed-node
  file: sim/rabbitmq/partitions/strategies.ts
  original: 'if (!preferred(node)) actions'
  replacement: "if (!preferred(node) && preference.recover !== 'autoheal') actions"
