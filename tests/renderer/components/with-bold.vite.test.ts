import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { bold, WithBold } from '../../../src-renderer/components/with-bold.tsx';
import { textsIn } from '../../../src-renderer/i18n/use-texts.ts';

it('shows a user’s text literally, whatever markup or placeholders it contains', () => {
  const study = 'HbA1c <b>7</b> {{until}} $t(common.undo)';
  const args = { hospital: bold('Ash'), rows: '12 letters', years: '', study: bold(study), until: '2030' };
  const text = textsIn('en').t('importing.permission.statement', args);
  expect(renderToStaticMarkup(createElement(WithBold, { text }))).toBe(
    'On behalf of <b>Ash</b> I allow 12 letters to be used to train a model in the project <b>HbA1c &lt;b&gt;7&lt;/b&gt; {{until}} $t(common.undo)</b>, until 2030.',
  );
});
