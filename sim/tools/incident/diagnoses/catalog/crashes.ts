/** Explains a crash by the component that crashed, and by whether it was starting, running or already stopping. */
import type { CrashPhase, CrashReport } from '../../logs/crash-reports.ts';
import { renderProse } from '../facts.ts';
import type { DiagnosisFacts, Signature, BrokerComponent } from '../signature.ts';
import { components } from './components.ts';

const describeError = (f: DiagnosisFacts): string =>
  `${f.value('reason', '') && ` with ${f.value('reason', '')}`}${f.value('function', '') && ` in ${f.value('function', '')}`}`;

/** Links stop with these reasons when their work fails, without a crash of their code. */
const orderly = /^(?:restart|shutdown|normal|server_initiated_close)$/;
/** A process that is being stopped gives these reasons if it, or one that it needs, has ended already. */
const harmless = /^(?:shutdown|normal|noproc)$/;

function describeCrashes(component: BrokerComponent): Readonly<Record<CrashPhase | 'stopped', Signature>> {
  const { crash, label, check } = component;
  const { process, effect, severity, kind = 'process_crashed' } = crash!;
  const describe = (verb: string) => (f: DiagnosisFacts) =>
    orderly.test(f.value('reason', '')) || verb === 'ended'
      ? `${renderProse(process, f)} ended on ${f.node}${f.times}${f.aside('reason')}`
      : `${renderProse(process, f)} ${verb} on ${f.node}${f.times}${describeError(f)}`;
  const running: Signature = {
    kind,
    variant: `crash of ${label}`,
    component,
    label: component === components.node ? 'Process crash' : `${label} failure`,
    severity,
    summary: describe('crashed'),
    meaning: effect,
    fix: check,
    followsOutage: true,
    isCrash: true,
    ...(kind === 'queue_crashed' && { supersedes: ['crashed'] }),
  };
  return {
    running,
    starting: {
      ...running,
      variant: `start of ${label}`,
      summary: describe('could not start'),
      meaning: 'It failed before it did any work, and is unavailable until a start succeeds.',
    },
    stopping: {
      ...running,
      variant: `stop of ${label}`,
      severity: 'warning',
      summary: (f) => `${describe('failed')(f)}, while it was already stopping`,
      meaning: 'This did not cause the stop, but its cleanup may be incomplete.',
    },
    stopped: {
      ...running,
      variant: `end of ${label}`,
      label,
      severity: 'info',
      summary: (f) => `${describe('ended')(f)} while it was being stopped, which is harmless`,
      meaning: 'Its owner was closing or shutting down.',
      fix: 'No action is needed.',
    },
  };
}

const byComponent = new Map(
  Object.values<BrokerComponent>(components).flatMap((each) =>
    each.crash ? [[each, describeCrashes(each)]] : [],
  ),
);

/** The broker is an Erlang application too, but no plugin. */
const brokerStart: Signature = {
  ...byComponent.get(components.node)!.starting,
  variant: 'start of the broker',
  label: 'Boot failed',
  severity: 'critical',
  summary: (f) => `RabbitMQ could not start on ${f.node}${f.times}${describeError(f)}`,
};

export const isUnknownCrash = ({ isCrash, component }: Signature): boolean =>
  isCrash === true && component === components.node;

export function identifyCrash({ clues, phase, application, reason }: CrashReport): Signature {
  const known = clues.flatMap(
    (clue) => [...byComponent.keys()].find(({ crash }) => crash?.clue?.test(clue)) ?? [],
  );
  if (application === 'rabbit' || application === 'rabbit_prelaunch_app') return brokerStart;
  const component = application === null ? (known[0] ?? components.node) : components.plugins;
  const isHarmless = phase === 'stopping' && harmless.test(reason.error ?? '');
  return byComponent.get(component)![isHarmless ? 'stopped' : phase];
}

/**
 * The form of a signature whose hint matched. A hint shows where a failure happened, but not why. So the summary has
 * only the error, the signature's own account becomes a possibility, and its advice is withheld.
 */
export function weakenToSuspicion(signature: Signature): Signature {
  const { kind, severity, summary, bootFailure, hints = [], context = [] } = signature;
  const account = summary ?? bootFailure ?? '';
  return {
    kind,
    variant: 'suspected',
    label: 'Failure',
    severity,
    formats: hints,
    context: [...context, 'reason', 'function'],
    ...(signature.codes && { codes: signature.codes }),
    ...(signature.explains && { explains: signature.explains }),
    ...(signature.endsWith && { endsWith: signature.endsWith }),
    ...(summary && {
      summary: (f: DiagnosisFacts) =>
        `${signature.step ?? 'an operation'} failed on ${f.node}${describeError(f)}`,
    }),
    ...(bootFailure && {
      bootFailure: (f: DiagnosisFacts) => `${signature.step ?? 'a step'} failed${describeError(f)}`,
    }),
    cause: (f) => `${typeof account === 'string' ? account : account(f)}.`,
    fix: 'Read the whole error at that line, and check the file or service that it names. Back up the data directory before you change anything in it.',
    prevention: signature.prevention ?? '',
    isSuspicion: true,
  };
}
