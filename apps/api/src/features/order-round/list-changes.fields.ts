// How a price list differs from the one that it replaces, by the codes of their articles.
import { Type, type Static } from '@sinclair/typebox';
import { omit, sortBy, uniq } from 'es-toolkit';
import {
  agreementIdOf,
  bookOf,
  articleSchema,
  idSchema,
  listPriceOf,
  type Article,
  type Articles,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { canonicalJson, Decimal, described, enumSchema, nullable } from '@jointly/kernel';
import { defineDocument, orderRounds, priceListShape, type PriceListDocument } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType } from '../../core/graphql/types/connection';
import { findOrderedLines, listCostShape, priceByLists, findTermsAndReplacedVersion } from './comparison.fields';
import { pageOfAll } from '../../core/lists/sorting';
import { loadArticles } from './reading';

const changeKindSchema = enumSchema('ArticleChangeKind', 'How an article differs from the list before.', {
  DEARER: 'Its list price is higher.',
  CHEAPER: 'Its list price is lower.',
  CHANGED: 'Something else differs, such as its unit, case, tiers, tax or price alone.',
  ADDED: 'It is new.',
  REMOVED: 'It is no longer listed.',
});

type ChangeKind = Static<typeof changeKindSchema>;

const changeKinds = Object.keys(changeKindSchema.words) as ChangeKind[];

const articleChangeShape = defineDocument('ArticleChange', 'An article that differs between two price lists.', {
  kind: changeKindSchema,
  before: nullable(articleSchema, 'As it was. Null if it is new.'),
  after: nullable(articleSchema, 'As it is. Null if it was removed.'),
});

/** Says how an article differs between two lists. Undefined if it is the same, apart from its aliases. */
function kindOfChange(before: Article | null, after: Article | null): ChangeKind | undefined {
  if (!after) return 'REMOVED';
  if (!before) return 'ADDED';
  const priceComparison = new Decimal(listPriceOf(after).amount).cmp(listPriceOf(before).amount);
  // Prices for different units can't be compared.
  if (priceComparison !== 0 && before.unit === after.unit) return priceComparison > 0 ? 'DEARER' : 'CHEAPER';
  const isSame = canonicalJson(omit(before, ['aliases'])) === canonicalJson(omit(after, ['aliases']));
  return isSame ? undefined : 'CHANGED';
}

export const compareLists = (oldArticles: Articles | undefined, newArticles: Articles) =>
  uniq([...newArticles.keys(), ...(oldArticles?.keys() ?? [])]).flatMap((code) => {
    const before = oldArticles?.get(code) ?? null;
    const after = newArticles.get(code) ?? null;
    const kind = kindOfChange(before, after);
    return kind ? { kind, before, after } : [];
  });

/** One field for each kind of change, such as `dearer`, with the number of such changes. `countChanges` fills them. */
export const changeCountFields = Object.fromEntries(
  changeKinds.map((kind) => [
    kind.toLowerCase(),
    described(Type.Integer(), `The number of articles with the change ${kind}.`),
  ]),
);

export const countChanges = (changes: readonly { readonly kind: ChangeKind }[]) =>
  Object.fromEntries(
    changeKinds.map((kind) => [kind.toLowerCase(), changes.filter((change) => change.kind === kind).length]),
  );

/** How a list differs from the one that it replaces. Higher prices come first. */
export async function findListChanges(id: string, models: ReadModels) {
  const [list] = (await models.orderRounds.priceListsById([id])) as [PriceListDocument];
  const { replaced } = await findTermsAndReplacedVersion(list, models);
  const newArticles = await loadArticles(id, models);
  const oldArticles = replaced && (await loadArticles(replaced.priceListId, models));
  const changes = compareLists(oldArticles, newArticles);
  return {
    list,
    replaced,
    changes: sortBy(changes, [(change) => changeKinds.indexOf(change.kind)]),
  };
}

class ChangesArgs extends PageArgs {
  @OptionalArg(changeKindSchema, 'Only changes of this kind.')
  kind?: ChangeKind | null;
}

export const changedArticles = defineField(priceListShape, 'changedArticles', {
  description: 'The articles that differ from the approved list that it replaces. Higher prices come first.',
  type: connectionType(articleChangeShape),
  args: ChangesArgs,
  cost: 3_000,
  waitsFor: [orderRounds],
  async answer(_viewer, args, models) {
    const { changes } = await findListChanges(args.id, models);
    const chosenChanges = args.kind ? changes.filter(({ kind }) => kind === args.kind) : changes;
    return pageOfAll(chosenChanges, args);
  },
});

const listChangesShape = defineDocument('PriceListChanges', 'How a price list differs from the one that it replaces.', {
  priceListId: nullable(
    idSchema,
    'The list that it replaces. Null for a supplier’s first list, whose articles are all new.',
  ),
  ...changeCountFields,
  roundId: nullable(
    idSchema,
    'The last round that was ordered from the supplier. Null if there is none that the viewer may see.',
  ),
  lastOrderBefore: nullable(listCostShape, 'The order of that round at the old prices.'),
  lastOrderAfter: nullable(listCostShape, 'The same order at the new prices.'),
});

export const listChanges = defineField(priceListShape, 'changes', {
  description: 'How it differs from the approved list that it replaces, and the last order at both prices.',
  type: listChangesShape,
  cost: 3_000,
  waitsFor: [orderRounds],
  async answer(viewer, { id }, models) {
    const { list, replaced, changes } = await findListChanges(id, models);
    const filter = { agreement: agreementIdOf(list.supplierId, bookOf(id)), phase: ['ORDERED', 'RECEIVED', 'BILLED'] };
    const [lastRound] = (await models.orderRounds.rounds({ first: 1 }, filter)).entries;
    const orderedLines = lastRound && (await findOrderedLines(lastRound.id, viewer, models));
    const [oldList] = await models.orderRounds.priceListsById(replaced ? [replaced.priceListId] : []);
    const [lastOrderBefore = null, lastOrderAfter = null] =
      orderedLines && oldList ? await priceByLists([oldList, list], orderedLines, models) : [];
    return {
      priceListId: oldList?.id ?? null,
      ...countChanges(changes),
      roundId: orderedLines ? lastRound.id : null,
      lastOrderBefore,
      lastOrderAfter,
    };
  },
});
