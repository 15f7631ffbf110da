// The Node.js program in the command of a drill. Everything else runs in real time.
import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { expect, onTestFinished, test } from 'vitest';
import { parseNodeProgram } from '../../../sim/tools/drill/program/node-program.ts';
import { inFolder } from '../../file-folder.ts';

test.each([
  ['node service.js --port 80', { node: 'node', options: [], words: ['service.js', '--port', '80'] }],
  [
    '/usr/bin/node --import tsx --env-file=.env src/main.ts',
    { node: '/usr/bin/node', options: ['--import', 'tsx', '--env-file=.env'], words: ['src/main.ts'] },
  ],
  ['node --watch service.js', null],
  ['node -e 1', null],
  ['node', null],
  ['python3 service.py', null],
])('nodeProgramOf finds the Node.js program in `%s`, if there is one', (command, program) => {
  expect(parseNodeProgram(command.split(' '))).toEqual(program);
});

test.each([
  ['npm start', { node: 'node', options: [], words: ['dist/main.js'] }],
  ['npm run worker', null],
  ['yarn both', null],
  ['npm run none', null],
])(
  'nodeProgramOf finds the Node.js program behind `%s` in package.json, if there is one',
  (command, program) => {
    const scripts = {
      start: 'node dist/main.js',
      worker: 'node a.js && node b.js',
      both: 'node a.js',
      preboth: 'x',
    };
    const before = process.cwd();
    const file = inFolder('package.json');
    writeFileSync(file, JSON.stringify({ scripts }));
    process.chdir(file.slice(0, -'package.json'.length));
    onTestFinished(() => process.chdir(before));
    expect(parseNodeProgram(command.split(' '))).toEqual(program);
  },
);
