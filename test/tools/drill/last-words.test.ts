// A drill shows the lines of an application that say why the application does not start.
import { expect, test } from 'vitest';
import { extractLastWords } from '../../../sim/tools/drill/last-words.ts';

const missing = `node:internal/modules/cjs/loader:1210
  throw err;
  ^

Error: Cannot find module './config.json'
Require stack:
- /shop/service.js
    at Module._resolveFilename (node:internal/modules/cjs/loader:1207:15)
    at node:internal/main/run_main_module:28:49 {
  code: 'MODULE_NOT_FOUND',
  requireStack: [ '/shop/service.js' ]
}

Node.js v20.20.2
`;

test('the last words of a Node.js program begin with its error, and have no stack', () => {
  expect(extractLastWords(missing).split('\n')).toEqual([
    "Error: Cannot find module './config.json'",
    'Require stack:',
    '- /shop/service.js',
    "  code: 'MODULE_NOT_FOUND',",
    "  requireStack: [ '/shop/service.js' ]",
  ]);
});

test('the last words of other programs are their last five lines', () => {
  const lines = ['Traceback', ...'abcdef', 'pika.exceptions.AMQPConnectionError', ''];
  expect(extractLastWords(lines.join('\n'))).toBe('c\nd\ne\nf\npika.exceptions.AMQPConnectionError');
  expect(extractLastWords('ready\n')).toBe('ready');
});
