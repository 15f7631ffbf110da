# Mutants of the search for fixes, which has no rule of RabbitMQ's; bench/mutants/table.ts says what the fields mean.

- breaks: 'recommends what hardly helps'
  file: sim/fixes/search/compare.ts
  original: '|| 2 * after <= before;'
  replacement: '|| true;'
  noticed_by: { file: test/fixes/search/relief.test.ts, test: 'is worth a step' }

- breaks: 'tries changes for as long as there are any'
  file: sim/fixes/trials/trials.ts
  original: 'this.spent += (run?.events ?? 0) - expected;'
  replacement: 'this.spent = 0;'
  noticed_by: { file: test/fixes/large-runs.search.test.ts, test: 'a search ends when its budget is used up' }

- breaks: 'has the matrix take back what a fix changes'
  file: sim/fixes/edits/change.ts
  original: 'const axis = Object.keys(cell).find((each) => path === each || path.startsWith(`${each}.`));'
  replacement: 'const axis = undefined as string | undefined;'
  noticed_by: { file: test/fixes/advice/advice.search.test.ts, test: 'a quorum queue is tested as a fix in a matrix cell' }

- breaks: 'advises a larger step than needed'
  file: sim/fixes/search/choose-steps.ts
  original: '[0, milder.length]'
  replacement: '[0, 0]'
  noticed_by: { file: test/fixes/hazards.search.test.ts, test: 'HAZ-26 is fixed' }
