// A member that takes more than it ordered can confirm those goods on its phone, instead of signing a slip. Until then
// they are not billed. This is called a "taking", and `round.asked` has the goods that wait for each member's answer.
import { Type } from '@sinclair/typebox';
import { accept, Decimal, described, money, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { buildFeeLine } from '../../../billing/member-bill';
import { requiresRole, type MemberLookups } from '../../../authority';
import { getOrThrow } from '../../../framework/get-or-throw';
import { amountSchema, memberIdSchema } from '../../../framework/schemas';
import { sumWithTax } from '../../../invoices/content';
import { isNotBusy, memberRoundCommand, roundCommand, type RoundRule } from '../commands/round-command';
import type { ArticleQuantity } from '../events/billing';
import { listPriceOf, minorAt } from '../price-list/article';
import type { Articles } from '../price-list/price-list';
import { refusal } from '../refusals';
import { depositsOn } from '../rules/order';
import type { Round } from '../state';
import { getRoundArticles } from './articles';

/** Lists the goods that the member is asked to confirm, sorted by their codes. */
export function listLinesToConfirm(round: Round, member: EnterpriseId): ArticleQuantity[] {
  const waitingLines = round.asked?.get(member)?.sortBy((_line, code) => code) ?? [];
  return [...waitingLines].map(([article, { quantity }]) => ({ article, quantity }));
}

/** The most that these goods cost with deposits, fee and tax. A share of the freight is not in it. */
export function costOfTaking(round: Round, articles: Articles, lines: readonly ArticleQuantity[]) {
  const goods = lines.map(({ article: code, quantity }) => {
    const article = getOrThrow(articles, code);
    return { minor: minorAt(listPriceOf(article), quantity), taxRate: article.taxRate };
  });
  const fee = buildFeeLine(sumMinor(goods), round);
  return money(sumWithTax([...goods, ...depositsOn(articles, lines), fee]), round.currency);
}

type OfMember = { readonly enterpriseId: EnterpriseId };

const isAsked: RoundRule<OfMember> = ({ asked }, { data }) =>
  asked?.has(data.enterpriseId) ? undefined : refusal('NOTHING_ASKED');

type Answer = OfMember & { readonly total: { readonly minor: number; readonly currency: string } };

/** The cost must still be the total that the member saw when it answered. */
const isAsShown: RoundRule<Answer, MemberLookups> = (round, { data: { enterpriseId, total } }, known) => {
  const { minor, currency } = costOfTaking(
    round,
    getRoundArticles(round, known),
    listLinesToConfirm(round, enterpriseId),
  );
  return minor === total.minor && currency === total.currency ? undefined : refusal('TAKING_CHANGED');
};

export const AnswerRoundTaking = memberRoundCommand({
  type: 'AnswerRoundTaking',
  description:
    'A member says whether it took the goods that an officer recorded without a slip. If it did, they are billed like goods that it signed for. A coordinator can record its signed slip instead. One person is enough: another person bills the goods.',
  fields: {
    isAccepted: described(Type.Boolean(), 'False if it did not take them, or not at this price.'),
    total: described(amountSchema, 'The `total` that `takingsToConfirm` showed.'),
  },
  mandate: 'COMMIT',
  // `worth` is the amount that the member commits itself to. A delegate's mandate may be limited to an amount.
  worth: ({ isAccepted, total }) => new Decimal(isAccepted ? total.minor : 0),
  rules: [isAsked, isNotBusy, isAsShown],
  decide: ({ data }, round) =>
    accept({ type: 'RoundTakingAnswered', data: { ...data, lines: listLinesToConfirm(round, data.enterpriseId) } }),
});

export const WithdrawRoundTaking = roundCommand({
  type: 'WithdrawRoundTaking',
  description:
    'A coordinator or an inspector takes back the goods that a member was asked to confirm. One person is enough: they were not billed.',
  fields: { enterpriseId: memberIdSchema },
  allowed: [requiresRole('COORDINATOR', 'INSPECTOR')],
  rules: [isAsked],
  decide: ({ data }, round) => {
    const articles = listLinesToConfirm(round, data.enterpriseId).map(({ article }) => article);
    return accept({ type: 'RoundTakingWithdrawn', data: { ...data, articles } });
  },
});
