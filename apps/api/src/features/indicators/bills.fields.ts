// Fields that connect a member's bills with its results: where each item counts, and what changed after the billing.
import { ID } from '@nestjs/graphql';
import { sumBy } from 'es-toolkit';
import type { ReadModels } from '@jointly/installation';
import { described, enumSchema, money, moneySchema, sumMinor, type EnterpriseId } from '@jointly/kernel';
import { accounts, defineDocument, facts, itemShape, type ItemDocument } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { JointAction } from '../../core/graphql/types/interfaces';
import { defineQuery } from '../../core/queries/query';
import { requireAssociation } from '../../core/queries/states';
import { isLasting } from '../../core/rights/sight';
import { listLateSequences, loadPermittedScope } from '../../core/rights/late-entries';

const headingSchema = enumSchema('ResultHeading', 'A field of `ResultAccount` that adds up account items.', {
  BILLED: 'A bill, or a contribution to a campaign.',
  EARNED: 'Proceeds or an advance from a sale, or rent for a member’s own machine.',
  INVESTED: 'Money for a machine or for shares.',
  DIVIDENDS: 'A dividend, or a part of a surplus.',
  DUES: 'Dues or a joining fee.',
});

type Item = Pick<ItemDocument, 'id' | 'partyId' | 'undoesId'>;

async function findHeading({ id, partyId, undoesId }: Item, models: ReadModels): Promise<string | null> {
  const [correctedItem] = undoesId ? await models.accounts.itemsById([undoesId]) : [];
  if (correctedItem) return findHeading(correctedItem, models);
  const { items } = await models.results.account(partyId as EnterpriseId);
  return items.get(id)?.heading.toUpperCase() ?? null;
}

const headingOfItem = defineQuery({
  waitsFor: [accounts, facts],
  // Whoever sees an item may see its heading.
  answer: (_viewer, item: Item, models) => findHeading(item, models),
});

export const resultHeading = defineField(itemShape, 'resultHeading', {
  description:
    'Where it counts in a member’s results. A correction counts where the corrected item does. Null for payments, write-offs, loans, outlays, and the items of other parties.',
  type: headingSchema,
  nullable: true,
  resolve: ({ id, partyId, undoesId }: Item, { ask }) => ask(headingOfItem, { id, partyId, undoesId }),
});

const changesShape = defineDocument(
  'BillChanges',
  'What changed on a member’s account after a joint action billed it.',
  {
    byDisputes: described(moneySchema, 'What decisions on disputes added. Negative if they favoured the member.'),
    writtenOff: described(moneySchema, 'What was written off of its bills and contributions.'),
  },
);

class MemberArgs {
  @Arg(ID, 'The member.')
  enterpriseId!: string;
}

export const billChanges = defineField(JointAction, 'billChanges', {
  description:
    'What disputes and write-offs changed of a member’s bills. The joint action’s own amounts leave this out, and `results` includes it. Null if the viewer may not see the member’s figures.',
  type: changesShape,
  args: MemberArgs,
  nullable: true,
  waitsFor: [facts],
  async answer(viewer, { id, enterpriseId }, models) {
    if (!(await viewer.sees(enterpriseId))) return null;
    // Machines, consortia and quality marks last for years. An auditor sees their bills as of the permit's end, with
    // the later entries that belong to the permit's period.
    const isCutOff = viewer.isAuditing && isLasting(id) && !(await viewer.actsFor(enterpriseId));
    const known = isCutOff
      ? { asOf: viewer.auditedUntil, lateSequences: listLateSequences(await loadPermittedScope(viewer, models)) }
      : {};
    const { items, changesByDisputes } = await models.results.account(enterpriseId as EnterpriseId, known);
    const { currency } = await requireAssociation(models);
    const writtenOffMinor = sumBy([...items.values()], (item) => (item.action.id === id ? Math.max(0, item.lost) : 0));
    return {
      byDisputes: money(sumMinor(changesByDisputes.filter(({ action }) => action.id === id)), currency),
      writtenOff: money(writtenOffMinor, currency),
    };
  },
});
