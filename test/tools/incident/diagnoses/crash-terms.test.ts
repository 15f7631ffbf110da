// Promise: the error and the module of a crash are those of the log, wherever it is cut, or they are left out.
import { expect, test } from 'vitest';
import { readCrashReport, readStackTrace } from '../../../../sim/tools/incident/logs/crash-reports.ts';
import { readExitReason } from '../../../../sim/tools/incident/logs/exit-reasons.ts';
import { diagnosed, entry } from './diagnosed.ts';

const frame = (module: string): string => `{${module},knead,2,[{file,"src/${module}.erl"},{line,7}]}`;
const reason = `{{case_clause,no_flour},[${frame('dough_mixer')},${frame('dough_oven')}]}`;

test('no cut of a reason has another error or module than the whole', () => {
  const spelled = 'no case clause matching no_flour in dough_mixer:knead/2 line 7';
  const cuts = (text: string) => Array.from(text, (_, at) => at);
  const read = [
    ...cuts(reason).flatMap((at) => readStackTrace(reason.slice(at).replace(/^\w+/, ''))?.reason ?? []),
    ...[reason, spelled].flatMap((text) => cuts(text).map((at) => readExitReason(`${text.slice(0, at)}...`))),
    ...cuts(reason).map((at) => readExitReason(reason.slice(0, at))),
  ];
  expect(new Set(read.map(({ error }) => error))).toEqual(new Set([null, 'case_clause']));
  const modules = read.flatMap(({ frames }) => frames.map((each) => each.split(':')[0]));
  expect(new Set(modules)).toEqual(new Set(['dough_mixer', 'dough_oven']));
});

test.each([
  ['bad key: crust in function map_get/2', 'badkey', '"bad key: crust"'],
  ['bad map: undefined in function dough_mixer:knead/2', 'badmap', '"bad map: undefined"'],
  ['bad function 7 in function dough_mixer:knead/2', 'badfun', null],
  ['something odd happened in dough_mixer:knead/2', null, null],
  ['killed in gen_server:terminate/7 line 8', 'killed', null],
  [reason, 'case_clause', '{case_clause, no_flour}'],
  ['{{badmatch,<<"hunter">>},[]}', 'badmatch', null],
])('the error of %s', (text, error, term) => {
  expect(readExitReason(text)).toMatchObject({ error, term });
});

test('the arguments of a frame are no error', () => {
  expect(readStackTrace(`{tray,3}],[{line,4}]},${frame('dough_oven')}]}`)!.reason.error).toBeNull();
  const gap = `** Reason for termination == ... {tray,3}],[{line,4}]},${frame('dough_oven')}]}`;
  expect(readCrashReport(gap)!.reason.error).toBeNull();
});

test('a report that is printed as a format string and its arguments has the same reason', () => {
  const format =
    '** Generic server ~p terminating \\n** When Server state == ~p~n** Reason for termination == ~n** ~p~n';
  const read = (rest: string) =>
    readCrashReport(`${format}", [dough_mixer,{state,"tray",enospc}${rest}`)!.reason;
  const whole = { error: 'case_clause', term: '{case_clause, no_flour}' };
  expect(read(`,${reason}]}}`)).toMatchObject(whole);
  expect(read(`,${reason.slice(0, -30)}`)).toMatchObject(whole);
  expect(read(',killed]}}').error).toBe('killed');
  expect(read('').error).toBeNull();
});

test('a known problem keeps the error of the crash that shows it', async () => {
  const report = `** Generic server <0.230.0> terminating\n** Reason for termination ==\n** {{aborted,{bad_config,dir,"/srv/dough"}},[${frame('rabbit_node_monitor')}]}`;
  const { answer, data } = await diagnosed(entry('15:10:09', 'error', report));
  expect(data.diagnoses[0]!.kind).toBe('data_missing');
  expect(JSON.stringify(answer)).toContain('{bad_config, dir}');
});

test('a frame that is cut off keeps its module, and a library is not the process', async () => {
  const { answer } = await diagnosed(
    '2026-12-22 15:10:09.100 [error] <0.7.0> CRASH REPORT Process <0.7.0> with 0 neighbours crashed with reason: bad argument in call to lists:nth(0) in dough_mixer:kne',
  );
  expect(answer.sentence).toContain('badarg in dough_mixer');
  expect(answer.sentence).not.toContain('lists');
});

test.each(['...', '[snip]', '(…)'])('a report with %s in its middle is one crash', async (gap) => {
  const { data } = await diagnosed([
    entry('15:10:09', 'error', '** Generic server <0.230.0> terminating'),
    gap,
    entry('15:10:09', 'error', `** Reason for termination ==\n** {badarg,[${frame('rabbit_mqtt_reader')}]}`),
  ]);
  expect(data.diagnoses).toMatchObject([{ summary: expect.stringMatching(/MQTT.* node with badarg/) }]);
});

test('the module of a process is named if the stack trace has none', async () => {
  const { data } = await diagnosed([
    'initial call: osiris_replica:init/1',
    '...',
    `reason: {{badmatch,no_flour},[${frame('gen_batch_server')},`,
  ]);
  const told = JSON.stringify(data.diagnoses);
  expect(told).toMatch(/\{badmatch, no_flour\}.*osiris_replica/);
  expect(told).not.toContain('ports');
});

test.each([
  ['Bad Certificate\n - {bad_cert,\n   invalid_signature}', 'invalid_signature'],
  ['Handshake Failure\n - no_suitable_ciphers', 'no_suitable_ciphers'],
])('the reason of a TLS alert replaces the guesses: %s', async (alert, error) => {
  const { answer } = await diagnosed(
    entry(
      '15:10:09',
      'notice',
      `TLS server: In state certify at ssl.erl:9 generated SERVER ALERT: Fatal - ${alert}`,
    ),
  );
  expect(answer.sentence).toContain(error);
  expect(JSON.stringify(answer)).not.toContain('an expired one');
});
