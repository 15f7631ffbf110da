import { describe, expect, it } from 'vitest';
import type { z } from 'zod';
import { exchangeArguments, policyKeyNames, queueArguments } from '../../sim/scenario/checks/arguments.ts';
import { modelledSettings } from '../../sim/scenario/build/config.ts';
import { getElementSchema, getShape, unwrap } from '../../sim/scenario/checks/schema-keys.ts';
import { scenario } from '../../sim/scenario/schema/scenario.ts';
import { confSettings } from '../../sim/scenario/settings/conf-keys.ts';
import {
  exchangeArgumentSettings,
  policySettings,
  queueArgumentSettings,
} from '../../sim/scenario/settings/queue-keys.ts';
import { findDeclaration, UNSET } from '../../sim/scenario/settings/setting.ts';
import { loadText } from '../simulation.ts';

function listMaps(schema: z.core.$ZodType): readonly z.core.$ZodType[] {
  return unwrap(schema).flatMap((branch) => {
    const element = getElementSchema(branch);
    if (element !== undefined) return listMaps(element);
    return Object.keys(getShape(branch)).length > 0 ? [branch] : [];
  });
}

function listUndeclared(schema: z.core.$ZodType, path: string): readonly string[] {
  if (findDeclaration(schema) !== undefined) return [];
  const maps = listMaps(schema);
  if (maps.length === 0) return [path];
  return maps.flatMap((map) =>
    Object.entries(getShape(map)).flatMap(([key, value]) => listUndeclared(value, `${path}.${key}`)),
  );
}

describe('settings declare who can change them', () => {
  it('every key of the schema is wrapped in fact, setting or settingsTable', () => {
    expect(listUndeclared(scenario, 'scenario')).toEqual([]);
  });

  it.each([
    ['queue argument', queueArguments, queueArgumentSettings],
    ['exchange argument', exchangeArguments, exchangeArgumentSettings],
    ['policy key', policyKeyNames, policySettings],
    ['key of rabbitmq.conf', modelledSettings, confSettings],
  ])('every %s is in its table', (_, keys, table) => {
    expect(keys.filter((key) => !(key in table))).toEqual([]);
  });
});

describe('--set with !unset', () => {
  const text = 'name: a\nnodes: [n]\nqueues: [{ name: q, arguments: { x-max-length: 5, x-expires: 9000 } }]';
  const load = (path: string) => loadText('a.yaml', text, { overrides: [[path, UNSET]] })[0]!;

  it('removes a key, and ignores one that is absent', () => {
    expect(load('queues.q.arguments.x-max-length').topology.queues[0]!.arguments).toEqual({
      'x-expires': 9000,
    });
    expect(load('config.heartbeat').topology.queues).toHaveLength(1);
  });

  it('removes a list entry', () => {
    expect(load('queues.q').topology.queues).toEqual([]);
  });
});
