// The entries of a round's menu for officers. They are the same on all its tabs.
import { maySend } from '../../../api/mutations';
import { Input, MenuForm, MenuFormWithReason, MenuLink } from '../../../components';
import { useMemberVisit, keepsBooks } from '../../../visit';
import { CollectionFields } from '../collection';
import { actsAsCoordinator } from '../list';
import { handsOutGoods, linkToPickup } from '../pickup/day';
import { linkToArticle, mayTakeNewerPrices } from './newer-prices';
import type { StaffProps } from './query';

function MoveDeadline({ round: { id, phase, closesAt } }: StaffProps) {
  const { t } = useMemberVisit();
  const isOpen = phase === 'OPEN';
  return (
    <MenuForm
      title={t(isOpen ? 'round.edit.deadline' : 'round.edit.reopen')}
      mutation="changeRoundDeadline"
      values={{ roundId: id, closes: 'later' }}
      submit={t('round.edit.saveDeadline')}
    >
      <Input name="closesAt" value={isOpen ? closesAt : undefined} required />
    </MenuForm>
  );
}

function ChangeCollection({ round }: StaffProps) {
  const { t } = useMemberVisit();
  return (
    <MenuForm
      title={t('round.edit.collection')}
      note={t('round.edit.whoIsTold')}
      mutation="changeRoundCollection"
      values={{ roundId: round.id }}
      submit={t('round.edit.saveCollection')}
    >
      <CollectionFields of={round} />
    </MenuForm>
  );
}

function CallOff({ round: { id } }: StaffProps) {
  const { t, linkTo } = useMemberVisit();
  return (
    <MenuFormWithReason
      title={t('round.edit.callOff')}
      submit={t('mend.callOff')}
      mutation="cancelOrderRound"
      values={{ roundId: id }}
      then={linkTo('rounds', id)}
      isDangerous
    />
  );
}

export function RoundMenu({ round }: StaffProps) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const { id, places, receivedAt, priceList } = round;
  const placesLabel = t(places.length > 0 ? 'round.places.edit' : 'round.places.offer');
  return (
    <>
      {round.orderedAt && handsOutGoods(visit) && (
        <MenuLink href={linkToPickup(visit, round)} label={t('pickup.title')} />
      )}
      {maySend(round, 'changeRoundDeadline') && <MoveDeadline round={round} />}
      {maySend(round, 'changeRoundCollection') && <ChangeCollection round={round} />}
      {maySend(round, 'setRoundPlaces') && <MenuLink href={linkTo('rounds', id, 'edit-places')} label={placesLabel} />}
      {mayTakeNewerPrices(round) && (
        <MenuLink href={linkToArticle(visit, round)} label={t('round.newPrices.changeArticle')} />
      )}
      {receivedAt && maySend(round, 'recordRoundReceipt') && (
        <MenuLink href={linkTo('rounds', id, 'receipt')} label={t('round.receipt.correct')} />
      )}
      {receivedAt && !round.orderSkippedAt && keepsBooks(visit) && (
        <MenuLink href={linkTo('rounds', id, 'return')} label={t('returns.title')} />
      )}
      {priceList?.hasPricesAlone && actsAsCoordinator(visit) && (
        <MenuLink href={linkTo('rounds', priceList.id)} label={t('code.CorrectPriceAlone')} />
      )}
      {round.agreement && actsAsCoordinator(visit) && (
        <MenuLink href={linkTo('rounds', round.agreement.id, 'open')} label={t('round.again')} />
      )}
      {maySend(round, 'cancelOrderRound') && <CallOff round={round} />}
    </>
  );
}
