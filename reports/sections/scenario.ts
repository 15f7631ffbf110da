/**
 * The scenario with its line numbers. Each line notes the faults that it injected, and whether its
 * expectation held.
 */
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { formatTime } from '../page/format.ts';
import { type HtmlContent, type Html, html } from '../page/markup.ts';
import { renderProse } from '../page/prose.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

const SOURCE_LINES_MAX = 2_000;
/** The number of lines on paper, as in the style sheet. */
const LINES_PRINTED_MAX = 150;

/** The listing. Each line can be linked to as `#L12`. */
export function renderScenarioSection(report: RunReport): Html {
  const lines = report.scenarioSource.replace(/\n$/, '').split(/\r?\n/);
  const shown = lines.slice(0, SOURCE_LINES_MAX);
  return html`<section id="scenario" data-views="scenario">
    <h2>Scenario</h2>
    ${report.description !== '' && html`<p class="lead">${renderProse(report.description)}</p>`}
    <p class="path">
      <code>${report.scenarioPath}</code>${
        shown.length < lines.length &&
        html` <span class="cut"
          >the first ${formatNumber(shown.length)} of ${formatNumber(lines.length)} lines</span
        >`
      }
    </p>
    ${
      lines.length > LINES_PRINTED_MAX &&
      html`<p class="cut in-print">
        The first ${LINES_PRINTED_MAX} of ${formatNumber(lines.length)} lines are printed.
      </p>`
    }
    <div class="scroll source">
      <table>
        <tbody>
          ${shown.map((line, index) => renderSourceLine(report, line, index + 1))}
        </tbody>
      </table>
    </div>
    ${renderConfiguration(report)}
  </section>`;
}

function renderConfiguration({ configuration }: RunReport): Html {
  if (configuration.length === 0) return html``;
  const parts = [...new Set(configuration.map(({ part }) => part))];
  return html`<details class="block" id="configuration">
    <summary>
      <h2>Effective configuration</h2>
      <small>all settings, including defaults and --set overrides</small>
    </summary>
    <div class="columns">
      ${parts.map(
        (part) =>
          html`<div class="scroll">
            <table>
              <caption>
                ${part}
              </caption>
              <tbody>
                ${configuration
                  .filter((row) => row.part === part)
                  .map(
                    ({ key, value }) =>
                      html`<tr>
                        <th scope="row"><code>${key}</code></th>
                        <td>${value}</td>
                      </tr>`,
                  )}
              </tbody>
            </table>
          </div>`,
      )}
    </div>
  </details>`;
}

/** The class of a line with these expectations and faults; empty if the line has neither. */
function chooseLineClass(checks: RunReport['expectations'], faults: RunReport['faults']): string {
  if (checks.some(({ held }) => !held)) return 'failed';
  if (checks.length > 0) return 'held';
  return faults.length > 0 ? 'fault' : '';
}

function renderSourceLine(report: RunReport, text: string, line: number): Html {
  const checks = report.expectations.filter((check) => check.line === line);
  const faults = report.faults.filter((fault) => fault.line === line);
  const failed = checks.filter((check) => !check.held);
  const kind = chooseLineClass(checks, faults);
  const notes: HtmlContent[] = [
    ...failed.map(
      (check) =>
        html`<span class="note failed"
          >✗ observed ${check.observed === null ? 'nothing' : String(check.observed)}</span
        >`,
    ),
    failed.length === 0 && checks.length > 0 && html`<span class="note held">✓ passed</span>`,
    ...faults
      .slice(0, 3)
      .map((fault) => html`<span class="note fault">⚡ ${formatTime(fault.fromUs)}</span>`),
  ];
  return html`<tr id="L${line}" ${kind !== '' && html` class="${kind}"`}>
    <th scope="row">${line}</th>
    <td><code>${highlightYaml(text)}</code>${notes}</td>
  </tr>`;
}

/** A line of YAML with dimmed comments and highlighted keys. */
function highlightYaml(text: string): HtmlContent {
  const comment = /(^|\s)#.*$/.exec(text);
  const code = comment === null ? text : text.slice(0, comment.index);
  const key = /^(\s*(?:- )?)([\w.-]+)(:.*)$/.exec(code);
  return [
    key === null ? code : html`${key[1]}<b>${key[2]}</b>${key[3]}`,
    comment !== null && html`<i>${comment[0]}</i>`,
  ];
}
