// Takes a basket that its member never ordered out of a round, after the order was placed.
import { FoldedForm, SignedPaperInput } from '../../../components';
import { useMemberVisit } from '../../../visit';
import type { Basket } from '../fields.query';
import { isCoordinator } from '../list';
import { isPositive } from '../words';
import type { StaffProps } from './query';

export function TakeOutBasket({ round, basket }: StaffProps & { readonly basket: Basket }) {
  const visit = useMemberVisit();
  const { t, linkTo, who } = visit;
  const { enterprise, status, lines } = basket;
  const isDelivered = round.phase === 'RECEIVED' || round.phase === 'BILLED';
  // After the delivery, a hand-out of nothing has to be recorded first.
  const hasNoGoods = round.phase === 'ORDERED' || (isDelivered && !lines.some(({ taken }) => isPositive(taken ?? '0')));
  const isOwn = who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  if (status !== 'FILLED' || !hasNoGoods || !isCoordinator(visit) || isOwn) return null;
  return (
    <FoldedForm
      title={t('round.takeOut.title')}
      submit={t('round.takeOut.submit')}
      look="plain"
      mutation="setBasket"
      values={{ roundId: round.id, enterpriseId: enterprise?.id }}
      then={linkTo('rounds', round.id, 'baskets')}
      done={t('round.takeOut.done')}
    >
      <p>{t('round.takeOut.about')}</p>
      <SignedPaperInput />
    </FoldedForm>
  );
}
