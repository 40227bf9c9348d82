// A member returns empties, such as bottles or crates, and gets their deposit back with the next billing. The empties
// may come from this round or from earlier rounds of the same supply agreement. An "extra" is an article of one round
// that is not on its price list, or has another price.
import { Type } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import { accept, Decimal, described, optional, refuse, type Command } from '@jointly/kernel';
import { requiresMembership, requiresRole, type MemberLookups } from '../../../authority';
import { enterpriseIdSchema, nonEmptyListSchema, type FieldValues } from '../../../framework/schemas';
import { articleQuantitySchema } from '../events/billing';
import { minorAt, lineAmountRefusal } from '../price-list/article';
import type { RoundEvent } from '../events';
import { getRoundArticles } from '../extras/articles';
import { withExtra } from '../extras/folds';
import { findFormerArticle } from '../extras/former-deposits';
import { refusal } from '../refusals';
import {
  calculateHeldEmpties,
  listNearbyRounds,
  nearbyRoundStreams,
  getReturnedEmpties,
  takenAtAnyPrice,
} from '../rules/held-empties';
import type { Round } from '../state';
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

/** The most articles that one member can return in a round. A correction of all of them still fits in one invoice. */
const mostArticles = 100;

const emptiesFields = {
  enterpriseId: described(enterpriseIdSchema, 'The member enterprise, as the register lists it. It needs no basket.'),
  lines: described(
    nonEmptyListSchema(articleQuantitySchema, mostArticles),
    'All that it has returned of these articles in this round. Zero takes an entry back.',
  ),
  isFromEarlierRounds: optional(Type.Boolean(), 'Has to be true if it returns more than it took in this round.'),
  isCorrection: optional(
    Type.Boolean(),
    'True if the earlier count was wrong, so that its bill is corrected. Otherwise a higher count is a further return, which is refunded.',
  ),
};
type Empties = FieldValues<typeof emptiesFields>;
type EmptiesRule = RoundRule<Empties, MemberLookups>;

/** An enterprise with a numbered basket can return empties even after it has left. Any other must be a member. */
const mayTakePart: EmptiesRule = (round, command, known) => {
  const basket = round.baskets.get(command.data.enterpriseId);
  if (basket?.number) return undefined;
  return requiresMembership(command, round, known) ?? roomRefusal(round, [command.data]);
};

const hasValidLines: EmptiesRule = (round, { data: { enterpriseId, lines, isFromEarlierRounds } }, known) => {
  const earlierCodes = round.empties?.get(enterpriseId)?.keys() ?? [];
  const codes = uniq([...earlierCodes, ...lines.map(({ article }) => article)]);
  if (codes.length > mostArticles)
    return refusal('HAND_OUT_TOO_LONG', { most: mostArticles, each: mostArticles, field: 'lines' });
  return linesRefusal(getRoundArticles(round, known), lines, 'lines', ({ quantity }, article, field) => {
    const { code, name, deposit } = article;
    // The empties of a listed article at another price are returned under the listed code.
    const isListedAtOtherPrice = round.extras?.get(code)?.basedOn !== undefined;
    if (!deposit || isListedAtOtherPrice) return refusal('NO_DEPOSIT', { name, field: `${field}.article` });
    if (!isFromEarlierRounds && new Decimal(quantity).gt(takenAtAnyPrice(round, enterpriseId, code)))
      return refusal('MORE_EMPTIES_THAN_TAKEN', { name });
    return (
      decimalsRefusal({ quantity }, article, field) ??
      lineAmountRefusal(minorAt(deposit, quantity), `${field}.quantity`)
    );
  });
};

/** A member can return only the empties that it holds. An earlier entry can always be lowered. */
const areHeld: EmptiesRule = (round, { data: { enterpriseId, lines } }, known) => {
  const nearbyRounds = listNearbyRounds(round, known);
  return linesRefusal(getRoundArticles(round, known), lines, 'lines', ({ quantity }, { code, name, unit }, field) => {
    const returnable = calculateHeldEmpties(round, nearbyRounds, enterpriseId, code);
    const recordedEarlier = getReturnedEmpties(round, enterpriseId, code);
    const most = Decimal.max(returnable, recordedEarlier);
    const heldQuantity = { value: most.toFixed(), unit };
    return most.lt(quantity)
      ? refusal('MORE_EMPTIES_THAN_HELD', { name, held: heldQuantity, field: `${field}.quantity` })
      : undefined;
  });
};

/** Finds the returned articles that only earlier rounds had. They are added to this round as unlisted articles. */
const findFormerArticles = (round: Round, { association, data }: Command<Empties>, known: RoundLookups) =>
  uniq(data.lines.map(({ article }) => article))
    .filter((code) => !getRoundArticles(round, known).has(code))
    .flatMap((code) => findFormerArticle(round, { association, member: data.enterpriseId, code }, known) ?? []);

export const RecordRoundEmpties = roundCommand<RoundLookups & MemberLookups, typeof emptiesFields>({
  type: 'RecordRoundEmpties',
  description:
    'A coordinator or an inspector records the empties that a member returned, at most what it got with a deposit in this round and the 26 before it, and has not returned. Another person bills it, and the member gets the deposit back. It takes two people.',
  fields: emptiesFields,
  lookups: withRoundMember,
  // `data` is absent if a page only asks whether to offer the form. The other rounds need not be loaded for that.
  lookupsOf: (round, association, data) => (data ? nearbyRoundStreams(round, association) : {}),
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [isReceived, isNotBusy, mayTakePart],
  decide(command, presentRound, known) {
    const { roundId, enterpriseId, lines, isCorrection } = command.data;
    const addedArticles = findFormerArticles(presentRound, command, known).map((extra) => ({ roundId, ...extra }));
    // The lines are checked here and not in `rules`, because they need these added articles.
    const round = addedArticles.reduce((state, extra) => withExtra(state, extra, command.actor), presentRound);
    const emptiesRefusal = hasValidLines(round, command, known) ?? areHeld(round, command, known);
    if (emptiesRefusal) return refuse(emptiesRefusal);
    const additions = addedArticles.map((data): RoundEvent => ({ type: 'RoundExtraSet', data }));
    const returned = { roundId, enterpriseId, lines, ...(isCorrection && { isCorrection }) };
    return accept<RoundEvent>(...additions, { type: 'RoundEmptiesReturned', data: returned });
  },
});
