// Law 9, for closed years. An auditor recomputes each signed statement, and is told the savings that members see.
import {
  Explained,
  LateEntries,
  limitToScope,
  readExportFigures,
  Verification,
  allChecks,
  type AuditInput,
  type Entry,
  type VisibleScope,
} from '@jointly/audit';
import { entriesOf } from '@jointly/audit/testing';
import { CloseYear, getAccountingDate } from '@jointly/domain';
import { etb, testAssociation, type World } from '@jointly/domain/testing';
import { daysAfter, ifSet, sumMinor, type Instant, type RecordedEvent } from '@jointly/kernel';
import {
  AccountQueries,
  accounts,
  directory,
  DirectoryQueries,
  facts,
  readSignedStatements,
} from '@jointly/read-models';
import { pick, uniq } from 'es-toolkit';
import { addUpResultLines, createFigureQueries, withReadModels } from '../figures';
import { members } from '../founding';
import type { Play } from '../play';
import type { SimulatedWorld } from '../simulated-world';
import { requireSame, requireThat, type Law } from './law';

const listYearEnds = ({ yearEndsAt }: SimulatedWorld) => [yearEndsAt, daysAfter(yearEndsAt, 365)] as const;

const listEntries = ({ log }: World): Entry[] =>
  entriesOf(log.filter(({ association }) => association === testAssociation));

/** Closes a year in every book that has postings. */
function closeBooks(play: Play, endsAt: Instant): void {
  play.world.passTime(endsAt);
  const postings = play.world.log.filter(({ type }) => type === 'ItemPosted');
  for (const book of uniq([undefined, ...postings.map(({ data }) => data['book'] as string | undefined)]))
    play.officer(CloseYear, { ...ifSet({ book }), yearEndsAt: endsAt, cashCounted: etb(0), isBankCompared: true });
}

/** Returns the exports under three permits: for all times, for the first year, and for the second. */
export function exportYears(world: World, [yearEndsAt, secondYearEndsAt]: readonly [Instant, Instant]) {
  return withReadModels(world, [facts, accounts, directory], async (open) => {
    const entries = listEntries(world);
    const books = { accounts: new AccountQueries(open(accounts)), directory: new DirectoryQueries(open(directory)) };
    const source = {
      association: testAssociation,
      log: { rows: (_association: string, from: number, to: number) => entries.slice(from - 1, to) },
      ...createFigureQueries(open(facts)),
      ...books,
    };
    const exportUnder = async (scope: VisibleScope) => {
      const statements = await readSignedStatements(scope, source);
      const figures = await readExportFigures(source, { scope, statements });
      const inputs = entries.flatMap((entry): AuditInput[] => [
        { is: 'event', entry: limitToScope(entry, scope) },
        ...figures.filter(({ sequence }) => sequence === entry.sequence),
      ]);
      return { scope, inputs, statementCount: statements.length };
    };
    const exportYear = async (year: { start?: Instant; end: Instant }) =>
      exportUnder({ ...year, coversLateEntries: true, lateEvents: await new LateEntries(source, year).find() });
    return [
      await exportUnder({}),
      await exportYear({ end: yearEndsAt }),
      await exportYear({ start: yearEndsAt, end: secondYearEndsAt }),
    ];
  });
}

type Export = Awaited<ReturnType<typeof exportYears>>[number];

export function requireRecomputed({ scope, inputs, statementCount }: Export): void {
  // Only the check of the rules has `shown`. The log has no permit, which the check of hidden events would need.
  const verification = new Verification(scope.end ? allChecks(false).filter((check) => 'shown' in check) : []);
  for (const input of inputs) verification.take(input);
  const { statements = [], faults } = verification.verdict();
  const lines = statements.flatMap((statement) => statement.lines);
  const subject = `Until ${scope.end ?? 'now'}`;
  for (const line of lines)
    requireSame(
      `${subject}, ${line.part} ${line.group ?? line.name}`,
      [line.recomputed, line.previousRecomputed],
      [line.signed, line.previousSigned],
    );
  requireSame(
    `${subject}, the faults`,
    faults.filter(({ says }) => !says.startsWith('no checkpoint')),
    [],
  );
  requireThat(statements.length === statementCount, `${subject}, a statement was not recomputed.`);
  for (const { backing, lines: ownLines } of statements) {
    const saved = ownLines.find(({ name }) => name === 'SAVED')?.signed ?? 0;
    if (backing)
      requireSame(`${subject}, the sum of what backs the saving`, [sumMinor(Object.values(backing))], [saved]);
  }
  const givenAccounts = lines.filter(({ part, given }) => part !== 'notes' && given !== 0);
  if (!scope.start) requireSame(`${subject}, the balances that hidden events change`, givenAccounts, []);
}

const isOfBuyer = ({ data }: RecordedEvent): boolean => {
  const { party, action } = data as { party?: { kind: string }; action?: { id: string } };
  return party?.kind === 'SUPPLIER' && /^(recorded_)?sale_/.test(action?.id ?? '');
};

/**
 * A shown posting of the next year can only be a bill, a write-off or a fee of a joint action, or the payment of a buyer
 * on which a gain depends. It must have come before the closing.
 */
function requireNextYearHidden({ scope: { end }, inputs }: Export): void {
  const events = inputs.flatMap((input) => (input.is === 'event' ? (input.entry.event ?? []) : []));
  for (const [index, event] of events.entries()) {
    if (!end || event.type !== 'ItemPosted' || event.recordedAt < end) continue;
    const { kind, action, itemId } = event.data;
    const isBuyersPayment =
      kind === 'PAYMENT' && events.some((bill) => bill.stream === event.stream && isOfBuyer(bill));
    const isOfAction = kind === 'WRITE_OFF' || isBuyersPayment || (kind !== 'PAYMENT' && action !== undefined);
    requireThat(getAccountingDate(event) < end || isOfAction, `${itemId as string} of the next year is shown.`);
    const lastChange = events.findLastIndex(
      ({ type, data }) =>
        /^Year(Closed|Reopened)/.test(type) && data['yearEndsAt'] === end && data['book'] === event.data['book'],
    );
    requireThat(
      events[lastChange]?.type !== 'YearClosed' || index < lastChange,
      `${itemId as string} came after the closing.`,
    );
  }
}

export const signedYear: Law = {
  title: 'Law 9, an auditor of a closed year gets its statement',
  isSlow: true,
  async check({ play }) {
    const closed = play.fork();
    for (const endsAt of listYearEnds(play.world))
      closed.step('the year is closed', () => closeBooks(closed, endsAt), Date.parse(endsAt) / 1000);
    for (const exported of await exportYears(closed.world, listYearEnds(closed.world))) {
      requireRecomputed(exported);
      requireNextYearHidden(exported);
    }
  },
};

export const explainedSavings: Law = {
  title: 'Law 8, an explanation reaches the saving that the member sees',
  isSlow: true,
  async check({ play, figures }) {
    const entries = listEntries(play.world);
    for (const enterprise of members) {
      const explained = new Explained(enterprise, ({ type }) => type);
      for (const entry of entries) explained.take({ is: 'event', entry });
      const { actions = [] } = explained.results ?? {};
      const lines = await figures.results.lines({ enterprise });
      for (const id of uniq([...lines.map(({ action }) => action.id), ...actions.map(({ actionId }) => actionId)])) {
        const seen = addUpResultLines(lines.filter(({ action }) => action.id === id));
        const { saved = etb(0), softSaved = etb(0) } = actions.find(({ actionId }) => actionId === id) ?? {};
        requireSame(`The saving of ${enterprise} in ${id}`, { saved, softSaved }, pick(seen, ['saved', 'softSaved']));
      }
    }
  },
};
