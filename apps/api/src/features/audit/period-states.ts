// Replays the books and the indicators for an auditor whose permit covers only a period. Events before that period
// appear only in sums, such as opening balances.
import { groupBalances, isOfParty } from '@jointly/audit';
import { balancesOfYear, groupOfAccount } from '@jointly/domain';
import { addUpResults } from '@jointly/indicators';
import { groupBy, ifSet, instant, later, money, type EnterpriseId, type Instant } from '@jointly/kernel';
import { requireAssociation } from '../../core/queries/states';
import type { VisibleLog } from './log-entries';
import { booksOfAllTimes, factKinds, readRecordingTime, type Replayed } from './past-states';

/** The number of the last event that was recorded before a moment; 0 if there is none. */
export async function findLastBefore(
  end: Instant | undefined,
  { models }: Pick<VisibleLog, 'models'>,
): Promise<number> {
  const [lastSequence = 0] = (await models.history.events.find(ifSet({ end }), { first: 1, backward: true })).entries;
  return lastSequence;
}

export function booksOfPeriod(log: VisibleLog): Replayed {
  const { scope, models } = log;
  return {
    events: (page) => models.history.events.find({ type: ['ItemPosted'], ...ifSet({ start: scope.start }) }, page),
    async around(sequence, moment) {
      const { before, after } = await booksOfAllTimes(log).around(sequence, moment);
      return {
        before: { ...before, accounts: await listAccounts(sequence - 1, log) },
        after: { ...after, accounts: await listAccounts(sequence, log) },
      };
    },
  };
}

/**
 * Lists the balances after the event `upTo`, for each party and each group of accounts. Income and expenses start at
 * zero with the permit's period, and the earlier ones are one sum.
 */
async function listAccounts(upTo: number, log: VisibleLog) {
  const { scope, models } = log;
  const { currency } = await requireAssociation(models);
  const balancesAt = async (sequence: number) => {
    const ledgers = await models.accounts.balances({ upTo: sequence });
    return new Map(ledgers.map(({ account, balance }) => [account, balance.minor]));
  };
  const lastBeforePeriod = scope.start ? await findLastBefore(scope.start, log) : 0;
  const openingBalances = await balancesAt(lastBeforePeriod);
  const closingBalances = await balancesAt(upTo);
  const balances = Object.entries(groupBalances(balancesOfYear(openingBalances, closingBalances)));
  // Members and suppliers are listed one by one, so their sums are left out.
  const listedBalances = balances.filter(([account]) => account !== 'MEMBERS' && account !== 'SUPPLIERS');
  return new Map(
    listedBalances.map(([account, minor]) => {
      const group = isOfParty({ of: account }) ? groupOfAccount(`party:${account}`) : undefined;
      return [`account ${account}`, { account, group, balance: money(minor, currency) }];
    }),
  );
}

/** The results of the period so far, of all members or of one. */
export function indicatorsOfPeriod(log: VisibleLog, enterpriseId?: string | null): Replayed {
  const { scope, models } = log;
  const subject = enterpriseId ? { enterprise: enterpriseId as EnterpriseId } : {};
  async function resultsAt(upTo: number, asOf: Instant) {
    const { currency } = await requireAssociation(models);
    const period = { from: scope.start ?? instant(0), until: scope.end ?? later(asOf, 1) };
    const lines = await models.results.lines(subject, { period, upTo, asOf });
    const { saved, borneByAssociation, participants, actions } = addUpResults(lines, currency);
    const commitments = lines.filter(({ amounts }) => amounts.due);
    const commitmentsByMember = groupBy(commitments, ({ enterprise }) => enterprise ?? '');
    const reliabilityRows = [...commitmentsByMember].map(([member, memberLines]) => {
      // A ratio is `k` of `n`: the commitments that were kept, of those whose result is known.
      const { k: kept, n: observed } = addUpResults(memberLines, currency).kept;
      return [member, { kept, observed }] as const;
    });
    return {
      saved,
      borneByAssociation,
      participants: participants.k,
      jointActions: actions,
      reliability: new Map(reliabilityRows),
    };
  }
  return {
    events: (page) => models.indicators.sources(factKinds, { ...subject, ...ifSet({ start: scope.start }) }, page),
    async around(sequence) {
      const recordedAt = readRecordingTime(sequence, log);
      return { before: await resultsAt(sequence - 1, recordedAt), after: await resultsAt(sequence, recordedAt) };
    },
    totals: resultsAt,
  };
}
