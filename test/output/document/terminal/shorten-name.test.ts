import { expect, test } from 'vitest';
import { shortenName } from '../../../../sim/output/document/terminal/shorten-name.ts';
import { measureWidth } from '../../../../sim/output/document/terminal/width.ts';

test('names that differ anywhere stay distinct at every width', () => {
  const names = ['eu', 'us'].flatMap((zone) =>
    ['', '.retry', '.再試行'].flatMap((kind) =>
      ['1', '2'].map((nth) => `${zone}.parcels.labels${kind}-publisher-${nth}`),
    ),
  );
  for (let columns = 5; columns <= 40; columns += 1) {
    const labels = names.map((name) => shortenName(name, columns, names));
    expect(new Set(labels).size).toBe(names.length);
    expect(Math.max(...labels.map(measureWidth))).toBeLessThanOrEqual(columns);
  }
});

test('keeps the words in which names differ', () => {
  const names = [
    'parcel-service.north.label-printer',
    'parcel-service.south.label-printer',
    'customs-declarations',
  ];
  expect(names.map((name) => shortenName(name, 10, names))).toEqual([
    '…north.la…',
    '…south.la…',
    'custom…ons',
  ]);
});
