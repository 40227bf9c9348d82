// A member returns empties, such as bottles or crates, and gets their deposit back with the next billing. The empties
// are named by an article of this round or of the supplier's earlier rounds, or only by their deposit. An "extra" is an
// article of one round that is not on its price list, or has another price.
import { Type } from '@sinclair/typebox';
import { uniq } from 'es-toolkit';
import {
  accept,
  Decimal,
  described,
  ifSet,
  inputRefusal,
  money,
  optional,
  refuse,
  type Command,
} from '@jointly/kernel';
import {
  isNotClusterAgent,
  needsSecondPerson,
  requiresBookkeeperRole,
  requiresMembership,
  requiresRole,
  type MemberLookups,
} from '../../../authority';
import { requireExisting } from '../../../framework/existing';
import { enterpriseIdSchema, nonEmptyListSchema, type FieldValues } from '../../../framework/schemas';
import { moneyRefusal } from '../../../joint-action/amounts';
import { articleQuantitySchema } from '../events/billing';
import { depositFields } from '../events/empties';
import { withCodes } from '../price-list/aliases';
import { articlesOf } from '../price-list/price-list';
import { minorAt, lineAmountRefusal } from '../price-list/article';
import type { RoundEvent } from '../events';
import { getRoundArticles } from '../extras/articles';
import { buildDepositExtra, isByDeposit } from '../extras/deposits';
import { findFormerArticle } from '../extras/former-deposits';
import { unfitRefusal } from '../extras/stated-extra';
import { refusal } from '../refusals';
import { calculateEmptiesRefund, readEmptiesEntry, type EmptiesEntry } from '../rules/empties-entry';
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
  lines: optional(
    nonEmptyListSchema(articleQuantitySchema, mostArticles),
    'All that it has returned of these articles in this round. Zero takes an entry back. Required unless `byDeposit` is given.',
  ),
  ...depositFields,
  isFromEarlierRounds: optional(Type.Boolean(), 'Has to be true if it returns more than it took in this round.'),
  isCorrection: optional(
    Type.Boolean(),
    'True if the earlier count was wrong, so that its bill is corrected. Otherwise a higher count is a further return, which is refunded.',
  ),
};
type Empties = FieldValues<typeof emptiesFields> & { readonly roundId: string };
type Lookups = RoundLookups & MemberLookups;
type EmptiesRule = RoundRule<Empties, MemberLookups>;

/** An enterprise with a numbered basket can return empties even after it has left. Any other must be a member. */
const mayTakePart: EmptiesRule = (round, command, known) => {
  const basket = round.baskets.get(command.data.enterpriseId);
  if (basket?.number) return undefined;
  return requiresMembership(command, round, known) ?? roomRefusal(round, [command.data]);
};

const hasValidDeposit: EmptiesRule = (round, { data: { byDeposit, depositTaxRate } }) =>
  byDeposit &&
  (moneyRefusal(round, byDeposit.deposit, 'byDeposit.deposit') ??
    lineAmountRefusal(minorAt(byDeposit.deposit, String(byDeposit.quantity)), 'byDeposit.deposit') ??
    unfitRefusal(round, buildDepositExtra(byDeposit.deposit, depositTaxRate)));

const hasValidLines: EmptiesRule = (round, { data: { enterpriseId, lines = [], isFromEarlierRounds } }, known) => {
  const earlierCodes = round.empties?.get(enterpriseId)?.keys() ?? [];
  const codes = uniq([...earlierCodes, ...lines.map(({ article }) => article)]);
  if (codes.length > mostArticles)
    return refusal('HAND_OUT_TOO_LONG', { most: mostArticles, each: mostArticles, field: 'lines' });
  return linesRefusal(getRoundArticles(round, known), lines, 'lines', ({ quantity }, article, field) => {
    const { code, name, deposit } = article;
    // The empties of a listed article at another price are returned under the listed code.
    const isListedAtOtherPrice = round.extras?.get(code)?.basedOn !== undefined;
    if (!deposit || isListedAtOtherPrice) return refusal('NO_DEPOSIT', { name, field: `${field}.article` });
    const isOfThisRound = !isFromEarlierRounds && !isByDeposit(round, code);
    if (isOfThisRound && new Decimal(quantity).gt(takenAtAnyPrice(round, enterpriseId, code)))
      return refusal('MORE_EMPTIES_THAN_TAKEN', { name });
    return (
      decimalsRefusal({ quantity }, article, field) ??
      lineAmountRefusal(minorAt(deposit, quantity), `${field}.quantity`)
    );
  });
};

/** A member can return only the empties that it holds. An earlier entry can always be lowered. */
const areHeld: EmptiesRule = (round, { data: { enterpriseId, lines = [] } }, known) => {
  const nearbyRounds = listNearbyRounds(round, known);
  return linesRefusal(getRoundArticles(round, known), lines, 'lines', ({ quantity }, { code, name, unit }, field) => {
    if (isByDeposit(round, code)) return undefined;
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
  uniq(data.lines?.map(({ article }) => article) ?? [])
    .filter((code) => !getRoundArticles(round, known).has(code))
    .flatMap((code) => findFormerArticle(round, { association, member: data.enterpriseId, code }, known) ?? []);

const readEntry = (round: Round, command: Command<Empties>, known: RoundLookups) =>
  readEmptiesEntry(round, command.data, command.actor, findFormerArticles(round, command, known));

function entryRefusal({ round, lines }: EmptiesEntry, command: Command<Empties>, known: Lookups) {
  if (lines.length === 0) return inputRefusal('lines', 'must be given, unless `byDeposit` is');
  const withAllLines = { ...command, data: { ...command.data, lines } };
  return hasValidLines(round, withAllLines, known) ?? areHeld(round, withAllLines, known);
}

/**
 * Once a member has returned empties by their deposit, all its empties are compared with its paid deposits. Otherwise
 * the same jars could be refunded again under their article.
 */
function isComparedWithDeposits({ round, enterpriseId, byDeposit, heldElsewhere, lines }: EmptiesEntry): boolean {
  const codes = [...lines.map(({ article }) => article), ...(round.empties?.get(enterpriseId)?.keys() ?? [])];
  return Boolean(byDeposit ?? heldElsewhere) || codes.some((code) => isByDeposit(round, code));
}

/** A lowered count first takes back what was approved beyond the paid deposits. */
function describeComparison(entry: EmptiesEntry, known: Lookups) {
  const { round, enterpriseId, byDeposit, depositTaxRate, heldElsewhere, by: recordedById } = entry;
  const { refund, excess } = calculateEmptiesRefund(entry, articlesOf(known));
  const approvedEarlier = round.beyondDeposits?.get(enterpriseId)?.minor ?? 0;
  const beyondDeposits = money(Math.max(0, approvedEarlier + Math.min(refund, excess)), round.currency);
  return { ...ifSet({ byDeposit, depositTaxRate, heldElsewhere }), beyondDeposits, recordedById };
}

const recordEmpties = roundCommand<Lookups, typeof emptiesFields>({
  type: 'RecordRoundEmpties',
  description:
    'A coordinator or an inspector records the empties that a member returned. By article, that is at most what it got with a deposit in this round and the 26 before it, and has not returned. By deposit, a refund beyond the deposits that it has paid in all rounds waits for approval. Another person bills it, and the member gets the deposit back. It takes two people.',
  fields: emptiesFields,
  foundByServer: ['depositTaxRate', 'heldElsewhere'],
  lookups: withRoundMember,
  // `data` is absent if a page only asks whether to offer the form. The other rounds need not be loaded for that.
  lookupsOf: (round, association, data) => (data ? nearbyRoundStreams(round, association) : {}),
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [isReceived, isNotBusy, mayTakePart, hasValidDeposit],
  decide(command, round, known) {
    const { roundId, enterpriseId, isCorrection } = command.data;
    const entry = readEntry(round, command, known);
    // The lines are checked here and not in `rules`, because they need the entry's added articles.
    const emptiesRefusal = entryRefusal(entry, command, known);
    if (emptiesRefusal) return refuse(emptiesRefusal);
    const additions = entry.addedArticles.map((extra): RoundEvent => ({
      type: 'RoundExtraSet',
      data: { roundId, ...extra },
    }));
    const comparison = isComparedWithDeposits(entry) && describeComparison(entry, known);
    const returned = {
      roundId,
      enterpriseId,
      lines: entry.lines,
      ...(isCorrection && { isCorrection }),
      ...comparison,
    };
    return accept<RoundEvent>(...additions, { type: 'RoundEmptiesReturned', data: returned });
  },
});

export const RecordRoundEmpties = needsSecondPerson(
  recordEmpties,
  (state, sentCommand, known) => {
    const command = { ...sentCommand, data: withCodes(articlesOf(known), sentCommand.data) };
    const entry = readEntry(requireExisting(state), command, known);
    // An entry with wrong lines is refused at once.
    if (!isComparedWithDeposits(entry) || entryRefusal(entry, command, known)) return false;
    return calculateEmptiesRefund(entry, articlesOf(known)).excess > 0;
  },
  (...situation) => isNotClusterAgent(...situation) ?? requiresBookkeeperRole(...situation),
);
