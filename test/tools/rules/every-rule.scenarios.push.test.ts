// Promise: commands may differ in what fails them, never in which risks they know.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { audit } from '../../../sim/tools/audit/audit.ts';
import { check as checkFiles } from '../../../sim/tools/check/check.ts';
import { rulesHook } from '../../../sim/app/shared/rules-hook.ts';
import { assessCoverage, listNotedRisks, toSetupEvidence } from '../../../sim/commands/survival/coverage.ts';
import { reportCoverage } from '../../../sim/commands/test/survival-report.ts';
import { getOrInsert } from '../../../sim/kernel/get-or-insert.ts';
import { deriveScenario } from '../../../sim/tools/readers/management/derive-scenario.ts';
import { survey } from '../../../sim/tools/audit/survey.ts';
import type { RuleInput } from '../../../sim/tools/rules/catalog/define.ts';
import { RISK_RULES, RULE_SET } from '../../../sim/tools/rules/catalog/index.ts';
import { loadFile, simulate } from '../../simulation.ts';
import { repository } from '../readers/project/repository.ts';
import { type RuleInputs, SOUND } from './rule-inputs.ts';
import { TRIGGERS } from './triggers.ts';

type ByCommand = Readonly<
  Record<string, readonly { kind: string; severity: string; fix: unknown; location: unknown }[]>
>;

const INPUTS: readonly RuleInput[] = ['scenario', 'files', 'running'];

const writeScenario = ({ scenario }: RuleInputs): string =>
  path.join(repository({ 'mill.yaml': stringify(scenario) }), 'mill.yaml');

/** No risk depends on a run, so one run stands in for all. */
const { flows: _flows, ...evidence } = toSetupEvidence(simulate(loadFile(writeScenario(SOUND))[0]!));

async function review(source: string): Promise<ByCommand> {
  const audited = await audit({ sources: source, budget: { experiments: 0 }, diffs: false }, { jobs: 1 });
  return { audit: audited.findings, check: await check(source) };
}

async function check(source: string) {
  const { findings } = await checkFiles({ files: [source] });
  return findings.filter(({ status }) => status === 'failed');
}

async function runCommands(inputs: RuleInputs, input: RuleInput): Promise<ByCommand> {
  if (input === 'files') {
    const root = repository(inputs.files!);
    return {
      ...(await review(root)),
      ...('mq.yaml' in inputs.files! && { manifest: await check(path.join(root, 'mq.yaml')) }),
    };
  }
  if (input === 'running') {
    const source = {
      source: 'snapshot',
      name: 'mill',
      derived: deriveScenario(inputs.running!),
      files: null,
    } as const;
    return { audit: survey(source, () => undefined).risks };
  }
  const file = writeScenario(inputs);
  const scenario = loadFile(file)[0]!;
  const coverage = assessCoverage(scenario, evidence, await rulesHook.loadRules!())!;
  const noted = listNotedRisks(scenario, coverage);
  const unprinted = coverage.setup!.risks.filter((risk) => !risk.failsSurvives && !noted.includes(risk));
  expect(unprinted.filter(({ severity }) => severity !== 'info')).toEqual([]);
  return { ...(await review(file)), test: reportCoverage(coverage).risks! };
}

const known = new Map<unknown, Promise<ByCommand>>();
const report = (inputs: RuleInputs, input: RuleInput) =>
  getOrInsert(known, inputs[input], () => runCommands(inputs, input));

const manual = readFileSync(new URL('../../../docs/reference/audit-checks.md', import.meta.url), 'utf8');

describe.each(Object.entries(RISK_RULES))('%s', (id, rule) => {
  const findTrigger = (input: RuleInput) =>
    TRIGGERS.find(([ids, inputs]) => ids.some((each) => each === id) && input in inputs)?.[1];
  const shownBy = INPUTS.filter((input) => !rule.exceptions?.[input]);
  const select = (found: ByCommand) =>
    (rule.onlyInManifest && found['manifest'] ? [found['manifest']] : Object.values(found)).map((risks) =>
      risks.find(({ kind }) => kind === id),
    );

  test('has a trigger or an exception for each input, and is in the manual', () => {
    expect(shownBy).not.toEqual([]);
    expect(INPUTS.filter(findTrigger)).toEqual(shownBy);
    expect(rule.since).toBeLessThanOrEqual(RULE_SET);
    expect(manual.includes(`\`${id}\``)).toBe(true);
  });

  test.each(shownBy)('is reported alike by every command that reads the input "%s"', async (input) => {
    const risks = select(await report(findTrigger(input)!, input));
    const location = input === 'running' ? {} : { location: { line: expect.any(Number) } };
    for (const risk of risks)
      expect(risk).toMatchObject({ severity: risks[0]?.severity, fix: expect.anything(), ...location });
    expect(select(await report(SOUND, input)).filter(Boolean)).toEqual([]);
  });
});
