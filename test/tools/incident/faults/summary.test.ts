// The faults that are assumed for an incident fit its logs.
import { expect, test } from 'vitest';
import { choosePublisherNodes } from '../../../../sim/tools/incident/replay/assumed-clients.ts';
import { deriveFindings } from '../../../../sim/tools/incident/faults/findings.ts';
import { groupIncidents } from '../../../../sim/tools/incident/faults/incidents.ts';
import { summariseIncident } from '../../../../sim/tools/incident/faults/summary.ts';
import { formatIsoTime } from '../../../../sim/tools/incident/logs/calendar.ts';
import { LogBook } from '../../../../sim/tools/incident/logs/log-book.ts';

const originMs = Date.UTC(2026, 4, 18, 3);
const line = (seconds: number, text: string): string =>
  `May 18 03:00:00 elm1 rabbitmq-server[8]: ${formatIsoTime(originMs + seconds * 1_000).replace('Z', '000Z')} [info] <0.230.0> ${text}`;
const boot = (seconds: number): readonly string[] => [
  line(seconds, 'Starting RabbitMQ 3.13.7 on Erlang 26.2'),
  line(seconds + 5, 'Server startup complete; 3 plugins started.'),
];
const down = (seconds: number, host: string): readonly string[] => [
  line(seconds, `rabbit on node rabbit@${host} down`),
  line(seconds + 0.1, `node rabbit@${host} down: connection_closed`),
];

function analyse(lines: readonly string[]) {
  const book = new LogBook({ isWanted: () => true, assumedOffsetMinutes: null, eventsMax: 1_000 });
  const reader = book.file('journal.txt');
  for (const each of lines) reader.add(each);
  reader.end();
  const logs = book.close();
  const { faults, outages } = deriveFindings(logs, null);
  const incident = groupIncidents(faults, logs.events).at(-1)!;
  const summary = summariseIncident(incident, logs, outages);
  return { logs, incident, ...summary };
}

test('a peer whose queue leaders ended with "shutdown" was restarted, not killed', () => {
  const leaderDown = line(
    100.2,
    "queue 'jobs' in vhost '/': Leader monitor down with shutdown, setting election timeout",
  );
  const lines = [...boot(0), ...down(100, 'elm3'), leaderDown, line(135, 'rabbit on node rabbit@elm3 up')];
  expect(analyse(lines).sentence).toBe('elm3 was shut down gracefully and came back.');
});

test('without its log, a peer that closed its connection is not said to have died', () => {
  const lines = [...boot(0), ...down(100, 'elm3'), line(135, 'rabbit on node rabbit@elm3 up')];
  expect(analyse(lines).sentence).toBe('elm3 went down and came back.');
});

test('a node that closed its listeners before the next boot was shut down', () => {
  expect(analyse([...boot(0), line(100, 'stopped TCP listener on [::]:5672'), ...boot(120)]).kind).toBe(
    'restarted',
  );
});

test('a restart after days names the bounds of the outage', () => {
  expect(analyse([...boot(0), ...boot(3 * 86_400)]).sentence).toMatchInlineSnapshot(
    `"elm1 went down without a clean shutdown in its log some time after 2026-05-18 03:00:05, and only started again at 2026-05-21 03:00:00."`,
  );
});

test("the kernel's line dates an OOM kill, which also ends the memory alarm", () => {
  const { sentence, incident } = analyse([
    ...boot(0),
    line(100, "memory resource limit alarm set on node 'rabbit@elm1'."),
    'May 18 03:02:01 elm1 kernel: Out of memory: Killed process 8 (beam.smp) total-vm:1048kB',
    ...boot(140),
  ]);
  expect(sentence).toBe('elm1 was OOM-killed and came back.');
  expect(incident.faults[0]).toMatchObject({ kind: 'fill_memory', untilMs: originMs + 121_000 });
});

test('with two of three nodes down, the hypothesis has the lost quorum and its duration', () => {
  const back = line(420, 'rabbit on node rabbit@elm2 up');
  const { hasLostQuorum, sentence } = analyse([...boot(0), ...down(100, 'elm2'), ...down(120, 'elm3'), back]);
  expect(hasLostQuorum).toBe(true);
  expect(sentence).toMatchInlineSnapshot(
    `"The cluster had no quorum for 300 s: 2 of its 3 nodes were down, leaving no majority. elm2 and elm3 went down, and only elm2 came back."`,
  );
});

test('a node that came back from its death is not reported as still dead because it was stopped later', () => {
  const { sentence } = analyse([...boot(0), ...boot(60), line(100, 'SIGTERM received - shutting down')]);
  expect(sentence).toMatch(/and came back\. Later, elm1 was shut down\.$/);
});

test('one node after the other does not cost the quorum', () => {
  const lines = [
    ...boot(0),
    ...down(100, 'elm2'),
    line(110, 'rabbit on node rabbit@elm2 up'),
    ...down(120, 'elm3'),
  ];
  expect(analyse(lines)).not.toHaveProperty('hasLostQuorum');
});

const isolated = ['elm2', 'elm3'].map((host) =>
  line(100, `** Node rabbit@${host} not responding **`).replace('000Z', `00${host[3]}Z`),
);

test('a log belongs to the host in its prefix', () => {
  expect(analyse(isolated).sentence).toBe('A network partition separated elm1 from elm2 and elm3.');
});

test('publishers are assumed on every node, unless its log proves that it had no client', () => {
  const unknown = analyse(isolated);
  expect(choosePublisherNodes(unknown.logs, unknown.incident)).toEqual([
    'rabbit@elm1',
    'rabbit@elm2',
    'rabbit@elm3',
  ]);
  const client = line(10, 'accepting AMQP connection <0.9.0>').replace('elm1', 'elm2');
  const known = analyse([...boot(0), client, ...isolated]);
  expect(choosePublisherNodes(known.logs, known.incident)).toEqual(['rabbit@elm2', 'rabbit@elm3']);
});
