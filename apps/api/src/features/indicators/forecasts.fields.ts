import { forecastCheckShape } from '@jointly/indicators';
import { facts } from '@jointly/read-models';
import { forbidden } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';

export const forecasts = defineField('Query', 'reliabilityForecasts', {
  description:
    'How well reliability has foretold what the members of this association did, such as how often those with 0.9 really paid on time.',
  type: forecastCheckShape,
  cost: 5_000,
  waitsFor: [facts],
  async answer(viewer, _args, models) {
    if (!viewer.seesTotals) throw forbidden('Only people with a role can see the figures of all members together.');
    return models.records.forecasts();
  },
});
