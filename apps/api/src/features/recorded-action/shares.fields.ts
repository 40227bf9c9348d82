// Calculates the members' shares for a form that is still being filled in.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { pick } from 'es-toolkit';
import {
  calculateRecordShares,
  keepOddCents,
  keepRowTaxes,
  recordFiguresRefusal,
  recordShareFields,
  recordStatementFields,
  withWholeDays,
} from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { named } from '@jointly/kernel';
import { defineDocument, directory, recordedActions } from '@jointly/read-models';
import { Arg, OptionalArg } from '../../core/fields/arg-decorators';
import { defineField } from '../../core/fields/define-field';
import { domainData, nestedInputType } from '../../core/graphql/types/input';
import { loadRecordedAction } from '../../core/queries/states';

export const figuresSchema = named(
  'RecordFigures',
  'The fields of `recordJointAction` from which the members’ shares follow.',
  Type.Object({
    ...pick(recordStatementFields, ['kind', 'happenedAt', 'amount', 'costs', 'tax', 'grant', 'priceAlone', 'rows']),
    ...pick(recordStatementFields, ['purchaseFee', 'salesTax', 'commission', 'tieBreakAt', 'paidBy']),
  }),
);

export const shareShape = defineDocument(
  'RecordShare',
  'A member’s part in an action, if it were recorded.',
  recordShareFields,
);

class FiguresArgs {
  @Arg(nestedInputType(figuresSchema, 'figures'), 'The figures of the action.')
  figures!: object;

  @OptionalArg(ID, 'The record that a coordinator or treasurer corrects. Its members keep their odd cents.')
  corrects?: string | null;
}

export async function loadVersion(id: string | null | undefined, models: ReadModels) {
  const [record] = id ? await models.recordedActions.recordsById([id]) : [];
  const state = record && (await loadRecordedAction(record.id, models));
  return state?.status === 'ENTERED' ? state.current : undefined;
}

export const recordShares = defineField('Query', 'recordShares', {
  description:
    'What `recordJointAction` would calculate for each member of a billed record. For any other, leave out `purchaseFee`. It saves nothing. Empty if the figures would be refused. Null if the viewer may not see all members’ figures.',
  type: [shareShape],
  args: FiguresArgs,
  waitsFor: [directory, recordedActions],
  async answer(viewer, args, models) {
    const association = await models.directory.association();
    const figures: unknown = domainData(figuresSchema, args.figures);
    if (!association || !viewer.seesMembers) return null;
    if (!Value.Check(figuresSchema, figures)) return [];
    const { currency, timeZone } = association;
    const statement = withWholeDays({ ...figures, settlement: 'BILLED' as const }, timeZone);
    if (recordFiguresRefusal(statement, currency)) return [];
    const before = viewer.isCoordinatorOrTreasurer ? await loadVersion(args.corrects, models) : undefined;
    // The day decides who gets odd cents, so a correction uses the earlier version's day for that. It also keeps each
    // row's stated tax if the amounts are unchanged.
    return calculateRecordShares(keepRowTaxes(keepOddCents(statement, before), before), currency);
  },
});
