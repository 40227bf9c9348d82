// Turns the fields of a machine's set-up into the input of `registerAsset` or `commissionAsset`.
import type { Ask, Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { listAttached } from '../../forms/kept-values';
import { refuse } from '../../forms/refuse';
import { toForm, withoutFields } from '../../forms/requests';
import { citeEarlierPaper, citingEarlierPaper } from '../../parts/corrections/earlier-paper';
import { askAboutGaps } from '../../parts/prices-alone/gaps';
import { readPrice } from '../../parts/prices-alone/questions';

/** The answer is "true" if the machine is owned already, "false" if its price is still to pay, or "plan". */
const originField = 'acquisition.isAlreadyOwned';
const figureFields = ['acquisition.price.amount', 'tariff.member.amount', 'hireRate.rate.amount'];
const neededFields = [
  'acquisition.price.amount',
  'acquisition.acquiredAt.start',
  'acquisition.lifeYears',
  'tariff.member.amount',
];
const setUpFieldPattern = /^(acquisition|tariff|hireRate|evidence|comparisonEvidence|reading)\b/;

const isFilled = (form: FormData, name: string): boolean => readText(form, name).trim() !== '';

function findMissingField(form: FormData): string | undefined {
  const hasQuote = form.has('comparisonEvidence.uri') || listAttached(form, 'comparisonEvidence').length > 0;
  const isCompared = hasQuote || isFilled(form, 'hireRate.rate.amount');
  const hireFields = isCompared ? ['hireRate.rate.amount', 'hireRate.quotedAt.start'] : [];
  return [...neededFields, ...hireFields].find((name) => !isFilled(form, name));
}

function withUsualValues(typedForm: FormData): FormData {
  const form = toForm([...typedForm]);
  if (!isFilled(form, 'acquisition.salvage.amount')) form.set('acquisition.salvage.amount', '0');
  if (!isFilled(form, 'tariff.nonMember.amount'))
    form.set('tariff.nonMember.amount', readText(form, 'tariff.member.amount'));
  if (form.get(originField) === 'true') form.delete('acquisition.supplierId');
  if (!isFilled(form, 'hireRate.rate.amount')) form.delete('hireRate.includedTaxRate.percent');
  form.set('hireRate.per', readText(form, 'tariff.basis') || 'HOUR');
  return form;
}

/** A machine without figures is a plan. With figures, the person has to say whether its price is still owed. */
const completeSetUp: Check = (form) => {
  if (!form.has('acquisition.price.amount')) return form;
  const choice = readText(form, originField);
  const isPlan = choice === 'plan' || (!choice && !figureFields.some((name) => isFilled(form, name)));
  if (isPlan) return withoutFields(form, setUpFieldPattern);
  if (!choice) return refuse('ORIGIN_NEEDED', originField);
  const path = findMissingField(form);
  return path ? refuse('SET_UP_INCOMPLETE', path) : withUsualValues(form);
};

export const setUpChecks = [citeEarlierPaper, citingEarlierPaper('comparisonEvidence'), completeSetUp];

/** Asks if the hire rate is far above the tariff. */
export const askAboutSetUpPrices: Ask = (form, visit) => {
  if (form.get(originField) === 'plan') return [];
  const prices = {
    alone: [readPrice(form, visit, 'hireRate.rate')],
    together: [readPrice(form, visit, 'tariff.member')],
  };
  return askAboutGaps(visit, [{ name: readText(form, 'title'), ...prices }]);
};
