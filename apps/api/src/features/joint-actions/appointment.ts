// Defines an entry of a member's list "Coming up", such as a booking or a meeting. Each kind of joint action finds its
// own entries, with a function of the type `FindAppointments`.
import { Type, type Static } from '@sinclair/typebox';
import { idSchema, instantSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, enumSchema, optional, type EnterpriseId } from '@jointly/kernel';
import { defineDocument } from '@jointly/read-models';

export const appointmentShape = defineDocument('Appointment', 'Something that lies ahead for a member.', {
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
