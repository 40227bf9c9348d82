// Moves the dates of a purchase, and edits its other terms.
import { mapKeys, mapValues } from 'es-toolkit';
import { graphql, type ResultField } from '../../../api/graphql';
import { maySend } from '../../../api/mutations';
import { Hidden, Input, MenuForm } from '../../../components';
import { useVisit, type MemberVisit, type Visit } from '../../../visit';
import { loadStaffData, type OfPurchase, type StaffPurchase } from '../staff/data';
import { MinimumFields, TermsFields } from '../terms-fields';
import { mendingPage } from './form-page';

/** Whether members' requests can't be opened again, because sealed bids, an award or orders depend on them. */
export const isDemandFixed = ({ award, tender, committed }: StaffPurchase): boolean =>
  award !== null || tender?.isSealed === true || Boolean(committed?.members);

/** The form that moves dates. It has the deadlines until the goods are ordered, and afterwards the day of delivery. */
export function MoveDates({ purchase }: OfPurchase) {
  const { t } = useVisit();
  const { id, confirmation, deliveryAt } = purchase;
  if (!maySend(purchase, 'movePurchaseDates')) return null;
  const areGoodsOrdered = Boolean(confirmation);
  return (
    <MenuForm
      title={t(areGoodsOrdered ? 'purchase.dates.moveDelivery' : 'purchase.dates.moveDeadlines')}
      note={t(areGoodsOrdered ? 'purchase.dates.deliveryHelp' : 'purchase.dates.help')}
      submit={t('mend.moveDate')}
      mutation="movePurchaseDates"
      values={{ purchaseId: id }}
    >
      {areGoodsOrdered ? (
        <Input name="deliveryAt" label={t('round.open.deliveryAt')} value={deliveryAt} required />
      ) : (
        <Deadlines purchase={purchase} />
      )}
    </MenuForm>
  );
}

function Deadlines({ purchase }: OfPurchase) {
  const { t } = useVisit();
  const { phase, demandClosesAt, commitmentsCloseAt } = purchase;
  const areRequestsOpen = phase === 'DRAFT' || phase === 'OPEN';
  // Once requests are closed, the field is empty, since a date in it opens them again.
  const demandProps = areRequestsOpen ? { value: demandClosesAt } : { hint: t('purchase.dates.opensAgain') };
  return (
    <>
      {!isDemandFixed(purchase) && (
        <Input name="demandClosesAt" day="end" label={t('purchase.open.demandUntil')} {...demandProps} />
      )}
      <Input name="commitmentsCloseAt" day="end" label={t('purchase.open.orderUntil')} value={commitmentsCloseAt} />
    </>
  );
}

const document = graphql(`
  query TermsToEdit($id: ID!) {
    bulkPurchase(id: $id) {
      terms {
        minimumQuantity {
          value
          unit
        }
        minimumMembers
        packSize
        taxRate
        freightTaxRate
        demandClosesAt
        commitmentsCloseAt
        confirmationDays
        deliveryTolerance
        shortageRule
        surplusRule
        buyerOfRecord
        prepayment {
          share
          dueAt
          waivedForGoodRecord
        }
        allocation {
          GOODS
          FREIGHT
          DUTY
          INSURANCE
          FEE
          OTHER
        }
      }
    }
  }
`);
type Terms = ResultField<typeof document, 'bulkPurchase'>['terms'];

/** Turns names of terms into names of form fields, such as `packSize` into `terms.packSize`. */
const prefixNames = (values: Readonly<Record<string, string | number | undefined>>, prefix = 'terms') =>
  mapKeys(values, (_value, name) => `${prefix}.${name}`);

/** The terms that no form asks for. They are sent again as hidden fields, since `changeTerms` replaces all terms. */
function buildPresetFields({ format }: Visit, terms: Terms) {
  const { shortageRule, surplusRule, buyerOfRecord, confirmationDays, deliveryTolerance, allocation } = terms;
  const rules = { shortageRule, surplusRule, buyerOfRecord, confirmationDays };
  return {
    ...prefixNames({ ...rules, deliveryTolerance: format.typed(deliveryTolerance) }),
    ...prefixNames({ ...allocation }, 'terms.allocation'),
  };
}

/** The terms that can't change once bids, an award or orders build on them. They are then sent as hidden fields. */
function buildFixedFields({ format }: Visit, terms: Terms) {
  const { demandClosesAt, commitmentsCloseAt, packSize, taxRate, freightTaxRate, prepayment } = terms;
  const figures = { packSize, taxRate, freightTaxRate, 'prepayment.share': prepayment?.share };
  return prefixNames({
    demandClosesAt,
    commitmentsCloseAt,
    ...mapValues(figures, (figure) => (figure ? format.typed(figure) : undefined)),
    'prepayment.dueAt': prepayment?.dueAt,
    'prepayment.waivedForGoodRecord': prepayment?.waivedForGoodRecord?.toString(),
  });
}

export async function editTerms(visit: MemberVisit, id: string) {
  const { t } = visit;
  const purchase = (await loadStaffData(visit, id))?.purchase;
  const terms = (await visit.query(document, { id })).bulkPurchase?.terms;
  if (!purchase || !terms || !maySend(purchase, 'changeTerms')) return undefined;
  const isFixed = isDemandFixed(purchase);
  const effect = t(isFixed ? 'purchase.editTerms.onlyMinimum' : 'purchase.editTerms.effect');
  const note = `${effect} ${t('purchase.editTerms.unit', { unit: purchase.item.unit })}`;
  const fixedValues = isFixed && buildFixedFields(visit, terms);
  return mendingPage(
    visit,
    purchase,
    { title: t('purchase.editTerms.title'), note, mutation: 'changeTerms', submit: t('common.save') },
    <>
      <Hidden values={{ termsVersion: purchase.termsVersion, ...buildPresetFields(visit, terms), ...fixedValues }} />
      {isFixed ? <MinimumFields terms={terms} /> : <TermsFields terms={terms} />}
    </>,
  );
}
