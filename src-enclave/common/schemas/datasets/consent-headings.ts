// Recognises the columns that may record consent. A stem anywhere in a heading raises the question, and so does a cell that only states a
// refusal. Only a heading that is understood as a whole tells what a "yes" under it means (docs/consent.md#read-consent-from-a-file).

/**
 * - `opt-in` records who agreed, and `opt-out` who objected.
 * - `date` is the date of a consent.
 * - `form-status` tells whether a REDCap consent form was completed.
 * - `unclear` mentions consent, so a person must say what its values mean.
 */
export type ConsentHeading = 'opt-in' | 'opt-out' | 'date' | 'form-status' | 'unclear';

/** Joins patterns, which are separated by white space, into one alternative. They are in lower case and without accents. */
const anyOf = (patterns: string): string => `(?:${patterns.trim().split(/\s+/).join('|')})`;
const whole = (...patterns: readonly string[]): RegExp => new RegExp(`^(?:${patterns.join('|')})$`);

/** These stems can only raise a question, so a needless one does little harm. */
const stem = new RegExp(
  anyOf(String.raw`
    consent assent(?![ei]\b) dissen[st] permission hipaa gdpr dsgvo agree(?:[ds]|ment)?\s?to(?!tal) (?:patient|research|\bi)\s?agree
    (?<!ad)opt(?:ed|ing|s)?\s?(?:in(?!dex)|out) ndoo \bicf\s?(?:sign|date|obtain|given) (?<!prior\s|pre\s?)auth?ori[sz]a(?:tion|cion|cao)
    (?:no|not\s?for|exclud\w+\s?from|allow|permit)\s?research research\s?exclu ^\s?(?:excluded|agreed)\s?$ akkoord secondary\s?use data\s?sharing do\s?not\s?(?:use|share)
    with\s?dr[ae]w revo[ckg] rescind refus(?!ion) decline[ds] decline\s?research object(?:ion|ed|ing|or|s|\s?to(?!ken))
    research\s?(?:use|ok|allowed|permit|authori|denied) (?:study|studien|research|enroll?ment|participa(?:nt|tion)|teilnahme)\s?status
    einwillig eingewilligt einverst zustimm zugestimmt konsent widerr[ui] wider?spr ablehn abgelehnt verweiger
    (?:forschungs?|daten)\s?(?:freigabe|sperre|erlaub) sperrvermerk zurue?ck(?:ge)?z[oi] rue?ckzug desist diniego odmow
    opposi[tz]ion oposic obje[cz]i[oa] objecao obiezion retrait\b retira[dt] ritir rechaz recusa rifiut consenso
    toestemming bezwaar ingetrokken intrekking weiger samty[ck]k suostumu zgod[aey] sprzeciw wycofan souhlas suhlas hozzajarul
    consimtam riza\b rıza onam\b beleegyez s[aou]glas pristanak privolit nousolek piekrisan sutikim tilbaketruk aterkall
    persetujuan συγκαταθεσ συναινεσ с[оъ]глас згод отказ отзыв موافق הסכמ 同意 承諾 拒绝 拒否 撤回 동의 철회`),
);

const consent = anyOf(`
  e?consent(?:ed)? opt(?:ed)?in einwilligungs? eingewilligt einverstae?ndnis zustimmung generalkonsent
  consentement consentimi?ento consenso toestemming samty[ck]ke suostumus zgoda souhlas согласие 同意`);
const refusal = anyOf(`
  opt(?:ed)?out withdraw(?:n|al) revoked revocation refused refusal objection objected
  widerruf(?:en|s)? widerspruchs? widersprochen opposition oposicion opposizione bezwaar`);
const before = `${anyOf(`
  has is patient participant informed broad general national research study data use gdpr patienten forschungs? studien 知情`)}{0,4}`;
const after = `${anyOf(`
  (?:to|for)?research given obtained signed status flag yn yesno jn janein erklae?rung erteilt vorhanden eclaire informa[dt]o`)}{0,3}`;
const date = anyOf('date datum on at am');

const procedure = anyOf(`
  surgery surgical operation op procedure ana?esthesia narkose (?:blood)?transfusion treatment behandlungs? chemotherapy
  vaccin(?:e|ation) medications? meds food sedation (?:colon|end)oscopy contrast therap(?:y|ie) nahrungs?`);
const substance = anyOf(
  'alcohol etoh opioid opiate nicotine cannabis steroid benzodiazepine substance (?:study)?drug treatment medication care lifesupport',
);
const sign = anyOf('symptoms? syndrome seizures? delirium reflex score scale severity risk bleed(?:ing)?');
const decision = anyOf('(?:informed)?consent(?:ed)? einwilligung refus(?:ed|al) declined abgelehnt verweiger(?:t|ung)');
const clinical = whole(
  ...[
    `${decision}(?:to|for|of|zur)?${procedure}|${procedure}${decision}`,
    `(?:historyof|hx)?${substance}withdraw(?:n|al)${sign}?|withdrawal(?:${sign}|of(?:care|treatment|lifesupport))|colonoscopywithdrawaltime`,
    'capacitytoconsent|einwilligungsfae?hig(?:keit)?',
  ].map((one) => `(?:${one})(?:given|obtained|signed|status|flag|yn|date)?`),
);

const plainHeadings: readonly (readonly [ConsentHeading, RegExp])[] = [
  ['opt-in', whole(`${before}${consent}${after}`)],
  ['opt-out', whole(`${before}${consent}?${refusal}${after}${date}?`, `${refusal}ofconsent`)],
  ['date', whole(`${before}${consent}${after}${date}`, `(?:dateof|datum(?:der)?)${before}${consent}`)],
  ['form-status', whole(`${before}${consent}(?:form)?(?:complete|timestamp)`)],
];

/** Returns a heading's words in lower case. Symbols other than separators are kept, because they may reverse its sense. */
const wordsOf = (heading: string): string =>
  heading
    .replace(/^(?:meta|metadata|attributes)\./i, '')
    .replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    .normalize('NFKD')
    .replaceAll(/[\p{M}\p{Cf}]/gu, '')
    .normalize('NFC')
    .toLowerCase()
    .replaceAll(/[\s_./:?()\p{Pd}]+/gu, ' ');

/**
 * Returns null if a heading does not mention consent, or is a known clinical phrase such as `consent_to_surgery`.
 * @param group The heading above it. Its reach is uncertain, so a heading with a group is never plain.
 */
export function consentHeadingOf(heading: string, group?: string): ConsentHeading | null {
  if (group !== undefined) return (consentHeadingOf(heading) ?? consentHeadingOf(`${group} ${heading}`)) && 'unclear';
  const words = wordsOf(heading);
  const joined = words.replaceAll(' ', '');
  if (!stem.test(words) || clinical.test(joined)) return null;
  // REDCap exports each box of a checkbox field as `name___code`, and the code says nothing about the box's label.
  if (heading.includes('___')) return 'unclear';
  return plainHeadings.find(([, pattern]) => pattern.test(joined))?.[0] ?? 'unclear';
}

const maxRefusalLength = 60;
const filler = `${anyOf(`
  patient(?:in)? participant subject proband(?:in)? has was is study trial data use of from by for to the on since given
  hat der die von zur vom am seit studie teilnahme erteilt du de del`)}{0,4}`;
const topic = `(?:informed)?${anyOf(`${consent} research forschung`)}`;
const withdrawal = anyOf('withdrawn withdrew opt(?:ed)?out revoked widerruf(?:en)? widerspruch widersprochen 撤回');
/** These words are also said of a drug, a meal or the question about ethnicity. */
const denial = anyOf(`
  ${refusal} declined abgelehnt verweigert zurue?ckgezogen refuse? retrait retire retirado revocado ritirato revocato ingetrokken`);
const negation = anyOf(`${withdrawal} ${denial} denied no not without keine? nicht ohne sans sin geen`);
const phrase = (...patterns: readonly string[]): RegExp => whole(`${filler}(?:${patterns.join('|')})${filler}`);
const statedRefusal = phrase(`${negation}${filler}${topic}`, `${topic}${filler}${negation}`, 'withdrawalbysubject');
const [anyWithdrawal, anyDenial] = [phrase(withdrawal), phrase(denial)];
const statusHeading = /^(?:patient(?:en)?)? ?stat(?:us|e)$/;
/** Under such a heading, "withdrawn" is said of a drug, an order or a mood. CDISC calls the action after an adverse event AEACN. */
const clinicalTopic = new RegExp(
  String.raw`\b(?:${substance}|${procedure})\b|challenge|\baction|aeacn|\bdose|\border|mood|affect|behavio|symptom|medikament`,
);

/** True if a cell only says that somebody has refused, such as "withdrawn", "no consent" or "Widerruf am 3.5.2026". */
export function mayStateRefusal(cell: string, heading: string): boolean {
  if (cell.length > maxRefusalLength) return false;
  const letters = cell
    .normalize('NFKD')
    .replaceAll(/\P{L}+/gu, '')
    .toLowerCase();
  if (statedRefusal.test(letters)) return !clinical.test(wordsOf(heading).replaceAll(' ', ''));
  if (anyWithdrawal.test(letters)) return !clinicalTopic.test(wordsOf(heading));
  return anyDenial.test(letters) && statusHeading.test(wordsOf(heading));
}

/** True for the last column of a REDCap form, which is `FORM_complete`, or "Complete?" in an export with labels. */
export const isFormStatusHeading = (heading: string): boolean => /_complete$|^Complete\?(?: \(\d+\))?$/.test(heading);
