// Passwords of the user's application stay out of what `drill` and `serve` print and record.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { connect } from 'amqplib';
import { expect, test } from 'vitest';
import { NodeQuestions } from '../../../sim/tools/serve/management/node-questions.ts';
import { createSecretMask } from '../../../sim/scenario/redaction/secret-mask.ts';
import { serve } from './live-cluster.ts';

test.each([
  ['amqp://shop:a/b@c@mq:5672/v', 'amqp://shop:***@mq:5672/v'],
  ['amqp://a:one@mq1,amqp://b:two@mq2', 'amqp://a:***@mq1,amqp://b:***@mq2'],
  ['GET /login?token=abc&user=x', 'GET /login?token=***&user=x'],
  ['{"db_password": "two words", "port": 5}', '{"db_password": ***, "port": 5}'],
  ['config: password=abc', 'config: password=***'],
  [
    'TokenError: expired at amqp://mq:5672, passive=true',
    'TokenError: expired at amqp://mq:5672, passive=true',
  ],
])('%s is shown as %s', (text, shown) => {
  expect(createSecretMask([], {})(text)).toBe(shown);
});

test.each([
  [['app', '--password', 'tulip/77'], {}],
  [['java', '-Dspring.rabbitmq.password=tulip/77'], {}],
  [['sh', '-c', 'curl -u "shop:tulip/77" localhost'], {}],
  [['env', 'DB_PASS=tulip/77', 'app'], {}],
  [['app'], { PGPASSWORD: 'tulip/77' }],
  [['app'], { DATABASE_URL: 'postgres://shop:tulip%2F77@db' }],
])('a password from %j and %j is masked wherever it appears', (words, environment) => {
  expect(createSecretMask(words, { ...environment, PWD: '/srv' })('/srv: refused tulip/77')).toBe(
    '/srv: refused ***',
  );
});

/** Nodes run shovels only if the scenario has a link. */
const WITH_LINKS =
  'parameters: [{ component: federation-upstream, name: far, value: { uri: "amqp://rabbit3" } }]\n';

test('a result and a recording have no password from a URL or a token, and the run still replays', async () => {
  const { cluster, urls, end, again, recording } = await serve(WITH_LINKS);
  const uri = 'amqp://guest:tulip-77@rabbit2';
  const connection = await connect(urls[0]!, { clientProperties: { connection_name: uri } });
  await connection.updateSecret(Buffer.from('tulip-77'), 'renewed');
  const channel = await connection.createConfirmChannel();
  channel.sendToQueue('jobs', Buffer.from('a job'));
  await channel.waitForConfirms();
  const questions = new NodeQuestions(cluster, 'rabbit1');
  const value = { 'src-uri': uri, 'src-queue': 'jobs', 'dest-uri': [uri], 'dest-queue': 'done' };
  const shovel = { vhost: '/', component: 'shovel', value } as const;
  await questions.ask('setParameter', '/', { name: 'set', ...shovel });
  await questions.importText(JSON.stringify({ parameters: [{ name: 'imported', ...shovel }] }));
  await connection.close();
  const { result } = await end();
  const text = gunzipSync(readFileSync(recording)).toString();
  const frames = [...text.matchAll(/"([\w+/]{12,}=*)"/g)].map(([, payload]) =>
    Buffer.from(payload!, 'base64').toString(),
  );
  expect(frames.join('')).toContain('renewed');
  expect([JSON.stringify(result), text, ...frames].filter((each) => each.includes('tulip-77'))).toEqual([]);
  expect(again().result.trace_hash).toBe(result.trace_hash);
});
