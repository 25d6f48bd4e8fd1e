// Handles the app's calls for defining, filling and reviewing forms.

import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import { readSchema } from '../../../data/forms/read-schema.ts';
import { selectForm } from '../../../data/forms/select-form.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import type { FormFiller, formReviewCalls } from '../../../common/ipc/form-review-calls.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { draftForm, formCard, missingForms } from '../../../data/registry/reviewed-forms.ts';
import { extractorOf, FormReview, type Extractor } from './form-review.ts';
import type { openedModels } from './opened-models.ts';

type FormHandlers = Pick<Handlers<EnclaveContract>['models'], keyof typeof formReviewCalls>;

type FormHandlerOptions = {
  readonly use: ReturnType<typeof openedModels>['use'];
  /** @throws Failure vault-locked. */
  readonly storedData: () => Promise<HospitalData>;
  readonly nowMs: () => number;
};

export function formHandlers({ use, storedData, nowMs }: FormHandlerOptions): FormHandlers {
  // Locking the stored data also discards what was learned from it.
  const reviews = new WeakMap<HospitalData, FormReview>();
  // Writes keep their order, so that a slow draft cannot replace a newer one.
  const inTurn = createSerialQueue();
  const reviewing = async <T>(
    { filler, dataset }: { readonly filler: FormFiller; readonly dataset: string },
    work: (review: FormReview, extractor: Extractor | null) => Promise<T>,
  ): Promise<T> => {
    const data = await inTurn(storedData);
    const review = reviews.get(data) ?? new FormReview(data);
    reviews.set(data, review);
    if (filler === null) return await work(review, null);
    const chosen = 'model' in filler ? { ...filler, form: formCard(data, dataset, nowMs()).form } : filler;
    return await use(chosen, async (model, signal) => await work(review, extractorOf(filler, model, signal)));
  };
  return {
    readForm: async ({ schema, columns: heads, others, confirmed }) => {
      const { form, notes, columns } = selectForm(await readSchema(schema), { heads, others, confirmed });
      return { form, notes: [...notes], columns: form.fields.flatMap(({ name }) => columns.get(name) ?? []) };
    },
    formQueue: async (asked) =>
      await reviewing(asked, async (review, model) => await review.queue(model, asked, nowMs())),
    showForm: async (asked) =>
      await reviewing(asked, async (review, model) => await review.show(model, asked, nowMs())),
    formsLearned: async () => await reviews.get(await storedData())?.learned(),
    draftForm: async (draft) => await inTurn(async () => await draftForm(await storedData(), draft, nowMs())),
    missingForms: async ({ dataset }) => await missingForms(await storedData(), dataset, nowMs()),
  };
}
