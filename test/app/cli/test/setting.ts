/** Scenarios for `watership test`, and an engine whose runs fail as the names of the scenarios say. */
import { InvariantError } from '../../../../sim/kernel/invariant.ts';
import type { Scenario } from '../../../../sim/scenario/model.ts';
import { ScenarioError } from '../../../../sim/scenario/problem.ts';
import { engine, fileWith } from '../captured.ts';

/** A name that would break every output format if it were not escaped. */
export const hostile = 'a<b>&"c\' ]]>%0A::error::#x|`y`\u001b[31m\n@team\u202e # SKIP, -->\ud800\\';

/** Writes a scenario file. Line 4 has two expectations. */
export function scenario(file: string, name: string, more = ''): string {
  return fileWith(
    file,
    `name: ${JSON.stringify(name)}\nnodes: [rabbit1, rabbit2, rabbit3]\nexpect:\n  messages: { published: 0, confirmed_lost: 0 }\n${more}`,
  );
}

const DEFAULT_EVENTS_MAX = 500_000_000;

/** True for a run that tests a fix for a failed case. Such a run has a budget of its own. */
export function isTrial({ limits }: Scenario): boolean {
  return limits.events < DEFAULT_EVENTS_MAX;
}

const lost = { line: 4, expected: 'confirmed_lost = 0', observed: 6 };
const keyEvents = [
  { timeUs: 10_000_000, sentence: 'kill rabbit1' },
  { timeUs: 10_106_000, sentence: `rabbit3 ${hostile} is promoted` },
];

/**
 * An engine that reads the result of a run from the scenario's name: `fails`, `limit`, `refused`, `broken` or `flaky`
 * (even seeds fail). All other names pass.
 */
export const byName = engine(({ name }, { seed }) => {
  const kind = name.split(' ')[0];
  if (kind === 'broken') throw new InvariantError(`a copy of ${hostile} ended twice`);
  if (kind === 'refused')
    throw new ScenarioError([
      {
        kind: 'invalid',
        file: 'x',
        line: 2,
        column: 8,
        excerpt: 'nodes: [',
        message: 'no cluster comes of it',
      },
    ]);
  if (kind === 'fails' || (kind === 'flaky' && seed % 2 === 0))
    return {
      verdict: 'failed',
      failures: [
        { line: 4, expected: 'published = 0', observed: hostile },
        { ...lost, observed: seed },
      ],
      messages: { published: 100, confirmed: 100, confirmed_lost: seed },
      run: {
        verdictSentence: '6 confirmed messages are gone.',
        causeSentences: ['Autoheal (HAZ-8).'],
        story: keyEvents,
      },
    };
  if (kind === 'limit')
    return {
      verdict: 'unknown',
      failures: [
        // The run was broken off, so its expectations are undecided.
        { line: 4, expected: 'published = 0', observed: 7 },
        {
          line: 1,
          expected: 'the run ends within limits.events = 100',
          observed: 'reached at 7 s',
          limit: 'events',
        },
      ],
    };
  return { messages: { published: 50, confirmed: 50 } };
});
