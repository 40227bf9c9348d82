// One search over members, suppliers, joint actions, invoices and payments.
import { MaxLength } from 'class-validator';
import type { ReadModels } from '@jointly/installation';
import { accounts, directory, memberInvoices, qualityMarks } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { PageArgs } from '../../core/fields/general.args';
import { connectionType, type Connection } from '../../core/graphql/types/connection';
import { sortedPage } from '../../core/lists/sorting';
import { requireAssociation } from '../../core/queries/states';
import type { Viewer } from '../../core/rights/viewer';
import { readModelsOfKinds } from '../joint-actions/kinds';
import { findMoney } from './find-money';
import { findNamed, loadParties } from './find-named';
import { allGroups, groupSchema, hitShape, type Group, type Hit } from './hits';
import { ranks, readTerms } from './terms';

class SearchArgs extends PageArgs {
  @Arg(
    String,
    'Up to six words, all of which have to match: a part of a name, a number or a reference, whatever the case and the accents, or an amount such as "9,360" or "9 360,00".',
  )
  @MaxLength(100, { message: 'must have 100 characters at most' })
  text!: string;

  @OptionalArg(groupSchema, 'Only hits of this kind.')
  group?: Group | null;
}

async function findAll(viewer: Viewer, text: string, models: ReadModels): Promise<Hit[]> {
  const terms = readTerms(text, (await requireAssociation(models)).currency);
  if (terms.length === 0) return [];
  const money = await findMoney(viewer, terms, await loadParties(models), models);
  return [...(await findNamed(viewer, terms, models)), ...money];
}

/** The largest key comes first. So hits are sorted by their group, and within a group by their rank. */
function calculateSortKey({ group, rank }: Hit): number {
  const bestRank = ranks.whole;
  // Each later group loses as much as the best rank is worth, so no hit overtakes one of an earlier group.
  const groupPenalty = allGroups.indexOf(group) * bestRank;
  return rank - groupPenalty;
}

/** Hits that the viewer may not see are left out before the list is counted and paged. @throws Fault */
export const search = defineField('Query', 'search', {
  description:
    'Finds members, suppliers, joint actions, invoices and payments of all years, as far as the viewer may see them. Hits are in the order of their groups. Within a group, whole matches come first, and then the newest.',
  type: connectionType(hitShape),
  args: SearchArgs,
  cost: 2_000,
  waitsFor: [directory, accounts, memberInvoices, qualityMarks, readModelsOfKinds()],
  async answer(viewer, args, models): Promise<Connection<Hit>> {
    // The console's page asks for each group of hits separately, in one request. `once` lets them share one search.
    const hits = await viewer.once(SearchArgs, args.text, () => findAll(viewer, args.text, models));
    const hitsOfGroup = args.group ? hits.filter(({ group }) => group === args.group) : hits;
    return sortedPage(hitsOfGroup, { keyOf: calculateSortKey }, { ...args, descending: true });
  },
});
