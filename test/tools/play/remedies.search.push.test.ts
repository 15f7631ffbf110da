import { expect, test } from 'vitest';
import { readExperiment } from '../../../sim/app/cli/tools/live/play-scenario.ts';
import { type EngineReply, PlayEngine } from '../../../sim/tools/play/engine/engine.ts';

const scenario = 'scenarios/hazards/HAZ-03-unsynchronised-mirror-is-promoted.yaml';

test('the played page gets the recommendation once, when the search has ended', () => {
  const engine = new PlayEngine('0.0.0');
  const experiment = { ...readExperiment(scenario), seed: null };
  const replies: EngineReply[] = [];
  do {
    // The page may repeat the run while remedies are searched.
    engine.answer({ ask: 'run', number: 1, before: null, experiment });
    replies.push(engine.answer({ ask: 'remedies', number: 1, experiment }));
  } while (replies.at(-1)!.kind === 'trying');
  expect(replies.length).toBeGreaterThan(1);
  expect(replies.filter((reply) => 'reasons' in reply)).toEqual([
    { kind: 'remedies', reasons: expect.stringContaining('ha-sync-mode=automatic') as string },
  ]);
});
