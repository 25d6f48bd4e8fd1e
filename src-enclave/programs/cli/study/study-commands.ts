// Implements `cloister study` and `cloister invite`, with which the study office sets up a study. It is loaded only when one of them runs.

import { existsSync } from 'node:fs';
import { productVersion } from '../../../common/base/assets.ts';
import { writeFileAtomically } from '../../../common/base/atomic-file.ts';
import { Failure } from '../../../common/base/failure.ts';
import { readInvitation, termsHash } from '../../../security/channel/invitation.ts';
import {
  awaitValidator,
  expectInvitable,
  expectUsable,
  impliedPolicy,
  invitationOf,
  readOfficeFolder,
  unlocked,
  writeForOperator,
  writeFilesToSend,
  type OfficeFolder,
  type SentFiles,
  type ServerTerms,
} from '../../../federation/server/office-folder.ts';
import { createOffice } from '../../../workflows/studies/create-study.ts';
import { rememberOffice } from '../../../workflows/host/known-offices.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { describeTerms } from './describe-terms.ts';
import { optionalText, readPolicy, requiredText, wholeNumber } from '../read-flags.ts';
import { localRecords } from '../train/local-records.ts';
import { describeWrapping, newOfficeWrapping, officePassphrase } from './office-passphrase.ts';
import { planStudy } from './study-choices.ts';
import { costOfRounds, describeTrainingMode } from '../../../reports/describe-training-mode.ts';
import { confirmationCode } from '../../../common/schemas/study/key-code.ts';
import { invitedDays } from '../../../common/schemas/study/invited-days.ts';
import { decodeTerms, studyFiles, type InvitationBody, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { isUnattested, noPolicy } from '../../../common/schemas/study/unattested.ts';
import { minSecureSum } from '../../../common/wire/aggregation-rule.ts';
import { estimateCost } from '../../../workflows/studies/estimate-cost.ts';
import { usualComputer } from '../../../workflows/runs/compute/measure-pace.ts';
import { describeEstimate } from './describe-cost.ts';
import { flowerAppWarnings, superLinkFlags } from './flower-flags.ts';
import { supports } from '../../../common/schemas/tasks/index.ts';
import { everyoneIn } from '../../../common/schemas/study/count-terms.ts';
import { differencesFrom } from '../../../workflows/studies/like-run.ts';
import { likeSentence } from '../../../common/schemas/study/like-topics.ts';
import { renderMessage } from '../../../common/i18n/sentence.ts';
import { localDate } from '../../../reports/local-time.ts';
import { hospitalNameIn } from '../../../common/i18n/hospital-names.ts';
import { nameFailure } from '../../../common/i18n/name-failure.ts';
import { identifierOf, nameProblem, tidyName } from '../../../common/schemas/study/real-names.ts';
import { padSizesOf, statedRows } from '../../../ml/recipe/pad-need.ts';
import { formatCount } from '../../../reports/format.ts';
import { shellWord } from '../train/run-to-end.ts';
import { earlierStudy, followHint, submit } from './study-after.ts';
import { byFileFlag, describeOffered } from './offer-command.ts';
import { furtherChoices, planOnSamePatients } from '../../../workflows/studies/further-study.ts';

type Place = Pick<InvitationBody, 'server' | 'policy' | 'authority'> & { readonly days: number };

/** Reads the server's address and policy for the invitations. Returns null without `--server`, in which case invitations are made later. */
function placeFlags(given: GivenFlags, terms: ServerTerms & Pick<StudyTerms, 'flower'>): Place | null {
  const server = optionalText(given, 'server');
  if (server === null) return null;
  const days = wholeNumber(given, 'days') ?? invitedDays;
  if (terms.flower !== undefined) return { ...superLinkFlags(given, server), days };
  const named = optionalText(given, 'policy');
  const policy = named === null ? impliedPolicy(terms) : readPolicy(named);
  if (policy === null)
    throw new Failure(
      'option-invalid',
      '--server requires --policy, which defines the attestation evidence that hospitals accept from the server. For a server that cannot be attested, see --unattested.',
    );
  expectUsable(terms, server, policy);
  return { server, policy, days };
}

/** @throws Failure. */
export async function makeStudy(path: string, asked: Invocation): Promise<void> {
  const { isJson, context, print } = asked;
  const {
    passphraseFile: _stored,
    officePassphraseFile: _own,
    plainOfficeKey: _plain,
    allowWithdrawn: _allowed,
    after: _after,
    byFile: _byFile,
    fullTerms,
    otherPatients,
    ...own
  } = asked.given;
  const after = await earlierStudy(asked);
  const given = { ...after?.flags, ...own };
  const plan = async (flags: GivenFlags, omitsLinearStage: boolean) =>
    await planStudy(flags, context, undefined, undefined, omitsLinearStage);
  const planned = await planOnSamePatients(otherPatients === true ? undefined : after?.folder.terms, given, plan);
  const { proposal, like, aboutForm, whyInRounds, line: megabitsPerSecond } = planned;
  const choices = after ? furtherChoices(planned.choices, after.folder, after.server !== null) : planned.choices;
  byFileFlag(asked.given, choices);
  if (after?.server) expectUsable(choices, after.server.server, after.server.policy);
  const place = placeFlags(given, choices);
  const aboutAdapter: string[] = [];
  const { terms, folder, wrapping } = await createOffice(path, choices, {
    release: { records: localRecords(asked), warn: (line) => aboutAdapter.push(line) },
    chooseWrapping: async () => await newOfficeWrapping(choices.isSimulated, asked),
  });
  const aboutSums = planned.notes.map((note) => renderMessage(note));
  if (aboutSums.length > 0) aboutSums.push('If the hospitals bring other patients, add --other-patients.');
  const warnings = [
    ...(aboutSums.length === 0 ? [] : [aboutSums.join(' ')]),
    ...aboutForm,
    ...aboutAdapter,
    ...flowerAppWarnings(given, terms),
  ];
  const advice = after?.server ? [] : unattestedAdvice(terms);
  const { mode, linear, isLinearOnly } = decodeTerms(terms);
  const reason = proposal === null ? [] : ['', describeTrainingMode(proposal, null, isLinearOnly)];
  const differences = like && differencesFrom(like, terms);
  const files = place === null ? null : await writeFilesToSend(folder, place);
  // Register the study so that the app lists it. If that fails, the user can still open its folder in the app.
  if (terms.flower === undefined) await rememberOffice(context.dataRoot, path).catch(() => undefined);
  if (after?.server) await writeForOperator(folder, after.server.server, after.server.policy);
  const offered = after?.server ? await submit(folder, after.passphrase, asked) : null;
  const { officeKey } = folder;
  const code = confirmationCode(officeKey);
  const computer = usualComputer(context.storeRoot, context.cores);
  const cost = isJson ? [] : ['', ...(await describeEstimate(estimateCost({ terms, megabitsPerSecond }, computer)))];
  print(
    {
      folder: path,
      termsHash: termsHash(terms),
      officeKey,
      confirmationCode: code,
      release: productVersion(),
      terms,
      ...files,
      ...(offered && { offered }),
      ...(terms.channel === 'pad' && { padBookBytes: padSizesOf(terms).suggested }),
      ...(differences && { differences }),
      ...(warnings.length > 0 && { warnings }),
      ...(advice.length > 0 && { advice }),
    },
    [
      ...describeTerms(terms, { isFull: fullTerms === true, previous: after?.folder }),
      ...(mode === 'rounds' && linear ? ['', costOfRounds] : []),
      ...reason,
      ...(whyInRounds === undefined ? [] : ['', `The hospitals train in rounds: ${whyInRounds}`]),
      ...cost,
      ...(differences === null ? [] : ['', renderMessage(likeSentence(differences), 'en')]),
      ...secureAggregationHint(terms),
      ...(terms.channel === 'pad' ? ['', ...padBookAdvice(path, terms)] : []),
      ...(advice.length === 0 ? [] : ['', ...advice]),
      ...(aboutAdapter.length === 0
        ? []
        : ['', 'The server’s operator and all hospitals will receive the earlier adapter.']),
      ...warnings.map((warning) => `warning: ${warning}`),
      '',
      `The hospitals and the server need Cloister ${productVersion()} or later. An earlier version may refuse this study’s files.`,
      `Hash of the terms   ${termsHash(terms)}`,
      `Study office key    ${officeKey}`,
      `Confirmation code   ${code}`,
      `Created ${path}. Do not share this folder: ${studyFiles.officeKey} and ${studyFiles.secret} are secret.`,
      ...(after !== null || (terms.isSimulated && wrapping === null) ? [] : [describeWrapping(wrapping)]),
      ...(offered ? ['', ...describeOffered(offered, terms), followHint(path)] : nextSteps(path, terms, files)),
    ],
  );
}

/** Tells the study office what a server that is not attested changes. */
function unattestedAdvice(terms: StudyTerms): readonly string[] {
  if (!isUnattested(terms)) return [];
  const { flower, counts, privacy, recipe } = decodeTerms(terms);
  const rehearsal = `cloister simulate --no-words${privacy ? ` --epsilon ${privacy.epsilon}` : ''}`;
  return [
    `Give the server’s operator only ${flower ? 'the subfolder “flower”' : 'the server file'}, never this folder or the hospitals’ invitations.`,
    ...(supports(recipe.task, 'head-first') && counts?.given === undefined
      ? [
          `Word features are off, because the server could use them to look up a rare word. To rehearse the study on your own data, use ${rehearsal}.`,
        ]
      : []),
  ];
}

function padBookAdvice(path: string, terms: StudyTerms): readonly string[] {
  const [usualRows, manyRows] = statedRows(terms);
  const [usual, large] = [usualRows, manyRows].map((rows) => `${padSizesOf(terms, rows).suggested / 1e6}MB`);
  const command = `Create each party’s folder with its pad book: cloister pad issue ${shellWord(path)} DRIVE --size ${usual}`;
  if (terms.recipe.federation.mode === 'split')
    return [command, 'Add the size of that hospital’s hidden states, which cloister simulate --method split reports.'];
  const margin =
    'That size allows for up to twice the estimated traffic. A hospital that runs out waits for a further book.';
  const rows = `It covers up to ${formatCount(usualRows)} training rows at each hospital. For ${formatCount(manyRows)} rows, use ${large}.`;
  return usual === large ? [command, margin] : [command, margin, rows];
}

/** Returns a note that the server sees each hospital's update, if the study has too few hospitals for secure aggregation. */
function secureAggregationHint(terms: StudyTerms): readonly string[] {
  const { mode, steps, hospitals, flower, counts } = decodeTerms(terms);
  const minimum = minSecureSum(hospitals.length, terms);
  if (hospitals.length >= minimum || counts?.given !== undefined || mode === 'split') return [];
  const seen = `${flower ? 'The SuperLink’s operator' : 'The server'} sees each hospital’s ${steps ? 'gradients' : 'adapter'}`;
  return ['', `${seen}. Secure aggregation would hide that, but needs at least ${minimum} hospitals.`];
}

const filesToSend = (terms: StudyTerms, { forOperator, invitations }: SentFiles): readonly string[] => [
  'Send each party its file privately, and read the confirmation code to each hospital (by phone, for example):',
  ...(forOperator === null ? [] : [`  ${forOperator}   the server’s operator runs: cloister serve FILE`]),
  ...invitations.map(
    (file, at) =>
      `  ${file}   ${terms.names ? hospitalNameIn(terms, everyoneIn(terms)[at] ?? '') : 'the hospital'} runs: cloister join FILE --data RECORDS`,
  ),
];

function nextSteps(path: string, terms: StudyTerms, files: SentFiles | null): readonly string[] {
  if (files === null) return ['Next, run cloister invite for each hospital.'];
  return [
    '',
    ...(terms.channel === 'pad'
      ? [
          `Next, run cloister pad issue ${shellWord(path)} DRIVE, and read the confirmation code to each hospital (by phone, for example).`,
        ]
      : filesToSend(terms, files)),
    ...(files.forOperator === null ? [] : [followHint(path)]),
  ];
}

/** Returns the server's address and policy for an invitation. Without flags, the values last stored with the study are used. */
function invitedPlace(given: GivenFlags, { terms, server: known, policy: kept }: OfficeFolder): Place {
  const server = (optionalText(given, 'server') ?? known ?? requiredText(given, 'server')).trim();
  const days = wholeNumber(given, 'days') ?? invitedDays;
  if (terms.flower !== undefined) return { ...superLinkFlags(given, server), days };
  const named = optionalText(given, 'policy');
  const policy = named !== null ? readPolicy(named) : terms.unattested ? noPolicy : kept;
  if (policy === null) throw new Failure('option-invalid', '--policy is required.');
  expectUsable(terms, server, policy);
  return { server, policy, days };
}

/** Returns the identifier of the hospital that `--hospital` gives by name or identifier. @throws Failure option-invalid. */
export function invitedHospital(terms: StudyTerms, typed: string): string {
  const name = tidyName(typed);
  const known = everyoneIn(terms).find((id) => name === id || name === hospitalNameIn(terms, id));
  if (known !== undefined) return known;
  const problem = nameProblem([...everyoneIn(terms).map((id) => hospitalNameIn(terms, id)), name]);
  if (problem !== null) throw nameFailure(problem);
  return identifierOf(name);
}

/** @throws Failure. */
export async function invite(asked: Invocation): Promise<void> {
  const { given, print } = asked;
  const named = requiredText(given, 'study').trim();
  const folder = await unlocked(readOfficeFolder(named), await officePassphrase(named, asked));
  const { terms } = folder;
  const hospital = invitedHospital(terms, requiredText(given, 'hospital'));
  const isNamed = everyoneIn(terms).includes(hospital);
  const validates = given['validates'] === true;
  expectInvitable(terms, hospital, validates);
  const place = invitedPlace(given, folder);
  const out = optionalText(given, 'out') ?? `${terms.id}-${hospital}.cloister-study`;
  if (existsSync(out)) throw new Failure('run-exists', `${out} already exists. Choose another name with --out.`);
  const { text, expiresAt } = invitationOf(folder, { ...place, hospital, ...(validates && { validates }) });
  const { officeKey } = readInvitation(Buffer.from(text));
  const code = confirmationCode(officeKey);
  await writeFileAtomically(out, text, 0o600);
  if (validates) await awaitValidator(folder, hospital, expiresAt);
  const { server, policy } = place;
  if (terms.flower === undefined && (server !== folder.server || policy !== folder.policy))
    await writeForOperator(folder, server, policy);
  print({ file: out, hospital, expiresAt, officeKey, confirmationCode: code }, [
    `Created ${out} for ${hospitalNameIn(terms, hospital)}. The invitation expires on ${localDate(expiresAt)} if it is not used.`,
    ...(isNamed
      ? []
      : [
          `${hospital} is not named in the terms. They allow the study office to add hospitals, so the other hospitals need not approve again.`,
        ]),
    'The invitation contains a secret. Send it privately, to that hospital only.',
    `Read this confirmation code to the hospital (by phone, for example): ${code}`,
    `The code is derived from the study office key, ${officeKey}`,
  ]);
}
