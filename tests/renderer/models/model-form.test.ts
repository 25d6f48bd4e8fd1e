// What the form of a new model asks for before anything is started, and that each problem has words.

import { describe, expect, it } from 'vitest';
import { isWhole, orNull, problemsOf, type ModelFields } from '../../../src-renderer/features/models/model-form.ts';
import { de } from '../../../src-enclave/common/i18n/de/screens/index.ts';
import { en } from '../../../src-enclave/common/i18n/en/screens/index.ts';

const fields = (change: Partial<ModelFields>): ModelFields => ({
  way: 'folder',
  chosenName: 'my-model',
  name: '',
  repo: '',
  ...change,
});

describe('the form of a new model', () => {
  it('takes a folder, a GGUF file and a hub id', () => {
    expect(isWhole(problemsOf(fields({})))).toBe(true);
    expect(isWhole(problemsOf(fields({ way: 'gguf', chosenName: 'Model.GGUF' })))).toBe(true);
    expect(isWhole(problemsOf(fields({ way: 'hub', chosenName: null, repo: 'org/name' })))).toBe(true);
  });

  it('requires only the fields of the chosen source', () => {
    expect(problemsOf(fields({ chosenName: null }))).toEqual({ chosen: 'chooseFolderFirst', name: null, repo: null });
    expect(problemsOf(fields({ way: 'gguf', chosenName: null })).chosen).toBe('chooseFileFirst');
    expect(problemsOf(fields({ way: 'hub', chosenName: null }))).toEqual({
      chosen: null,
      name: null,
      repo: 'repoError',
    });
  });

  it('refuses a file without the .gguf extension, and an invalid model name', () => {
    expect(problemsOf(fields({ way: 'gguf', chosenName: 'model.bin' })).chosen).toBe('notAGguf');
    expect(problemsOf(fields({ name: '../model' })).name).toBe('nameError');
    expect(problemsOf(fields({ name: ' my-model_2.1 ' })).name).toBeNull();
  });

  it('has a message for every problem in both languages', () => {
    for (const { models } of [en, de])
      for (const problem of ['chooseFolderFirst', 'chooseFileFirst', 'notAGguf', 'nameError', 'repoError'] as const)
        expect(models.adding[problem]).toMatch(/\.$/);
  });

  it('treats a blank field as null', () => {
    expect([orNull('  '), orNull(' a ')]).toEqual([null, 'a']);
  });
});
