// Lists the dues of every member, also of those that a run left out.
import { maxBy, median, sumBy, uniq } from 'es-toolkit';
import type { StandingFacts } from '@jointly/indicators';
import { daysAfter, groupBy, latest } from '@jointly/kernel';
import type { BilledSupply, BookMembership } from './documents';
import { daysToBill, type DuesRun, type Noted, type Reclassification } from './notes/note';
import { billOneUnit } from './supplies';

type Run = Noted<DuesRun>;

const lengthOf = (run: Run): number => Date.parse(run.periodEndsAt) - Date.parse(run.periodStartsAt);

const toPurpose = ({ book, isLevy, title }: Run): string => (isLevy ? `${book} ${title}` : book);

const overlap = (first: Run, second: Run): boolean =>
  toPurpose(first) === toPurpose(second) &&
  first.periodStartsAt < second.periodEndsAt &&
  second.periodStartsAt < first.periodEndsAt;

/**
 * Groups runs whose periods overlap under the longest one that still stands. So a run for new members, or one that
 * replaces a wrong run, leaves nobody out.
 */
export function groupRuns(runs: readonly Run[]) {
  const runsWithDues = runs.filter(({ asked }) => Object.keys(asked).length > 0);
  const standing = runsWithDues.filter(({ chargedIds }) => chargedIds.length > 0);
  const findMain = (run: Run) =>
    maxBy(
      standing.filter((candidate) => overlap(candidate, run)),
      lengthOf,
    ) ?? run;
  return runsWithDues
    .filter((run) => findMain(run) === run)
    .map((main) => ({ main, runs: runsWithDues.filter((run) => overlap(run, main)) }));
}

/** Dues are expected of those that were members when the run was approved, or in the middle of its period. */
function isExpectedToPay({ book, start, end }: BookMembership, run: Run): boolean {
  const middle = new Date(Date.parse(run.periodStartsAt) + lengthOf(run) / 2).toISOString();
  const isMemberAt = (time: string) => start <= time && (!end || time < end);
  return book === run.book && start < run.periodEndsAt && [run.enteredAt, middle].some(isMemberAt);
}

/** A levy on fewer members than this is meant for them alone, such as the fee for a course. */
const leastShareOfGeneralLevy = 0.75;

function listExpectedPayers(run: Run, memberships: readonly BookMembership[]): BookMembership[] {
  const members = memberships.filter((membership) => isExpectedToPay(membership, run));
  if (!run.isLevy) return members;
  const present = members.filter(({ start }) => start <= run.enteredAt);
  const isForAll = Object.keys(run.asked).length >= leastShareOfGeneralLevy * present.length;
  return isForAll ? present : members.filter(({ enterprise }) => enterprise in run.asked);
}

/** Finds the firms that got another class in the year before a run. */
export function findReclassified({ enteredAt: runAt }: Run, changes: readonly Noted<Reclassification>[]): Set<string> {
  const recent = changes.filter(({ enteredAt }) => enteredAt <= runAt && runAt < daysAfter(enteredAt, 365));
  return new Set(recent.map(({ enterprise }) => enterprise));
}

/** A member that was left out counts with the median of the dues that were asked. */
export function listDues(
  main: Run,
  runs: readonly (Run & { readonly facts: StandingFacts })[],
  memberships: readonly BookMembership[],
): BilledSupply[] {
  const { id: actionId, book, title, at, enteredAt } = main;
  const expected = listExpectedPayers(main, memberships);
  const joinedAt = new Map(expected.map(({ enterprise, start }) => [enterprise, start]));
  const usualDues = Math.round(median(Object.values(main.asked)));
  const feeIds = new Set(runs.flatMap(({ joiningFeeIds }) => joiningFeeIds));
  const charges = runs.flatMap(({ chargedIds, asked }) => chargedIds.map((id) => ({ id, minor: asked[id] ?? 0 })));
  const chargesByMember = groupBy(charges, ({ id }) => id);
  return uniq([...joinedAt.keys(), ...chargesByMember.keys()]).map((enterprise) => {
    const items = runs.flatMap(({ facts }) => facts.about({ enterprise }, 'item')).filter(({ id }) => !feeIds.has(id));
    const asked = sumBy(chargesByMember.get(enterprise) ?? [], ({ minor }) => minor);
    const worth = asked || (main.asked[enterprise] ?? usualDues);
    const since = latest(enteredAt, joinedAt.get(enterprise) ?? enteredAt);
    const grace = since > enteredAt && { billBy: daysAfter(since, daysToBill.awaited) };
    return { kind: 'DUES', actionId, book, title, enterprise, at, enteredAt, worth, ...grace, ...billOneUnit(items) };
  });
}
