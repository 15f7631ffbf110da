/** Advice for a run that cannot be repeated with other settings, because real clients took part. */
import { adviceLines } from '../../ledger/answer/advice-lines.ts';
import type { Advice } from '../../ledger/answer/answer.ts';
import type { Scenario } from '../../scenario/model.ts';
import { versionOf } from '../../versions/versions.ts';
import { instructionFor } from './advice.ts';
import { changeText } from './change.ts';
import { harmsToRemedy, type TriedRun } from './find.ts';
import { proposalsFor } from './knobs.ts';
import { Setting } from './setting.ts';

/** The change that most often prevents the worst harm of the run. Null if there was no harm, or if none is known. */
export function untriedAdvice(scenario: Scenario, run: TriedRun): Advice | null {
  const [worst] = harmsToRemedy(run);
  if (run.result.headline.gravity === 'good' || worst === undefined) return null;
  const setting = new Setting(scenario, worst);
  const [proposal] = proposalsFor(setting);
  if (proposal === undefined) {
    const sentence = instructionFor(setting, [], versionOf(scenario.rabbitmq).name);
    return sentence === '' ? null : { sentence, gain: '', price: '', lines: [], command: '' };
  }
  const { todo, changes, lines = [] } = proposal;
  return {
    sentence: `${todo}.`,
    gain: 'This was not tried: a run with your own clients cannot be repeated with another setting.',
    price: '',
    lines: [...lines, ...adviceLines(changes.map(changeText))],
    command: '',
  };
}
