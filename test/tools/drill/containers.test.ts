// A drill stops and removes only the containers, networks and volumes that it created. No real engine takes part.
import { chmodSync, readFileSync } from 'node:fs';
import process from 'node:process';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Calls } from '../../../sim/tools/drill/containers/calls.ts';
import { parseContainerCommand } from '../../../sim/tools/drill/containers/command.ts';
import { Containers } from '../../../sim/tools/drill/containers/containers.ts';
import { createContainerHost } from '../../../sim/tools/drill/containers/host.ts';
import {
  type FixedNames,
  inspectProject,
  removeProject,
} from '../../../sim/tools/drill/containers/project.ts';
import { signalTree } from '../../../sim/tools/drill/process-tree.ts';
import { fileWith, inFolder } from '../../app/cli/captured.ts';
import { needPosix } from '../../posix.ts';

const parseCommand = (line: string) => parseContainerCommand(line.split(' '));

test('only commands that start containers with docker get a container host', () => {
  expect(createContainerHost(['node', 'service.js'])).toBeNull();
  const host = createContainerHost(['docker', 'compose', 'up', 'app']);
  expect(host?.name).toBe(host?.listen ?? 'host.docker.internal');
});

describe('the command', () => {
  test.each([
    ['docker compose up app', 'docker compose -p OWN up app', 'docker'],
    ['docker compose -p shop up', 'docker compose -p OWN up', 'docker'],
    ['docker compose -pshop -p=shop -f up up', 'docker compose -f up -p OWN up', 'docker'],
    ['docker compose --project-name up up', 'docker compose -p OWN up', 'docker'],
    ['docker -c far compose --project-name=shop up', 'docker -c far compose -p OWN up', 'docker -c far'],
    ['docker compose -p shop run -p 80:80 app', 'docker compose -p OWN run -p 80:80 app', 'docker'],
    ['/bin/docker-compose -H far -p shop up', '/bin/docker-compose -H far -p OWN up', 'docker -H far'],
    ['podman-compose --project-na shop up', 'podman-compose -p OWN up', 'podman'],
    ['sudo -u docker podman compose up', 'sudo -u docker podman compose -p OWN up', 'sudo -u docker podman'],
    [
      'env COMPOSE_PROJECT_NAME=shop docker compose up',
      'env COMPOSE_PROJECT_NAME=shop docker compose -p OWN up',
      'env COMPOSE_PROJECT_NAME=shop docker',
    ],
    ['docker run -p 80:80 up', 'docker run --label watership.drill=OWN -p 80:80 up', 'docker'],
  ])('%s runs as %s', (given, started, engine) => {
    const command = parseCommand(given)!;
    expect([command.start('OWN').join(' '), command.engine.join(' ')]).toEqual([started, engine]);
  });

  test.each(['node service.js', 'docker compose -p shop exec app work', 'docker exec app work'])(
    '%s creates no containers, so none are removed',
    (given) => expect(parseCommand(given)).toBeNull(),
  );

  test.each([
    [['docker', 'start', '-a', 'shop'], 'existing container'],
    [['docker', 'compose', '-p', 'shop', 'restart'], 'existing container'],
    [['docker', 'compose', 'up', '-p', 'shop'], 'projects of its own'],
    [['docker', 'compose', '--new-option', 'x', '-p', 'shop', 'up'], 'cannot start an application'],
    [['sh', '-c', 'cd app && docker compose -p shop up'], 'one of your Compose projects'],
    [['sh', '-c', 'COMPOSE_PROJECT_NAME=shop docker-compose up'], 'one of your Compose projects'],
    [['sh', '-c', 'sudo docker --context far compose up'], 'one of your Compose projects'],
  ])('%j is refused', (given, error) => {
    expect(() => parseContainerCommand(given)).toThrow(error);
  });
});

/** Answers each call, and returns the calls with their result. */
function answered<Result>(calls: Calls<Result>, answer: (line: string) => string | null) {
  const lines: string[] = [];
  let step = calls.next(null);
  while (step.done !== true) {
    lines.push(step.value.join(' '));
    step = calls.next(answer(lines.at(-1)!));
  }
  return { lines, result: step.value };
}

const configFor = (line: string): string => `services:
  app: { container_name: shop-app }
networks:
  default: { name: ${/-p (\S+)/.exec(line)?.[1]}_default }
  edge: { name: shop-edge }
volumes:
  scratch:
  data: { name: shop-data }
  archive: { external: true }
`;

describe('before the first start', () => {
  test('the drill asks Compose for the names that every project shares', () => {
    expect(answered(inspectProject(parseCommand('docker compose up')!), configFor).result).toEqual({
      containers: ['shop-app'],
      networks: ['shop-edge'],
      volumes: ['shop-data', 'archive'],
    });
  });

  test.each([
    ['podman-compose up', 'container "shop-app" already exists'],
    ['docker compose up --yes', 'may recreate one of your volumes'],
  ])('%s is refused if it would touch what the user has', (given, error) => {
    const answer = (line: string): string => (line.endsWith('config') ? configFor(line) : 'shop-app\n');
    expect(() => answered(inspectProject(parseCommand(given)!), answer)).toThrow(error);
  });
});

describe('the clean-up', () => {
  const labelled = (line: string): string => {
    if (!line.endsWith('--filter label=com.docker.compose.project=OWN')) return '';
    if (line.includes(' ps ')) return 'c1\nc2\n';
    return line.includes(' volume ') ? 'OWN_scratch\nshop-data\n' : 'OWN_default\nshop-edge\n';
  };
  const none: FixedNames = { containers: [], networks: [], volumes: [] };

  test('removes by label and name, and prints the commands for what has a fixed name', () => {
    const fixed = { ...none, networks: ['shop-edge'], volumes: ['shop-data'] };
    const { lines, result } = answered(
      removeProject(parseCommand('docker compose -p shop up')!, 'OWN', fixed),
      labelled,
    );
    expect(lines.filter((line) => !line.includes('--filter'))).toEqual([
      'docker rm --force --volumes c1 c2',
      'docker network rm OWN_default',
      'docker volume rm OWN_scratch',
    ]);
    expect(result.map(({ command }) => command.join(' '))).toEqual([
      'docker network rm shop-edge',
      'docker volume rm shop-data',
    ]);
  });

  test.each([
    ['docker compose -p shop up', none, ['docker compose -p OWN down --timeout 1']],
    ['podman-compose up', none, ['podman-compose -p OWN down --timeout 1']],
    ['podman-compose up', { ...none, containers: ['shop-app'] }, []],
    ['podman-compose up', null, []],
  ])('of %s with the fixed names %j calls %j', (given, fixed, downs) => {
    const { lines } = answered(removeProject(parseCommand(given)!, 'OWN', fixed), labelled);
    expect(lines.filter((line) => line.includes(' down'))).toEqual(downs);
  });

  test('removes nothing if the engine fails, and says how to check, without passwords', async () => {
    needPosix('a POSIX shell');
    const calls = inFolder('calls');
    const docker = fileWith('docker', `#!/bin/sh\necho "$*" >> '${calls}'\nexit 1\n`);
    chmodSync(docker, 0o755);
    const warnings: string[] = [];
    const command = ['env', 'DB_PASSWORD=tulip-77', docker, 'run', 'shop'];
    const containers = await Containers.of(command, process.env, (line) => warnings.push(line));
    await containers!.open('OWN', process.env)();
    expect(readFileSync(calls, 'utf8')).toBe('ps --all --quiet --filter label=watership.drill=OWN\n');
    expect(warnings).toEqual([
      expect.stringMatching(/could not list its containers.*DB_PASSWORD=\*{3}.* ps --all/),
    ]);
  });
});

test('on Windows, taskkill ends a running application with its children', () => {
  needPosix('a POSIX shell');
  const calls = inFolder('taskkill-calls');
  chmodSync(fileWith('taskkill', `#!/bin/sh\necho "$*" >> '${calls}'\n`), 0o755);
  vi.stubEnv('PATH', inFolder('.'));
  onTestFinished(() => void vi.unstubAllEnvs());
  // No system has such process ids.
  signalTree({ pid: 2_000_000_001, exitCode: null, signalCode: null }, 'SIGTERM', 'win32');
  signalTree({ pid: 2_000_000_002, exitCode: 0, signalCode: null }, 'SIGKILL', 'win32');
  expect(readFileSync(calls, 'utf8')).toBe('/PID 2000000001 /T /F\n');
});
