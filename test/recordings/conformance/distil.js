/**
 * Converts the laboratory's records of a real cluster (`ground-truth/NAME.observed.json`) into the recordings of this
 * folder, in the words of the result format:
 *
 *     node test/recordings/conformance/distil.js LABORATORY_FOLDER
 *     node test/recordings/conformance/distil.js LABORATORY_FOLDER 4.3
 *     node test/recordings/conformance/distil.js LABORATORY_FOLDER upgrades
 *
 * The second form is for recordings of that version. Its scenarios name the version, and scenarios that also ran on
 * 3.10 become experiments of their own. The third form is for recordings of upgrades: each scenario names the version
 * with which the nodes began.
 *
 * The same input gives the same files. For each repeat, a recording keeps the metrics, the latency of confirms and
 * the times of the nodes' events. For each question ("did rabbit2 promote ha.q, how often?") it keeps the number of
 * repeats for each answer. Facts without a counterpart in the simulator are left out: logs of added mirrors and begun
 * synchronisations (the simulator names the mirror, the log names the node that logged), tables waited for, steps
 * inside autoheal, and the node that a drain went through.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';

const [source, version] = process.argv.slice(2);
if (source === undefined) throw new Error('usage: node distil.js LABORATORY_FOLDER [VERSION]');
const experiments = path.join(import.meta.dirname, 'experiments');
const target = version === undefined ? experiments : `${experiments}-${version}`;

/** Metrics that both sides count in the same way: [laboratory, simulator]. */
const METRICS = [
  ['published', 'published'],
  ['publishes', 'publishes'],
  ['skipped_while_disconnected', 'skipped_while_disconnected'],
  ['confirmed', 'confirmed'],
  ['nacked', 'nacked'],
  ['returned', 'returned'],
  ['delivered', 'delivered'],
  ['delivered_unique', 'delivered_unique'],
  ['redelivered_flag', 'redelivered'],
  ['acked', 'acked'],
  ['delivered_after_ack', 'delivered_after_ack'],
  ['duplicated', 'duplicated'],
  ['drained', 'drained_deliveries'],
  ['confirmed_lost', 'confirmed_lost'],
  ['unconfirmed_lost', 'unconfirmed_lost'],
  ['out_of_order', 'delivered_out_of_order'],
];
const HERE = new Map(METRICS);

/** Log lines about two nodes: [laboratory, simulator]. */
const PEER_EVENTS = new Map([
  ['nodedown', 'nodedown'],
  ['nodeup', 'nodeup'],
  ['rabbit_down', 'rabbit_down'],
  ['rabbit_up', 'rabbit_up'],
  ['partition_detected', 'partition_detected'],
  ['partial_partition', 'partial_partition_detected'],
  ['intentional_disconnect', 'intentional_disconnect'],
]);

/**
 * Log lines about one node. A pause is logged once for each nodedown that asks for it, so the question is only
 * whether there was a pause.
 */
const NODE_EVENTS = new Map([
  ['pause', 'node_paused'],
  ['stopped', 'application stopped'],
  ['started', 'application started'],
  ['autoheal_finished', 'autoheal_finished'],
]);

const AMQP_METHODS = new Map([
  ['declare_exchange', 'exchange.declare'],
  ['bind', 'queue.bind'],
  ['declare', 'queue.declare'],
  ['declare_passive', 'queue.declare'],
  ['delete', 'queue.delete'],
  ['purge', 'queue.purge'],
  ['get', 'basic.get'],
]);

const REPLY_CODES = new Map([
  ['NOT_FOUND', '404'],
  ['RESOURCE_LOCKED', '405'],
  ['PRECONDITION_FAILED', '406'],
  ['INTERNAL_ERROR', '541'],
  ['timeout', 'none'],
]);

/**
 * Every node logs every alarm. The log names the node with the alarm; otherwise the node that logged the alarm first
 * counts.
 */
const ALARM = /^(\w+): alarm_(set|cleared) (\w+) x(\d+)$/;

function isHearsay(sentence, { latencies, representative }) {
  const [, node, , resource] = ALARM.exec(sentence) ?? [];
  if (node === undefined) return false;
  const logged = representative.timeline.find(
    ({ type, about, detail }) => type === 'alarm_set' && about === resource && detail !== undefined,
  );
  if (logged !== undefined) return logged.detail !== node;
  const firsts = Object.entries(latencies)
    .map(([key, { t_min }]) => [/^(\w+): alarm_set (\w+) #1$/.exec(key), t_min])
    .filter(([match]) => match?.[2] === resource)
    .toSorted(([, a], [, b]) => a - b);
  return firsts[0]?.[0][1] !== node;
}

/**
 * The questions that a sentence of the laboratory answers, as [question, answer] pairs. Null if the simulator has no
 * counterpart.
 */
function questions(sentence) {
  let match;
  if ((match = /^(\w+) (= 0|> 0)$/.exec(sentence)) && HERE.has(match[1]))
    return [[`figure ${HERE.get(match[1])}`, sign(match[2])]];
  if ((match = /^(\S+): (\w+) (= 0|> 0)$/.exec(sentence)) && HERE.has(match[2]))
    return [[`figure ${HERE.get(match[2])} of ${match[1]}`, sign(match[3])]];
  if (sentence === 'every published message was confirmed') return [['every message was confirmed', 'yes']];
  if ((match = /^final (\w+): (.*)$/.exec(sentence))) return endOfNode(match[1], match[2]);
  if ((match = /^final (\w+) sees (\S+): (.*)$/.exec(sentence)))
    return endOfQueue(match[1], match[2], match[3]);
  if ((match = ALARM.exec(sentence))) return [[`${match[1]} alarm_${match[2]} ${match[3]}`, match[4]]];
  if ((match = /^(\S+): (blocked|unblocked)(?: \(.*\))? x(\d+)$/.exec(sentence)))
    return [[`${match[1]} connection_${match[2]}`, match[3]]];
  if ((match = /^(\S+): (\w+)(?: (\S+))? x(\d+)$/.exec(sentence))) return logged(match);
  if ((match = /^(\w+): autoheal_decision winner (\w+) x(\d+)$/.exec(sentence)))
    return [[`autoheal_winner ${match[2]}`, match[3]]];
  if ((match = /^(\S+): connection lost \((.*)\) x(\d+)$/s.exec(sentence)))
    return [
      [
        `${match[1]} connection_lost ${match[2].startsWith('CONNECTION_FORCED') ? '320' : 'without a word'}`,
        match[3],
      ],
    ];
  if ((match = /^(\w+): cancelled by server x(\d+)$/.exec(sentence)))
    return [[`${match[1]} consumer_cancelled`, match[2]]];
  if ((match = /^(\w+): rabbitmqctl (\w+).* at \d+s -> (.*)$/.exec(sentence)))
    return [[`rabbitmqctl ${match[2]} on ${match[1]}`, match[3] === 'ok' ? 'ok' : 'refused']];
  if ((match = /^(\w+): (\w+) \S+ at (\d+)s -> (.*)$/.exec(sentence)) && AMQP_METHODS.has(match[2])) {
    const reply = REPLY_CODES.get(match[4].split(' ')[0]) ?? '200';
    return [[`${AMQP_METHODS.get(match[2])} via ${match[1]} asked at ${match[3]} s`, reply]];
  }
  return null;
}

function logged([, node, event, detail, count]) {
  if (PEER_EVENTS.has(event)) return [[`${node} ${PEER_EVENTS.get(event)} ${detail}`, count]];
  if (NODE_EVENTS.has(event)) return [[`${node} ${NODE_EVENTS.get(event)}`, 'yes']];
  if (event === 'promote') return [[`${node} queue_promoted ${detail}`, count]];
  if (event === 'autoheal_selected_to_restart') return [[`${node} node_restarting`, 'yes']];
  return null;
}

function sign(text) {
  return text === '= 0' ? 'zero' : 'some';
}

function endOfNode(node, text) {
  if (text === 'down') return [[`at the end: state of ${node}`, 'down']];
  if (text === 'up, application stopped') return [[`at the end: state of ${node}`, 'stopped']];
  const [, sees, partitions] = /^running, sees (\S+), partitions \[(.*)\]$/.exec(text);
  const answers = [[`at the end: state of ${node}`, 'running']];
  // A busy node does not answer, so its view is unknown.
  if (sees !== 'unknown') answers.push([`at the end: ${node} sees running`, sees]);
  if (partitions !== 'unknown') answers.push([`at the end: ${node} reports partitions`, `[${partitions}]`]);
  return answers;
}

function endOfQueue(node, queue, text) {
  const down = /^(?:noinfo|down), leader (\w+)$/.exec(text);
  if (down) return [[`at the end: ${queue} as ${node} sees it`, `down, master ${down[1]}`]];
  const classic = /^leader (\w+), mirrors (\S+), synchronised (\S+), running$/.exec(text);
  if (classic === null) return null;
  return [
    [
      `at the end: ${queue} as ${node} sees it`,
      `master ${classic[1]}, mirrors ${classic[2]}, synchronised ${classic[3]}`,
    ],
  ];
}

/** True if a client lost its connection for two different reasons in every repeat. The two counts are then added. */
function isLostAgain(question, given, count, repeats) {
  const [earlier, ...others] = Object.values(given);
  return (
    question.includes(' connection_lost ') && count === repeats && earlier === repeats && others.length === 0
  );
}

function lostAgain(given, times) {
  const [[earlier, repeats]] = Object.entries(given);
  return { [Number(earlier) + Number(times)]: repeats };
}

/**
 * The number of repeats for each answer. If the log of a repeat does not mention an event, the event happened 0 times
 * in it.
 */
function tallyAnswers(observed) {
  const { repeats, stable_facts, varying_facts } = observed;
  const sentences = [
    ...stable_facts.map((sentence) => [sentence, repeats]),
    ...Object.entries(varying_facts),
  ].filter(([sentence]) => !isHearsay(sentence, observed));
  const answers = new Map();
  for (const [sentence, count] of sentences) {
    for (const [question, answer] of questions(sentence) ?? []) {
      const given = answers.get(question) ?? {};
      if (isLostAgain(question, given, count, repeats)) answers.set(question, lostAgain(given, answer));
      else answers.set(question, { ...given, [answer]: (given[answer] ?? 0) + count });
    }
  }
  for (const [question, given] of answers) {
    const missing = repeats - Object.values(given).reduce((sum, count) => sum + count, 0);
    if (missing > 0 && !question.startsWith('at the end')) given[absent(given)] = missing;
    // Two commands with the same name ran on one node. The answers that both gave count once for each repeat.
    if (missing < 0)
      for (const answer of Object.keys(given)) given[answer] = Math.min(given[answer], repeats);
  }
  return Object.fromEntries(numbered([...answers]));
}

/** Numbers one-shot operations of the same kind through the same node, in their order. */
function numbered(answers) {
  const asked = (question) => Number(/ asked at (\d+) s$/.exec(question)?.[1] ?? Number.NaN);
  const kind = (question) => question.replace(/ asked at .*$/, '');
  return answers.map(([question, given]) => {
    if (Number.isNaN(asked(question))) return [question, given];
    const earlier = answers.filter(
      ([other]) => kind(other) === kind(question) && asked(other) < asked(question),
    );
    return [`${kind(question)} #${earlier.length + 1}`, given];
  });
}

function absent(given) {
  return Object.keys(given).some((answer) => /^\d+$/.test(answer)) ? '0' : 'no';
}

/** The times, in seconds, at which nodes logged events, for each repeat with the event. */
function collectTimes(observed) {
  const times = [];
  for (const [key, { t_s }] of Object.entries(observed.latencies)) {
    const [, sentence, nth] = /^(.*) #(\d+)$/.exec(key);
    if (nth !== '1' || isHearsay(`${sentence} x1`, observed)) continue;
    const found = questions(`${sentence} x1`);
    if (found !== null && found[0][0].split(' ').length < 4 && !found[0][0].includes('connection_lost'))
      times.push([found[0][0], t_s]);
  }
  return Object.fromEntries(times);
}

/**
 * The answers to one-shot clients and their times. Several clients ask through one node at the same time, so they are
 * numbered in the order of their answers, as in a simulated run.
 */
function listReplies({ chaos_actual }) {
  const answers = {};
  const times = {};
  const count = (question, answer) => {
    answers[question] ??= {};
    answers[question][answer] = (answers[question][answer] ?? 0) + 1;
  };
  for (const repeat of chaos_actual) {
    const replies = repeat.flatMap(({ t, label, took_ms, result }) => {
      const [, verb, node] = /^(\w+) .* via (\w+)@\S+$/.exec(label) ?? [];
      return AMQP_METHODS.has(verb)
        ? [{ kind: `${AMQP_METHODS.get(verb)} via ${node}`, t: t + took_ms / 1000, result }]
        : [];
    });
    const numbers = new Map();
    for (const { kind, t, result } of replies.toSorted((a, b) => a.t - b.t)) {
      const number = (numbers.get(kind) ?? 0) + 1;
      numbers.set(kind, number);
      const question = `${kind} #${number}`;
      // Without a login there is no channel, and so no code of a method.
      const isLogin = !result.ok && result.error.startsWith('ACCESS_REFUSED - Login');
      const code = isLogin ? '0' : (REPLY_CODES.get(result.error?.split(' ')[0]) ?? '200');
      count(question, code);
      if (!result.ok && !isLogin) count(`${question} says`, result.error);
      (times[question] ??= []).push(Math.round(t * 1000) / 1000);
    }
  }
  return { answers, times };
}

/** The durations of command lines, in seconds. */
function listCommands({ chaos_actual }) {
  const taken = chaos_actual.flat().filter(({ label }) => label.startsWith('rabbitmqctl'));
  return taken.map(({ took_ms }) => took_ms / 1000).filter((seconds) => !Number.isNaN(seconds));
}

function distil(observed, machine) {
  const { name, description, broker, repeats, metrics, queue_metrics, confirm_latency_ms } = observed;
  const latencies = confirm_latency_ms.filter(
    (latency) => latency?.p50 !== undefined && latency.p50 !== null,
  );
  return {
    name,
    description,
    broker,
    machine,
    repeats,
    figures: Object.fromEntries(
      METRICS.filter(([there]) => metrics[there]).map(([there, here]) => [here, metrics[there].values]),
    ),
    queue_figures: Object.fromEntries(
      Object.entries(queue_metrics).map(([queue, metrics]) => [
        queue,
        Object.fromEntries(
          Object.entries(metrics)
            .filter(([there]) => HERE.has(there))
            .map(([there, { values }]) => [HERE.get(there), values]),
        ),
      ]),
    ),
    confirm_latency: {
      p50: latencies.map(({ p50 }) => p50 / 1000),
      p99: latencies.map(({ p99 }) => p99 / 1000),
    },
    answers: tallyAnswers(observed),
    times: collectTimes(observed),
    command_seconds: listCommands(observed),
  };
}

/** The recording as JSON with one line for each entry of the inner objects, so that diffs are easy to read. */
function print(recording) {
  const lines = Object.entries(recording).map(([key, value]) => {
    if (typeof value !== 'object' || Array.isArray(value))
      return `  ${JSON.stringify(key)}: ${JSON.stringify(value)}`;
    const inner = Object.entries(value).map(
      ([name, one]) => `    ${JSON.stringify(name)}: ${JSON.stringify(one)}`,
    );
    return `  ${JSON.stringify(key)}: {${inner.length === 0 ? '' : `\n${inner.join(',\n')}\n  `}}`;
  });
  return `{\n${lines.join(',\n')}\n}\n`;
}

/**
 * Adapts a scenario of the laboratory. The laboratory's one-shot client declares durable objects by default, so
 * `durable: true` is added. Its command lines keep quotes inside a word, but a shell removes them, so the quotes are
 * changed.
 */
function spokenOut(scenario) {
  return scenario
    .replaceAll(
      /((?:queue|exchange)\.declare: \{)((?:(?!durable|passive)[^{}]|\{[^{}]*\})*?) \}/g,
      '$1$2, durable: true }',
    )
    .replaceAll(/(rabbitmqctl: "set_policy \S+ \S+ )(\{\S+\})"/g, `$1'$2'"`)
    .replaceAll('autoDelete', 'auto_delete');
}

/**
 * Experiments in which a limit, a time to live or a purge ends messages. The laboratory calls such messages lost,
 * because clients cannot see the reason.
 */
const endsMessages = new Set([
  'v37-policies-change',
  'v38-deleted-during-a-cut',
  'v57-what-an-operator-does',
  'v64-right-after-a-failover',
]);

function dropLossCounts({ figures: metrics, queue_figures: queueMetrics, answers, ...others }) {
  const { confirmed_lost: confirmed, unconfirmed_lost: unconfirmed, ...rest } = metrics;
  const neverSeen = confirmed.map((count, repeat) => count + unconfirmed[repeat] + metrics.returned[repeat]);
  const kept = Object.entries(answers).filter(([question]) => !/^figure \w+_lost/.test(question));
  return {
    ...others,
    figures: { ...rest, never_seen: neverSeen },
    queue_figures: queueMetrics,
    answers: Object.fromEntries(kept),
  };
}

/** The recording of an experiment. The answers to one-shot clients are numbered by their times. */
function distilled(observed, machine) {
  const whole = distil(observed, machine);
  const recording = endsMessages.has(observed.name) ? dropLossCounts(whole) : whole;
  const { answers, times } = listReplies(observed);
  const isReply = (question) => / via \w+ #\d+$/.test(question);
  const others = Object.entries(recording.answers).filter(([question]) => !isReply(question));
  return {
    ...recording,
    answers: { ...Object.fromEntries(others), ...answers },
    times: { ...recording.times, ...times },
  };
}

/** Metrics of a publisher or consumer: [laboratory, simulator]. The laboratory gives a silence as `[seconds, from]`. */
const CLIENT_METRICS = new Map([
  ['published', 'published'],
  ['confirmed', 'confirmed'],
  ['nacked', 'nacked'],
  ['returned', 'returned'],
  ['skipped', 'skipped_while_disconnected'],
  ['confirmed_lost', 'confirmed_lost'],
  ['unconfirmed_lost', 'unconfirmed_lost'],
  ['delivered', 'delivered'],
  ['no_confirm_s', 'longest_without_confirm'],
  ['no_delivery_s', 'longest_without_delivery'],
  ['declarations', 'declarations'],
  ['longest_declaration', 'longest_declaration'],
]);

/** The metrics of a client that declares, binds and deletes: all three kinds of requests together. */
function addDeclarations(client) {
  if (client?.turns === undefined) return client;
  const kinds = [client.declare, client.bind, client.delete];
  return {
    declarations: kinds.reduce((sum, { done }) => sum + done, 0),
    longest_declaration: Math.max(...kinds.map(({ longest_ms: longest }) => longest)) / 1000,
  };
}

/** The metrics of each client, one value for each repeat, without those that are zero or missing in every repeat. */
function collectClientMetrics({ client_metrics: repeats }) {
  const clients = Object.keys(repeats[0]).map((client) => {
    const metrics = [...CLIENT_METRICS].flatMap(([there, here]) => {
      const values = repeats.flatMap((repeat) =>
        [addDeclarations(repeat[client])?.[there]].flat().slice(0, 1),
      );
      return values.some((value) => value > 0) ? [[here, values.filter((value) => value !== undefined)]] : [];
    });
    return [client, Object.fromEntries(metrics)];
  });
  return Object.fromEntries(clients.filter(([, metrics]) => Object.keys(metrics).length > 0));
}

/** Reasons for a failed boot, as the log of the node or its output names them. */
const REFUSAL =
  /disabled_required_feature_flag,\s*\w+|failed_to_deny_deprecated_features,\s*\[\w+\]|incompatible_feature_flags|khepri_mnesia_migration_ex,all_mnesia_nodes_must_run/;

/** The answers of an upgrade: which start of a node in which version succeeded, when, and why the others failed. */
function listBoots(repeats) {
  const answers = {};
  const times = {};
  const count = (question, answer) => {
    answers[question] ??= {};
    answers[question][answer] = (answers[question][answer] ?? 0) + 1;
  };
  for (const { marks } of repeats) {
    const numbers = new Map();
    for (const { t, node, what, out = '' } of marks.flatMap(({ steps = [] }) => steps)) {
      const [, result, version] = /^(started|refused|no start) as RabbitMQ (\d+\.\d+)/.exec(what) ?? [];
      if (result === undefined) continue;
      const kind = `boot of ${node} as ${version}`;
      const number = (numbers.get(kind) ?? 0) + 1;
      numbers.set(kind, number);
      const question = `${kind} #${number}`;
      count(question, result === 'started' ? 'ok' : 'refused');
      if (result === 'started') (times[question] ??= []).push(t / 1000);
      const [reason] = REFUSAL.exec(out.replaceAll(/\d+-\d+-\d+ \S+ \[\w+\] <[\d.]+>|\s+/g, '')) ?? [];
      if (reason !== undefined) count(`${question} says`, reason);
    }
  }
  return { answers, times };
}

/** Writes the experiments of upgrades. */
function distilUpgrades(names) {
  for (const name of names) {
    const text = spokenOut(readFileSync(path.join(source, `${name}.yaml`), 'utf8'));
    const [, title] = /^name: (.*)$/m.exec(text);
    const observed = read(`${title}.observed.json`);
    const [, began] = /^RabbitMQ (\d+\.\d+)/.exec(observed.broker);
    // Other work slowed the first recordings down: boots took up to twice as long as in the later ones.
    const recording = distilled(observed, /^u[1-7]-/.test(title) ? 'busy' : 'quiet');
    const boots = listBoots(read(`${title}.steps.json`));
    write(title, text.replace(/^nodes:/m, `rabbitmq: "${began}"\nnodes:`), {
      ...recording,
      workload_figures: collectClientMetrics(observed),
      answers: { ...recording.answers, ...boots.answers },
      times: { ...recording.times, ...boots.times },
    });
  }
}

const index = readFileSync(path.join(source, 'INDEX.md'), 'utf8');
mkdirSync(target, { recursive: true });
const read = (file) => JSON.parse(readFileSync(path.join(source, file), 'utf8'));
const write = (name, scenario, recording, folder = target) => {
  writeFileSync(path.join(folder, `${name}.yaml`), scenario);
  writeFileSync(path.join(folder, `${name}.observed.json`), print(recording));
};
const names = readdirSync(source)
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => path.basename(file, '.yaml'))
  .toSorted();
if (version === 'upgrades') distilUpgrades(names);
else if (version === undefined) {
  for (const name of names) {
    const quiet = new RegExp(`^- \\*\\*${name}\\*\\* \\(\\d+ runs, quiet\\)`, 'm').test(index);
    const scenario = readFileSync(path.join(source, `${name}.yaml`), 'utf8');
    write(name, scenario, distil(read(`${name}.observed.json`), quiet ? 'quiet' : 'busy'));
  }
  for (const file of readdirSync(path.join(source, 'loaded')).toSorted())
    writeFileSync(path.join(target, 'loaded', file), print(distil(read(`loaded/${file}`), 'busy')));
} else {
  const older = path.join(source, 'on-3.10.8');
  const before = new Set(existsSync(older) ? readdirSync(older) : []);
  const isElsewhere = (name) =>
    ['', '-4.0', '-4.3'].some((folder) => existsSync(`${experiments}${folder}/${name}.yaml`));
  for (const name of names) {
    const scenario = spokenOut(readFileSync(path.join(source, `${name}.yaml`), 'utf8'));
    const newer = scenario.replace(/^nodes:/m, `rabbitmq: "${version}"\nnodes:`);
    const machine = /^v(26|[3-6])/.test(name) ? 'busy' : 'quiet';
    const recorded = distilled(read(`${name}.observed.json`), machine);
    if (before.size === 0 && isElsewhere(name)) {
      const own = `${name}-on-${version}`;
      write(own, newer.replace(/^name: .*$/m, `name: ${own}`), { ...recorded, name: own });
    } else write(name, newer, recorded);
    if (!before.has(`${name}.observed.json`)) continue;
    const older = scenario
      .replace(/^name: .*$/m, `name: ${name}-on-3.10`)
      .replace(/^metadata_leader:.*\n/m, '');
    const recording = distilled(read(`on-3.10.8/${name}.observed.json`), 'busy');
    write(`${name}-on-3.10`, older, { ...recording, name: `${name}-on-3.10` }, experiments);
  }
}
