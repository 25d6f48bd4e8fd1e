// Prints the coverage of each 95% interval in 24 designs: 8, 20, 54 or 200 positive patients, an AUROC of 0.7, 0.85 or 0.98, and one or five
// rows for each patient. Usage: node tests/bench/interval-coverage.ts [TEST_SETS] [site,bootstrap,study]

import { atOneSite, atThreeHospitals, bootstrapped, coverageOf } from '../support/interval-coverage.ts';

const [testSets = '1000', wanted = 'site,bootstrap,study'] = process.argv.slice(2);
const sizes = [
  { positives: 8, patients: 200 },
  { positives: 20, patients: 200 },
  { positives: 54, patients: 176 },
  { positives: 200, patients: 500 },
];
const designs = [1, 5].flatMap((rowsPerPatient) =>
  sizes.flatMap((size) => ([0.7, 0.85, 0.98] as const).map((auroc) => ({ ...size, rowsPerPatient, auroc }))),
);

for (const [part, check] of Object.entries({ site: atOneSite, bootstrap: bootstrapped, study: atThreeHospitals })) {
  if (!wanted.includes(part)) continue;
  const measured = designs.flatMap((design) => [...coverageOf(design, check, Number(testSets))]);
  for (const [name, own] of Map.groupBy(measured, ([interval]) => interval)) {
    const percents = own.map(([, share]) => 100 * share);
    const range = `${Math.min(...percents).toFixed(1)} to ${Math.max(...percents).toFixed(1)}`;
    const outside = percents.filter((percent) => percent < 92 || percent > 99).length;
    process.stdout.write(`${name}: ${range}, ${outside} outside 92 to 99 (${percents.map(Math.round).join(' ')})\n`);
  }
}
