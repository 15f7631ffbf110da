/** `nemesis` draws random faults, all before the first one happens, so that the run does not influence them. */
import * as z from 'zod';
import { fail } from '../../kernel/invariant.ts';
import type { RandomStream } from '../../kernel/random.ts';
import { positiveTime } from '../values/values.ts';
import { formatNumber } from '../../text/phrases.ts';
import { type ChaosAction, type DrawnFrom, type NemesisKind, nemesisKinds } from './actions.ts';
import { EVERY_HOST, EVERY_LINK, defineVerb } from './verb.ts';
import { PLAIN_STEP } from './traits.ts';

const schema = z.strictObject({
  kinds: z
    .array(z.enum(nemesisKinds))
    .min(1, { error: 'a nemesis needs at least one kind of fault' })
    .describe('the kinds of faults to choose from'),
  every: positiveTime.describe('the interval between faults'),
  lasting: z
    .tuple([positiveTime, positiveTime], {
      error: (issue) =>
        issue.input === undefined
          ? undefined
          : 'expected a minimum and a maximum duration, such as [5s, 30s]',
    })
    .refine(([shortest, longest]) => shortest <= longest, { error: 'the minimum must come first' })
    .describe('the minimum and maximum duration of a fault'),
  until: positiveTime.describe('when to stop injecting faults'),
});

/** Maximum number of steps, because all steps are drawn before the first one happens. */
const mostSteps = 10_000;

export const nemesis = defineVerb('nemesis', {
  traits: { ...PLAIN_STEP, threat: 'partition', silencesNodes: true, mayCutPower: true },
  example: {
    value: '{ kinds: [partition, kill], every: 20s, lasting: [5s, 15s], until: 2m }',
    words: 'random monkey',
  },
  schema: schema.describe('injects random faults, determined by the seed'),
  notOnRealCluster:
    'a nemesis depends on the seed, which a real cluster does not have: list the steps explicitly',
  check({ kinds, every, lasting, until }, { at, atUs }): DrawnFrom {
    if (atUs !== null && until <= atUs)
      at.in('until').problem('until must be later than the start of the nemesis');
    else if ((atUs ?? 0) + every >= until)
      at.in('every').warn(
        'this nemesis injects no fault, because the first one is not due before "until"',
        'shorten "every", or move "until"',
      );
    if (until / every > mostSteps)
      at.in('every').problem(`this nemesis exceeds the limit of ${formatNumber(mostSteps)} faults`);
    return { kinds, everyUs: every, lastingUs: lasting, untilUs: until };
  },
  mayBreak: () => [EVERY_LINK, EVERY_HOST],
  describe: ({ kinds }) => ({
    began: `nemesis: ${kinds.join(', ')}`,
    past: 'Random faults were injected',
  }),
  begin: () => fail('a nemesis is never performed; only the steps it generates are'),
});

type DrawnAction = ChaosAction<Exclude<NemesisKind, 'stop_app'> | 'start' | 'rabbitmqctl'>;

export interface NemesisStep {
  readonly atUs: number;
  readonly action: DrawnAction;
  readonly forUs: number;
  /** Action that ends the step, for actions that do not end by themselves. */
  readonly ending: DrawnAction | null;
}

const DELAY_US = [10_000, 1_000_000] as const;
const LOSS_PERCENT = [1, 50] as const;
const FSYNC_US = [20_000, 1_000_000] as const;

/** The steps of a nemesis that begins at `fromUs`: one each `everyUs`, before `untilUs`. */
export function drawNemesis(
  nemesis: ChaosAction<'nemesis'>,
  fromUs: number,
  nodes: readonly string[],
  random: RandomStream,
): NemesisStep[] {
  const steps: NemesisStep[] = [];
  for (let atUs = fromUs + nemesis.everyUs; atUs < nemesis.untilUs; atUs += nemesis.everyUs) {
    const kind = random.pick(nemesis.kinds);
    const forUs = random.uniformUs(...nemesis.lastingUs);
    const drawn = draw(kind, nodes, random);
    if (drawn !== null) steps.push({ atUs, forUs, ...drawn });
  }
  return steps;
}

const ofOneNode: ReadonlySet<NemesisKind> = new Set([
  'kill',
  'power_off',
  'freeze',
  'stop_app',
  'cut_clients',
  'slow_disk',
]);

type ActionWithEnding = Pick<NemesisStep, 'action' | 'ending'>;

/** Draws one step. Returns null if the kind needs two nodes and there is only one. */
function draw(kind: NemesisKind, nodes: readonly string[], random: RandomStream): ActionWithEnding | null {
  const [first, second, ...others] = random.shuffle([...nodes]);
  if (first === undefined) return null;
  const step = (action: DrawnAction, ending: DrawnAction | null = null): ActionWithEnding => ({
    action,
    ending,
  });
  if (second === undefined && !ofOneNode.has(kind)) return null;
  const between = [first, second!] as const;
  const fixed = (range: readonly [number, number]) =>
    ({ kind: 'fixed', us: random.uniformUs(...range) }) as const;
  switch (kind) {
    case 'kill':
    case 'power_off':
      return step({ verb: kind, nodes: [first] }, { verb: 'start', nodes: [first] });
    case 'freeze':
    case 'cut_clients':
      return step({ verb: kind, nodes: [first] });
    case 'stop_app':
      return step(command('stop_app', first), command('start_app', first));
    case 'slow_disk':
      return step({ verb: 'slow_disk', node: first, fsync: fixed(FSYNC_US) });
    case 'partition': {
      const groups: [string[], string[]] = [[first], [second!]];
      for (const node of others) groups[random.integer(2)]!.push(node);
      return step({ verb: 'partition', groups });
    }
    case 'cut':
    case 'reset':
      return step({ verb: kind, between });
    case 'cut_one_way':
      return step({ verb: 'cut_one_way', from: first, to: second! });
    case 'delay':
      return step({ verb: 'delay', between, latency: fixed(DELAY_US) });
    case 'drop':
      return step({ verb: 'drop', between, loss: random.uniformUs(...LOSS_PERCENT) / 100 });
  }
}

function command(words: string, on: string): DrawnAction {
  return { verb: 'rabbitmqctl', command: words, words: [words], on };
}
