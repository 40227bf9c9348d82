// Tells a member its own part in a recorded action. The new records of one day are one piece of news, so that an
// imported list costs one message.
// A "split" is a record that a member (`splitBy`) entered for an expense that it paid and shares with others.
// `version` tells a piece of news apart from earlier news of the same kind about the same record.
import { flatMapAsync, groupBy, partition } from 'es-toolkit';
import { addMoney, daysBefore, formatMoney, localDay } from '@jointly/kernel';
import { withOpenedTexts, type PartChange } from '@jointly/read-models';
import { requireAssociation } from '../../../core/queries/states';
import { isRecent, startOfNews, type FindNews, type FoundNews } from '../../joint-actions/news';

/** The most parts that one piece of news lists. The member's page has all. */
const mostListed = 30;

/** The amount includes fee and tax, like the member's bill. */
const describePart = ({
  title,
  kind,
  happenedAt,
  unit = '',
  splitBy,
  part: { amount, tax, quantity },
}: PartChange) => ({
  title,
  kind,
  at: happenedAt,
  amount: { amount: formatMoney(addMoney(amount, tax)), currency: amount.currency },
  ...(quantity && !splitBy && { quantity: { value: quantity, unit } }),
});

/** Names the news. A member is asked to confirm its part in a split, or if another member paid for it. */
function nameChange({ change, isAskedToConfirm }: PartChange): FoundNews['became'] {
  return isAskedToConfirm && (change === 'ENTERED' || change === 'CORRECTED') ? `SPLIT_${change}` : `RECORD_${change}`;
}

function toNews(changes: readonly PartChange[], latest: PartChange): FoundNews {
  const { recordId: subjectId, title, happenedAt, splitBy, part } = latest;
  return {
    subjectId,
    title,
    became: changes.length > 1 ? 'RECORDS_ENTERED' : nameChange(latest),
    version: latest.at,
    at: happenedAt,
    count: changes.length,
    recordedParts: changes.slice(-mostListed).map(describePart),
    ...(part.objectionEndsAt && !splitBy && { dueAt: part.objectionEndsAt }),
  };
}

export const newsOfRecords: FindNews = async (member, models) => {
  // Whole days are read. Otherwise the rest of a day's records would become other news after a week.
  // The query takes a day in UTC. Two days earlier is early enough for every time zone.
  const firstDay = localDay(daysBefore(startOfNews(models), 2), 'UTC');
  const changes = await models.recordedActions.partChangesFrom(firstDay, member);
  if (changes.length === 0) return [];
  const { timeZone } = await requireAssociation(models);
  const [entries, laterChanges] = partition(
    changes.map((change) => withOpenedTexts(change, models)),
    ({ change, isAskedToConfirm }) => change === 'ENTERED' && !isAskedToConfirm,
  );
  const entriesByDay = Object.values(groupBy(entries, ({ at }) => localDay(at, timeZone)));
  return [...entriesByDay, ...laterChanges.map((change) => [change])].flatMap((group) => {
    const latest = group.at(-1);
    return latest && isRecent(latest.at, models) ? toNews(group, latest) : [];
  });
};

export const newsOfRejectedSplits: FindNews = async (member, models) =>
  (await models.recordedActions.splitsBy(member)).flatMap((record): FoundNews[] => {
    const version = record.split?.rejectedAt;
    if (!version || !isRecent(version, models)) return [];
    return [{ subjectId: record.id, title: record.title, became: 'SPLIT_REJECTED', version }];
  });

/**
 * A creditor can lower the amount that it has marked as repaid, which reopens the debt. The debtor is told of this once
 * a day at most.
 */
export const newsOfUndoneRepayments: FindNews = async (member, models) =>
  flatMapAsync(await models.recordedActions.debtsOfMember(member), async ({ debtorId, recordedActionId, undone }) => {
    const reopenedAt = undone?.reopenedAt;
    if (debtorId !== member || !reopenedAt || !isRecent(reopenedAt, models)) return [];
    return (await models.recordedActions.recordsById([recordedActionId])).map((record): FoundNews => ({
      subjectId: record.id,
      title: withOpenedTexts(record, models).title,
      became: 'REPAYMENT_UNDONE',
      version: localDay(reopenedAt, 'UTC'),
    }));
  });
