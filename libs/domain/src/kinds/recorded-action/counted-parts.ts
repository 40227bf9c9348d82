// Says which members' parts of a record count in savings and participation. A record is a joint action that was entered
// afterwards, and a split is one that a member entered to share an expense. Both `facts.ts` and `results.ts` use this.
import { uniq } from 'es-toolkit';
import { gatePrice, type AmountAlone, type EnterpriseId, type Instant } from '@jointly/kernel';
import type { RecordedActionEvent, RecordPart, CountedVersion, RecordVersion } from './events';
import { findCurrentVersion, findPart, type RecordedAction, type RecordedActionState } from './state';
import { listCountedParts } from './split/counting';

/** What each kind of record is compared with: buying alone, selling to a trader, or hiring a machine. */
const bases = { PURCHASE: 'STANDALONE', SALE: gatePrice, CAMPAIGN: 'STANDALONE', MACHINE: 'HIRE_RATE' };

export const actionOf = ({ recordId: id }: Pick<RecordedAction, 'recordId'>) =>
  ({ kind: 'recordedAction', id }) as const;

export const isCounted = (part: RecordPart | undefined): boolean => part !== undefined && part.answer !== 'OBJECTED';

/**
 * Returns the current version. A split keeps only its confirmed parts, and none until two independent firms stand
 * behind it. A record that only carries debts over from elsewhere keeps none.
 */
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

/** What the member would have paid or earned alone. It is HARD if papers prove it, and SOFT if it is an estimate. */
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
  SplitChecked: translate,
});
