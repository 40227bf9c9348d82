// The form with which a coordinator removes a basket from a round after the order was placed, because the member never
// ordered that basket. The form sends `setBasket` without any lines.
import { MenuForm, SignedPaperInput } from '../../../components';
import { useMemberVisit } from '../../../visit';
import type { Basket } from '../fields.query';
import { actsAsCoordinator } from '../list';
import { isPositive } from '../words';
import type { StaffProps } from './query';

export function TakeOutBasket({ round, basket }: StaffProps & { readonly basket: Basket }) {
  const visit = useMemberVisit();
  const { t, linkTo, who } = visit;
  const { enterprise, status, lines } = basket;
  const isDelivered = round.phase === 'RECEIVED' || round.phase === 'BILLED';
  // After the delivery, the basket can be removed only once it is recorded that the member took nothing.
  const tookNothing = isDelivered && !lines.some(({ taken }) => isPositive(taken ?? '0'));
  const hasNoGoods = round.phase === 'ORDERED' || tookNothing;
  const isViewersOwnBasket = who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  if (status !== 'FILLED' || !hasNoGoods) return null;
  if (!actsAsCoordinator(visit) || isViewersOwnBasket) return null;
  return (
    <MenuForm
      title={t('round.takeOut.title')}
      submit={t('round.takeOut.submit')}
      isDangerous
      note={visit.format.name(enterprise)}
      mutation="setBasket"
      values={{ roundId: round.id, enterpriseId: enterprise?.id }}
      then={linkTo('rounds', round.id, 'baskets')}
      done={t('round.takeOut.done')}
    >
      <p>{t('round.takeOut.about')}</p>
      <SignedPaperInput />
    </MenuForm>
  );
}
