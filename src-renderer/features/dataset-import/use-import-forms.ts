// A hook that holds the import wizard's form state and saves it on this computer after every change, so that it survives a reload, a closed
// window and navigation.

import { useEffect, useRef, useState } from 'react';
import { withFreeName, type ImportForms, type ImportView } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { appStore } from '../../app/use-app.ts';
import { FormsKeeper } from './forms-keeper.ts';
import { formsOf } from './import-forms.ts';

type KeptForms = {
  readonly forms: ImportForms;
  readonly change: (changed: Partial<ImportForms>) => void;
};

/** Returns the forms and a function that changes them, or null until the saved state has loaded. */
export function useImportForms(view: ImportView, hospital: string): KeptForms | null {
  const { id } = view;
  const [forms, setForms] = useState<ImportForms | null>(null);
  // The ref holds the latest state, so that two changes before the next render both take effect.
  const newest = useRef<ImportForms | null>(null);
  const keeper = useRef<FormsKeeper<ImportForms> | null>(null);
  useEffect(() => {
    const kept = new FormsKeeper<ImportForms>(
      async (given) => await attempt(api.imports.keepForms({ id, forms: given })),
    );
    keeper.current = kept;
    const leave = (): void => kept.sendNow();
    window.addEventListener('pagehide', leave);
    let isShown = true;
    const take = (stored: ImportForms | null): void => {
      if (!isShown) return;
      const first = stored ?? formsOf(view, hospital);
      const taken = new Set(appStore.getState().registered?.map(({ card }) => card.dataset));
      newest.current = { ...first, task: withFreeName(first.task, taken) };
      setForms(newest.current);
    };
    api.imports.forms({ id }).then(take, () => take(null));
    return () => {
      isShown = false;
      window.removeEventListener('pagehide', leave);
    };
    // `view` is deliberately not a dependency: once loaded, the forms change only through the user's input.
  }, [id]);
  if (forms === null) return null;
  return {
    forms,
    change: (changed) => {
      const next = { ...(newest.current ?? forms), ...changed };
      newest.current = next;
      setForms(next);
      keeper.current?.keep(next);
    },
  };
}
