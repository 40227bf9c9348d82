import { findField, type Mutation } from '../../api/mutations';
import { toForm } from '../../forms/requests';
import { visitBy } from '../../shown-pages.fixture';
import { moneyForms } from './forms';

// The day of an opening list may well be long ago, and its preview shows it.
const datedForms = moneyForms
  .filter(({ mutation }) => mutation !== 'proposeOpeningList')
  .flatMap((form) =>
    ['paidAt', 'datedAt', 'payments.0.paidAt']
      .filter((field) => findField(form.mutation as Mutation, field))
      .map((field) => ({ ...form, field })),
  );

it.each(datedForms)('$mutation asks about a mistyped year in $field', async ({ questions, field }) => {
  const visit = visitBy(['TREASURER'], () => ({}));
  const askAbout = async (day: string) => {
    const asked = await Promise.all(questions.map(async (ask) => ask(toForm([[`${field}.start`, day]]), visit)));
    return asked.flat().map(({ code }) => code);
  };
  expect([await askAbout('2025-02-27'), await askAbout('2026-02-27')]).toEqual([['DATE_LONG_AGO'], []]);
});
