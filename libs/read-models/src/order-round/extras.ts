import { omit } from 'es-toolkit';
import type { RoundEvent } from '@jointly/domain';
import { indexBy } from '@jointly/kernel';
import type { RecordedOfType } from '@jointly/projections';
import type { RoundTables } from './tables';

/** Adds an extra to its round's list. A corrected extra keeps its place. */
export function setExtra({ data, metadata }: RecordedOfType<RoundEvent, 'RoundExtraSet'>, tables: RoundTables): void {
  const { roundId } = data;
  const extra = { ...omit(data, ['roundId', 'received', 'isRaised', 'sharesAgain']), recordedBy: metadata.actor };
  const earlierExtras = tables.extras.get(roundId)?.extras ?? [];
  tables.extras.put(roundId, { extras: [...indexBy([...earlierExtras, extra], 'code').values()] });
  tables.rounds.update(roundId, { work: 'WAITS' });
}
