/** Reads `rabbitmq.conf` from a value of a Helm chart, which the chart renders as a template. */
import type { Part } from '../../../inputs/manifests/part.ts';
import type { DataMap } from '../../../scenario/text/document.ts';
import { Renderer } from '../go-templates/template-renderer.ts';
import { parseTemplate, TemplateError } from '../go-templates/template-syntax.ts';
import { type ConfSetting, readConf } from './conf-file.ts';
import { affectsRun, noteUnreadSource } from './unread-settings.ts';
import { readEmbedded } from './yaml-settings.ts';

/** A value that is withheld like any other that a program fills in. */
const UNKNOWN_VALUE = '{{ }}';

const CONTROL = /\{\{-?\s*(if|else|range|with|end)\b\s*(.*?)\s*-?\}\}/g;
const WITHOUT_OUTPUT = /\{\{-?\s*(?:\/\*.*?|\$\w+\s*:?=.*?)\}\}/g;

/**
 * The chart's own templates and default values are not at hand, so each line is rendered alone. A line that needs them
 * is marked as not read. `isReadElsewhere` matches the lines that the caller accounts for.
 */
export function readConfTemplate(
  template: Part | null,
  values: DataMap,
  isReadElsewhere: (line: string) => boolean = () => false,
): readonly ConfSetting[] {
  if (template === null) return [];
  const unread = new Set<string>();
  const settings = readEmbedded(template, (file, text) => {
    /** For each open block, whether its lines are written; null if that is not known. */
    const blocks: (boolean | null)[] = [];
    const lines = text.split('\n').map((written) => {
      const isInline = written.replaceAll(CONTROL, '').trim() !== '';
      const line = isInline && !isReadElsewhere(written) ? renderLine(written, blocks, values) : '';
      for (const [, word, condition] of written.matchAll(CONTROL))
        trackBlock(blocks, word!, condition!, values);
      if (line === null) unread.add(written.trim());
      return line ?? '';
    });
    return lines.some((line) => /^\s*[^#\s]/.test(line)) ? readConf(file, lines.join('\n')) : [];
  });
  return unread.size === 0
    ? settings
    : [...settings, noteUnreadSource('the settings that a Helm template writes', template.place)];
}

/** Null if the line may write any setting. */
function renderLine(written: string, blocks: readonly (boolean | null)[], values: DataMap): string | null {
  const line = written.replaceAll(WITHOUT_OUTPUT, '');
  if (blocks.includes(false) || /^\s*(?:#|$)/.test(line)) return '';
  const rendered = blocks.includes(null) ? null : render(line, values);
  if (rendered !== null && !/=\s*$|\n/.test(rendered)) return rendered;
  const [, head, key = ''] = /^(\s*([a-z][^\s=]*).*?=)/.exec(line) ?? [];
  if (head === undefined) return null;
  return affectsRun(key) ? `${head} ${UNKNOWN_VALUE}` : '';
}

function trackBlock(blocks: (boolean | null)[], word: string, condition: string, values: DataMap): void {
  if (word === 'end') blocks.pop();
  else if (word === 'else') {
    const was = blocks.pop() ?? null;
    blocks.push(was === null || condition !== '' ? null : !was);
  } else {
    const text = render(`{{ if ${condition} }}yes{{ end }}`, values);
    // In `with` and `range`, the dot stands for something else.
    const isKnown = hasAllValues(condition, values) && (text === '' || (text !== null && word === 'if'));
    blocks.push(isKnown ? text !== '' : null);
  }
}

/** A value that the file omits has the chart's default, which is unknown. */
function hasAllValues(condition: string, values: DataMap): boolean {
  return [...condition.matchAll(/\.Values((?:\.\w+)+)\.(\w+)|\.Values\.(\w+)/g)].every(
    ([, parent = '', last, only]) =>
      render(`{{ if hasKey .Values${parent} "${last ?? only}" }}yes{{ end }}`, values) === 'yes',
  );
}

function render(text: string, values: DataMap): string | null {
  if (!text.includes('{{')) return text;
  try {
    const pieces = new Renderer(new Map(), () => '').render(parseTemplate(text).nodes, { Values: values });
    return pieces.map((piece) => piece.text).join('');
  } catch (error) {
    if (error instanceof TemplateError) return null;
    throw error;
  }
}
