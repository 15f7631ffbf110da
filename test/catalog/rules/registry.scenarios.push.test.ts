// The registry of rules is complete, has no contradictions, and is written in the project's own words.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { explain } from '../../commands/explain/explained.ts';
import { getHazard, hazards, getRule, rules, UnknownRuleError } from '../../../sim/catalog/rules/registry.ts';
import { holdsIn, versions } from '../../../sim/catalog/versions/versions.ts';

const SHARED = path.resolve(import.meta.dirname, '../../../../shared');
const CHAPTERS = path.join(SHARED, 'semantics');
/** A list of suggested experiments, which is no rule about the broker. */
const NOT_A_RULE = 'OVR-7';

/** True if the rule or hazard belongs to the first version. Chapters of later versions do not. */
function isOld({ id }: { readonly id: string }): boolean {
  const chapter = id.replace(/-.*/, '');
  return (
    !['HAZ4', 'U', 'KB', 'MEM', 'DSK', 'P', 'D'].includes(chapter) &&
    !versions.some((version) => holdsIn(version, { id, chapter }))
  );
}

describe('the registry is consistent with itself', () => {
  test('the indexes of rules and hazards have no gaps, and their ids are unique', () => {
    expect(rules.map(({ index }) => index)).toEqual(rules.map((_, nth) => nth));
    expect(hazards.map(({ index }) => index)).toEqual(hazards.map((_, nth) => nth));
    const ids = [...rules, ...hazards].map(({ id }) => id);
    expect(new Set(ids).size).toBe(ids.length);
  });

  test('rule() and hazard() find each entry by its id', () => {
    for (const each of rules) expect(getRule(each.id)).toBe(each);
    for (const each of hazards) expect(getHazard(each.id)).toBe(each);
  });

  test('each chapter of 3.10 numbers its rules without a gap', () => {
    const lastNumber = new Map<string, number>();
    for (const { id, chapter } of rules.filter(isOld)) {
      const number = (lastNumber.get(chapter) ?? 0) + 1;
      expect(id).toBe(`${chapter}-${number}`);
      lastNumber.set(chapter, number);
    }
    const oldHazards = hazards.filter(isOld);
    expect(oldHazards.map(({ id }) => id)).toEqual(oldHazards.map((_, nth) => `HAZ-${nth + 1}`));
    expect(hazards.slice(0, oldHazards.length)).toEqual(oldHazards);
  });

  test('chapters of later versions are sorted by number', () => {
    // A chapter can go on behind others, and begins a new order there.
    let last = { chapter: '', number: 0 };
    for (const one of [...rules, ...hazards]) {
      const { id } = one;
      if (isOld(one)) {
        last = { chapter: '', number: 0 };
        continue;
      }
      const [, chapter = '', number] =
        /^(K|BRK|CLI|CLU|NET|PAR|QQ|[BCQS]4|V4[04]|HAZ4|HAZ4-Q|U|U-HAZ|KB|KB-HAZ|MEM|DSK|MQ|MJ|SP|A1|P-HAZ|DM|D-HAZ)-([1-9]\d*)$/.exec(
          id,
        ) ?? [];
      expect(Number(number)).toBeGreaterThan(last.chapter === chapter ? last.number : 0);
      last = { chapter, number: Number(number) };
    }
  });

  test('a replaced rule belongs to an older version', () => {
    for (const one of rules.filter(({ replaces }) => replaces.length > 0)) {
      expect(isOld(one)).toBe(false);
      for (const id of one.replaces) expect(isOld(getRule(id))).toBe(true);
    }
  });

  test('every hazard follows from rules that exist', () => {
    for (const { rules: ids } of hazards) {
      expect(ids).not.toEqual([]);
      for (const id of ids) expect(getRule(id).id).toBe(id);
    }
  });

  test('a hazard whose results have another name has the name of an older hazard there', () => {
    for (const one of hazards) {
      const { toldAs } = one;
      if (toldAs === null) continue;
      expect(isOld(one)).toBe(false);
      expect(isOld(getHazard(toldAs))).toBe(true);
      expect(getHazard(toldAs).toldAs).toBeNull();
    }
    expect(unwrapped(explain('HAZ4-Q-2'))).toContain(`In results HAZ-28 ${getHazard('HAZ-28').title}`);
    expect(unwrapped(explain('HAZ-28'))).toContain(`HAZ4-Q-2 ${getHazard('HAZ4-Q-2').title}`);
  });

  test('every rule and hazard has complete texts, and no text occurs twice', () => {
    const texts = [
      ...rules.flatMap(({ title, statement, source }) => [title, statement, source]),
      ...hazards.flatMap(({ title, conditions, outcome, preventedBy }) => [
        title,
        conditions,
        outcome,
        preventedBy,
      ]),
    ];
    for (const text of texts) expect(text).toMatch(/^\S(.*\S)?$/);
    for (const { confidence } of rules)
      expect(['read', 'documented', 'inferred', 'observed']).toContain(confidence);
    for (const { kind } of hazards)
      expect(['loss', 'loss-by-design', 'duplicate', 'reorder', 'stall']).toContain(kind);
    for (const { statement } of rules) expect(statement).toMatch(/^[^.].{20,}\.$/);
    const statements = rules.map(({ statement }) => statement);
    expect(new Set(statements).size).toBe(statements.length);
    const titles = hazards.map(({ title }) => title);
    expect(new Set(titles).size).toBe(titles.length);
  });
});

describe.skipIf(!existsSync(CHAPTERS))('the registry covers the semantics it was written from', () => {
  const chapters = existsSync(CHAPTERS)
    ? readdirSync(CHAPTERS).map((file) => readFileSync(path.join(CHAPTERS, file), 'utf8'))
    : [];

  test('the registry has every rule and hazard of the chapters', () => {
    const described = chapters.flatMap((text) => [
      ...[...text.matchAll(/^##+ ([A-Z]+-\d+) /gm)].map(([, id]) => id),
      ...[...text.matchAll(/^\| (HAZ-\d+) \|/gm)].map(([, id]) => id),
    ]);
    const known = new Set([...rules, ...hazards].map(({ id }) => id));
    expect(described.length).toBeGreaterThan(0);
    expect(described.filter((id) => id !== NOT_A_RULE && !known.has(id!))).toEqual([]);
  });

  const later = path.join(SHARED, 'semantics-4.3');
  const all = [
    ...chapters,
    ...(existsSync(later) ? readdirSync(later) : []).map((file) =>
      readFileSync(path.join(later, file), 'utf8'),
    ),
  ];

  test('no text of the registry repeats ten words of the chapters in a row', () => {
    const phrases = new Set(all.flatMap(listPhrases));
    const ours = [
      ...rules.map(({ id, statement }) => ({ id, text: statement })),
      ...hazards.flatMap(({ id, conditions, outcome, preventedBy }) =>
        [conditions, outcome, preventedBy].map((text) => ({ id, text })),
      ),
    ];
    const copied = ours.flatMap(({ id, text }) =>
      listPhrases(text)
        .filter((phrase) => phrases.has(phrase))
        .map((phrase) => `${id}: ${phrase}`),
    );
    expect(copied).toEqual([]);
  });

  test('no statement of a rule is a sentence of the chapters', () => {
    const sentences = new Set(all.flatMap((text) => text.split(/(?<=[.:;|])\s/).map(plain)));
    expect(rules.filter(({ statement }) => sentences.has(plain(statement)))).toEqual([]);
  });
});

describe('explain', () => {
  test('explain shows a rule with its statement, its source and its hazards', () => {
    const text = explain('MIR-17');
    expect(text.split('\n')[0]).toBe(`MIR-17  ${getRule('MIR-17').title}`);
    expect(unwrapped(text)).toContain(getRule('MIR-17').statement);
    expect(unwrapped(text)).toContain(getRule('MIR-17').source);
    expect(explain('MIR-26')).toContain('to be confirmed by an experiment');
    expect(text).toContain(`HAZ-4  ${getHazard('HAZ-4').title}`);
  });

  test('explain shows a hazard with its outcome, its conditions, its prevention and its source', () => {
    const text = unwrapped(explain('HAZ-3'));
    expect(text).toContain(getHazard('HAZ-3').outcome);
    expect(text).toContain(getHazard('HAZ-3').conditions);
    expect(text).toContain(getHazard('HAZ-3').preventedBy);
    expect(text).toContain(`MIR-16 ${getRule('MIR-16').source}`);
  });

  test('explain answers in a dozen lines at most', () => {
    const long = [...rules, ...hazards].filter(({ id }) => explain(id).split('\n').length > 12);
    expect(long.map(({ id }) => id)).toEqual([]);
  });

  test('explain knows every rule and hazard, and its lines fit a terminal', () => {
    for (const { id } of [...rules, ...hazards]) {
      for (const line of explain(id).split('\n')) {
        expect(line.length).toBeLessThanOrEqual(120);
        expect(line).toBe(line.trimEnd());
      }
    }
  });

  test.each(['mir-16', 'MIR16', ' mir 16 ', 'Mir_16'])('explain understands %j', (asked) => {
    expect(explain(asked)).toBe(explain('MIR-16'));
  });

  test('explain finds ids without hyphens; HAZ41 means HAZ-41, not HAZ4-1', () => {
    for (const { id } of [...rules, ...hazards.filter(isOld)])
      expect(explain(id.toLowerCase().replaceAll('-', ''))).toBe(explain(id));
  });
});

describe('an unknown id', () => {
  test('the error for an unknown id suggests similar ids', () => {
    const error = catchError(() => explain('MIR-91'));
    expect(error.suggestions[0]).toMatch(/^MIR-\d+$/);
    expect(error.message).toContain(`Did you mean ${error.suggestions.join(', ')}?`);
    expect(catchError(() => explain('HAX-8')).suggestions).toContain('HAZ-8');
  });

  test('the error for an id that resembles no other has no suggestion', () => {
    const error = catchError(() => explain('carrots'));
    expect(error.suggestions).toEqual([]);
    expect(error.message).toBe("No rule or hazard is called 'carrots'.");
  });

  test('rule() and hazard() refuse ids in other spellings, unknown ids and ids of the other kind', () => {
    expect(() => getRule('mir-16')).toThrow(UnknownRuleError);
    expect(() => getRule('HAZ-1')).toThrow(UnknownRuleError);
    expect(() => getHazard('MIR-16')).toThrow(UnknownRuleError);
  });
});

function catchError(act: () => unknown): UnknownRuleError {
  try {
    act();
  } catch (error) {
    if (error instanceof UnknownRuleError) return error;
    throw error;
  }
  throw new Error('expected an UnknownRuleError');
}

function plain(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, ' ')
    .trim();
}

function listPhrases(text: string): string[] {
  const words = plain(text).split(' ');
  return words.slice(9).map((_, first) => words.slice(first, first + 10).join(' '));
}

function unwrapped(text: string): string {
  return text.replace(/\s+/g, ' ');
}
