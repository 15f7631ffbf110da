// The three renderers show the same blocks, and only they escape text.
import { describe, expect, test } from 'vitest';
import { renderHtml } from '../../../reports/page/render-html.ts';
import {
  type Blocks,
  bullets,
  code,
  column,
  command,
  details,
  field,
  flatten,
  group,
  numberTable,
  only,
  paragraph,
  section,
  strong,
  table,
  tint,
} from '../../../sim/output/document/blocks.ts';
import { renderMarkdown } from '../../../sim/output/document/render-markdown.ts';
import {
  renderTerminal,
  type TerminalOptions,
} from '../../../sim/output/document/terminal/render-terminal.ts';

const RENDERERS = {
  brief: (blocks: Blocks) => renderTerminal(blocks),
  full: (blocks: Blocks) => renderTerminal(blocks, { details: true }),
  markdown: (blocks: Blocks) => renderMarkdown({ title: 'title', blocks: flatten(blocks) }),
  page: (blocks: Blocks) => renderHtml(flatten(blocks)).text,
};

function printLines(blocks: Blocks, options?: TerminalOptions): readonly string[] {
  return renderTerminal(blocks, options).split('\n').slice(0, -1);
}

function listShowingMedia(blocks: Blocks, text: string): readonly string[] {
  return Object.entries(RENDERERS).flatMap(([medium, render]) =>
    render(blocks).includes(text) ? medium : [],
  );
}

describe('text from users', () => {
  const text = '<img src=x>[a](b)\u001b[2J';
  const inProse: Blocks = [
    { kind: 'verdict', label: text, tone: 'lost', text },
    { kind: 'alert', label: text, text, location: text },
    section({ title: text, tag: { text, tone: 'bad' } }, field(text, [strong(text)]), bullets([text])),
    details({ title: text, summary: text }, paragraph(text)),
    {
      kind: 'table',
      columns: [column('prose', text)],
      rows: [{ cells: [text], remark: text, mark: { text } }],
    },
    { kind: 'timeline', events: [{ day: text, time: text, text, source: text, remark: text }] },
    { kind: 'changes', items: [{ place: text, placeInWords: text, text, isProse: false }] },
  ];

  test('cannot control a terminal', () => {
    expect(listShowingMedia([inProse, code([text]), command(text, text)], '\u001b')).toEqual([]);
  });

  test('cannot add markup', () => {
    expect(listShowingMedia(inProse, '<img')).toEqual(['brief', 'full']);
    expect(RENDERERS.markdown(inProse)).not.toContain('[a](b)');
  });

  test('cannot end a fence', () => {
    expect(RENDERERS.markdown(code(['```', '# heading']))).toContain('````\n```\n# heading\n````');
  });
});

describe('media', () => {
  test('details need --details or a page', () => {
    expect(listShowingMedia(details({ title: 'more' }, paragraph('inside')), 'inside')).toEqual([
      'full',
      'page',
    ]);
  });

  test('a section is left out where it has no content', () => {
    const blocks = section('heading', field('Why', ''), bullets([]), only('markdown', paragraph('text')));
    expect(listShowingMedia(blocks, 'heading')).toEqual(['markdown']);
  });

  test('only the brief form cuts a list, and it counts the rest', () => {
    const list = { ...bullets(['one', 'two', 'three']), limit: 1 };
    expect(listShowingMedia(list, 'three')).toEqual(['full', 'markdown', 'page']);
    expect(printLines(list)).toEqual(['  - one', 'and 2 more (see --details)']);
  });
});

describe('the terminal', () => {
  test('separates sections by one blank line', () => {
    const blocks = [group(paragraph('a')), group(group(paragraph('b'))), paragraph('c')];
    expect(printLines(blocks)).toEqual(['a', '', 'b', '', 'c']);
  });

  test('wraps before it paints', () => {
    const paint = (style: string, text: string): string => `<${style}>${text}</>`;
    expect(printLines(paragraph(['aa ', tint('lost', 'bb cc'), ' dd']), { columns: 5, paint })).toEqual([
      'aa <red>bb</>',
      '<red>cc</> dd',
    ]);
  });

  test('gives wide characters two columns', () => {
    const rows = ['注文', 'orders'].map((name) => [name, '1']);
    expect(printLines(table([column('text'), column('number')], rows))).toEqual(['注文    1', 'orders  1']);
    expect(printLines(paragraph('注文 注文 注文'), { columns: 9 })).toEqual(['注文 注文', '注文']);
  });

  test('keeps a command on one line, which any shell takes', () => {
    const line = 'npx watership run a.yaml --set "b --c" --seed 1';
    expect(printLines(command('Rerun', line), { columns: 36 })).toEqual([`Rerun   ${line}`]);
  });
});

test('two figures stay side by side, however long the name of a row', () => {
  const rows = [['x'.repeat(70), '120 s', '11 s']];
  const printed = renderTerminal({ ...numberTable(['', 'now', 'fixed'], rows), isByMeasure: true });
  expect(printed).toMatch(/^ +now +fixed\nx+\n +120 s +11 s\n$/);
});
