// The forms in a joint sale's table of offers. They move the contract's deadline for deliveries, correct or withdraw a
// buyer's offer, and correct the prices that traders pay.
import { maySend } from '../../api/mutations';
import { Input, MenuForm, Notice } from '../../components';
import { EarlierPaper } from '../../parts/corrections/earlier-paper';
import { WithSupplierSearch } from '../../parts/pickers/find-supplier';
import { isCoordinator, useMemberVisit, useVisit } from '../../visit';
import { describePrices, GatePriceFields, OfferFields, type GatePrices, type Offer } from './price-fields';
import type { OfSale, StaffData } from './staff.query';

export function MoveDate({ sale }: OfSale) {
  const { t } = useVisit();
  if (!maySend(sale, 'moveSaleDate')) return null;
  return (
    <MenuForm
      title={t('mend.moveDate')}
      heading={t('sale.move.title')}
      mutation="moveSaleDate"
      values={{ saleId: sale.id }}
      submit={t('sale.move.submit')}
    >
      <small>{t('sale.move.help')}</small>
      <Input
        name="deliveryDueAt"
        day="end"
        label={t('sale.fields.deliverUntil')}
        value={sale.contract?.deliveryDueAt}
      />
    </MenuForm>
  );
}

const isProposedContract = ({ kind }: StaffData['sale']['proposals'][number]): boolean => kind === 'AWARD';

/** The forms that correct and withdraw a buyer's offer. An offer that is under contract can't be withdrawn. */
export function MendOffer({
  sale,
  suppliers,
  offer,
}: Pick<StaffData, 'sale' | 'suppliers'> & { readonly offer: Offer }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const { buyer, deliveryDueAt, expiresAt, evidence } = offer;
  const isContracted = sale.contract?.buyer?.id === buyer?.id;
  const affectsContract = isContracted || sale.proposals.some(isProposedContract);
  if (!buyer || !maySend(sale, 'recordSaleOffer')) return null;
  // Only a coordinator may change an offer that is under contract, or any offer while a contract awaits approval.
  if (affectsContract && !isCoordinator(visit)) return null;
  // A lot is a shipment to the buyer. It has a `result` once the buyer was billed for it.
  const hasBilledLots = isContracted && sale.lots.some(({ result }) => result);
  // Offers have no ids, so `corrects` names an offer by its buyer.
  const values = { saleId: sale.id, corrects: buyer.id };
  return (
    <>
      <WithSupplierSearch of={suppliers}>
        <MenuForm
          mutation="recordSaleOffer"
          title={t('mend.correct')}
          values={values}
          submit={t('mend.saveCorrection')}
          done={t('sale.correct.offerDone')}
        >
          {affectsContract && <small>{t('sale.correct.offerHelp')}</small>}
          {hasBilledLots && <small>{t('sale.correct.billedLots')}</small>}
          <OfferFields sale={sale} suppliers={suppliers} wrong={offer} />
        </MenuForm>
      </WithSupplierSearch>
      {/* Without prices, the mutation withdraws the offer. */}
      {!isContracted && (
        <MenuForm
          mutation="recordSaleOffer"
          title={t('mend.withdraw')}
          isDangerous
          values={{ ...values, buyerId: buyer.id, deliveryDueAt, expiresAt }}
          submit={t('sale.withdraw.offer')}
          done={t('sale.withdraw.offerDone')}
        >
          <EarlierPaper of={evidence} isHidden />
        </MenuForm>
      )}
    </>
  );
}

/** The form that corrects the `noted` gate prices. Gate prices are those that traders pay a member that sells alone. */
export function CorrectGatePrices({ sale, noted }: OfSale & { readonly noted: GatePrices }) {
  const { t } = useVisit();
  if (!maySend(sale, 'noteGatePrices')) return null;
  return (
    <MenuForm
      title={t('mend.correct')}
      heading={t('sale.correct.gatePrices')}
      mutation="noteGatePrices"
      values={{ saleId: sale.id, wrongNotedAt: noted.notedAt }}
      submit={t('mend.saveCorrection')}
    >
      {(sale.offers.length > 0 || sale.contract) && <small>{t('sale.correct.gateHelp')}</small>}
      <GatePriceFields sale={sale} wrong={noted} />
    </MenuForm>
  );
}

/** Shows what corrected gate prices change, to the person who puts them into effect by sharing the proceeds again. */
export function WaitingGatePrices({ sale: { gateCorrection } }: OfSale) {
  const { t, format } = useVisit();
  if (!gateCorrection) return null;
  return (
    <Notice tone="wait" title={t('sale.correct.gateWaits')}>
      {t('sale.correct.gateEffect', {
        formerPrices: describePrices({ format }, gateCorrection.formerPrices),
        prices: describePrices({ format }, gateCorrection.prices),
        formerAlone: format.money(gateCorrection.formerAlone),
        alone: format.money(gateCorrection.alone),
      })}
    </Notice>
  );
}
