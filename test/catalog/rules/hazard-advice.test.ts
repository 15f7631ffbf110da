// No hazard leaves a user without a word on what to do.
import { expect, test } from 'vitest';
import { hazardInstructions } from '../../../sim/catalog/rules/instructions.ts';
import { findVersionHazard, getHazard, type Hazard, hazards } from '../../../sim/catalog/rules/registry.ts';
import { versions } from '../../../sim/catalog/versions/versions.ts';

/** An instruction beside a prevention that can be tested is only its fallback. */
function listAnswers({ id, toldAs, ways }: Hazard): readonly string[] {
  const isTestable = ways.some(({ kind }) => kind !== null && kind !== 'none');
  const hasInstruction = hazardInstructions[toldAs === null ? id : getHazard(toldAs).id] !== undefined;
  return [
    ...(isTestable ? ['prevention'] : []),
    ...(hasInstruction && !isTestable ? ['instruction'] : []),
    ...(ways.some(({ kind }) => kind === 'none') ? ['none'] : []),
  ];
}

test.each(versions.map(({ name }) => name))(
  'in %s, each hazard has either a prevention to test, or an instruction, or says that there is none',
  (version) => {
    const all = hazards.flatMap(({ id }) => findVersionHazard(version, id) ?? []);
    expect(all.filter((hazard) => listAnswers(hazard).length !== 1).map(({ id }) => id)).toEqual([]);
  },
);

test('no instruction belongs to a hazard that results cite by another id', () => {
  expect(Object.keys(hazardInstructions).filter((id) => getHazard(id).toldAs !== null)).toEqual([]);
});

test('no untested instruction advises a restart', () => {
  const texts = Object.values(hazardInstructions).flatMap((own) => own.map(({ text }) => text));
  expect(texts.filter((text) => /(?:^|, |and |then )restart /i.test(text))).toEqual([]);
});
