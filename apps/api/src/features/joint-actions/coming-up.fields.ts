// What lies ahead for a member. Each kind of joint action finds its own entries.
import { flatMapAsync, sortBy } from 'es-toolkit';
import type { EnterpriseId } from '@jointly/kernel';
import { directory, enterpriseShape, fundings } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadLeaving } from '../../core/queries/states';
import { appointmentShape } from './appointment';
import { keepUndismissed } from './dismissals.fields';
import { kinds, readModelsOfKinds } from './kinds';

const mostAppointments = 20;

export const comingUp = defineField(enterpriseShape, 'comingUp', {
  description: `Its next ${mostAppointments} bookings, collections, deliveries, fairs and meetings, the earliest first. Empty unless the viewer acts for it.`,
  type: [appointmentShape],
  cost: 500,
  waitsFor: [directory, fundings, readModelsOfKinds()],
  async answer(viewer, { id }, models) {
    if (!(await viewer.actsFor(id)) || (await loadLeaving(models)).closed) return [];
    const enterpriseId = id as EnterpriseId;
    const found = await flatMapAsync(kinds(), async (kind) => (await kind.comingUp?.(enterpriseId, models)) ?? []);
    const appointments = sortBy(found, ['at']).map((appointment) => ({ ...appointment, enterpriseId }));
    return (await keepUndismissed(appointments, models)).slice(0, mostAppointments);
  },
});
