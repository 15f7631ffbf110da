/** Runs the command lines of a case in this process, and returns everything that a user would see. */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type { Terminal } from '../../sim/app/cli/terminal.ts';
import { watership } from '../../sim/app/cli/watership.ts';
import type { Simulate } from '../../sim/runner/engine-types.ts';
import { importEngine } from '../../sim/runner/engine.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import { type GuardCase, OUTPUT_FOLDER } from './cases.ts';
import type { RunWithHistory } from '../../sim/output/scenario-run.ts';

export async function recordCase({ commandLines, sharesRuns }: GuardCase): Promise<string> {
  const engine = await importEngine();
  const simulate = sharesRuns ? rememberRuns(engine) : engine;
  const sections: string[] = [];
  for (const commandLine of commandLines) sections.push(await recordCommand(commandLine, simulate));
  return normalise(sections.join('\n'));
}

async function recordCommand(commandLine: string, simulate: Simulate): Promise<string> {
  rmSync(OUTPUT_FOLDER, { recursive: true, force: true });
  mkdirSync(OUTPUT_FOLDER, { recursive: true });
  const output = { out: '', err: '' };
  const engine = { load: () => Promise.resolve(simulate), workers: null };
  const code = await watership(commandLine.split(' '), createTerminal(output), engine);
  const stdout = commandLine.includes('--json') ? indentJson(output.out) : output.out;
  const files = readdirSync(OUTPUT_FOLDER, { recursive: true, encoding: 'utf8' })
    .toSorted()
    .map((name) => path.join(OUTPUT_FOLDER, name))
    .filter((file) => statSync(file).isFile())
    .map((file) => `--- ${file}\n${readFileSync(file, 'utf8')}`);
  const head = `$ watership ${commandLine}\n--- exit code ${code}`;
  return [head, `--- stdout\n${stdout}`, `--- stderr\n${output.err}`, ...files].join('\n');
}

function createTerminal(output: { out: string; err: string }): Terminal {
  return {
    out: (text) => void (output.out += text),
    err: (text) => void (output.err += text),
    paintOut: (_, text) => text,
    paintErr: (_, text) => text,
    errIsTerminal: false,
    errColumns: 80,
    environment: { PATH: process.env.PATH },
    nowMs: () => 0,
    breathe: () => Promise.resolve(),
    onInterrupt: () => () => {},
    periodically: () => () => {},
  };
}

/** Returns an engine that simulates each scenario only once for the same options. */
function rememberRuns(simulate: Simulate): Simulate {
  const runs = new Map<string, RunWithHistory>();
  const spellOut = (_: string, value: unknown): unknown =>
    value instanceof Map || value instanceof Set ? [...value] : value;
  return (scenario, options) =>
    getOrInsert(runs, JSON.stringify([scenario, options], spellOut), () => simulate(scenario, options));
}

/** Puts each value on a line of its own, so that a difference is easy to read. */
function indentJson(text: string): string {
  return text.replaceAll(/^\{.*\}$/gm, (line) => JSON.stringify(JSON.parse(line), null, 1));
}

/** Removes what a refactoring may change: the folders of source files, and the minified scripts of pages. */
function normalise(text: string): string {
  return text
    .replaceAll(process.cwd(), '.')
    .replaceAll(/\b(?:sim|test)\/(?:[\w.-]+\/)*(?=[\w.-]+\.ts\b)/g, '')
    .replaceAll(/<script(?: type="application\/zstd" id="play-page")?>[^]*?<\/script>/g, '<script></script>')
    .replaceAll(/sha256-[\w+/=]+/g, 'sha256');
}
