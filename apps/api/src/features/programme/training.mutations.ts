// Records trainings together with the trainers and workers who are not entered yet.
import {
  CorrectTraining,
  guestSchema,
  listSchema,
  maxGuests,
  newPersonId,
  newTrainingId,
  RecordTraining,
  RegisterGuest,
} from '@jointly/domain';
import { named, optional, type AnyCommandDefinition, type JsonObject } from '@jointly/kernel';
import { allOrNothing } from '../../core/commands/handler';
import { mutation, type MutationOptions } from '../../core/commands/mutation';
import { returns } from './programme.mutations';

const newGuests = optional(
  listSchema(named('TrainingGuest', 'A trainer or a worker who came to a training.', guestSchema), maxGuests),
  'Trainers and workers who came and are not entered yet. They are entered as people, and added to `guestIds`. In a correction, the two replace all earlier guests.',
);

/** A mutation that first enters the `newGuests` as people, and then sends the command with their ids. */
const withGuests = (command: AnyCommandDefinition, options: MutationOptions = {}) => {
  const handle = allOrNothing(async ({ send }, { newGuests: people = [], ...training }) => {
    const guestIds = [...((training['guestIds'] ?? []) as readonly string[])];
    for (const [index, person] of (people as readonly JsonObject[]).entries()) {
      // The index gives each guest's command an idempotency key of its own.
      const { commandId } = await send(RegisterGuest, person, String(index));
      guestIds.push(newPersonId(commandId));
    }
    return send(command, { ...training, ...(guestIds.length > 0 && { guestIds }) });
  });
  return mutation(command, { add: { newGuests }, returns, handle, ...options });
};

export const trainingMutations = [
  withGuests(RecordTraining, { creates: ['trainingId', newTrainingId] }),
  withGuests(CorrectTraining),
];
