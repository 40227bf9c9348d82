// The figures month by month.
import { Type } from '@sinclair/typebox';
import { participationShape, reliabilityShape, savings as savingsIndicator, savingsShape } from '@jointly/indicators';
import { described, instantSchema, nullable, type Instant } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';
import { Arg } from '../../core/fields/arg-decorators';
import { DateTime } from '../../core/graphql/types/scalars';
import { defineField } from '../../core/fields/define-field';
import { listMonthEnds, requirePeriod } from '../../core/lists/period';
import { requireAssociation } from '../../core/queries/states';
import { participation } from './indicators.fields';
import { limitToPermit, requireScope, visibleFigure } from './permitted-scope';
import { SubjectArgs } from './scope.args';
import { withoutWithheld } from '../programme/withheld-actions';

const maxMonths = 36;

class MonthsArgs extends SubjectArgs {
  @Arg(DateTime, 'A time in the first month.')
  start!: Instant;

  @Arg(DateTime, 'The end of the last month, exclusive. At most three years after the first month.')
  end!: Instant;
}

const monthFiguresShape = defineDocument(
  'MonthFigures',
  'The figures at the end of a month, by everything that had been recorded until then.',
  {
    asOf: described(instantSchema, 'The month’s end, or that of the period within it.'),
    participation: described(participationShape, 'Who had taken part, and how far.'),
    // One entry for each basis, class and currency.
    savings: described(Type.Array(savingsShape), 'What had been saved, by basis.'),
    reliability: nullable(
      reliabilityShape,
      'How well the enterprise had kept its commitments, by today’s rules. Null unless the figures are about all of one enterprise’s joint actions.',
    ),
  },
);

/** The figures at the end of each month of a period, in the association's time zone. @throws Fault */
export const figuresByMonth = defineField('Query', 'figuresByMonth', {
  description:
    'Participation and savings month by month, of an enterprise, a joint action, a cluster or of all, and the reliability of an enterprise. The difference between two months is what the later one added.',
  type: [monthFiguresShape],
  args: MonthsArgs,
  cost: 2_000,
  waitsFor: participation.waitsFor,
  async answer(person, { start, end, ...subject }, models) {
    const viewer = await person.within(subject.actionId ?? '');
    const period = requirePeriod({ start, end }, maxMonths * 31);
    const scope = await withoutWithheld(viewer, await requireScope(viewer, subject, models), models);
    const { timeZone } = await requireAssociation(models);
    const monthEnds = [...listMonthEnds(period.from, limitToPermit(viewer, end), timeZone)];
    const { formulaVersion } = savingsIndicator;
    const { enterprise, ...otherLimits } = scope;
    // Reliability is shown only for one enterprise over all its joint actions.
    const isWholeRecord =
      enterprise !== undefined && Object.keys(otherLimits).length === 0 && (await viewer.sees(enterprise));
    const reliabilityByMonth = isWholeRecord ? await models.records.overTime(enterprise, monthEnds) : [];
    const months = await models.indicators.overTime(scope, monthEnds);
    return months.map(({ asOf, sequence, ...figures }, monthIndex) => ({
      asOf,
      reliability: reliabilityByMonth[monthIndex] ?? null,
      participation: visibleFigure(viewer, scope, { ...figures.participation, asOf, sequence }),
      savings: figures.savings.map((saving) => ({ ...saving, asOf, sequence, formulaVersion })),
    }));
  },
});
