// Each ticked row gets the questions that the form for a single payment asks.
import { flatMapAsync } from 'es-toolkit';
import type { Ask, Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { fieldsAfter, toForm } from '../../../forms/requests';
import { unclear } from '../../../texts/typed';
import { askAboutDate } from '../payments/late-entry';
import { askAboutAmount } from '../payments/owed';

const singlePrefix = 'payments.0.';

const listTickedPrefixes = (form: FormData): string[] =>
  [...form.keys()].filter((name) => /^each\.payments\.\d+\.$/.test(name));

export const requireTickedPayment: Check = (form) =>
  form.has('isTickList') && listTickedPrefixes(form).length === 0 ? unclear('NOTHING_TICKED', {}) : form;

function toSinglePayment(form: FormData, prefix: string): FormData {
  const choice = new URLSearchParams(readText(form, prefix));
  const fields = [...fieldsAfter(prefix, form), ...choice];
  const payment = toForm(fields.map(([name, value]) => [singlePrefix + name, value]));
  for (const paper of form.getAll('evidence')) payment.append(`${singlePrefix}evidence`, paper);
  const owed = { [choice.get('party.id') ?? '']: [choice.get('about'), choice.get('owed')] };
  if (choice.get('direction') === 'IN') payment.set('owed', JSON.stringify(owed));
  return payment;
}

export const askAboutTickedPayments: Ask = (form, visit) =>
  flatMapAsync(form.has('isTickList') ? listTickedPrefixes(form) : [], async (prefix) => {
    const payment = toSinglePayment(form, prefix);
    const questions = [...askAboutAmount(payment, visit), ...(await askAboutDate(payment, visit))];
    const about = readText(payment, `${singlePrefix}about`);
    return questions.map((asked) => ({ ...asked, about, path: asked.path?.replace(singlePrefix, prefix) ?? null }));
  });
