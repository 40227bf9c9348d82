// Calculates the shares of a split that is still being typed.
import { Type } from '@sinclair/typebox';
import { Value } from '@sinclair/typebox/value';
import { pick } from 'es-toolkit';
import {
  calculateRecordShares,
  splitFields,
  splitFiguresRefusal,
  splitTitle,
  toSplitStatement,
  withWholeDays,
} from '@jointly/domain';
import { named } from '@jointly/kernel';
import { directory } from '@jointly/read-models';
import { Arg } from '../../../core/fields/arg-decorators';
import { defineField } from '../../../core/fields/define-field';
import { domainData, nestedInputType } from '../../../core/graphql/types/input';
import { shareShape } from '../shares.fields';

const figuresSchema = named(
  'SplitFigures',
  'The fields of `splitExpense` from which the members’ shares follow.',
  Type.Object(pick(splitFields, ['enterpriseId', 'happenedAt', 'paid', 'tax', 'shopPrice', 'refund', 'rows'])),
);

class SplitFiguresArgs {
  @Arg(nestedInputType(figuresSchema, 'figures'), 'What was paid, and who shares it.')
  figures!: object;
}

export const splitShares = defineField('Query', 'splitShares', {
  description:
    'What `splitExpense` would calculate for each member. It uses only the given figures, and saves nothing. Empty if they don’t fit together.',
  type: [shareShape],
  args: SplitFiguresArgs,
  waitsFor: [directory],
  async answer(_viewer, args, models) {
    const association = await models.directory.association();
    const figures: unknown = domainData(figuresSchema, args.figures);
    if (!association || !Value.Check(figuresSchema, figures)) return [];
    const { currency, timeZone } = association;
    const isEachNamedOnce = new Set(figures.rows.map((row) => row.enterpriseId)).size === figures.rows.length;
    const split = { ...figures, title: splitTitle, clusterId: '' };
    if (!isEachNamedOnce || splitFiguresRefusal(split, currency)) return [];
    return calculateRecordShares(withWholeDays(toSplitStatement(split), timeZone), currency);
  },
});
