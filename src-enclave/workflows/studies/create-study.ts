// Creates the folder of a new study, with its terms, the initial adapter and the study office's secrets. The server then needs no base
// model to start from, only the adapter file that the terms identify by hash.

import { generateKeyPairSync, randomBytes, type KeyObject } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { failureFor, terminalOr } from '../../common/i18n/failure-messages.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { readOfficeFolder, type OfficeFolder } from '../../federation/server/office-folder.ts';
import { officeKeyText } from '../../federation/server/office-key.ts';
import type { Wrapping } from '../../security/storage/wrapped-key.ts';
import { devicePublicBytes } from '../../security/channel/device-evidence.ts';
import { serverKeyOf } from '../../security/channel/server-identity.ts';
import { writeSafetensorsFile } from '../../ml/model/weights/safetensors-file.ts';
import { studyFiles, termsSchema, type StudyTerms } from '../../common/schemas/study/study.ts';
import { unattestedProblem } from '../../common/schemas/study/unattested.ts';
import { maxStepBytes } from '../../ml/training/batching/step-memory.ts';
import { initialParameters, openNamedModel, startPrefix } from '../runs/run-model.ts';
import { expectDpCompatible } from '../runs/plan/plan-dp-sgd.ts';
import { makeNewFolder } from '../../common/base/new-folder.ts';
import { beginFrom } from '../runs/plan/earlier-adapter.ts';
import { chooseReading } from '../runs/plan/choose-reading.ts';
import { specOf } from '../../common/schemas/tasks/index.ts';
import { withPooling } from '../runs/choose-pooling.ts';
import { prefersMeanPooling } from '../../ml/model/heads/published-classifier.ts';
import { writeFlowerStudy } from './flower-study.ts';
import { givenFiles, givenTerms } from './given-adapter.ts';
import { releaseToStudy, type StudyRelease } from './release-to-study.ts';
import type { Recipe } from '../../common/schemas/recipe.ts';
import type { RecipeOptions } from '../../ml/recipe/facts.ts';
import { resolveRecipe, type Resolved } from '../../ml/recipe/resolve.ts';
import { responseLimitsOf } from '../../ml/recipe/response-limits.ts';
import { termsOfRecipe } from '../../ml/recipe/stored.ts';
import { defineAskedModel, defineRecipeModel, modelFactsOf, expectAskedLayers } from '../runs/plan/model-facts.ts';
import { startFromDescriptions } from '../runs/label-descriptions.ts';
import { withPlainSession } from '../../federation/local/open-model.ts';
import { maxLabels } from '../../common/schemas/tasks/max-labels.ts';
import { expectSendable, initialAdapterOf, sentWhole } from '../runs/plan/sent-adapter.ts';
import { withTaskCounts } from '../../common/schemas/study/count-terms.ts';
import { expectRoomForText, forQuestion } from '../../ml/model/asked-model.ts';
import { canChooseDecoding, trainedDecoding } from '../../common/options/decoding.ts';
import { withModelTargets } from '../../ml/recipe/model-targets.ts';
import { productVersion } from '../../common/base/assets.ts';
import { readDirectory, writeDirectory } from '../../federation/server/office-directory.ts';

export type StudyChoices = Omit<
  StudyTerms,
  'schema' | 'model' | 'initialAdapter' | 'adapterBytes' | 'stepping' | 'recipe' | 'unattested'
> & {
  /** True if the server is not attested. Its key is created with the study. */
  readonly unattested?: true;
  /** A study of the consortium that this one joins (further-study.ts). */
  readonly earlier?: OfficeFolder;
  readonly recipe: Recipe;
  /** The folder of an earlier adapter that training starts from. */
  readonly from?: string;
  /** How long the first step waits for hospitals that have not joined. Without it, the first step waits for all of them. */
  readonly startSeconds?: number;
  readonly model: string;
  readonly licence: string;
  readonly storeRoot: string;
};

/**
 * Resolves the recipe of a study. The office does not know the hospitals' rows.
 * @throws Failure model-missing, option-invalid.
 */
export async function resolveStudyRecipe(
  asked: Omit<RecipeOptions, 'reading'> & Pick<Recipe, 'form'>,
): Promise<Resolved> {
  const { task, classes } = asked;
  if (classes.length < specOf(task).target.minLabels) throw failureFor('option-invalid', 'studyLabelsNeeded');
  if (classes.length > maxLabels)
    throw failureFor('option-invalid', 'studyLabelsTooMany', {
      limit: String(maxLabels),
      labels: String(classes.length),
    });
  const checkpoint = forQuestion(await openNamedModel(asked.storeRoot, asked.model), asked);
  try {
    expectAskedLayers(asked, checkpoint.config.layers);
    // Mean pooling is recorded only for the models where it makes a difference.
    const stated = {
      ...withPooling(checkpoint, withModelTargets(asked, checkpoint.config.hiddenSize)),
      readsMean: asked.readsMean && prefersMeanPooling(checkpoint),
    };
    const definition = defineAskedModel(checkpoint, stated);
    const options = { ...stated, reading: chooseReading({ ...stated, stepBytes: maxStepBytes }, definition) };
    if (options.reading.question !== undefined) expectRoomForText(checkpoint.tokenizer(), options.reading);
    return resolveRecipe(options, await modelFactsOf(checkpoint, options, definition), null);
  } finally {
    checkpoint.close();
  }
}

/**
 * Creates the study's folder and returns its terms. If `folder` is null, it only returns the terms and writes nothing.
 * @param release Required if the study passes on an earlier adapter (`--from`, `--validate`).
 * @param keyText Returns the content of the file of the office's key. It is called once the terms are valid, before anything is written.
 * @throws Failure run-exists, model-missing, option-invalid, study-invalid, not-permitted, disk-full, no-permission.
 */
export async function createStudy(
  folder: string | null,
  choices: StudyChoices,
  release?: StudyRelease,
  keyText = async (key: KeyObject): Promise<string> => await officeKeyText(key, null),
): Promise<StudyTerms> {
  const { model: name, licence, storeRoot, recipe, from: adapterFolder, startSeconds, ...rest } = choices;
  const { unattested, earlier, ...others } = rest;
  const [secret, office] = [randomBytes(32), generateKeyPairSync('ed25519')];
  const officeKey = Buffer.from(devicePublicBytes(office.publicKey)).toString('hex');
  const checkpoint = forQuestion(await openNamedModel(storeRoot, name), recipe);
  try {
    const definition = defineRecipeModel(checkpoint, recipe);
    const initial = initialParameters(definition, recipe.seed, checkpoint);
    const from = adapterFolder && beginFrom(adapterFolder, checkpoint, { definition, labels: recipe.labels }, initial);
    const start = { checkpoint, definition, recipe, initial };
    const hasNewHead = from === undefined && others.counts?.given === undefined;
    const described = hasNewHead ? await startFromDescriptions(others.meanings ?? {}, start) : null;
    const { stepping, ...agreed } = termsOfRecipe(described?.recipe ?? recipe, definition);
    const given = await givenTerms(others.counts, agreed.recipe, choices);
    const validated = others.counts?.given?.name;
    const decoding = trainedDecoding(recipe);
    expectSendable(definition, recipe);
    if (recipe.privacy !== undefined) expectDpCompatible(definition);
    if (from === undefined)
      await withPlainSession(checkpoint, definition, (session) =>
        startPrefix(session, checkpoint.tokenizer(), initial),
      );
    const { adapter, terms: ofAdapter } =
      validated === undefined ? initialAdapterOf(definition, initial, recipe) : sentWhole(givenFiles(validated));
    const { counts } = given ?? others;
    const sharedServer = others.consortium?.isSubmitted && earlier?.terms.unattested;
    const settings: StudyTerms = {
      schema: 2,
      release: productVersion(),
      ...others,
      ...agreed,
      ...given,
      ...(counts && { counts: withTaskCounts(counts, (given ?? agreed).recipe.task) }),
      recipe: {
        ...(given ?? agreed).recipe,
        ...(from && { from }),
        // The terms state even the default, so that they alone determine how the model responds.
        ...(given === null && canChooseDecoding(recipe) && { decoding }),
      },
      ...(stepping && { stepping: { ...stepping, ...(startSeconds !== undefined && { startSeconds }) } }),
      ...(others.channel === 'pad' && { waitsForPads: true }),
      ...(unattested && { unattested: sharedServer ?? { serverKey: serverKeyOf(secret) } }),
      // Simulated rounds stay open to PyTorch clients that have no invitation.
      ...(others.flower &&
        (stepping !== undefined || !others.isSimulated) && { flower: { ...others.flower, officeKey } }),
      model: { name, sha256: checkpoint.sha256(), licence },
      ...ofAdapter,
    };
    const terms: StudyTerms = { ...settings, limits: responseLimitsOf(settings) };
    const problem = unattestedProblem(terms);
    if (problem !== null) throw failureFor('option-invalid', 'unattestedRefused', { problem: terminalOr(problem) });
    const checked = termsSchema.safeParse(terms);
    if (!checked.success)
      throw failureFor(
        'option-invalid',
        'studySettingsInvalid',
        { issues: checked.error.issues.map(({ path, message }) => `${path.join('.')} ${message}`).join('; ') },
        { cause: checked.error },
      );
    if (folder === null) return terms;
    // The copy keeps the key's protection, whatever that is.
    const key = await (earlier
      ? readFile(join(earlier.path, studyFiles.officeKey), 'utf8')
      : keyText(office.privateKey));
    const write = async (): Promise<void> => await writeStudy(folder, terms, adapter, secret, key);
    const passedOn = validated ?? adapterFolder;
    if (passedOn === undefined) await makeNewFolder(folder).then(write);
    else await releaseToStudy(passedOn, { folder, terms, write }, release);
    if (terms.flower !== undefined) await writeFlowerStudy(folder, terms, { definition, checkpoint }, initial);
    return terms;
  } finally {
    checkpoint.close();
  }
}

type OfficeOptions = {
  readonly release?: StudyRelease;
  /** Returns null to leave the office's key plain. It is called once the terms are valid, so that nobody types a passphrase in vain. */
  readonly chooseWrapping: () => Promise<Wrapping | null>;
};
/** `wrapping` is null for a further study, whose key is protected as the earlier one's is. */
type NewOffice = { readonly terms: StudyTerms; readonly folder: OfficeFolder; readonly wrapping: Wrapping | null };

/** Creates a study whose key is wrapped before it is first written, and returns its unlocked folder. @throws As `createStudy` does. */
export async function createOffice(path: string, choices: StudyChoices, options: OfficeOptions): Promise<NewOffice> {
  const { earlier } = choices;
  let office = earlier?.office ?? null;
  let wrapping: Wrapping | null = null;
  const terms = await createStudy(path, choices, options.release, async (key) => {
    [office, wrapping] = [key, await options.chooseWrapping()];
    return await officeKeyText(key, wrapping);
  });
  if (earlier) await writeDirectory(path, readDirectory(earlier.path));
  return { terms, folder: { ...readOfficeFolder(path), office }, wrapping };
}

/** Writes a study's files into a new folder. @throws Failure disk-full, no-permission. */
export async function writeStudy(
  folder: string,
  terms: StudyTerms,
  adapter: NamedTensors,
  secret = randomBytes(32),
  keyText?: string,
): Promise<void> {
  await writeSafetensorsFile(join(folder, studyFiles.initialAdapter), adapter);
  const office = keyText ?? (await officeKeyText(generateKeyPairSync('ed25519').privateKey, null));
  await writeFileAtomically(join(folder, studyFiles.officeKey), office, 0o600);
  await writeFileAtomically(join(folder, studyFiles.secret), `${secret.toString('hex')}\n`, 0o600);
  // The terms are written last, because the folder counts as a study only once they exist.
  await writeFileAtomically(join(folder, studyFiles.terms), `${JSON.stringify(terms, null, 2)}\n`);
}
