// The form of a sale whose buyer and price are known. `earlier` is the sale that is copied, if any. A grade is a class
// of quality. `prices` are the buyer's, and `gatePrices` are those that traders pay a member that sells alone.
// A hidden field `same.x` names another field, whose value the server copies into `x`.
import { Checkbox, FieldGroup, FieldRow, FoldedFields, Hidden, Input } from '../../../components';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { useVisit } from '../../../visit';
import { findForGrade } from '../grades';
import { onlyActive } from '../../../parts/pickers/parties';
import { SupplierField } from '../../../parts/pickers/typed-supplier';
import type { Opening } from './query';
import { FurtherTerms, GoodsFields, GradeName, listGradeIndexes, TaxRate } from './term-fields';

const findEarlierOffer = ({ earlier }: Opening) => earlier?.contract ?? earlier?.offers[0];

/** The buyer's and the traders' price of one grade. A copied price in another currency is left out. */
function GradePrices({ index, ...opening }: Opening & { readonly index: number }) {
  const { t } = useVisit();
  const { earlier, currency } = opening;
  const earlierPrices = { prices: findEarlierOffer(opening)?.prices, gatePrices: earlier?.gatePrices.at(-1)?.prices };
  return (
    <>
      {(['prices', 'gatePrices'] as const).map((list) => {
        const price = findForGrade(earlierPrices[list], earlier?.terms.grades[index] ?? '')?.unitPrice;
        return (
          <>
            <Hidden values={{ [`same.knownBuyer.${list}.${index}.grade`]: `terms.grades.${index}` }} />
            <Input
              name={`knownBuyer.${list}.${index}.unitPrice`}
              label={t(list === 'prices' ? 'sale.open.prices' : 'sale.open.gatePrices', { currency })}
              currency={currency}
              value={price?.currency === currency ? price : undefined}
              required={index === 0}
            />
          </>
        );
      })}
    </>
  );
}

/** Further grades are folded once more. They are shown if a grade or a row after the first was refused. */
function FurtherGrades(opening: Opening) {
  const { t, refused } = useVisit();
  const hasGrades = Boolean(opening.earlier?.terms.grades[1] ?? refused?.form.get('terms.grades.1'));
  return (
    <details open={hasGrades || refused?.reasons.some(({ path }) => /grade|\.[1-9]/.test(`${path}`))}>
      <summary>{t('sale.open.severalGrades')}</summary>
      <div class="form">
        <small>{t('sale.open.firstGradeHelp')}</small>
        <GradeName {...opening} index={0} />
        {listGradeIndexes(opening)
          .slice(1)
          .map((index) => (
            <FieldGroup label={t('sale.open.furtherGrade')}>
              <GradeName {...opening} index={index} />
              <GradePrices {...opening} index={index} />
            </FieldGroup>
          ))}
      </div>
    </details>
  );
}

/** A copied sale shows them, since its traders' price is not today's, and that date has to be typed. */
function RareFields(opening: Opening) {
  const { t, format } = useVisit();
  const { earlier } = opening;
  return (
    <FoldedFields title={t('sale.open.more')} isOpen={Boolean(earlier)}>
      <Input
        name="knownBuyer.comparedAt"
        day="start"
        label={t('sale.open.comparedAt')}
        hint={t('sale.open.gatePaperHint')}
        value={earlier ? undefined : format.now}
        required
      />
      <FurtherGrades {...opening} />
      <Checkbox name="knownBuyer.hasSeveralLots" checked={earlier?.hasSeveralLots ?? false}>
        {t('sale.open.severalLots')}
      </Checkbox>
      <Input name="title" label={t('common.name')} hint={t('sale.open.titleHint')} required={false} />
      <FurtherTerms {...opening} usual={{ unitDecimals: 3, priceAlone: t('sale.open.statedPriceAlone') }} />
    </FoldedFields>
  );
}

export function KnownBuyerFields(opening: Opening) {
  const { t } = useVisit();
  const { suppliers } = opening;
  const [onlyBuyer, otherBuyer] = onlyActive(suppliers).filter(({ isBuyer }) => isBuyer);
  const chosenId = findEarlierOffer(opening)?.buyer?.id ?? (otherBuyer ? undefined : onlyBuyer?.id);
  return (
    <>
      <GoodsFields {...opening}>
        <SupplierField label={t('sale.fields.buyer')} path="knownBuyer.buyerId" {...{ suppliers, chosenId }} />
      </GoodsFields>
      <FieldRow areWide>
        <GradePrices {...opening} index={0} />
      </FieldRow>
      <TaxRate {...opening} />
      <FieldRow>
        <Input name="knownBuyer.promisesDueAt" day="end" label={t('change.field.promisesDueAt')} required />
        <Input name="knownBuyer.deliveryDueAt" day="end" label={t('sale.fields.deliverUntil')} required />
      </FieldRow>
      <FieldRow areWide>
        <Input name="knownBuyer.evidence" label={t('sale.open.offerPaper')} required />
        <Input name="knownBuyer.comparisonEvidence" label={t('sale.open.gatePaper')} />
      </FieldRow>
      <RareFields {...opening} />
    </>
  );
}

/** A sale without a title is named after its goods and today's date. */
export const nameAfterGoods: Check = (form, { format }) => {
  const goods = readText(form, 'item.name').trim();
  if (goods && !readText(form, 'title').trim()) form.set('title', `${goods}, ${format.day(format.now)}`);
  return form;
};
