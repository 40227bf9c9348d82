// What lies ahead for a member. Each kind of joint action finds its own entries.
import { Type, type Static } from '@sinclair/typebox';
import { flatMapAsync, sortBy } from 'es-toolkit';
import { idSchema, instantSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, enumSchema, optional, type EnterpriseId } from '@jointly/kernel';
import { defineDocument, directory, enterpriseShape, fundings } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadLeaving } from '../../core/queries/states';
import { keepUndismissed } from './dismissals.fields';
import { kinds, readModelsOfKinds } from './kinds';

const appointmentShape = defineDocument('Appointment', 'Something that lies ahead for a member.', {
  kind: enumSchema('AppointmentKind', 'What a member has ahead.', {
    BOOKING: 'It has booked equipment.',
    COLLECTION: 'Its goods are expected, or wait for it.',
    DELIVERY: 'It has promised goods for a sale. `at` is the end of the last day for them.',
    FAIR: 'It has joined a fair.',
    MEETING: 'A consortium in which it has shares meets.',
  }),
  subjectId: described(idSchema, 'The booking, the meeting or the joint action.'),
  title: described(Type.String(), 'The name of the meeting or the joint action.'),
  at: described(instantSchema, 'When it begins. It is in the past for goods that have arrived.'),
  place: optional(Type.String(), 'Where it is, in the officers’ words.'),
  dismissalId: optional(idSchema, 'For goods that have arrived: the `subjectId` for `setReminder`.'),
});
export type Appointment = Static<typeof appointmentShape>;

export type FindAppointments = (member: EnterpriseId, models: ReadModels) => Promise<Appointment[]>;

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
