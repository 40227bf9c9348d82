import { forecastCheckShape } from '@jointly/indicators';
import { facts } from '@jointly/read-models';
import { objectType } from '../../core/graphql/output';
import { Fault } from '../../core/http/fault';
import { queryField } from '../../core/queries/fields';
import { defineQuery } from '../../core/queries/queries';

const forecasts = defineQuery({
  waitsFor: [facts.name],
  answer: async (viewer, _args: object, models) => {
    if (!viewer.seesTotals)
      throw new Fault('FORBIDDEN', 'Only people with a role can see the figures of all members together.');
    return models.records.forecasts();
  },
});

export const forecastResolver = queryField('reliabilityForecasts', forecasts, {
  type: objectType(forecastCheckShape),
  cost: 5_000,
  description:
    'How well reliability has foretold what the members of this association did, such as how often those with 0.9 really paid on time.',
});
