import { maySend } from '../../api/mutations';
import { LinkButton, Notice, Row } from '../../components';
import { fingerprint } from '../../components/form-identity';
import { addressWithForm } from '../../components/menu/address';
import { useVisit } from '../../visit';
import type { OfSale } from './staff.query';

/** Opens the forms that the table of offers has in its menus. */
function CorrectionButtons({ sale }: OfSale) {
  const visit = useVisit();
  const { id: saleId, contract, offers, gatePrices } = sale;
  const button = (mutation: 'recordSaleOffer' | 'noteGatePrices', wrong: object, label: string) => {
    const row = fingerprint({ mutation, values: { saleId, ...wrong } });
    return (
      maySend(sale, mutation) && <LinkButton href={addressWithForm(visit, { form: mutation, row })}>{label}</LinkButton>
    );
  };
  const corrects = (contract ?? offers[0])?.buyer?.id;
  return (
    <Row>
      {corrects && button('recordSaleOffer', { corrects }, visit.t('sale.correct.buyersPrices'))}
      {button('noteGatePrices', { wrongNotedAt: gatePrices.at(-1)?.notedAt }, visit.t('sale.correct.gatePrices'))}
    </Row>
  );
}

/** The reason matters until the sale ends, and after that if it keeps the gain an estimate. */
export function RejectedPrices({ sale }: OfSale) {
  const { rejectionReason, phase, gainProof, promisesDueAt } = sale;
  const { t } = useVisit();
  const isOver = phase === 'CANCELLED' || (phase === 'CLOSED' && gainProof !== 'REJECTED');
  if (!rejectionReason || isOver) return null;
  return (
    <>
      <Notice tone="bad" title={t('sale.pricesRejected')}>
        {rejectionReason}
      </Notice>
      {promisesDueAt && <CorrectionButtons sale={sale} />}
    </>
  );
}
