/** Draws whole incidents. */
import { SetupDice } from '../../../bench/planted/dice.ts';
import { tryIfValid } from '../../../sim/fixes/edits/change.ts';
import { loadText } from '../../../sim/scenario/load.ts';
import { drawSystem } from '../../systems/draw-system.ts';
import { addFurtherKey } from './further-keys.ts';
import { formatIncident, type IncidentData } from './incident.ts';
import { IncidentSetup } from './setup.ts';
import { IncidentSteps, type FaultCount } from './steps.ts';

export interface DrawnIncident {
  readonly name: string;
  readonly data: IncidentData;
  /** `data` as YAML. */
  readonly text: string;
  /** What it has, such as `fan-out` or `restart`. */
  readonly traits: readonly string[];
}

const TRAFFIC_AFTER_STEPS_SECONDS = 20;
const LIGHT_SETTLE = '45s';
const DRAWS_MAX = 20;

/** With the same schema, the same seed and index always give the same valid scenario. */
export function drawIncident(seed: number, index: number, faults?: FaultCount): DrawnIncident {
  const name = `incident-${seed}-${index}`;
  const dice = new SetupDice(name);
  for (let draw = 0; draw < DRAWS_MAX; draw += 1) {
    const setup = new IncidentSetup(name, dice);
    const { data, traits } = setup;
    const { steps, untilSeconds } = new IncidentSteps(setup, dice, faults);
    data.chaos = steps;
    data.workloads[0]!.publish!['stop'] = `${untilSeconds + TRAFFIC_AFTER_STEPS_SECONDS}s`;
    const isValid = (): boolean => tryIfValid(() => loadText('incident.yaml', JSON.stringify(data))) !== null;
    if (!isValid()) continue;
    for (let left = dice.pick([0, 1, 2, 3]); left > 0; left -= 1)
      if (addFurtherKey(data, dice, isValid) !== null) traits.add('further keys');
    return { name, data, text: formatIncident(data), traits: [...traits] };
  }
  throw new Error(`${name}: ${DRAWS_MAX} draws in a row were invalid`);
}

/** A system of services, in the form of an incident. A light one has two pipelines at a message a second. */
export function drawSystemIncident(
  seed: number,
  index: number,
  faults: FaultCount = 1,
  isLight = false,
): DrawnIncident {
  const name = `system-${seed}-${index}`;
  const { scenario, fault } = drawSystem(
    new SetupDice(name).between(0, 2 ** 30),
    faults === 2,
    isLight ? 2 : undefined,
  );
  const data = { ...scenario, name } as unknown as IncidentData;
  if (isLight) {
    data['settle'] = LIGHT_SETTLE;
    for (const { publish } of data.workloads) if (publish) publish['rate'] = '1/s';
  }
  return { name, data, text: formatIncident(data), traits: [fault] };
}
