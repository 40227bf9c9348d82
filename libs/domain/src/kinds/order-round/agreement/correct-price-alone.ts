// Two people correct a mistyped "price alone": what a member would pay for an article without the association. Later
// versions copy such a mistake, so a correction names a range of versions. A price that really changed is proposed as a
// new version instead, and reaches no earlier round.
import { omit, uniq } from 'es-toolkit';
import { accept, described, inputRefusal, optional } from '@jointly/kernel';
import { coordinatorsOnly, requiresRole, type AssociationLookups } from '../../../authority';
import { needsSecondPerson } from '../../../authority/second-person';
import { getOrThrow } from '../../../framework/get-or-throw';
import { withAssociation } from '../../../framework/lookups';
import { noSuch } from '../../../framework/refusals';
import { idSchema, reasonSchema, type FieldValues } from '../../../framework/schemas';
import { priceListStream } from '../../../framework/streams';
import { withSame } from '../../../framework/replacing';
import type { ActionRule } from '../../../joint-action/commands-on';
import { hasNoConflict } from '../../../joint-action/conflict';
import { moneyRefusal } from '../../../joint-action/amounts';
import { hasPriceAlone, priceCorrectionFields } from '../price-list/corrected-price';
import { articlesOf, type PriceListLookups } from '../price-list/price-list';
import { refusal } from '../refusals';
import { command } from './agreement-command';
import { versionNumberSchema } from './events';
import type { Agreement } from './state';

const fields = {
  priceListId: described(idSchema, 'A list of the agreement that has the wrong price.'),
  ...omit(priceCorrectionFields, ['correction']),
  fromVersion: optional(
    versionNumberSchema,
    'The first version to correct. Absent to go back as far as the article had this price alone without a break.',
  ),
  untilVersion: optional(
    versionNumberSchema,
    'The last version to correct. Absent to go on as far as the article kept this price alone.',
  ),
  reason: described(reasonSchema, 'What was wrong, and where the right price is shown.'),
};
export type PriceAloneCorrection = FieldValues<typeof fields> & { readonly agreementId: string };
type Lookups = AssociationLookups & PriceListLookups;
type Rule = ActionRule<Agreement, PriceAloneCorrection, Lookups>;

/** Lists the ids of the price lists in the correction's range of versions. */
export const listCorrectedLists = (
  { priceListIds }: Agreement,
  { fromVersion = 1, untilVersion }: PriceAloneCorrection,
) => uniq(priceListIds.slice(fromVersion - 1, untilVersion));

const namesListOfRange: Rule = (agreement, { data }) => {
  if (!agreement.priceListIds.includes(data.priceListId)) return noSuch('price list', 'priceListId');
  return listCorrectedLists(agreement, data).includes(data.priceListId)
    ? undefined
    : inputRefusal('fromVersion', 'must begin a range of versions that includes the price list');
};

const replacesPresentPrice: Rule = (_agreement, { data: { article: code, wrongPrice, priceAlone } }, known) => {
  const article = articlesOf(known).get(code);
  if (!article) return refusal('ARTICLE_NOT_LISTED', { code, field: 'article' });
  if (!hasPriceAlone(article, wrongPrice) || hasPriceAlone(article, priceAlone))
    return refusal('NO_PRICE_TO_CORRECT', { name: article.name });
  return moneyRefusal(wrongPrice, priceAlone, 'priceAlone');
};

const correctPriceAlone = command<Lookups, typeof fields>({
  type: 'CorrectPriceAlone',
  description:
    'A coordinator corrects the mistyped price alone of an article, also after the agreement has ended. The savings of all rounds that used it are calculated again, and their bills stay. For a price that really changed, use `proposePriceChange`. It takes two people.',
  fields,
  lookups: (request) => ({
    ...withAssociation(request),
    priceList: priceListStream(request.association, request.data.priceListId),
  }),
  allowed: coordinatorsOnly,
  allowedWhenClosed: true,
  rules: [hasNoConflict, namesListOfRange, replacesPresentPrice],
  replacesWaiting: withSame('priceListId', 'article'),
  decide: ({ data }, agreement, known) => {
    const { name } = getOrThrow(articlesOf(known), data.article);
    const prices = omit(data, ['priceListId', 'fromVersion', 'untilVersion']);
    const reach = { priceListIds: listCorrectedLists(agreement, data), roundIds: [...agreement.orders.keys()].sort() };
    const correction = (agreement.corrections ?? 0) + 1;
    return accept({ type: 'PriceAloneCorrected', data: { ...prices, ...reach, name, correction } });
  },
});

const inEveryCase = () => true;
const requiresApproverRole = requiresRole('COORDINATOR', 'AWARD_COMMITTEE', 'VERIFIER');

export const CorrectPriceAlone = needsSecondPerson(correctPriceAlone, inEveryCase, (request, state, known) => {
  const roleRefusal = requiresApproverRole(request, state, known);
  return roleRefusal ?? (state.status === 'ABSENT' ? undefined : hasNoConflict(state, request, known));
});
