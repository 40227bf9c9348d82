import { orThrow, readLeafBody, type StoredEvent } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';

export interface NumberedEvent {
  readonly sequence: number;
  readonly event: StoredEvent;
}

/** An event by its number. */
export function eventAt(sequence: number, { association, log }: ReadModels): NumberedEvent {
  const [row] = log.rows(association, sequence, sequence);
  return { sequence, event: readLeafBody(orThrow(row, 'the event with this number').body) };
}
