// The known bugs of a patch release are named where its features are used, and nowhere else.
import { expect, test } from 'vitest';
import { findKnownBugs, isPatchRelease } from '../../../sim/catalog/versions/find-known-bugs.ts';
import { KNOWN_BUGS } from '../../../sim/catalog/versions/known-bugs.ts';
import { PATCH_BUGS } from '../../../sim/catalog/versions/patches.ts';

import { fileWith, perform } from '../../app/cli/captured.ts';
import { compareReleases } from '../../../sim/catalog/versions/versions.ts';

test('each fix is a release, in ascending order, and agrees with the bugs that are modelled', () => {
  for (const { fixedIn, rule } of KNOWN_BUGS) {
    expect(fixedIn.filter(isPatchRelease).toSorted(compareReleases)).toEqual(fixedIn);
    const modelled = PATCH_BUGS.filter((bug) => bug.rule === rule).map(
      (bug) => `${bug.series}.${bug.fixedIn}`,
    );
    // A bug that the first release of a series fixes is a behaviour of the series before, not of some patch releases.
    const isOfPatches = rule !== undefined && !fixedIn[0]!.endsWith('.0');
    expect(modelled).toEqual(isOfPatches ? [fixedIn[0]] : []);
  }
});

test.each([
  ['#9991', '3.12.10', 'likely'],
  ['#9991', '3.12.11', undefined],
  ['#9991', '3.11.27', undefined],
  ['#9991', '3.13.0', undefined],
  ['#9991', '3.10.25', 'later'],
  ['#4563', '3.10.25', 'likely'],
  ['#9894', '3.12.7', undefined],
  ['#9894', '3.12.8', 'likely'],
])('%s in %s: %s', (reference, release, expected) => {
  const found = Object.entries(findKnownBugs(release)).find(([, bugs]) =>
    bugs.some((bug) => bug.reference === reference),
  );
  expect(found?.[0]).toBe(expected);
});

function writeScenario(rabbitmq: string, type: string): string {
  return fileWith(
    `loft-${rabbitmq}-${type}.yaml`,
    `name: loft\nrabbitmq: "${rabbitmq}"\nnodes: [mq]\nqueues: [{ name: bales, type: ${type} }]\nsettle: 1s\n`,
  );
}

async function findLine(...command: string[]): Promise<string | undefined> {
  return /Not simulated: RabbitMQ[^]*?watership explain [\d.]+/.exec(
    (await perform(command)).out.replaceAll(/\s+/g, ' '),
  )?.[0];
}

test.each([
  ['run', '--no-remedies', '--details'],
  ['audit', '--budget=1'],
  ['upgrade', '--to=4.2', '--no-rehearsal'],
])('`%s` names the bugs of the features in use', async (name, ...options) => {
  expect(await findLine(name, writeScenario('3.13.4', 'quorum'), ...options)).toMatch(
    /that member does not come back \(fixed in 3\.13\.5\)/,
  );
  expect(await findLine(name, writeScenario('3.13.4', 'classic'), ...options)).toBeUndefined();
  expect(await findLine(name, writeScenario('3.13', 'quorum'), ...options)).toBeUndefined();
});

test('`explain` lists the bugs of a release, and says which notes it lacks', async () => {
  expect((await perform(['explain', '3.13.4'])).out).toMatch(
    /#11769 +Quorum queues: [^]*first\s+affected\s+release\s+is\s+unknown/,
  );
  expect((await perform(['explain', '4.4.2'])).out).toMatch(/do not cover this release/);
});
