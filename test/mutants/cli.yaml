# Mutants of the rules of clients; bench/mutants/table.ts says what the fields mean.

- rule: CLI-2
  breaks: 'agrees on the larger heartbeat'
  file: sim/clients/library.ts
  original: 'Math.max(serverUs, clientUs) : Math.min(serverUs, clientUs)'
  replacement: 'Math.min(serverUs, clientUs) : Math.max(serverUs, clientUs)'
  noticed_by: { file: test/clients/connection.test.ts, test: 'the smaller heartbeat proposal counts' }

- rule: CLI-3
  breaks: 'gives its server up after one missed heartbeat'
  file: sim/clients/library.ts
  original: 'missedChecks: 2'
  replacement: 'missedChecks: 1'
  noticed_by: { file: test/clients/connection.test.ts, test: 'a client gives up between two and three' }

- rule: CLI-6
  breaks: 'acknowledges what it got on an earlier connection'
  file: sim/clients/consumer.ts
  original: 'if (acksOnNewChannel === true && this.leave === null) return;'
  replacement: 'lane.generation -= 1; return;'
  noticed_by: { file: test/clients/consumer.test.ts, test: 'a consumer never acknowledges a message of a lost' }

- rule: CLI-9
  breaks: 'never gives a confirm up'
  file: sim/clients/publisher.ts
  original: 'const late = this.window.abandon(this.simulation.nowUs - timeoutUs);'
  replacement: 'const late = this.window.abandon(-1);'
  noticed_by: { file: test/clients/publisher.test.ts, test: 'a publisher gives up a message after the confirm timeout' }

- rule: CLI-19
  breaks: 'does not publish again what was unanswered'
  claim: 5-clients/republishing-makes-duplicates
  file: sim/clients/publisher.ts
  original: 'if (this.resendsAfterReconnect) this.unanswered = [...this.unanswered, ...open].toSorted((a, b) => a - b);'
  replacement: ''
  noticed_by: { file: test/clients/publisher.test.ts, test: 'a reliable publisher repeats unconfirmed messages first' }

- rule: CLI-20
  breaks: 'processes what it has handled before'
  file: sim/clients/deduplicator.ts
  original: 'if (!this.hasHandled(job.message, job.queueId) && !this.isLocked(job)) return false;'
  replacement: 'if (!this.hasHandled(job.message, job.queueId) || job.number > 0) return false;'
  noticed_by: { file: test/clients/consumer.test.ts, test: 'a consumer with dedupe drops messages that it has handled' }

- rule: CLI-32
  breaks: 'sends again after its buffer has overflowed'
  file: sim/clients/publisher.ts
  original: 'sequence > this.lastSendable'
  replacement: 'false'
  noticed_by: { file: test/language/client-mistakes.test.ts, test: 'CLI-32: after an overflow' }

- rule: CLI-36
  breaks: 'accepts a body of any size'
  file: sim/clients/subscriber.ts
  original: 'this.spec.maxBodyBytes ?? Infinity'
  replacement: 'Infinity'
  noticed_by: { file: test/language/client-mistakes.test.ts, test: 'CLI-36: with' }

- rule: CLI-37
  breaks: 'subscribes again on every new channel'
  file: sim/clients/subscriber.ts
  original: 'this.spec.subscribesOnce === true'
  replacement: 'false'
  noticed_by: { file: test/language/client-mistakes.test.ts, test: 'CLI-37' }

- rule: CLI-38
  breaks: 'swallows the answer to an automatically acknowledged delivery'
  file: sim/clients/attempts.ts
  original: 'this.settler.answerAutoAcked(job);'
  replacement: ''
  noticed_by: { file: test/language/client-mistakes.test.ts, test: 'CLI-38' }

- rule: CLI-39
  breaks: 'sends heartbeats between two publishes'
  file: sim/clients/paced-client.ts
  original: 'this.setBusy(true);'
  replacement: ''
  noticed_by: { file: test/language/client-mistakes.test.ts, test: 'CLI-39: with' }

- rule: CLI-40
  breaks: 'answers a health check without credentials'
  file: sim/catalog/versions/probe-effects.ts
  original: 'return hasCredentials ||'
  replacement: 'return true ||'
  noticed_by: { file: test/language/http-checks.test.ts, test: 'CLI-40: a check with no credentials' }

- rule: CLI-40
  breaks: 'makes the health check for OPTIONS too'
  file: sim/catalog/versions/probe-effects.ts
  original: 'method === ''OPTIONS'' || '
  replacement: ''
  noticed_by: { file: test/language/http-checks.test.ts, test: 'CLI-40: with a check with OPTIONS' }

- rule: CLI-41
  breaks: 'answers a listener check without asking the peers'
  file: sim/engine/run/node-checks.ts
  original: 'if (effect.asksPeers &&'
  replacement: 'if (false &&'
  noticed_by: { file: test/language/http-checks.test.ts, test: 'CLI-41: while a node is silent' }

- rule: CLI-40
  breaks: 'keeps the HTTP ports of a drained node open'
  file: sim/engine/run/node-checks.ts
  original: 'return isListening &&'
  replacement: 'return (isListening || port !== 5672) &&'
  noticed_by: { file: test/language/http-checks.test.ts, test: 'rabbitmq-upgrade: drain' }

- breaks: 'takes the proxy for the node of its client'
  file: sim/engine/run/role-resolver.ts
  original: 'servers.get(`${node} ${host}`) ?? node'
  replacement: 'node'
  noticed_by: { file: test/language/proxies.test.ts, test: 'node_of is the node behind the proxy' }
