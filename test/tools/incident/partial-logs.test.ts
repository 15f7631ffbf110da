// Promise: an excerpt keeps what its lines say, and gets no all-clear and no node that they do not show.
import { expect, test } from 'vitest';
import { diagnosed, entry, started } from './diagnoses/diagnosed.ts';

const info = (...texts: string[]): string[] =>
  texts.map((text, nth) => entry(`15:10:${10 + nth}`, 'info', text));
const accepted = 'accepting AMQP connection <0.9.0> (10.0.0.2:4100 -> 10.0.0.1:5672)';
const tell = async (lines: string | readonly string[]): Promise<string> => {
  const { answer } = await diagnosed(lines);
  return [answer.sentence, answer.why, ...answer.caveats].join(' ');
};

test.each([
  [info("Stopping application 'rabbitmq_shovel'", "Stopping application 'rabbit'")],
  [info(accepted, accepted, accepted, accepted, accepted, 'stopped TLS (SSL) listener on [::]:5671')],
  [info('Application rabbit exited with reason: stopped')],
  [info('Peer discovery: will unregister with peer discovery backend rabbit_peer_discovery_consul')],
  [
    [
      entry(
        '15:10:00',
        'error',
        `Error on AMQP connection <0.9.0> (10.0.0.2:4100 -> 10.0.0.1:5672, vhost: '/', user: 'hen', state: running), channel 0:\n operation none caused a connection exception connection_forced: "broker forced connection closure with reason 'shutdown'"`,
      ),
    ],
  ],
  [['[info] <0.80.0> stopped TCP listener on 0.0.0.0:5672']],
  [
    [
      ...info('stopped TCP listener on [::]:5672', "Virtual host 'barn' is stopping"),
      entry(
        '15:10:20',
        'error',
        "Error on AMQP connection <0.9.0> (10.0.0.2:4100 -> 10.0.0.1:5672, vhost: '/', user: 'hen', state: running), channel 0:",
      ),
    ].toReversed(),
  ],
])('the middle of a shutdown is a shutdown: %j', async (lines) => {
  expect((await diagnosed(lines)).answer.label).toMatch(/^(?:Shutdown|Stopped)$/);
});

test('a vhost that stops is the headline of an excerpt, but routine in a longer log', async () => {
  const stop = "Stopping message store for directory '/data/msg_stores/vhosts/AB/msg_store_transient'";
  expect((await diagnosed(info(stop))).answer.label).toBe('Stopping');
  const long = [started('15:00:00'), ...info(stop, ...Array.from({ length: 9 }, () => accepted))];
  expect((await diagnosed(long)).answer.kind).toBe('nothing');
});

test('an all-clear needs every entry to be known as harmless', async () => {
  const odd = 'Henhouse plugin: emptied every nest';
  expect((await diagnosed(info(accepted, odd, odd))).answer.kind).toBe('unexplained');
  const promoted = "Mirrored queue 'eggs' in vhost '/': Promoting mirror <rabbit@coop1.1.2.0> to leader";
  expect((await diagnosed(info(accepted, accepted, promoted))).answer.label).toBe('Failover');
  expect((await diagnosed(info(accepted, accepted))).answer.kind).toBe('nothing');
  const { answer } = await diagnosed(info(accepted, accepted, accepted, odd));
  expect(answer.kind).toBe('unexplained');
  expect(answer.sentence).toContain('1 of 4 entries is not known');
  expect(answer.do_this?.sentence).toMatch(/\.log:4/);
});

const crash = (reason: string): string =>
  entry(
    '15:10:00',
    'error',
    `** Generic server <0.7.0> terminating\n** Reason for termination ==\n** ${reason}`,
  );

test.each([
  [
    crash('{badarg,\n    [{rabbit_stomp_reader,handle_info,\n     [tick,'),
    /STOMP.*badarg.*rabbit_stomp_reader/,
  ],
  [
    crash('{function_clause,[{lists,nth,[0,[]],[{line,1}]},{rabbit_shovel_worker,'),
    /hovel.*function_clause.*rabbit_shovel_worker/,
  ],
  [
    entry(
      '15:10:00',
      'error',
      '  crasher:\n initial call: rabbit_shovel_worker:init/1\n exception error: {badkey,nest}\n in function  rabbit_amqp10_shovel:conn',
    ),
    /badkey.*rabbit_amqp10_shovel/,
  ],
  [
    '{gm,find_hen,2,[]},\n{proc_lib,wake_up,3,[{file,"proc_lib.erl"},{line,9}]}]}}\n** When Server state == {state,{amqqueue,{resource,<<"/">>,queue,<<"eggs">>},',
    /mirroring of queue "eggs".*gm:find_hen\/2/,
  ],
  [crash('{{badkey,nest},[{rabbit_sharding_util,shard'), /rabbit_sharding_util.*badkey, nest/],
  [
    entry(
      '15:10:00',
      'warning',
      `Non-AMQP exit reason '{{badmatch,{error,{no_exists,egg_cache}}},[{'Elixir.RabbitMQ.EggCounterPlugin.Cache','seen?',2,[{line,7}]},{rabbit_exchange,route,2,[{line,4}]}]}'`,
    ),
    /no_exists, egg_cache.*EggCounterPlugin.*egg counter plugin/,
  ],
  [
    entry(
      '15:10:00',
      'warning',
      "Non-AMQP exit reason '{undef,[{lists,x,1,[{line,2}]},{rabbit_exchange_type_lvc,route,2,[{line,4}]}]}'",
    ),
    /undef.*rabbit_exchange_type_lvc:route.*last value cache plugin/,
  ],
  ...[
    ['{bad_cert,\n {hostname_check_failed,{requested,{10,0,0,4}}}}', /hostname or address/],
    ['{bad_cert,selfsigned_peer}', /self-signed/],
    ['no_suitable_ciphers', /no cipher suite/],
  ].map(([reason, says]) => [
    entry(
      '15:10:00',
      'notice',
      `TLS client: In state wait_cert at ssl_handshake.erl:21 generated CLIENT ALERT: Fatal - Handshake Failure\n - ${String(reason)}`,
    ),
    says,
  ]),
] as [string, RegExp][])('the answer keeps the error, the module and the plugin: %s', async (log, says) => {
  expect(await tell(log)).toMatch(says);
});

const closing = entry(
  '15:10:00',
  'error',
  'closing AMQP connection <0.9.0> (10.0.0.2:4100 -> 10.0.0.1:5672):',
);
const missed = entry('15:10:00', 'error', 'missed heartbeats from client, timeout: 30s');

test.each(['', 'op-1  | ', '| '])('a first line with the prefix "%s" is no second node', async (rest) => {
  expect(await tell([rest + closing, `coop-1  | ${missed}`])).toMatch(/^coop-1 closed .* on one node/);
});

test('a later line of a message needs no prefix', async () => {
  expect(await tell([`coop-1  | ${closing}`, missed])).toMatch(/^coop-1 closed .* on one node/);
});

test('a node that its prefix names does not wait for itself', async () => {
  const text =
    "Error while waiting for Mnesia tables: {timeout_waiting_for_tables,['rabbit@coop-1.farm','rabbit@coop-0.farm'],[rabbit_user]}";
  expect(await tell(`coop-1 rabbitmq ${entry('15:10:00', 'warning', text)}`)).toMatch(
    /tables of coop-0[\w.]*\. /,
  );
});

test('a log without a name is not counted as a node', async () => {
  const later = info(accepted, accepted, accepted, accepted);
  expect(await tell([`coop-1  | ${closing}`, `coop-1  | ${missed}`, ...later])).toContain(
    'at least one node',
  );
});

test.each([
  accepted,
  "Closing all connections in vhost 'barn' on node 'rabbit@9f3c' because the vhost is stopping",
])('an entry that has lost its prefix is no second node: %s', async (text) => {
  const lines = [`coop-1  | ${closing}`, `coop-1  | ${missed}`, entry('15:10:05', 'info', text)];
  expect(await tell(lines)).toMatch(/This log covers .* on one node/);
});

test('the log of a container is not called missing under the name of its node', async () => {
  const alarm = entry('15:10:00', 'warning', 'memory resource limit alarm set on node rabbit@9f3c.');
  expect(await tell(`coop-1  | ${alarm}`)).not.toContain('missing');
});

const report = (time: string, text: string): string => `=INFO REPORT==== 22-Dec-2026::${time} ===\n${text}\n`;
const pasted = (first: string, second: string): readonly string[] => [
  first,
  report('15:10:00', '** Node rabbit@barn not responding **\n** Removing (timedout) connection **'),
  second,
  report('15:10:03', 'rabbit on node rabbit@coop1 down'),
];

test.each([
  ['coop1\n-----', 'coop2\n-----'],
  ['On coop1:', 'On coop2:'],
  ['### rabbit@coop1', '### rabbit@coop2'],
])('logs that are pasted below the caption %j are kept apart', async (first, second) => {
  const told = await tell(pasted(first, second));
  expect(told).toMatch(/coop1 timed out waiting for barn.*coop2 reported/);
  expect(told).toContain('The log of barn is missing');
});

test('no log is called missing beside lines that name no node', async () => {
  expect(await tell(pasted('', ''))).not.toContain('missing');
});

test('the reports of one crash count once in any order', async () => {
  const reason = '{timeout,{gen_server,call,[aten_sink,get_failure_probabilities]}}';
  const { answer, data } = await diagnosed([
    `** {${reason},[{aten_detector,handle_info,2,[{file,"src/aten_detector.erl"},{line,9}]}]}`,
    `2026-12-22 15:10:09.100 [error] <0.7.0> CRASH REPORT Process aten_detector with 0 neighbours exited with reason: ${reason}`,
    '2026-12-22 15:10:09.099 [error] <0.7.0> ** Generic server aten_detector terminating',
  ]);
  expect(answer.sentence).toMatch(/timed out/);
  expect(JSON.stringify({ answer, data })).not.toMatch(/ twice|\d times|"count":[2-9]/);
});

test.each(['rabbit_delayed_messagerabbit@coop_index', "'cache_exchange_Eggs.brown-2'"])(
  'the name of the table %s stays whole',
  async (table) => {
    const reason = `{{aborted,{no_exists,[${table},1]}},[{rabbit_delayed_message,delay,4,[]}]}`;
    const told = await tell(entry('15:10:00', 'warning', `Non-AMQP exit reason '${reason}'`));
    expect(told).toContain(`not available (${table.replaceAll("'", '')})`);
  },
);

test.each([
  ['coop-2 rabbitmq', 'coop-2 '],
  ['farm coop-2 broker', 'coop-2 '],
  ['farm coop broker', 'The node '],
])('the prefix "%s" gives no made-up node name', async (prefix, name) => {
  expect((await tell([`${prefix} ${closing}`, `${prefix} ${missed}`])).startsWith(name)).toBe(true);
});
