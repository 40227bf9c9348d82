// What arrived, and what members took. Both are recorded only where they differ from what was expected.
import { Type, type Static } from '@sinclair/typebox';
import { Map } from 'immutable';
import { sumBy } from 'es-toolkit';
import { accept, Decimal, described, named, optional, type Refusal } from '@jointly/kernel';
import { requiresRole } from '../../../authority';
import { firstRefusalIn } from '../../../framework/first-refusal';
import { enterpriseIdSchema, objectSchema } from '../../../framework/schemas';
import { amountRefusal } from '../../../parts/amounts';
import { evidenceSchema, type Evidence } from '../../../parts/evidence';
import { largeQuantityRefusal } from '../../../parts/item';
import type { RoundEvent } from '../events';
import { articleQuantitySchema, type ArticleQuantity } from '../events/billing';
import { listPriceOf, minorAt, partRefusal, type Article } from '../price-list/article';
import { articleLimits, articlesOf } from '../price-list/price-list';
import { refusal } from '../refusals';
import { allotmentEvents, orderedOf, receivedOf, takenBy } from '../rules/allotment';
import type { Round } from '../state';
import {
  decimalsRefusal,
  isNotBusy,
  isReceived,
  linesRefusal,
  membersRefusal,
  roundCommand,
  withRound,
  type RoundLookups,
  type RoundRule,
} from './round-command';

const receipt = {
  lines: described(
    Type.Array(articleQuantitySchema, { maxItems: articleLimits.inList, default: [] }),
    'What arrived in good condition, where it differs from the order: zero for a missing article, and any listed article as a replacement. These lines replace those of an earlier receipt.',
  ),
  evidence: optional(evidenceSchema, 'The delivery note.'),
};

const isOrdered: RoundRule = ({ order }) => (order ? undefined : refusal('ROUND_NOT_ORDERED'));

/** Otherwise one person could record an invoice, and then the goods that justify it. */
const didNotRecordInvoice: RoundRule = ({ invoices }, { actor }) =>
  invoices.some(({ recordedBy, approval }) => recordedBy === actor && !approval) ? refusal('SAME_PERSON') : undefined;

const hasValidReceiptLines: RoundRule<{ readonly lines: readonly ArticleQuantity[] }> = (
  _round,
  { data: { lines } },
  known,
) => {
  const articles = articlesOf(known);
  const valueOf = ({ article, quantity }: ArticleQuantity) => minorAt(listPriceOf(articles.get(article)!), quantity);
  return (
    linesRefusal(articles, lines, 'lines', ({ quantity }, article, field) =>
      decimalsRefusal(quantity, article, field),
    ) ?? amountRefusal(new Decimal(sumBy(lines, valueOf)), 'lines')
  );
};

/** The articles of which members get another quantity than before. The first hand-out or billing fixes the plan. */
function articlesToReplan(before: Round, after: Round): string[] {
  if (before.billing || !before.handOuts.isEmpty()) return [];
  const quantityToShare = (round: Round, code: string) => Decimal.min(orderedOf(round, code), receivedOf(round, code));
  return [...before.order!.lines.keys()]
    .filter((code) => !quantityToShare(before, code).eq(quantityToShare(after, code)))
    .sort();
}

export const RecordRoundReceipt = roundCommand<RoundLookups, typeof receipt>({
  type: 'RecordRoundReceipt',
  description:
    'A coordinator or an inspector records what arrived, or corrects the count. A shortage is shared among the baskets, unless goods were handed out or billed already.',
  fields: receipt,
  lookups: withRound,
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [isOrdered, isNotBusy, didNotRecordInvoice, hasValidReceiptLines],
  decide: ({ data, actor: recordedBy, now: receivedAt }, round, known) => {
    const lines = data.lines.filter(({ article, quantity }) => quantity !== orderedOf(round, article));
    const differences = Map(lines.map(({ article, quantity }) => [article, quantity]));
    const received = { ...round, receipt: { receivedAt, recordedBy, differences } };
    const replanned = articlesToReplan(round, received);
    const allotting = { of: 'RECEIPT' as const, articles: replanned, done: 0 };
    return accept<RoundEvent>(
      { type: 'RoundReceiptRecorded', data: { ...data, supplierId: round.supplierId, lines, replanned } },
      // The last argument is the room that the receipt takes in the append, counted in lines of an invoice.
      ...allotmentEvents({ ...received, allotting }, articlesOf(known), lines.length / 2),
    );
  },
});

/**
 * The most lines in one command (`most`), and the most articles of one member (`each`). The second is low enough that a
 * correction, which takes back and restates every line, still fits in one invoice.
 */
const handOutLimits = { most: 3000, each: 240 };

const takingSchema = named(
  'HandOut',
  'What a member took.',
  objectSchema({
    enterpriseId: described(enterpriseIdSchema, 'The member enterprise, as the register lists it.'),
    lines: described(
      Type.Array(articleQuantitySchema, { minItems: 1, maxItems: handOutLimits.each }),
      'Its quantities. Articles that are left out stay as they were.',
    ),
  }),
);
type Taking = Static<typeof takingSchema>;

const handOut = {
  members: described(Type.Array(takingSchema, { minItems: 1, maxItems: 150 }), 'The members, 150 at most at once.'),
  evidence: optional(evidenceSchema, 'The signed slips. Required if a member takes more than its basket accepts.'),
};
type HandOutRule = RoundRule<{ readonly members: readonly Taking[]; readonly evidence?: Evidence }>;

const isWithinLimits: HandOutRule = (round, { data: { members } }) => {
  const articlesTaken = ({ enterpriseId, lines }: Taking): number =>
    new Set([...takenBy(round, round.baskets.get(enterpriseId)!).keys(), ...lines.map(({ article }) => article)]).size;
  const isTooLong =
    members.flatMap(({ lines }) => lines).length > handOutLimits.most ||
    members.some((member) => articlesTaken(member) > handOutLimits.each);
  return isTooLong ? refusal('HAND_OUT_TOO_LONG', handOutLimits) : undefined;
};

const hasValidHandOutLines: HandOutRule = (round, { data: { members, evidence } }, known) =>
  firstRefusalIn(members, ({ enterpriseId, lines }, index) => {
    const { lines: wanted } = round.baskets.get(enterpriseId)!;
    const accepted = Map(wanted.map(({ article, quantity, most = quantity }) => [article, most]));
    const lineRefusal = ({ quantity }: ArticleQuantity, article: Article, field: string): Refusal | undefined => {
      const { code, unit, priceAlone = listPriceOf(article) } = article;
      if (!evidence && new Decimal(quantity).gt(accepted.get(code, '0'))) return refusal('SLIP_NEEDED', { code });
      return (
        decimalsRefusal(quantity, article, field) ??
        largeQuantityRefusal({ value: quantity, unit }, `${field}.quantity`) ??
        partRefusal(
          Math.max(minorAt(priceAlone, quantity), minorAt(listPriceOf(article), quantity)),
          `${field}.quantity`,
        )
      );
    };
    return linesRefusal(articlesOf(known), lines, `members.${index}.lines`, lineRefusal);
  });

export const RecordRoundHandOut = roundCommand<RoundLookups, typeof handOut>({
  type: 'RecordRoundHandOut',
  description:
    'A coordinator or an inspector records what members took, where it differs from the plan: weighed goods, rests and replacements. Another person bills it.',
  fields: handOut,
  lookups: withRound,
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [
    isReceived,
    isNotBusy,
    (round, { data }) => membersRefusal(round, data.members, 'members'),
    isWithinLimits,
    hasValidHandOutLines,
  ],
  decide: ({ data: { members, ...rest } }) =>
    accept(...members.map((member) => ({ type: 'RoundGoodsHandedOut' as const, data: { ...rest, ...member } }))),
});
