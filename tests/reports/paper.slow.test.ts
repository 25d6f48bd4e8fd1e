// The report for a journal: what it says about a study or a run, and that typed text stays text in every format.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeXML } from 'entities';
import { Parser } from 'saxen';
import { describe, expect, it } from 'vitest';
import { fromBufferPromise } from 'yauzl';
import { sumOf } from '../../src-enclave/common/base/sums.ts';
import { writeOfficeReport } from '../../src-enclave/programs/office/office-report.ts';
import { officePaperFolder, writePaperTexts } from '../../src-enclave/workflows/host/paper-texts.ts';
import { casesIn } from '../../src-enclave/common/schemas/results/case-figures.ts';
import { expectedPrecision } from '../../src-enclave/common/i18n/count-messages.ts';
import type { Block, Manuscript } from '../../src-enclave/reports/journal/exhibits.ts';
import { factsOfRun } from '../../src-enclave/reports/journal/facts-of-run.ts';
import { factsOfHospital, factsOfOffice } from '../../src-enclave/reports/journal/facts-of-study.ts';
import type { PaperDataset, PaperFacts } from '../../src-enclave/reports/journal/facts.ts';
import { blocksOf, writeManuscript } from '../../src-enclave/reports/journal/manuscript.ts';
import { figureFiles, renderHtml } from '../../src-enclave/reports/journal/paper-files.ts';
import { renderWord } from '../../src-enclave/reports/journal/render-word.ts';
import { datasetEntry } from '../support/screens/data-samples.ts';
import { officeSource } from '../support/screens/paper-samples.ts';
import { scenarioRun } from '../support/screens/scenario-run.ts';
import { finishedStudy } from '../support/screens/study-views.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const blocksIn = (facts: PaperFacts): Block[] => blocksOf(writeManuscript(facts, {}, 'en'));
const figuresIn = (facts: PaperFacts): string[] =>
  blocksIn(facts).flatMap((block) => (block.kind === 'figure' ? block.fileName : []));
const tablesIn = (facts: PaperFacts, caption: RegExp) =>
  blocksIn(facts).flatMap((block) => (block.kind === 'table' && caption.test(block.caption) ? block : []));
const generated = (facts: PaperFacts, field: string): string =>
  blocksIn(facts).flatMap((block) => (block.kind === 'field' && block.field === field ? block.generated : []))[0] ?? '';
const pageOf = (facts: PaperFacts): string => renderHtml(writeManuscript(facts, {}, 'en'));

/** Parses XML, which must be well-formed, and returns its elements' names and its texts. */
function parsed(xml: string): { names: string[]; texts: string[] } {
  // These are the characters that XML 1.0 allows (section 2.2).
  expect(xml).not.toMatch(/[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]|\]\]>/u);
  const [names, texts, parser]: [string[], string[], Parser] = [[], [], new Parser()];
  parser.on('openTag', (name) => void names.push(name));
  parser.on('text', (text) => void texts.push(decodeXML(text)));
  parser.on('error', (error) => expect.unreachable(String(error)));
  expect(parser.write(xml).end()).toBeNull();
  return { names, texts };
}

async function partsOf(manuscript: Manuscript): Promise<Map<string, string>> {
  const zip = await fromBufferPromise(Buffer.from(await renderWord(manuscript)));
  const parts = new Map<string, string>();
  for await (const entry of zip.eachEntry())
    parts.set(entry.fileName, Buffer.concat(await (await zip.openReadStreamPromise(entry)).toArray()).toString());
  return parts;
}

describe('the report of a study office', () => {
  const facts = factsOfOffice(officeSource());

  it('has a flow diagram, the curves of each evaluation and a forest plot', () => {
    expect(figuresIn(facts)).toEqual([
      'figure-1-flow.svg',
      'figure-2-curves.svg',
      'figure-3-curves.svg',
      'figure-4-forest-plot.svg',
    ]);
    expect(tablesIn(facts, /by hospital/)[0]?.rows.map((row) => row.slice(0, 2))).toEqual([
      ['ash', '60'],
      ['birch', '45'],
      ['cedar', '105'],
      ['Pooled test sets', '210'],
      ['dahlia (external)', '340'],
    ]);
  });

  it('accounts for every row in a calibration table, also for those in withheld bins', () => {
    const small = factsOfOffice(officeSource({ sizes: { ash: 15, birch: 19, cedar: 20 } }));
    const rows = tablesIn(small, /^Calibration/)[0]?.rows ?? [];
    expect(rows.slice(-2).map(([name]) => name)).toEqual(['Other bins', 'All documents']);
    expect([sumOf(rows.slice(0, -1).map(([, size]) => Number(size))), rows.at(-1)?.[1]]).toEqual([54, '54']);
  });

  it('states how scores were grouped, and the error of the AUROC', () => {
    expect(generated(facts, 'analysis')).toContain('groups of 5 to 9');
    const [table] = tablesIn(facts, /^Performance on/);
    const { auroc, aurocInterval } = facts.evaluations[0]?.model ?? {};
    const low = Number(auroc) - Math.hypot(Number(auroc) - Number(aurocInterval?.low), (5 * 3) / (2 * 210));
    expect(table?.rows.find(([name]) => name === 'AUROC')?.[1]).toContain(`(${low.toFixed(3)}–`);
    expect(table?.note).toContain('its interval is widened');
    const several = factsOfOffice(officeSource({ recipe: { labels: ['a', 'b', 'c'] } }));
    expect(tablesIn(several, /^Performance on/)[0]?.note).toContain('error of up to 0.036');
    expect(pageOf(facts)).toContain('based on grouped scores');
  });

  it('calls hospitals by their real names', () => {
    const source = officeSource();
    const named = factsOfOffice({ ...source, terms: { ...source.terms, names: { ash: 'St. Mary’s Hospital' } } });
    expect(generated(named, 'data')).toContain('St. Mary’s Hospital');
    expect(figureFiles(writeManuscript(named, {}, 'en')).at(-1)?.[1]).toContain('St. Mary’s Hospital');
  });

  it('says why there is no forest plot', () => {
    const source = officeSource({ results: 'pooled' });
    const pooled = factsOfOffice({ ...source, view: { ...source.view, counts: source.view.counts?.slice(0, 2) } });
    expect(figuresIn(pooled)).toEqual(['figure-1-flow.svg', 'figure-2-curves.svg']);
    expect(pageOf(pooled)).toContain('terms do not disclose results by hospital');
  });

  it.each(['classification', 'multi-label', 'spans'] as const)('lists every label of a %s task', async (task) => {
    const labels = ['a', 'b', 'c'];
    const several = factsOfOffice(officeSource({ recipe: { task, labels } }));
    expect(tablesIn(several, /^Performance by label/)[0]?.rows.map(([label]) => label)).toEqual(labels);
    expect(figuresIn(several)).toEqual(['figure-1-flow.svg', 'figure-2-forest-plot.svg']);
    expect((await partsOf(writeManuscript(several, {}, 'de'))).get('word/document.xml')).not.toMatch(/NaN|undefined/);
  });

  it('replaces the Word file from before the pooled results', async () => {
    const [study, results, source] = [temporaryFolder(), temporaryFolder(), officeSource({ results: 'pooled' })];
    await writeOfficeReport(study, results, { ...source, view: { ...source.view, counts: [] } });
    const early = readFileSync(join(results, 'report.docx'));
    await writeOfficeReport(study, results, source);
    expect(readFileSync(join(results, 'report.docx')).length).toBeGreaterThan(early.length + 1000);
    expect(readdirSync(results)).not.toContain('report-2.docx');
  });

  it('is written into the results with the saved texts, and never replaces an edited Word file', async () => {
    const [study, results, source] = [temporaryFolder(), temporaryFolder(), officeSource({ results: 'pooled' })];
    await writeOfficeReport(study, results, source);
    writeFileSync(join(results, 'report.docx'), 'edited in Word');
    await writeOfficeReport(study, results, source);
    expect(readdirSync(results)).not.toContain('report-2.docx');
    await writePaperTexts(officePaperFolder(study), { abstract: 'Our abstract.' });
    await writeOfficeReport(study, results, source);
    expect(readFileSync(join(results, 'report-de.html'), 'utf8')).toContain('<p>Our abstract.</p>');
    expect(readFileSync(join(results, 'report.docx'), 'utf8')).toBe('edited in Word');
    expect(readdirSync(results)).toEqual(expect.arrayContaining(['report-2.docx', 'report-figures']));
  });
});

describe('the report of a run or a hospital', () => {
  const run = scenarioRun({ id: '2026-11-27-0928-3f2a', state: 'finished' });
  const { train = 0, validation = 0, test = 0 } = run.plan?.data ?? {};
  const { card: usual } = datasetEntry();
  const leftOut = { withoutText: 7, withoutLabel: 0, identifiers: 0, duplicates: 11, outsideWindow: 0 };
  const labelled = { of: 1, sha256: '0'.repeat(64), by: [], proposed: 0, skipped: 3, without: 40 };
  const dataset: PaperDataset = {
    imported: {
      ...usual,
      source: { ...usual.source, rowErrors: 0 },
      leftOut,
      rows: { train: train + 42, validation, test },
    },
    card: { ...usual, labelled, rows: { train: train + 2, validation, test } },
    toLabel: { description: 'pleural effusion', question: 'Is there an effusion?' },
    agreement: { kappa: 0.8125, rows: 50 },
  };

  it('starts from the outcome that the user typed, and accounts for every document', () => {
    const facts = factsOfRun(run, dataset);
    expect(generated(facts, 'outcome')).toMatch(/“pleural effusion”.*“Is there an effusion\?”/);
    expect(generated(facts, 'annotation')).toContain('κ was 0.81');
    const flow = figureFiles(writeManuscript(facts, {}, 'en'))[0]?.[1] ?? '';
    const counts = [...flow.matchAll(/Documents(?: excluded)?: ([\d,]+)/g)].map(([, count = '']) =>
      Number(count.replace(',', '')),
    );
    const used = train + validation + test;
    expect(counts).toEqual([used + 60, 18, used + 42, 40, used + 2, 2, train, validation, test]);
  });

  it('does not report the joined notes of a patient as withdrawn', () => {
    const facts = factsOfRun(run, dataset);
    const page = pageOf({ ...facts, reading: { ...facts.reading, patientLevel: true } });
    expect(page).toContain('all measures refer to patients');
    expect(page.replaceAll(/(?:<[^>]*>|\s)+/g, ' ')).toContain('or joined by patient: 2');
  });

  it('says if the threshold was moved after training', () => {
    const facts = factsOfRun(run, dataset);
    const moved = facts.evaluations.map(({ model, ...rest }) => ({
      ...rest,
      model: {
        ...model,
        finding: {
          ...casesIn(
            {
              labels: ['no', 'yes'],
              counts: [
                [5, 1],
                [1, 5],
              ],
            },
            1,
          ),
          movedToFind: 0.9,
        },
      },
    }));
    expect(generated(facts, 'model')).not.toContain('changed by hand');
    expect(generated({ ...facts, evaluations: moved }, 'model')).toContain('changed by hand');
  });

  it('leaves out the training counts and the comparators if it states ε', () => {
    const privacy = { epsilon: 3, delta: 1e-5, isByPerson: true, mostLength: 1, rightGuesses: 0.6, parties: {} };
    const facts = factsOfRun({ ...run, plan: run.plan && { ...run.plan, privacy } }, dataset);
    expect(generated(facts, 'model')).toContain('ε = 3 and δ = 0.00001');
    expect(generated(facts, 'model')).not.toMatch(/batch/i);
    expect([facts.local?.train, facts.evaluations[0]?.others]).toEqual([null, []]);
    expect(pageOf(facts).match(/Documents: [\d,]+/g)).toEqual([`Documents: ${test}`]);
  });

  it('refuses a run without a result', () => {
    const unfinished = scenarioRun({ id: run.summary.id, state: 'running', until: ({ kind }) => kind === 'step' });
    expect(() => factsOfRun(unfinished, null)).toThrow(expect.objectContaining({ code: 'run-nothing-to-export' }));
  });

  it('has a hospital’s own results, and none of another hospital', () => {
    const study = finishedStudy();
    const facts = factsOfHospital(study, study.progress, null);
    expect(facts.evaluations.map(({ kind }) => kind)).toEqual(['own']);
    expect(pageOf(facts)).toContain('does not receive the results of other hospitals');
  });
});

describe('typed text', () => {
  const typed = '<script>a</script><w:b/> & &amp; ]]> =1+1 "😀"';
  const [unsafe, replaced] = ['a\u0000b\u000Bc\uFFFFd\uD800e\u202Ef', 'a�b�c�d�e�f'];
  const source = officeSource({
    recipe: { labels: ['<i>&', `]]>${unsafe}`] },
    sizes: { '<g/>&': 60, [unsafe]: 45, c: 50 },
  });
  const texts = { title: `${typed}${unsafe}`, abstract: `${typed}\r\n${unsafe}\nthird` };
  const manuscript = writeManuscript(factsOfOffice(source), texts, 'en');

  it('stays text in HTML', () => {
    const page = renderHtml(manuscript);
    expect(page).not.toMatch(/<script|<w:b|<i>|<g\/>|\uFFFF/);
    expect(page).toContain(`&amp; &amp;amp; ]]&gt; =1+1 &quot;😀&quot;</p><p>${replaced}</p><p>third</p>`);
  });

  it('stays text in SVG, whose colours are literal', () => {
    const figures = figureFiles(manuscript).map(([, svg]) => svg);
    expect(new Set(figures.flatMap((svg) => parsed(svg).names))).toEqual(
      new Set(['svg', 'title', 'rect', 'path', 'text', 'circle']),
    );
    expect(parsed(figures.at(-1) ?? '').texts).toEqual(expect.arrayContaining(['<g/>&', replaced]));
    expect(figures.join('')).not.toMatch(/var\(|class=|currentColor|NaN/);
  });

  it('stays text in Word, which has real headings, captions, table headers and figures', async () => {
    const parts = await partsOf(manuscript);
    for (const part of parts.values()) parsed(part);
    const document = parts.get('word/document.xml') ?? '';
    const { names, texts: found } = parsed(document);
    expect(found).toEqual(expect.arrayContaining([typed + replaced, typed, replaced, 'third', '<g/>&']));
    const kinds = blocksOf(manuscript).map(({ kind }) => kind);
    const count = (all: readonly string[], name: string): number => all.filter((one) => one === name).length;
    const [tables, figures] = [count(kinds, 'table'), count(kinds, 'figure')];
    expect(['w:tblHeader', 'wpg:wgp', 'w:fldSimple'].map((name) => count(names, name))).toEqual([
      tables,
      figures,
      tables + figures,
    ]);
    expect(document.match(/w:val="Heading1"/g)).toHaveLength(manuscript.sections.length);
  });
});

it('states the expected precision for the rarest label', () => {
  const labels = [
    { label: 'no', cases: 33 },
    { label: 'yes', cases: 21 },
  ];
  // Wilson's interval of 0.8 with n = 21 is 0.590 to 0.917. Hanley and McNeil's standard error of 0.85 with 21 and 33 rows is 0.0587.
  expect(expectedPrecision(labels, 54, 'en').join(' ')).toMatch(/21 test cases of “yes”.* 58–92%.*±0\.1[12].*Wilson/);
  expect(expectedPrecision([], 54, 'en')).toEqual([]);
  const suppressed = [
    { label: 'no', cases: 51 },
    { label: 'yes', cases: 0 },
  ];
  expect(expectedPrecision(suppressed, 54, 'en')).toEqual([]);
});
