// A member returns empties, and gets their deposit back with the next billing.
import { Type } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { accept, Decimal, described, optional, refuse } from '@jointly/kernel';
import { requiresMembership, requiresRole, type MemberLookups } from '../../../authority';
import { enterpriseIdSchema, nonEmptyListSchema, type FieldValues } from '../../../framework/schemas';
import { articleQuantitySchema } from '../events/billing';
import { minorAt, partRefusal } from '../price-list/article';
import { articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { heldEmpties, listNearbyRounds, nearbyRoundStreams, returnedIn } from '../rules/held-empties';
import { takenOf } from '../rules/quantities';
import {
  decimalsRefusal,
  isNotBusy,
  isReceived,
  linesRefusal,
  roomRefusal,
  roundCommand,
  withRoundMember,
  type RoundLookups,
  type RoundRule,
} from './round-command';

/** The most articles of one member, so that its corrections still fit in one invoice. */
const most = 100;

const empties = {
  enterpriseId: described(enterpriseIdSchema, 'The member enterprise, as the register lists it. It needs no basket.'),
  lines: described(
    nonEmptyListSchema(articleQuantitySchema, most),
    'All that it has returned of these articles in this round. Zero takes an entry back.',
  ),
  isFromEarlierRounds: optional(Type.Boolean(), 'Has to be true if it returns more than it took in this round.'),
};
type EmptiesRule = RoundRule<FieldValues<typeof empties>, MemberLookups>;

/** A former member can return what it took. */
const mayTakePart: EmptiesRule = (round, command, known) =>
  round.baskets.get(command.data.enterpriseId)?.number
    ? undefined
    : (requiresMembership(command, round, known) ?? roomRefusal(round, [command.data]));

const hasValidLines: EmptiesRule = (round, { data: { enterpriseId, lines, isFromEarlierRounds } }, known) => {
  const codes = uniq([...(round.empties?.get(enterpriseId)?.keys() ?? []), ...lines.map(({ article }) => article)]);
  if (codes.length > most) return refusal('HAND_OUT_TOO_LONG', { most, each: most, field: 'lines' });
  return linesRefusal(articlesOf(known), lines, 'lines', ({ quantity }, article, field) => {
    const { code, name, deposit } = article;
    if (!deposit) return refusal('NO_DEPOSIT', { name, field: `${field}.article` });
    if (!isFromEarlierRounds && new Decimal(quantity).gt(takenOf(round, enterpriseId, code)))
      return refusal('MORE_EMPTIES_THAN_TAKEN', { name });
    return (
      decimalsRefusal({ quantity }, article, field) ?? partRefusal(minorAt(deposit, quantity), `${field}.quantity`)
    );
  });
};

/** An entry can always be lowered. */
const areHeld: EmptiesRule = (round, { data: { enterpriseId, lines } }, known) => {
  const nearby = listNearbyRounds(round, known);
  return linesRefusal(articlesOf(known), lines, 'lines', ({ quantity }, { code, name, unit }, field) => {
    const most = Decimal.max(heldEmpties(round, nearby, enterpriseId, code), returnedIn(round, enterpriseId, code));
    const held = { value: most.toFixed(), unit };
    return most.lt(quantity)
      ? refusal('MORE_EMPTIES_THAN_HELD', { name, held, field: `${field}.quantity` })
      : undefined;
  });
};

export const RecordRoundEmpties = roundCommand<RoundLookups & MemberLookups, typeof empties>({
  type: 'RecordRoundEmpties',
  description:
    'A coordinator or an inspector records the empties that a member returned, at most what it got with a deposit in this round and the 26 before it, and has not returned. Another person bills it, and the member gets the deposit back. It takes two people.',
  fields: empties,
  lookups: withRoundMember,
  // Only the decision reads the other rounds, so that a page need not load them to offer the form.
  lookupsOf: (round, association, data) => (data ? nearbyRoundStreams(round, association) : {}),
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [isReceived, isNotBusy, mayTakePart, hasValidLines],
  decide(command, round, known) {
    const { roundId, enterpriseId, lines } = command.data;
    const refused = areHeld(round, command, known);
    return refused ? refuse(refused) : accept({ type: 'RoundEmptiesReturned', data: { roundId, enterpriseId, lines } });
  },
});
