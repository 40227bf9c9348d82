// Tells a member its own part in a recorded action. The new records of one day are one piece of news, so that an
// imported list costs one message.
// A "split" is a record that a member (`splitBy`) entered for an expense that it paid and shares with others.
// `version` tells a piece of news apart from earlier news of the same kind about the same record.
import { flatMapAsync, groupBy, partition, sumBy } from 'es-toolkit';
import { isPlainText } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { addMoney, daysBefore, formatMoney, localDay, money, orThrow } from '@jointly/kernel';
import { withOpenedTexts, type PartChange } from '@jointly/read-models';
import { requireAssociation } from '../../../core/queries/states';
import { isRecent, startOfNews, type FindNews, type FoundNews } from '../../joint-actions/news';
import { loadPartners } from '../../recorded-action/split/partners.fields';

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

async function nameMembers(ids: readonly string[] = [], models: ReadModels): Promise<string[]> {
  const members = await models.directory.enterprisesById(ids);
  return members.flatMap(({ name }) => models.name(name) ?? []);
}

async function toNews(changes: readonly PartChange[], latest: PartChange, models: ReadModels): Promise<FoundNews> {
  const { recordId: subjectId, title, happenedAt, splitBy, part, isAskedToConfirm, payingMemberIds } = latest;
  return {
    subjectId,
    title,
    became: changes.length > 1 ? 'RECORDS_ENTERED' : nameChange(latest),
    version: latest.at,
    at: happenedAt,
    count: changes.length,
    ...(isAskedToConfirm && { names: await nameMembers(payingMemberIds, models) }),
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
  return flatMapAsync([...entriesByDay, ...laterChanges.map((change) => [change])], async (group) => {
    const latest = group.at(-1);
    return latest && isRecent(latest.at, models) ? [await toNews(group, latest, models)] : [];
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

/** The payer hears of each member's objection to a split only once. A reason with a link is left out. */
export const newsOfObjections: FindNews = async (member, models) =>
  flatMapAsync(await models.recordedActions.splitsBy(member), (record) =>
    flatMapAsync(
      record.phase === 'RECORDED' && record.isAsTyped ? record.parts : [],
      async (part): Promise<FoundNews[]> => {
        const { objectedToPayerAt: at } = part;
        if (part.answer !== 'OBJECTED' || !at || !isRecent(at, models)) return [];
        const reason = models.name(part.objection ?? null);
        const about = { subjectId: record.id, title: withOpenedTexts(record, models).title };
        const said = {
          names: await nameMembers([part.enterpriseId], models),
          wording: isPlainText(reason ?? '') ? reason : null,
        };
        return [{ ...about, ...said, became: 'SPLIT_OBJECTED', version: part.enterpriseId }];
      },
    ),
  );

/** A reminder is sent only while the debt is open. */
export const newsOfReminders: FindNews = async (member, models) => {
  const debts = (await models.recordedActions.debtsOfMember(member)).filter(
    ({ debtorId, open }) => debtorId === member && open > 0,
  );
  return flatMapAsync(
    Object.entries(groupBy(debts, ({ creditorId }) => creditorId)),
    async ([creditorId, owed]): Promise<FoundNews[]> => {
      const { at: version, recordId: subjectId } = { ...(await loadPartners(creditorId, models)).reminders[member] };
      if (!version || !subjectId || !isRecent(version, models)) return [];
      const { currency } = orThrow(owed[0], 'a debt');
      const amount = {
        amount: formatMoney(
          money(
            sumBy(owed, ({ open }) => open),
            currency,
          ),
        ),
        currency,
      };
      return [
        {
          subjectId,
          title: '',
          became: 'REPAYMENT_ASKED',
          version,
          amount,
          names: await nameMembers([creditorId], models),
        },
      ];
    },
  );
};
