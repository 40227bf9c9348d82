// Lists the single commitments that a figure such as "15 of 16 kept" counts, for a period or for one member. A
// commitment is something that a member had to do by a deadline, such as to pay a bill or to deliver goods.
import { Type } from '@sinclair/typebox';
import { countedCommitmentShape, listCommitments } from '@jointly/indicators';
import type { EnterpriseId } from '@jointly/kernel';
import { enterpriseShape, facts } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { resultsShape, type Answer } from './results.fields';

const order = 'Those that were not kept come first, and then the latest.';

export const commitmentsOfPeriod = defineField(resultsShape, 'commitments', {
  description: `The commitments that \`total.kept\` counts. ${order}`,
  type: Type.Array(countedCommitmentShape),
  cost: 300,
  resolve: async (answer: Answer) => listCommitments(await answer.loadLines()),
});

export const commitmentsOfEnterprise = defineField(enterpriseShape, 'commitments', {
  description: `The commitments that \`record.kept\` counts. ${order} Null if the viewer may not see its record.`,
  type: [countedCommitmentShape],
  nullable: true,
  cost: 300,
  waitsFor: [facts],
  answer: async (viewer, { id }, { results }) =>
    (await viewer.sees(id)) ? listCommitments(await results.lines({ enterprise: id as EnterpriseId })) : null,
});
