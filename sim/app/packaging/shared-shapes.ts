/**
 * In Node.js 20, a literal such as `{ ...properties, headers }` gives each of its objects a hidden class of its own.
 * Creating them takes ten times as long, and no function that reads them stays fast. V8 only does so if the literal
 * begins with a spread of an object, so the build puts an empty spread first. A search for a fix takes 4 to 13 %
 * less processor time so.
 */
import { parseSync, Visitor } from 'rolldown/utils';

/** Takes minified code, because the minifier would remove the empty spreads again. */
export function shareShapes(chunk: string): string {
  const starts: number[] = [];
  new Visitor({
    ObjectExpression: ({ properties: [first, second] }) => {
      if (first?.type === 'SpreadElement' && second !== undefined) starts.push(first.start);
    },
  }).visit(parseSync('chunk.cjs', chunk).program);
  return [0, ...starts].map((from, nth) => chunk.slice(from, starts[nth])).join('...null, ');
}
