// Checks the form on which a bookkeeper ticks the debts that were paid. Only that form has the field `isTickList`.
// The fields of a row share a prefix, such as `each.payments.3.`. The row's tick box has the prefix itself as its name.
// Its value is a query string with the party's id, its name (`about`), the open amount (`owed`) and the `direction`.
// Each ticked row gets the questions that the form for a single payment asks.
import { flatMapAsync, uniqBy } from 'es-toolkit';
import type { Ask, Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { refuse } from '../../../forms/refuse';
import { fieldsAfter, toForm } from '../../../forms/requests';
import { unclear } from '../../../texts/typed';
import { askAboutDate } from '../payments/late-entry';
import { askAboutYear } from '../../../parts/money/long-ago';
import { askAboutAmount } from '../payments/owed';

const singlePrefix = 'payments.0.';

const listTickedPrefixes = (form: FormData): string[] =>
  form.has('isTickList') ? [...form.keys()].filter((name) => /^each\.payments\.\d+\.$/.test(name)) : [];

export const requireTickedPayment: Check = (form) =>
  form.has('isTickList') && listTickedPrefixes(form).length === 0 ? unclear('NOTHING_TICKED', {}) : form;

/** An overdue bill has no preset day. It takes the one that was typed for all such rows. */
const readDay = (form: FormData, prefix: string): string =>
  readText(form, `${prefix}paidAt.start`) || readText(form, 'sharedDay');

export const requireTickedDays: Check = (sentForm) => {
  const form = toForm([...sentForm]);
  for (const prefix of listTickedPrefixes(form)) {
    const day = readDay(form, prefix);
    const name = new URLSearchParams(readText(form, prefix)).get('about') ?? '';
    if (!day) return refuse('PAYMENT_DAY_MISSING', `${prefix}paidAt`, { name });
    form.set(`${prefix}paidAt.start`, day);
  }
  return form;
};

/** Asks once about each day that looks like a mistyped year. */
export const askAboutTickedYears: Ask = (form, visit) => {
  const prefixes = uniqBy(listTickedPrefixes(form), (prefix) => readDay(form, prefix));
  const ask = askAboutYear(`${singlePrefix}paidAt`);
  return flatMapAsync(prefixes, async (prefix) => [...(await ask(toSinglePayment(form, prefix), visit))]);
};

/** Turns one row into the form for a single payment: `each.payments.3.amount` becomes `payments.0.amount`. */
function toSinglePayment(form: FormData, prefix: string): FormData {
  const choice = new URLSearchParams(readText(form, prefix));
  const fields = [...fieldsAfter(prefix, form), ...choice];
  const payment = toForm(fields.map(([name, value]) => [singlePrefix + name, value]));
  payment.set(`${singlePrefix}paidAt.start`, readDay(form, prefix));
  for (const paper of form.getAll('evidence')) payment.append(`${singlePrefix}evidence`, paper);
  const owed = { [choice.get('party.id') ?? '']: [choice.get('about'), choice.get('owed')] };
  if (choice.get('direction') === 'IN') payment.set('owed', JSON.stringify(owed));
  return payment;
}

export const askAboutTickedPayments: Ask = (form, visit) =>
  flatMapAsync(listTickedPrefixes(form), async (prefix) => {
    const payment = toSinglePayment(form, prefix);
    const questions = [...askAboutAmount(payment, visit), ...(await askAboutDate(payment, visit))];
    const about = readText(payment, `${singlePrefix}about`);
    return questions.map((asked) => ({ ...asked, about, path: asked.path?.replace(singlePrefix, prefix) ?? null }));
  });
