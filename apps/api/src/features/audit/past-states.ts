// What can be replayed: a joint action from its stream, the books from their entries, the indicators from their facts.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { omitBy } from 'es-toolkit';
import { History } from '@jointly/audit';
import {
  associationStream,
  groupOfAccount,
  phaseOf,
  type ActiveAssociation,
  type BulkPurchaseState,
} from '@jointly/domain';
import { addUpResults, factsOfFigure, foldFacts, folds, reliability, reliabilityRules } from '@jointly/indicators';
import { parseStreamId, type EnterpriseId, type Instant, type StreamId } from '@jointly/kernel';
import {
  buildBalanceSheet,
  PastFigures,
  type LedgerDocument,
  type Page,
  type PageRequest,
  type RecordedFact,
  type Scope,
} from '@jointly/read-models';
import { eventAt } from '../../core/queries/event-at';
import { eventsUpTo, foldedAtOnce, mostFolded, tooLong } from '../../core/queries/past-models';
import { requireAssociation } from '../../core/queries/states';
import { eventNumbered, type VisibleLog } from './log-entries';

/** Something whose state follows from some events of the log. */
export interface Replayed {
  /** The numbers of the events that change it. */
  events(page: PageRequest): Promise<Page<number>>;
  /** Its states before and after one of these events, and at `asOf` if time alone changes it. */
  around(sequence: number, asOf: Instant): Promise<readonly [before: object, after: object, atMoment?: object]>;
  /** The part of its state that other events change too, after the event of this number. */
  totals?(upTo: number, asOf: Instant): Promise<object>;
}

/**
 * The states of a stream before and after the event `upTo`. Other requests are answered meanwhile.
 * @throws Fault BAD_USER_INPUT for a stream that is too long
 */
async function foldStream(stream: StreamId, upTo: number, log: VisibleLog) {
  const sequences = await eventsUpTo(parseStreamId(stream).id, upTo, log.models);
  const history = new History();
  let states: ReturnType<History['add']> = { before: {}, after: {} };
  for (const [index, sequence] of sequences.entries()) {
    const event = eventNumbered(sequence, log.models)!;
    // Other streams, such as that of a joint action's funding, can have the same id.
    states = event.stream === stream ? history.add(event) : { before: states.after, after: states.after };
    if (index % foldedAtOnce === 0) await nextTurn();
  }
  return states;
}

export function jointAction(stream: StreamId, log: VisibleLog): Replayed {
  const { id, category } = parseStreamId(stream);
  const shownState = (state: unknown): object => {
    // The state's own id would only repeat its title.
    const withoutId = omitBy(state as Record<string, unknown>, (value) => value === id);
    const { status, ...fields } = withoutId;
    if (status === 'ABSENT') return {};
    return category === 'bulkPurchase' ? { phase: phaseOf(state as BulkPurchaseState), ...fields } : withoutId;
  };
  return {
    events: (page) => log.models.history.events.find({ owner: id }, page),
    async around(sequence) {
      const { before, after } = await foldStream(stream, sequence, log);
      return [shownState(before), shownState(after)];
    },
  };
}

/** The association's own book. */
export function books({ models }: VisibleLog): Replayed {
  const balancesAt = (upTo: number) => models.accounts.balances({ upTo });
  return {
    events: (page) => models.history.events.find({ type: ['ItemPosted'] }, page),
    async around(sequence) {
      const both = [await balancesAt(sequence - 1), await balancesAt(sequence)] as const;
      const { currency } = (await models.directory.association())!;
      const nonZero = new Set(both.flat().flatMap(({ account, balance }) => (balance.minor === 0 ? [] : account)));
      const stateOf = async (balances: readonly LedgerDocument[], upTo: number) => ({
        ...buildBalanceSheet(
          balances.map(asInStatement),
          currency,
          await models.accounts.yearsOfBook().totalDebts({ upTo }),
        ),
        accounts: new Map(balances.filter(({ account }) => nonZero.has(account)).map(accountRow)),
      });
      return [await stateOf(both[0], sequence - 1), await stateOf(both[1], sequence)];
    },
  };
}

/** A campaign's contributions and grants are income. */
const asInStatement = (one: LedgerDocument): LedgerDocument =>
  groupOfAccount(one.account) === 'ACTION_INCOME' ? { ...one, account: 'income' } : one;

/** An account of a party or a joint action is named by it, and has its group beside it. Any other is named by its group. */
function accountRow({ account, balance }: LedgerDocument) {
  const group = groupOfAccount(account);
  const owner = /^(INCOME|EXPENSE)_/.test(group) ? undefined : account.split(':').slice(1).at(-1);
  return [account, { account: owner ?? group, group: owner && group, balance }] as const;
}

/** An event is compared at its own time. Later, an unpaid bill would already count as missed before its payment. */
export const recordingTimeOf = (sequence: number, { models }: VisibleLog): Instant =>
  eventAt(sequence, models).event.recordedAt;

export const factKinds = Object.values(factsOfFigure).flat();

/** Participation, savings and reliability of all members, or of one. */
export function indicators(log: VisibleLog, enterpriseId?: string | null): Replayed {
  const { models } = log;
  const { association } = models;
  const only = enterpriseId ? { enterprise: enterpriseId as EnterpriseId } : {};
  return {
    events: (page) => models.indicators.sources(factKinds, only, page),
    totals: (upTo) => sumUpResults(only, upTo, log),
    async around(sequence, asOf) {
      const { rules } = (await foldStream(associationStream(association), sequence, log)).after as ActiveAssociation;
      const past = new PastFigures();
      const obligations: RecordedFact[] = [];
      const take = (fact: RecordedFact): void => {
        past.take(fact);
        if ('obligation' in fact) obligations.push(fact);
      };
      const stateAt = (moment: Instant) => ({
        ...sumUpFigures(past.at(moment)),
        reliability: reliabilityRows(
          reliability.view(foldFacts(folds.reliability, obligations), moment, reliabilityRules(rules)),
        ),
      });
      const facts = await factsUpTo(sequence, models.indicators.facts(only, asOf));
      for (const [index, fact] of facts.entries()) {
        if (fact.since < sequence) take(fact);
        if (index % foldedAtOnce === 0) await nextTurn();
      }
      const recordedAt = recordingTimeOf(sequence, log);
      const before = stateAt(recordedAt);
      facts.filter(({ since }) => since === sequence).forEach(take);
      await nextTurn();
      const after = stateAt(recordedAt);
      return [before, after, recordedAt === asOf ? after : stateAt(asOf)];
    },
  };
}

/** @throws Fault BAD_USER_INPUT if there are too many */
async function factsUpTo(sequence: number, pages: AsyncIterable<readonly RecordedFact[]>): Promise<RecordedFact[]> {
  const facts: RecordedFact[] = [];
  for await (const page of pages) {
    facts.push(...page.filter(({ since }) => since <= sequence));
    if (facts.length > mostFolded) throw tooLong();
    if (page.some(({ since }) => since > sequence)) break;
  }
  return facts;
}

async function sumUpResults(subject: Scope, upTo: number, { models }: VisibleLog) {
  const { currency } = await requireAssociation(models);
  const { saved, borneByAssociation, participants } = addUpResults(
    await models.results.lines(subject, { upTo }),
    currency,
  );
  return { saved, borneByAssociation, participants: participants.k };
}

function sumUpFigures({ participation, savings }: ReturnType<PastFigures['at']>) {
  const { members } = participation;
  const rows = savings.map(({ basis, class: proof, currency, ...stages }) => {
    const names = ['estimated', 'contracted', 'realised', 'verified'] as const;
    const amounts = Object.fromEntries(names.map((stage) => [stage, stages[stage]?.saving]));
    return [`${basis} ${proof} ${currency}`, { basis, proof, ...amounts }] as const;
  });
  return {
    jointActions: participation.actions,
    membersInvolved: members.length,
    membersTakenPart: members.filter(({ tookPart }) => tookPart > 0).length,
    savings: new Map(rows),
  };
}

const reliabilityRows = (all: ReturnType<typeof reliability.view>) =>
  new Map(
    all.map(({ enterpriseId, commitments: { k, n }, expected }) => [enterpriseId, { kept: k, observed: n, expected }]),
  );
