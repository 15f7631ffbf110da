/** Settings and sizes of nodes that are unsafe, although a short run with little traffic may pass with them. */
import type { LatentRisk } from '../../../../core/public/experiments.ts';
import { confSettings } from '../../../../core/public/language.ts';
import type { DataMap } from '../../../../core/public/parsing.ts';
import type { Scenario } from '../../../../core/public/scenario.ts';
import { capitalise } from '../../../../core/public/wording.ts';
import { collectSizeProblems } from '../deployment/resource-warnings.ts';

export function listLatentSettingRisks(config: DataMap): readonly LatentRisk[] {
  return Object.entries(confSettings).flatMap(([key, setting]) => {
    const value = config[key];
    if (typeof value !== 'number' || !('recommended' in setting)) return [];
    const { min, max } = setting.recommended ?? {};
    const text = `The setting ${key} is ${value}, but RabbitMQ recommends`;
    if (value < Number(min)) return { kind: `low_${key}`, text: `${text} at least ${min}` };
    return value > Number(max) ? { kind: `high_${key}`, text: `${text} at most ${max}` } : [];
  });
}

export function listLatentSizeRisks(scenario: Scenario): readonly LatentRisk[] {
  return collectSizeProblems([scenario])
    .filter(({ isClose }) => isClose !== true)
    .map(({ kind, message }) => ({ kind, text: capitalise(message) }));
}
