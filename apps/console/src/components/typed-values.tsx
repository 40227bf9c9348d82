// Shows what a person typed into a refused form that its page no longer has.
import { findField, type Mutation } from '../api/mutations';
import { readFirstValues } from '../forms/first-values';
import { readText } from '../forms/form-text';
import { pathInRequest } from '../forms/requests';
import { findRowPrefix } from '../forms/rows';
import { joinWithCommas } from '../texts/join';
import { useVisit, type Visit } from '../visit';
import { Facts } from './figures';
import { findLabel } from './input';
import { Notice } from './status';

const mostShown = 250;

/** The types of the values that people type, each with the label for a field that has no usual one. */
const labelsByType = new Map(
  Object.entries({
    String: 'common.details',
    Decimal: 'common.quantity',
    Int: 'common.quantity',
    QuantityInput: 'common.quantity',
    MoneyInput: 'common.amount',
    UnitPriceInput: 'common.amount',
    DateTime: 'common.date',
  } as const),
);

/** Matches the names of fields that pages fill in themselves. */
const hiddenNames = /(Key|Version|\.currency|\.unit|\.article|\.grade)$/;

/** Lists the fields that people fill in. Of rows, it lists only those that were changed, as far as the form tells. */
function listTypedNames(form: FormData): string[] {
  const firstValues = readFirstValues(form);
  if (firstValues.length === 0) return [...form.keys()].filter((name) => !hiddenNames.test(name));
  const sentValues = new Map(form);
  return firstValues
    .filter(({ kind, name, value }) => kind === 'typed' && !(findRowPrefix(name) && sentValues.get(name) === value))
    .map(({ name }) => name);
}

/** Returns the usual label of a field, after the name of its row. Ids and codes get none, since they say nothing. */
function labelField({ t }: Visit, form: FormData, name: string): string | undefined {
  const path = pathInRequest(name).replace(/(?<!\d)\.(amount|value|percent|start|end|at)$/, '');
  const field = findField(readText(form, 'do') as Mutation, path);
  const generalLabel = field && labelsByType.get(field.type);
  if (!field || !generalLabel) return undefined;
  const row = findRowPrefix(name);
  const rowName = row && ['about', 'article', 'grade'].map((part) => readText(form, row + part)).find(Boolean);
  return joinWithCommas(rowName, findLabel(t, field.name) ?? t(generalLabel));
}

export function TypedValues({ form }: { readonly form: FormData }) {
  const visit = useVisit();
  const texts = new Map([...form].filter(([, value]) => typeof value === 'string' && value !== ''));
  const names = listTypedNames(form).filter((name) => texts.has(name));
  const facts = names.slice(0, mostShown).flatMap((name) => {
    const label = labelField(visit, form, name);
    return label ? [[label, readText(form, name)] as const] : [];
  });
  if (facts.length === 0) return null;
  return (
    <Notice id="typed" title={visit.t('frame.typedValues')}>
      <Facts of={facts} />
    </Notice>
  );
}
