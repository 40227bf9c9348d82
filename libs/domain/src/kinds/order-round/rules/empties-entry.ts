// Calculates what an entry of returned empties refunds, and how much of that exceeds the deposits that the member has
// paid. The command and its approver's card both use this. Amounts are in minor units, without tax.
import { uniqBy } from 'es-toolkit';
import { Decimal, type PersonId } from '@jointly/kernel';
import type { RoundData } from '../events';
import type { ArticleQuantity } from '../events/billing';
import type { Extra } from '../events/extras';
import { withEmpties } from '../evolve-hand-outs';
import { withExtras } from '../extras/articles';
import { buildDepositExtra, sumHeldDeposits } from '../extras/deposits';
import { withExtra } from '../extras/folds';
import type { Articles } from '../price-list/price-list';
import type { Round } from '../state';
import { getReturnedEmpties } from './held-empties';

export type EmptiesInput = Pick<
  RoundData<'RoundEmptiesReturned'>,
  'roundId' | 'enterpriseId' | 'byDeposit' | 'depositTaxRate' | 'heldElsewhere'
> & { readonly lines?: readonly ArticleQuantity[] };

export interface EmptiesEntry extends EmptiesInput {
  /** All that the member has returned of these articles, including the empties of `byDeposit`. */
  readonly lines: ArticleQuantity[];
  readonly addedArticles: readonly Extra[];
  /** The round with the added articles, and without this entry. */
  readonly round: Round;
  readonly by: PersonId;
}

/** @param formerArticles the articles of the input's lines that only earlier rounds had */
export function readEmptiesEntry(
  presentRound: Round,
  input: EmptiesInput,
  by: PersonId,
  formerArticles: readonly Extra[] = [],
): EmptiesEntry {
  const { roundId, enterpriseId, byDeposit, depositTaxRate } = input;
  const addedArticles = [...formerArticles];
  let lines = [...(input.lines ?? [])];
  if (byDeposit) {
    const extra = buildDepositExtra(byDeposit.deposit, depositTaxRate);
    const total = Decimal.sum(getReturnedEmpties(presentRound, enterpriseId, extra.code), byDeposit.quantity);
    lines = uniqBy([...lines, { article: extra.code, quantity: total.toFixed() }], ({ article }) => article);
    if (!presentRound.extras?.has(extra.code)) addedArticles.push(extra);
  }
  const round = addedArticles.reduce((state, extra) => withExtra(state, { roundId, ...extra }, by), presentRound);
  return { ...input, lines, addedArticles, round, by };
}

/** `refund` is negative for a lowered count. `held` are the member's deposits before the entry. */
export function calculateEmptiesRefund(entry: EmptiesEntry, listedArticles: Articles) {
  const { round, roundId, enterpriseId, lines, heldElsewhere, by } = entry;
  const articles = withExtras(round, listedArticles);
  const heldHere = sumHeldDeposits(round, articles, enterpriseId);
  const refund =
    heldHere - sumHeldDeposits(withEmpties(round, { roundId, enterpriseId, lines }, by), articles, enterpriseId);
  const held = Math.max(0, heldHere + (heldElsewhere?.minor ?? 0));
  return { refund, held, excess: Math.max(0, refund - held) };
}
