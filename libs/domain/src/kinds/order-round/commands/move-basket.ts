// Moves a basket that was entered for the wrong member, with its goods and its part of the freight.
import { accept, type Command } from '@jointly/kernel';
import type { MemberLookups } from '../../../authority';
import { findConsent, mayMove, moveFields, recordMove, type MovedBetween } from '../../../joint-action/moving';
import { listChanges } from '../../../framework/changes';
import { noSuch } from '../../../framework/refusals';
import { getRoundArticles } from '../extras/articles';
import type { Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { billingEvents } from '../rules/billing';
import { takesPart, withMovedBasket, type BasketMove } from '../rules/moved-basket';
import { listMovedEmpties } from '../rules/moved-empties';
import type { Round } from '../state';
import { identifyBilling, lookUpBook } from './own-book';
import {
  isNotBusy,
  roomRefusal,
  roundCommand,
  withRoundMember,
  type RoundLookups,
  type RoundRule,
} from './round-command';

const onlyWrongMemberTakesPart: RoundRule<MovedBetween> = (round, { data }) => {
  if (!takesPart(round, data.fromEnterpriseId)) return noSuch('basket of this member', 'fromEnterpriseId');
  return takesPart(round, data.enterpriseId) ? refusal('HAS_OWN_BASKET') : roomRefusal(round, [data]);
};

/**
 * Builds the events that bill the move at once, if the round was billed already. If other changes are unbilled, there
 * are no events, and a treasurer bills the move together with those changes.
 */
function rebillingEvents(command: Command<BasketMove>, round: Round, known: RoundLookups) {
  if (!round.billing || round.isUnbilled) return [];
  // The association's reserve pays no more than it did before the move.
  const book = { ...lookUpBook(command, round, known), reserve: 0 };
  const after = withMovedBasket(round, command.data);
  return billingEvents(after, getRoundArticles(round, known), book, identifyBilling(command, known));
}

/** Shows the person who confirms the move which empties follow the basket. */
export function listMoveChanges(round: Round, articles: Articles, { fromEnterpriseId }: MovedBetween) {
  const lines = listMovedEmpties(round, articles, fromEnterpriseId);
  const movedEmpties = lines.map(({ article, quantity }) => ({ article, movedEmpties: quantity }));
  return listChanges({}, { movedEmpties }, {});
}

export const MoveRoundBasket = roundCommand<RoundLookups & MemberLookups, typeof moveFields>({
  type: 'MoveRoundBasket',
  description:
    'A coordinator or treasurer moves a basket that was entered for the wrong member, with the right member’s signed paper. Its goods, returned empties, freight and bill follow. Somebody who acts for neither member confirms it. It takes two people.',
  fields: moveFields,
  lookups: withRoundMember,
  allowed: mayMove,
  rules: [isNotBusy, onlyWrongMemberTakesPart],
  decide(command, round, known) {
    const { roundId, enterpriseId, fromEnterpriseId } = command.data;
    const consent = findConsent(command.data);
    // The move is only recorded at first. It is carried out once a second person has confirmed it.
    if (!consent) return recordMove(command, round);
    const empties = listMovedEmpties(round, getRoundArticles(round, known), fromEnterpriseId);
    const data = { roundId, enterpriseId, fromEnterpriseId, consent, empties };
    return accept({ type: 'BasketMoved' as const, data }, ...rebillingEvents({ ...command, data }, round, known));
  },
});
