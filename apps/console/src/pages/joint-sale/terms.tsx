// The terms of a joint sale, with the form that corrects them. The `target` is the quantity that members want to sell
// together. A grade is a class of quality. The `advance` is the fraction of the price that a member gets on delivery.
import Decimal from 'decimal.js';
import { maySend } from '../../api/mutations';
import { Checkbox, Facts, Field, FieldGroup, FinishedStage, Hidden, Input, MenuForm } from '../../components';
import type { Check } from '../../forms/define-form';
import { readText } from '../../forms/form-text';
import { quantitySteps } from '../../parts/joint-actions/item-fields';
import { RecordedFigure } from '../../parts/corrections/compared-figures';
import { useVisit } from '../../visit';
import type { Sale } from './query';
import type { OfSale } from './staff.query';
import { TaxNote } from './tax-note';

type Terms = Sale['terms'];

/**
 * The values that these terms have in a sale opened from the console. Other values can be set only through the API. A
 * term is shown only if it has such another value.
 */
const usualTerms = { advancesFrom: 'BUYER', overpaid: 'OWED', rejectsBorneBy: 'DELIVERERS', countedWeight: 'FIRST' };

/** The terms are folded into a line, unless the reader still has to decide whether to accept them. */
export function TermFacts({ terms, isOpen = false }: { readonly terms: Terms; readonly isOpen?: boolean }) {
  const { t, format } = useVisit();
  const { target, grades, advance, taxRate, taxNote, priceAlone } = terms;
  const unusualTerms = (Object.keys(usualTerms) as (keyof typeof usualTerms)[])
    .filter((term) => terms[term] !== usualTerms[term])
    .map((term) => [t(`change.field.${term}`), t.optional(`code.${term}.${terms[term]}`)] as const);
  const advancePercent = advance && format.number(advance, { style: 'percent' });
  const outcome = `${t('sale.terms.advance')}: ${advancePercent ?? t('sale.terms.noAdvance')}`;
  return (
    <FinishedStage title={t('sale.terms.title')} outcome={outcome} isOpen={isOpen}>
      <Facts
        of={[
          [t('sale.open.target'), format.quantity(target)],
          [t('sale.open.grades'), grades.join(', ')],
          [t('sale.terms.advance'), advancePercent ?? t('sale.terms.noAdvance')],
          [t('sale.open.priceAlone'), priceAlone],
          [t('sale.tax.rate'), taxRate && Number(taxRate) > 0 && format.percent(taxRate)],
          [t('change.field.taxNote'), Number(taxRate) === 0 && taxNote],
          ...unusualTerms,
        ]}
      />
    </FinishedStage>
  );
}

export function CorrectTerms({ sale }: OfSale) {
  const { t } = useVisit();
  const { id: saleId, terms, contract, promisesDueAt } = sale;
  if (!maySend(sale, 'correctSaleTerms')) return null;
  return (
    <MenuForm
      title={t('sale.terms.correct')}
      mutation="correctSaleTerms"
      values={{ saleId }}
      submit={t('mend.saveCorrection')}
    >
      <small>{t(contract ? 'sale.terms.helpUnderContract' : 'sale.terms.help')}</small>
      {promisesDueAt && !contract && <Input name="promisesDueAt" day="end" value={promisesDueAt} required />}
      <MeasureFields sale={sale} />
      <GradeFields grades={terms.grades} mayAdd={!contract} />
      <Input
        name="advance"
        label={t('sale.open.advance')}
        hint={t('sale.open.advanceHint')}
        value={terms.advance}
        expected={null}
      />
      {sale.parts.some(({ deliveries }) => deliveries.length > 0) && (
        <Checkbox name="correctsAdvances" value="true">
          {t('change.field.correctsAdvances')}
        </Checkbox>
      )}
      <Input
        name="taxRate"
        label={t('sale.tax.rate')}
        hint={t('sale.tax.correctionHint')}
        value={terms.taxRate}
        required={terms.taxRate !== null}
      />
      <TaxNote name="taxNote" value={terms.taxNote} />
      <Input name="priceAlone" label={t('sale.open.priceAlone')} value={terms.priceAlone} />
    </MenuForm>
  );
}

/**
 * The fields for the target, the unit and the smallest step of a quantity. The unit can change only until the sale has
 * a promise, an offer or traders' prices.
 */
function MeasureFields({ sale: { item, terms, parts, offers, gatePrices } }: OfSale) {
  const { t, format } = useVisit();
  const { unit, unitDecimals } = item;
  const hasPromises = parts.some(({ promised }) => promised.length > 0);
  const hasPrices = offers.length > 0 || gatePrices.length > 0;
  const hasFigures = hasPromises || hasPrices;
  // A step is given by its number of decimals: 2 stands for 0.01. The present step is always offered.
  const presentStep = new Decimal(10).pow(-unitDecimals).toFixed();
  const stepsByDecimals: Record<string, string> = {
    ...quantitySteps(format),
    [unitDecimals]: format.number(presentStep, { maximumFractionDigits: 6 }),
  };
  // Once figures exist, the step can only become finer.
  const isPossible = (decimals: string): boolean => !hasFigures || Number(decimals) >= unitDecimals;
  const possibleSteps = Object.entries(stepsByDecimals).filter(([decimals]) => isPossible(decimals));
  const target = { name: 'target', label: t('sale.open.target'), value: terms.target.value, expected: null };
  return (
    <>
      {hasFigures ? (
        <Input {...target} unit={unit} hint={t('sale.terms.unitStays', { unit })} />
      ) : (
        <>
          <Input {...target} unitFrom="unit" />
          <Field name="unit" label={t('purchase.open.unit')} value={unit} required />
        </>
      )}
      <RecordedFigure of={terms.target} path="target.value" unit={unit} />
      <Input
        name="unitDecimals"
        label={t('purchase.open.quantityStep')}
        options={Object.fromEntries(possibleSteps)}
        value={`${unitDecimals}`}
        required
      />
    </>
  );
}

/**
 * Removes a grade whose name was emptied. It drops the grade's hidden field `formerName`, so that the whole row is
 * empty and is not sent.
 */
export const dropEmptiedGrades: Check = (form) => {
  const isEmptied = (field: string): boolean => {
    if (!field.endsWith('.formerName')) return false;
    const nameField = field.replace(/formerName$/, 'name');
    return readText(form, nameField).trim() === '';
  };
  const result = new FormData();
  for (const [field, value] of form) if (!isEmptied(field)) result.append(field, value);
  return result;
};

function GradeFields({ grades, mayAdd }: { readonly grades: readonly string[]; readonly mayAdd: boolean }) {
  const { t } = useVisit();
  // An empty last row takes a new grade.
  const rows = mayAdd ? [...grades, undefined] : grades;
  return (
    <FieldGroup label={t('sale.open.grades')}>
      {rows.map((grade, index) => (
        <>
          {grade && <Hidden values={{ [`grades.${index}.formerName`]: grade }} />}
          <Input
            name={`grades.${index}.name`}
            label={`${t('sale.fields.grade')} ${index + 1}`}
            value={grade}
            required={!mayAdd}
          />
        </>
      ))}
    </FieldGroup>
  );
}
