// A record is a joint action that happened outside Jointly and was entered afterwards. If a member entered it to share
// an expense, it is a split, and `splitBy` names that member. Members answer by confirming their parts or objecting.
import type { TableColumns } from '../../components';
import { joinWithDots } from '../../texts/join';
import { isStaff, type MemberVisit } from '../../visit';
import { unlessZero } from '../money/amounts';
import { isOnlyEstimated, noteEstimate } from '../results/estimate';
import { nameParty, nameRecordKind, type ListedRecord } from './listed';

const statusTones = {
  WAITING: 'wait',
  UNCONFIRMED: 'wait',
  RECORDED: 'good',
  OBJECTED: 'bad',
  REJECTED: undefined,
  WITHDRAWN: undefined,
} as const;

export function getStatus({ phase, splitBy, answers }: ListedRecord): keyof typeof statusTones {
  if (phase !== 'RECORDED') return phase;
  if (answers?.some(({ answer }) => answer === 'OBJECTED')) return 'OBJECTED';
  return splitBy && answers?.some(({ answer }) => answer !== 'CONFIRMED') ? 'UNCONFIRMED' : phase;
}

/** An officer who may not see the total gets only the results of their own firm, which are not the record's. */
function findSaving({ total, results }: ListedRecord) {
  return total && results && unlessZero(isOnlyEstimated(results) ? results.softSaved : results.saved);
}

/** The columns of a table of records. The status is left out while all of them simply count. */
export function recordColumns(visit: MemberVisit, records: readonly ListedRecord[]): TableColumns<ListedRecord> {
  const { t, format, linkTo } = visit;
  return {
    title: {
      label: t('common.title'),
      value: 'title',
      href: ({ id }) => linkTo('recorded', id),
      note: (record) =>
        joinWithDots(record.splitBy ? t('split.badge') : nameRecordKind(visit, record), record.reference),
    },
    day: {
      label: t('common.date'),
      day: 'happenedAt',
      cell: ({ happenedAt }) => format.dayAndYear(happenedAt, 'short'),
      place: 'key',
    },
    party: { label: t('recorded.page.party'), value: (record) => nameParty(visit, record), place: 'wide-only' },
    total: { label: t(isStaff(visit) ? 'recorded.page.total' : 'recorded.page.yourPart'), value: 'total' },
    saved: records.some(findSaving) && {
      label: t('saving.saved'),
      value: findSaving,
      note: ({ total, results }) => total && results && noteEstimate(visit, results),
    },
    status: records.some((record) => getStatus(record) !== 'RECORDED') && {
      label: t('common.status'),
      value: (record) => t(`recorded.status.${getStatus(record)}`),
      tone: (record) => statusTones[getStatus(record)],
      isSelfExplanatory: true,
    },
  };
}
