// Moves a promise that was entered for the wrong member, with its deliveries, advances and part of the proceeds.
import { accept, ifSet, type Command } from '@jointly/kernel';
import type { MemberLookups } from '../../../authority';
import type { AccountLookups } from '../../../accounts/lookups';
import { withEnterprise } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { bookOf, ownAccountStream } from '../../../framework/streams';
import { findConsent, mayMove, moveFields, recordMove, type MovedBetween } from '../../../joint-action/moving';
import type { Consent } from '../../../parts/evidence';
import type { JointSaleEvent } from '../events';
import { withDelivery } from '../evolve-deliveries';
import { hasStanding, listMemberDeliveries, isSharedAgain, withMovedStanding } from '../moved-promise';
import { refusal } from '../refusals';
import { hasRoomForMember, type SaleRule } from '../rules';
import type { Sale } from '../state';
import { deliveredEvent, removedEvent } from './delivery';
import { decideSharing } from './proceeds';
import { saleCommand } from './sale-command';

type Confirmed = Command<MovedBetween & { readonly saleId: string; readonly consent: Consent }>;

/** The most deliveries that can move. Each takes two events, which must fit in one append with a new sharing. */
const mostDeliveries = 50;

const onlyWrongMemberHasPromised: SaleRule<MovedBetween> = (sale, { data }) => {
  if (!sale.promises.has(data.fromEnterpriseId)) return noSuch('promise of this member', 'fromEnterpriseId');
  if (sale.promises.has(data.enterpriseId)) return refusal('HAS_OWN_PROMISE');
  const isTooLong = listMemberDeliveries(sale, data.fromEnterpriseId).length > mostDeliveries;
  return isTooLong ? refusal('TOO_MANY_DELIVERIES', { most: mostDeliveries }) : undefined;
};

/** Gives the promise to the right member, moves each delivery to that member, and empties the wrong promise. */
function movingEvents(command: Confirmed, sale: Sale): JointSaleEvent[] {
  const { saleId, enterpriseId, fromEnterpriseId, consent } = command.data;
  const ofRightMember = { saleId, enterpriseId, consent };
  const deliveries = listMemberDeliveries(sale, fromEnterpriseId).flatMap(([movedFrom, wrongDelivery]) => {
    const { grade, quantity, weighedAt, plots } = wrongDelivery;
    const weighing = { ...ofRightMember, grade, quantity, weighedAt, movedFrom, ...ifSet({ plots: plots?.slice() }) };
    return [deliveredEvent(sale, command, weighing, movedFrom), removedEvent(movedFrom, wrongDelivery, weighing)];
  });
  const promised = [...sale.promises.get(fromEnterpriseId, [])];
  const standingField = hasStanding(sale, fromEnterpriseId) && { standingFrom: fromEnterpriseId };
  return [
    { type: 'SalePromised', data: { ...ofRightMember, promised, ...standingField } },
    ...deliveries,
    {
      type: 'SalePromised',
      data: { saleId, enterpriseId: fromEnterpriseId, consent, promised: [], movedTo: enterpriseId },
    },
  ];
}

/** Returns the sale as it will be after these events, so that the same command can share the proceeds again. */
function withMove(sale: Sale, { enterpriseId, fromEnterpriseId }: MovedBetween, events: readonly JointSaleEvent[]) {
  const promises = sale.promises.mapKeys((id) => (id === fromEnterpriseId ? enterpriseId : id));
  return events.reduce<Sale>(
    (movedSale, event) => (event.type === 'SaleDelivered' ? withDelivery(movedSale, event.data) : movedSale),
    { ...withMovedStanding(sale, fromEnterpriseId, enterpriseId), promises },
  );
}

function carryOut(command: Confirmed, sale: Sale, known: MemberLookups) {
  const events = movingEvents(command, sale);
  if (!isSharedAgain(sale, command.data)) return accept(...events);
  const movedSale = withMove(sale, command.data, events);
  const sharing = decideSharing(command, movedSale, known as MemberLookups & AccountLookups);
  return accept(...events, ...sharing.events);
}

export const MoveSalePromise = saleCommand<MemberLookups, typeof moveFields>({
  type: 'MoveSalePromise',
  description:
    'A coordinator or treasurer moves a promise that was entered for the wrong member, with the right member’s signed paper. Its deliveries and advances follow, and proceeds that were shared out are shared again. Somebody who acts for neither member confirms it. It takes two people.',
  fields: moveFields,
  lookups: withEnterprise,
  lookupsOf: ({ saleId }, association) => ({ account: ownAccountStream(association, bookOf(saleId)) }),
  allowed: mayMove,
  rules: [onlyWrongMemberHasPromised, hasRoomForMember],
  decide(command, sale, known) {
    const consent = findConsent(command.data);
    // The move is only recorded at first. It is carried out once a second person has confirmed it.
    if (!consent) return recordMove(command, sale);
    return carryOut({ ...command, data: { ...command.data, consent } }, sale, known);
  },
});
