// Sums the JSON results of vitest and Playwright and lists the slowest files and the skipped tests.
// The last line is the total: "N passed, N failed, N skipped".
// Usage: node .ci/sum-results.mjs JSON... Exits with 1 when a test failed or a result is missing.

import { readFileSync } from 'node:fs';
import { relative } from 'node:path';

const sum = { passed: 0, failed: 0, skipped: 0 };
let isComplete = true;

/** For each test file, the descriptions of its skipped tests. */
const skippedByFile = new Map();

function noteSkipped(file, description) {
  skippedByFile.set(file, [...(skippedByFile.get(file) ?? []), description]);
}

/** Vitest reports no reason for a skip, so the test's name is shown instead. */
function noteVitestFiles({ testResults }) {
  for (const { name, assertionResults, startTime, endTime } of testResults) {
    noteDuration(relative('.', name), endTime - startTime);
    for (const test of assertionResults) {
      if (test.status !== 'passed' && test.status !== 'failed') noteSkipped(relative('.', name), `"${test.fullName}"`);
    }
  }
}

function notePlaywrightFiles({ specs = [], suites = [] }) {
  for (const { file, title, tests } of specs) {
    for (const { duration } of tests.flatMap(({ results }) => results)) noteDuration(`tests/e2e/${file}`, duration);
    for (const { annotations } of tests.filter(({ status }) => status === 'skipped')) {
      const reason = annotations.find(({ type }) => type === 'skip')?.description;
      noteSkipped(`tests/e2e/${file}`, reason ?? `"${title}"`);
    }
  }
  for (const suite of suites) notePlaywrightFiles(suite);
}

/** For each test file, the elapsed time of its tests. */
const millisecondsByFile = new Map();

function noteDuration(file, milliseconds) {
  millisecondsByFile.set(file, (millisecondsByFile.get(file) ?? 0) + milliseconds);
}

function read(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch (error) {
    process.stderr.write(`No test results in ${file}: ${error.message}\n`);
    isComplete = false;
    return null;
  }
}

for (const file of process.argv.slice(2)) {
  const result = read(file);
  if (result === null) continue;
  if ('numPassedTests' in result) {
    sum.passed += result.numPassedTests;
    sum.failed += result.numFailedTests;
    sum.skipped += result.numPendingTests + result.numTodoTests;
    noteVitestFiles(result);
    // A file that could not be loaded has no tests that failed, but is no success.
    if (!result.success) isComplete = false;
  } else {
    sum.passed += result.stats.expected;
    sum.failed += result.stats.unexpected + result.stats.flaky;
    sum.skipped += result.stats.skipped;
    notePlaywrightFiles(result);
    if (result.errors.length > 0) isComplete = false;
  }
}

if (millisecondsByFile.size > 0) {
  process.stdout.write('The slowest files, in elapsed seconds:\n');
  for (const [file, milliseconds] of [...millisecondsByFile].sort(([, a], [, b]) => b - a).slice(0, 20)) {
    process.stdout.write(`${(milliseconds / 1000).toFixed(0).padStart(6)}  ${file}\n`);
  }
  process.stdout.write('\n');
}
if (skippedByFile.size > 0) {
  process.stdout.write('Skipped tests by file, with the reason or the name of the first one:\n');
  for (const [file, descriptions] of [...skippedByFile].sort(([a], [b]) => a.localeCompare(b))) {
    process.stdout.write(`  ${file} (${descriptions.length}): ${descriptions[0]}\n`);
  }
  process.stdout.write('\n');
}
process.stdout.write(`${sum.passed} passed, ${sum.failed} failed, ${sum.skipped} skipped\n`);
process.exitCode = isComplete && sum.failed === 0 ? 0 : 1;
