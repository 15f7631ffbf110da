// Promise: a text is parsed once, and no change of one reader reaches the next.
import { expect, test } from 'vitest';
import { readDocument, toData } from '../../sim/scenario/text/document.ts';
import { readOwnCopy } from '../../sim/scenario/text/own-copy.ts';
import { loadText } from '../simulation.ts';

const text = `name: copies
nodes: [mq1, mq2]
queues:
  - &usual { name: orders, type: quorum }
  - { <<: *usual, name: bills }
`;

test('a copy has the data of the text, whatever was done to the one before', () => {
  const { yaml } = readOwnCopy('a.yaml', text);
  yaml.set('name', 'changed');
  yaml.deleteIn(['nodes', 0]);
  yaml.setIn(['queues', 0, 'type'], 'classic');
  const second = readOwnCopy('b.yaml', text);
  expect(toData(second)).toEqual(toData(readDocument('b.yaml', text)));
  expect(second.file).toBe('b.yaml');
});

test('an override does not reach the next load of the same text', () => {
  const first = loadText('a.yaml', text);
  expect(loadText('a.yaml', text, { overrides: [['queues.bills.type', 'classic']] })).not.toEqual(first);
  expect(loadText('a.yaml', text)).toEqual(first);
});
