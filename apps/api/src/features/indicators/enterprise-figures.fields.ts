import { memberParticipationShape, recordShape, reliabilityShape, savingsShape } from '@jointly/indicators';
import { enterpriseShape } from '@jointly/read-models';
import type { Identified } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { defineQuery, type QueryDefinition } from '../../core/queries/query';
import { participation, record, reliability, savings } from './indicators.fields';

/**
 * Makes a field of an enterprise from the query for a figure. If the viewer may not see the enterprise's figures, the
 * query answers NOT_FOUND, but the field is null.
 */
const asEnterpriseField = <Figure, Shown>(
  { waitsFor, answer }: QueryDefinition<{ readonly enterpriseId: string }, Figure>,
  select: (figure: Figure) => Shown | undefined,
) =>
  defineQuery({
    waitsFor,
    async answer(viewer, { id: enterpriseId }: Identified, models): Promise<Shown | null> {
      if (!(await viewer.sees(enterpriseId))) return null;
      return select(await answer(viewer, { enterpriseId }, models)) ?? null;
    },
  });

const ownOnly = 'Null for a viewer who may not see this enterprise’s figures.';

/** The cost is low enough that one request can ask for all figures of 100 enterprises. */
const commonOptions = { nullable: true, cost: 50 };

export const enterpriseParticipation = defineField(enterpriseShape, 'participation', {
  ...commonOptions,
  description: `Its participation in joint actions, step by step. Null before the first. ${ownOnly}`,
  type: memberParticipationShape,
  ...asEnterpriseField(participation, ({ members }) => members[0]),
});

export const enterpriseSavings = defineField(enterpriseShape, 'savings', {
  ...commonOptions,
  description: `What acting together saved it, by basis. ${ownOnly}`,
  type: [savingsShape],
  ...asEnterpriseField(savings, (figure) => figure),
});

export const enterpriseReliability = defineField(enterpriseShape, 'reliability', {
  ...commonOptions,
  description: `The measure of trust: how well it keeps its commitments, weighed by amount and age. Use \`results\` instead to show how many it kept. ${ownOnly}`,
  type: reliabilityShape,
  ...asEnterpriseField(reliability, (figure) => figure),
});

export const enterpriseRecord = defineField(enterpriseShape, 'record', {
  ...commonOptions,
  description: `What it kept, what was late or broken, and what would raise its reliability. ${ownOnly}`,
  type: recordShape,
  ...asEnterpriseField(record, (figure) => figure),
});
