import { describe, expect, test } from 'vitest';
import { measureCoverage } from '../../bench/laws/coverage.ts';
import { drawSystemIncident } from '../../bench/laws/incidents/draw.ts';
import type { IncidentData } from '../../bench/laws/incidents/incident.ts';
import { applyLaws, type LawFindings } from '../../bench/laws/laws.ts';
import { listLongWaits, type DividedWait } from '../../bench/laws/long-waits.ts';
import { AnswerTrial } from '../../bench/laws/trial.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import type { WaitPart } from '../../sim/analysis/result/wait-parts.ts';
import type { Change } from '../../sim/fixes/edits/change.ts';

const TEXT = `name: slow-return
nodes: [oak]
queues: [{ name: mails, type: quorum }]
workloads:
  - { name: web, publish: { routing_key: mails, rate: 2/s, stop: 40s, confirms: true, reconnect: 1s } }
  - { name: mailer, consume: { queue: mails, reconnect: 24s, heartbeat: 50s } }
chaos:
  - { at: 5s, kill: oak, for: 1s }
`;
/** The line at which the law Bystander adds its step, after the file is reformatted with the queue on its own line. */
const ADDED_LINE = 10;

/** Judges the answers of all runs after this edit. */
function judge(law: string, edit: (result: RunResult) => Partial<RunAnswer>): LawFindings {
  const doctor = (result: RunResult): RunResult => ({
    ...result,
    answer: { ...result.answer, ...edit(result) },
  });
  class DoctoredTrial extends AnswerTrial {
    override get result(): RunResult {
      return doctor(super.result);
    }
    override runChanged(changes: readonly Change[]): RunResult | null {
      const result = super.runChanged(changes);
      return result && doctor(result);
    }
    override runEdited(data: IncidentData): RunResult | null {
      return doctor(super.runEdited(data)!);
    }
  }
  return applyLaws(new DoctoredTrial(TEXT, { withoutReruns: true }), [law]);
}

/** The consumer's wait, as one part that this timer ends. */
function divide({ services }: RunResult, key = 'reconnect', value = '24s'): DividedWait {
  const { from, until, end } = services!.nodes.find(({ name }) => name === 'mailer')!.wait!;
  const setting = { key, path: `workloads.mailer.consume.${key}`, value, file: null, line: null };
  const parts = [{ from, until, kind: key, text: 'until it reconnected', settings: [setting] }];
  return {
    service: 'mailer',
    workloads: ['mailer'],
    from,
    until,
    end,
    parts,
    recorded_seconds: until - from,
  };
}

function giveParts({ answer }: RunResult, wait?: DividedWait): Pick<RunAnswer, 'problems'> {
  const division = wait && {
    parts: wait.parts.map(({ fault, ...part }) => ({
      ...part,
      ...(fault && { fault: { ...fault, text: '' } }),
    })),
    recorded_seconds: wait.recorded_seconds,
  };
  return {
    problems: answer.problems.map(({ parts: _parts, ...problem }) =>
      problem.key === 'wait:mailer' ? { ...problem, ...division } : problem,
    ),
  };
}

function editPart(wait: DividedWait, edit: (part: WaitPart) => Partial<WaitPart>): DividedWait {
  return { ...wait, parts: wait.parts.map((part) => ({ ...part, ...edit(part) })) };
}

describe('the law Parts', () => {
  test.each<[string, (result: RunResult) => DividedWait, readonly string[]]>([
    ['a true answer', divide, []],
    ['a gap', (run) => editPart(divide(run), ({ from }) => ({ from: from + 1 })), ['parts not consecutive']],
    ['no parts', (run) => ({ ...divide(run), parts: [] }), ['parts not consecutive']],
    ['another beginning', (run) => editPart(divide(run), () => ({ from: 0 })), ['parts not consecutive']],
    ['too much recorded', (run) => ({ ...divide(run), recorded_seconds: 99 }), ['recorded time']],
    ['an idle timer', (run) => divide(run, 'heartbeat', '50s'), ['idle timer: heartbeat']],
    ['a timer without a key', (run) => divide(run, 'patience'), ['timer not halved']],
    [
      'a harmless fault',
      (run) => editPart(divide(run), () => ({ fault: { line: ADDED_LINE, time: 0 } })),
      ['harmless fault in a part'],
    ],
  ])('judges %s', (_, doctor, kinds) => {
    const { applied, violations } = judge('parts', (result) => giveParts(result, doctor(result)));
    expect(applied).toEqual(['parts']);
    expect(violations.map(({ kind }) => kind)).toEqual(kinds);
  });

  test('counts a part that only changes its kind as a failed trial', () => {
    let runs = 0;
    const { tallies } = judge('parts', (result) =>
      giveParts(
        result,
        editPart(divide(result, 'heartbeat', '50s'), () => ({ kind: `kind ${(runs += 1)}` })),
      ),
    );
    expect(tallies).toMatchObject([{ trials: 1, failures: 1 }]);
  });
});

test.each([
  [ADDED_LINE - 1, 0],
  [ADDED_LINE, 1],
])('the law Bystander judges a wait that is blamed on line %i', (line, failures) => {
  const { violations, tallies } = judge('bystander', ({ answer }) => {
    const fault = { line, time: 0, text: '' };
    return {
      chain: { ...answer.chain!, links: [{ ...answer.chain!.links[0]!, key: true, fault }] },
    };
  });
  expect(violations).toHaveLength(failures);
  expect(tallies).toMatchObject([{ trials: 1, failures }]);
});

describe('coverage', () => {
  const { result } = new AnswerTrial(TEXT, { withoutReruns: true });
  const wait = divide(result);

  test.each([
    ['a wait that is recorded', [{ ...wait, recorded_seconds: wait.recorded_seconds * 0.91 }], 0],
    ['a wait that is partly recorded', [{ ...wait, recorded_seconds: wait.recorded_seconds * 0.89 }], 1],
    ['a wait that the answer lacks', [], 1],
  ])('counts %s', (_, waits, failures) => {
    expect(listLongWaits(result).map(({ service }) => service)).toEqual(['mailer']);
    const { tallies } = measureCoverage({
      ...result,
      answer: { ...result.answer, ...giveParts(result, waits[0]) },
    });
    expect(tallies).toMatchObject([{ trials: 1, failures }]);
  });

  test('can draw systems', () => {
    expect(new AnswerTrial(drawSystemIncident(1, 0).text).scenario.workloads.length).toBeGreaterThan(8);
  });
});
