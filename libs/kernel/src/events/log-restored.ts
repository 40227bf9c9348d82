import { Type } from '@sinclair/typebox';
import { defineEvent } from './event';
import { streamId, type AssociationId, type StreamId } from '../values/ids';

/** The stream of an association with events about the log as a whole, such as a restore. */
export const logStream = (association: AssociationId): StreamId => streamId('log', association, 'main');

/** Every registry knows this event, since any log may have been restored. */
export const LogRestored = defineEvent(
  'LogRestored',
  'The whole log was restored from a backup. What was recorded after the backup is lost.',
  /** A number that no earlier state of the log had. It rises with every restore. */
  { epoch: Type.Integer({ minimum: 1 }) },
);
