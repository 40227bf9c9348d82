import type { TableColumns } from '../../components';
import { joinWithDots } from '../../texts/join';
import { isStaff, type MemberVisit } from '../../visit';
import { nameParty, type ListedRecord } from './listed';

const statusTones = {
  WAITING: 'wait',
  RECORDED: 'good',
  OBJECTED: 'bad',
  REJECTED: undefined,
  WITHDRAWN: undefined,
} as const;

export const getStatus = ({ phase, answers }: ListedRecord): keyof typeof statusTones =>
  phase === 'RECORDED' && answers?.some(({ answer }) => answer === 'OBJECTED') ? 'OBJECTED' : phase;

/** The columns of a table of records. The status is left out while all of them simply count. */
export function recordColumns(visit: MemberVisit, records: readonly ListedRecord[]): TableColumns<ListedRecord> {
  const { t, format, linkTo } = visit;
  const savingOf = ({ phase, saved }: ListedRecord) => (phase === 'RECORDED' ? saved : null);
  return {
    title: {
      label: t('common.title'),
      value: 'title',
      href: ({ id }) => linkTo('recorded', id),
      note: ({ kind, reference }) => joinWithDots(t(`recorded.kinds.${kind}`), reference),
    },
    day: {
      label: t('common.date'),
      day: 'happenedAt',
      cell: ({ happenedAt }) => format.dayAndYear(happenedAt, 'short'),
      place: 'key',
    },
    party: { label: t('recorded.page.party'), value: (record) => nameParty(visit, record), place: 'wide-only' },
    total: { label: t(isStaff(visit) ? 'recorded.page.total' : 'recorded.page.yourPart'), value: 'total' },
    saved: {
      label: t('recorded.page.saved', { kind: 'ANY' }),
      value: savingOf,
      note: (record) => savingOf(record) && !record.isHard && t('recorded.page.estimated'),
    },
    status: records.some((record) => getStatus(record) !== 'RECORDED') && {
      label: t('common.status'),
      value: (record) => t(`recorded.status.${getStatus(record)}`),
      tone: (record) => statusTones[getStatus(record)],
      isSelfExplanatory: true,
    },
  };
}
