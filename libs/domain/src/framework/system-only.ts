import { systemActor, type Policy } from '@jointly/kernel';
import { refusal } from './refusals';

/** Refuses everybody but the system. For commands that follow from events. */
export const systemOnly: Policy<unknown, unknown, unknown> = ({ actor }) =>
  actor === systemActor ? undefined : refusal('NOT_PERMITTED', { who: 'the system' });
