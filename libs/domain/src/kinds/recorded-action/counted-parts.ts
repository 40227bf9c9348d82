// Says what each member's part in a record counts for. Both `facts.ts` and `results.ts` start from this.
import { uniq } from 'es-toolkit';
import { gatePrice, type AmountAlone, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { RecordedActionEvent, RecordPart, CountedVersion, RecordVersion } from './events';
import { findCurrentVersion, findPart, type RecordedAction, type RecordedActionState } from './state';
import { listCountedParts } from './split/counting';

const bases = { PURCHASE: 'STANDALONE', SALE: gatePrice, CAMPAIGN: 'STANDALONE', MACHINE: 'HIRE_RATE' };

export const actionOf = ({ recordId: id }: Pick<RecordedAction, 'recordId'>) => ({ kind: 'recordedAction', id });

export const isCounted = (part: RecordPart | undefined): boolean => part !== undefined && part.answer !== 'OBJECTED';

/** The current version. That of a split has only the parts that count, and debts that were carried over have none. */
export function findCountedVersion(state: RecordedActionState): RecordVersion | undefined {
  if (state.status === 'ABSENT') return undefined;
  const { current, linkedFirms } = state;
  if (current?.isDebtOnly) return { ...current, parts: [] };
  return current?.splitBy ? { ...current, parts: listCountedParts(current, linkedFirms) } : current;
}

/** Lists the members whose part an event may have changed, also those that a correction removed. */
export function listChangedMembers(before: RecordedActionState, { data }: RecordedActionEvent): EnterpriseId[] {
  // One answer can make a whole split count, or end that.
  if ('enterpriseId' in data && !findCurrentVersion(before)?.splitBy) return [data.enterpriseId];
  const parts = [...(findCurrentVersion(before)?.parts ?? []), ...('parts' in data ? data.parts : [])];
  return uniq(parts.map(({ enterpriseId }) => enterpriseId));
}

/** Lists the days on which a member took part. There are none while it objects. */
export function listDays(version: CountedVersion | undefined, member: EnterpriseId): Instant[] {
  if (!version || !isCounted(findPart(version, member))) return [];
  return version.rows.filter((row) => row.enterpriseId === member).map(({ usedAt }) => usedAt ?? version.happenedAt);
}

export function findBaseline({ kind, isHard }: CountedVersion, part: RecordPart): AmountAlone | undefined {
  if (!part.alone || !isCounted(part)) return undefined;
  return { basis: bases[kind], class: isHard ? 'HARD' : 'SOFT', minor: part.alone.minor };
}

/** Makes a table that translates each event which changes what a record counts for. */
export const onEachChange = <Translation>(translate: Translation) => ({
  JointActionRecorded: translate,
  RecordedActionWithdrawn: translate,
  RecordedActionObjectedTo: translate,
  RecordedActionConfirmed: translate,
});
