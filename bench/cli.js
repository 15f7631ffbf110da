/**
 * `npm run bench -- TASK [ARGUMENT...]` builds the sources and runs one of the tasks in this folder. This file is plain
 * JavaScript, so that the help and a mistyped task do not wait for a build.
 */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process, { argv, execPath, stderr, stdout } from 'node:process';

/** `entry` is the task's file in this folder. Its first comment explains the options. */
const TASKS = {
  answers: {
    entry: 'answers/main.ts',
    usage:
      '[FILE... | --draw SEED [--count N] [--systems]] [--results FILE] [--from N] [--sentences N] [--seed N] [--no-blame] [--no-advice] [--no-pictures]',
    purpose: 'Run the answer checker on the files, or on all bundled scenarios.',
  },
  laws: {
    entry: 'laws/main.ts',
    usage: 'SEED COUNT | FILE... [--from N] [--law NAME]... [--no-reruns] [--keep FOLDER] [--keys]',
    purpose: 'Judge the answers to drawn incidents by running changed scenarios.',
  },
  'fan-outs': {
    entry: 'fan-outs/main.ts',
    usage: 'SEED COUNT',
    purpose: 'Check that Why names the one unavailable or full queue of a fan-out.',
  },
  systems: {
    entry: 'systems/main.ts',
    usage: 'SEED COUNT',
    purpose: 'Compare the service graphs of drawn systems with runs without faults.',
  },
  recovery: {
    entry: 'recovery/main.ts',
    usage: 'SEED COUNT [--only N,N]',
    purpose: 'Plan the recovery of drawn incidents, and run each plan with fresh timings.',
  },
  steps: {
    entry: 'answers/steps.ts',
    usage: 'SEED COUNT [--from N] [--results FILE]',
    purpose: 'Repeat each figure in the two tables of the advice for drawn incidents.',
  },
  patched: {
    entry: 'patched/main.ts',
    usage: 'SEED COUNT [--results FILE] [--only systems|incidents]',
    purpose: 'Apply the patch for drawn scenarios that fail their check, and check them again.',
  },
  'answer-time': {
    entry: 'answer-time/main.ts',
    usage: 'SEED PREVIOUS',
    purpose: 'Time the whole answers of drawn systems and incidents, beside an earlier release.',
  },
  cures: {
    entry: 'cures/main.ts',
    usage: 'missed|claimed|rates [FILE...] [--draw SEED [--count N]] [--results FILE]',
    purpose: 'Hold the advice for incidents against single settings, fresh seeds, or 500 messages a second.',
  },
  random: {
    entry: 'random/main.ts',
    usage: '[--runs N] [--seed N] [--processes N] [--keep FOLDER] [--quick] [--protocols | --systems]',
    purpose: 'Check the answers to 10,000 random scenarios, and reduce each failure to a small scenario.',
  },
  textbook: {
    entry: 'textbook/main.ts',
    usage: 'SEED COUNT [--from N] [--settling | --patches [--program FILE]] [--results FILE]',
    purpose: 'Test the advice for random scenarios of one queue and one fault.',
  },
  edits: {
    entry: 'edits/main.ts',
    usage: 'SEED COUNT [survives|outages]',
    purpose: 'Edit sound scenarios, and count the edits that a test with a baseline judges wrongly.',
  },
  baselines: {
    entry: 'checks/baseline-main.ts',
    usage: 'SEED COUNT [survives]',
    purpose: 'Check that an edit which fails a baseline also fails it beside an independent setup.',
  },
  lengths: {
    entry: 'lengths/main.ts',
    usage: 'SEED COUNT [--file SCENARIO] [--results FILE]',
    purpose: 'Check that variations find the losses that a dense sweep of fault lengths finds.',
  },
  matrices: {
    entry: 'matrices/main.ts',
    usage: 'SEED COUNT --previous FOLDER [--results FILE] [--keep FOLDER]',
    purpose: 'Compare the time and the recommendation of drawn matrices with a release that runs every cell.',
  },
  instants: {
    entry: 'instants/main.ts',
    usage: 'SEED COUNT [--keep FOLDER]',
    purpose: 'Check that a test finds the setups that brute force breaks by moving their faults.',
  },
  endings: {
    entry: 'endings/main.ts',
    usage: 'SEED COUNT [--keep FOLDER]',
    purpose: 'Compare the verdict on the end of a run with a run whose traffic goes on.',
  },
  outages: {
    entry: 'outages/main.ts',
    usage: 'SECONDS [PATTERN]',
    purpose: 'Stop the only path of many setups for that long, and check the outage.',
  },
  planted: {
    entry: 'planted/main.ts',
    usage:
      'SEED COUNT [--cases textbook|hazards] [--results FILE] [--from N] [--keep FOLDER] [--program FILE]',
    purpose: 'Plant mistakes in sound setups, and score the advice.',
  },
  'audit-invariants': {
    entry: 'audit/main.ts',
    usage: 'FOLDER... [--static] [--bitnami FOLDER]',
    purpose:
      'Check on each repository that harmless edits change no finding of audit, and that its fixes work.',
  },
  'incident-cuts': {
    entry: 'incident-cuts/main.ts',
    usage: '[--cuts N] [--seed N] [--scenarios N]',
    purpose: 'Check that incident states nothing about an excerpt that is not true of the whole log.',
  },
  'fast-forward': {
    entry: 'fast-forward/main.ts',
    usage: 'FILE... | random SEED COUNT | systems SEED COUNT',
    purpose: 'Compare fast-forward with exact runs.',
  },
  conformance: {
    entry: 'conformance/main.ts',
    usage: '[NAME...] [--seeds N]',
    purpose:
      'Compare the simulator with recordings of real clusters. Without a NAME, write the results page.',
  },
  differential: {
    entry: 'differential/main.ts',
    usage: 'VERSION SEED COUNT [--broker FOLDER] [--clusters] [--keep FOLDER] [--no-shrink] [--save]',
    purpose: 'Run random programs on a real broker and in the simulator, and shrink each divergence.',
  },
  races: {
    entry: 'races/main.ts',
    usage:
      'draw FOLDER SEED COUNT [--failovers|--streams] [--advised] | advise FOLDER FILE... | record FOLDER [NAME...] [--repeat N] [--jobs N] [--broker FOLDER]... | compare FOLDER [NAME...] [--seeds N] | save FOLDER [NAME...]',
    purpose: 'Repeat partitions, failovers and advice on real clusters, and compare outcomes and scorecards.',
  },
  features: {
    entry: 'features/main.ts',
    usage:
      'draw FOLDER SEED COUNT | record FOLDER [NAME...] [--jobs N] [--broker FOLDER]... | compare FOLDER [NAME...] [--seeds N]',
    purpose: 'Run queues with random features through failovers on real clusters, and compare their counts.',
  },
  deliveries: {
    entry: 'systems/compare-recordings.ts',
    usage: '[FOLDER]',
    purpose: 'Compare the deliveries to each subscriber of recorded systems with those of seeds.',
  },
  libraries: {
    entry: 'libraries/main.ts',
    usage: '[--record] [--broker FOLDER] [--python PROGRAM] [--logs FOLDER] [NAME...]',
    purpose: 'Compare how real client libraries and their models recover, and treat messages.',
  },
  resources: {
    entry: 'resources/main.ts',
    usage: '[NAME...] [--set SET] [--seed N] [--marks] [--scenario]',
    purpose: 'Compare the model of memory and disk with measurements of real brokers.',
  },
  kubernetes: {
    entry: 'kubernetes/main.ts',
    usage: '[NAME...]',
    purpose: 'Record experiments with real Kubernetes controllers.',
  },
  charts: {
    entry: 'kubernetes/charts.ts',
    usage: 'FOLDER',
    purpose:
      "Render each version of Bitnami's chart with helm, and write the table of its keys and defaults.",
  },
  rules: {
    entry: 'rules/main.ts',
    usage: '[--new | --sources | NAME...]',
    purpose: 'Measure which rules each run exercises, and write the evidence that explain shows.',
  },
  mutants: {
    entry: 'mutants/main.ts',
    usage: '[PART...] [--jobs N] [--named]',
    purpose: 'Break one rule at a time in the code, and report which test catches it.',
  },
  guard: {
    entry: 'guard/main.ts',
    usage: 'record FOLDER [--sample N] [--seed N] [--only TEXT] | compare FOLDER FOLDER',
    purpose: 'Record all output before and after a refactoring, and compare the records.',
  },
  net: {
    entry: 'net/main.ts',
    usage:
      'record FILE [--only TEXT]... [--sample N] [--no-advice] [--seed N] [--jobs N] | compare FILE FILE [--ignore KIND]...',
    purpose: 'Record what the analysis finds in the bundled scenarios, without wording, and compare records.',
  },
  pairs: {
    entry: 'pairs/main.ts',
    usage: '[SEED COUNT] [--results FILE] [--from N | --only N,N] [--keep FOLDER]',
    purpose: 'Check sound setups for every pair of features, and plant one mistake in each.',
  },
  survival: {
    entry: 'checks/survival-main.ts',
    usage: 'pairs|rates SEED COUNT',
    purpose: 'Check that survives depends neither on unrelated clients nor on the rate.',
  },
  agreement: {
    entry: 'audit/agreement.ts',
    usage: 'SEED COUNT [FAULTS]',
    purpose: 'Compare what audit and survives report for the same fault, on drawn setups.',
  },
  performance: {
    entry: 'performance/main.ts',
    usage: '[--only PART]... [--previous FOLDER]',
    purpose: "Measure the simulator's speed and memory against their limits.",
  },
};

const root = path.join(import.meta.dirname, '..');

process.exitCode = main(argv.slice(2));

function main([name = '--help', ...args]) {
  if (isHelp(name)) {
    stdout.write(formatHelp());
    return 0;
  }
  if (!Object.hasOwn(TASKS, name)) {
    stderr.write(`Unknown task "${name}". The tasks are: ${Object.keys(TASKS).join(', ')}.\n`);
    return 2;
  }
  const { entry, usage, purpose } = TASKS[name];
  if (args.some(isHelp)) {
    stdout.write(`Usage: npm run bench -- ${name} ${usage}\n\n${purpose}\nSee bench/${entry} for details.\n`);
    return 0;
  }
  const build = spawnSync('npm run --silent build:changed', { cwd: root, shell: true, stdio: 'inherit' });
  if (build.status !== 0) return build.status ?? 1;
  const script = path.join(root, 'dist/bench', entry.replace(/\.ts$/, '.js'));
  // A measurement must neither use nor fill the user's cache.
  const env = { ...process.env, WATERSHIP_CACHE: 'off' };
  return spawnSync(execPath, [script, ...args], { stdio: 'inherit', env }).status ?? 1;
}

function isHelp(word) {
  return word === '--help' || word === '-h';
}

function formatHelp() {
  const tasks = Object.entries(TASKS).map(
    ([name, { usage, purpose }]) => `  ${name} ${usage}\n      ${purpose}\n`,
  );
  return `Usage: npm run bench -- TASK [ARGUMENT...]\n\nTasks:\n${tasks.join('')}`;
}
