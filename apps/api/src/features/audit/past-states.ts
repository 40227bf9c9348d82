// Rebuilds past states for an auditor who steps through the log. Three things can be replayed: a joint action from its
// stream, the books from their entries, and the indicators from their facts. A "fact" is what an event means for
// participation, savings or reliability. Its `since` is the number of that event.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { omitBy } from 'es-toolkit';
import { History } from '@jointly/audit';
import {
  associationStream,
  findJudgingTime,
  findMidday,
  groupOfAccount,
  derivePurchasePhase,
  type ActiveAssociation,
  type BulkPurchaseState,
} from '@jointly/domain';
import {
  addUpResults,
  explainTrust,
  factsOfFigure,
  foldFacts,
  folds,
  reliability,
  reliabilityRules,
} from '@jointly/indicators';
import {
  kindOfCategory,
  orThrow,
  parseStreamId,
  type EnterpriseId,
  type Instant,
  type StreamId,
} from '@jointly/kernel';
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
import { requireEvent, type VisibleLog } from './log-entries';

/** A time, and the number of the log's last event until then. */
export interface ReplayMoment {
  readonly asOf: Instant;
  readonly upTo: number;
}

interface StatesAroundEvent {
  readonly before: object;
  readonly after: object;
  /** The state at the requested moment, if time alone changes it. */
  readonly atMoment?: object;
}

/** Something whose state follows from some events of the log. */
export interface Replayed {
  /** The numbers of the events that change it. */
  events(page: PageRequest): Promise<Page<number>>;
  /** Its states before and after one of these events, and at the moment if time alone changes it. */
  around(sequence: number, moment: ReplayMoment): Promise<StatesAroundEvent>;
  /** Further totals as of the log's event `upTo`. Events that `events` does not list can change these too. */
  totals?(upTo: number, asOf: Instant): Promise<object>;
}

/**
 * Returns the states of a stream before and after the event `upTo`. It pauses between batches for other requests.
 * @throws Fault BAD_USER_INPUT for a stream that is too long
 */
async function foldStream(stream: StreamId, upTo: number, log: VisibleLog) {
  const sequences = await eventsUpTo(parseStreamId(stream).id, upTo, log.models);
  const history = new History();
  let states: ReturnType<History['add']> = { before: {}, after: {} };
  for (const [index, sequence] of sequences.entries()) {
    const event = requireEvent(sequence, log.models);
    // Other streams, such as that of a joint action's funding, can have the same id.
    const unchangedStates: typeof states = { before: states.after, after: states.after };
    states = event.stream === stream ? history.add(event) : unchangedStates;
    if (index % foldedAtOnce === 0) await nextTurn();
  }
  return states;
}

export function actionFromStream(stream: StreamId, log: VisibleLog): Replayed {
  const { id, category } = parseStreamId(stream);
  const shownState = (state: unknown): object => {
    // The state's own id would only repeat its title.
    const withoutId = omitBy(state as Record<string, unknown>, (value) => value === id);
    const { status, ...fields } = withoutId;
    if (status === 'ABSENT') return {};
    return kindOfCategory(category) === 'bulkPurchase'
      ? { phase: derivePurchasePhase(state as BulkPurchaseState), ...fields }
      : withoutId;
  };
  return {
    events: (page) => log.models.history.events.find({ owner: id }, page),
    async around(sequence) {
      const { before, after } = await foldStream(stream, sequence, log);
      return { before: shownState(before), after: shownState(after) };
    },
  };
}

/** Replays the association's own book: its balance sheet and its accounts, from the first entry on. */
export function booksOfAllTimes({ models }: VisibleLog): Replayed {
  const balancesAt = (upTo: number) => models.accounts.balances({ upTo });
  return {
    events: (page) => models.history.events.find({ type: ['ItemPosted'] }, page),
    async around(sequence) {
      const ledgersBefore = await balancesAt(sequence - 1);
      const ledgersAfter = await balancesAt(sequence);
      const { currency } = orThrow(await models.directory.association(), 'the association');
      // Both states list an account if it has a balance in either of them.
      const ledgersWithBalance = [...ledgersBefore, ...ledgersAfter].filter(({ balance }) => balance.minor !== 0);
      const listedAccounts = new Set(ledgersWithBalance.map(({ account }) => account));

      const buildState = async (ledgers: readonly LedgerDocument[], upTo: number) => {
        const debts = await models.accounts.yearsOfBook().totalDebts({ upTo });
        const listedLedgers = ledgers.filter(({ account }) => listedAccounts.has(account));
        return {
          ...buildBalanceSheet(ledgers.map(asInStatement), currency, debts),
          accounts: new Map(listedLedgers.map(toAccountRow)),
        };
      };
      return { before: await buildState(ledgersBefore, sequence - 1), after: await buildState(ledgersAfter, sequence) };
    },
  };
}

/** In the annual statement, a campaign's contributions and grants are income. */
const asInStatement = (ledger: LedgerDocument): LedgerDocument =>
  groupOfAccount(ledger.account) === 'ACTION_INCOME' ? { ...ledger, account: 'income' } : ledger;

/**
 * Returns an account's key and its row. The row of a party's or a joint action's account shows the owner's id and the
 * group of accounts. The row of any other account shows only the group, as its name.
 */
function toAccountRow({ account, balance }: LedgerDocument): [key: string, row: object] {
  const group = groupOfAccount(account);
  const isCategory = group.startsWith('INCOME_') || group.startsWith('EXPENSE_');
  // The owner's id follows the last colon, as in "party:enterprise_4f2a". An account without a colon has no owner.
  const hasOwner = !isCategory && account.includes(':');
  if (!hasOwner) return [account, { account: group, group: undefined, balance }];
  const ownerId = account.slice(account.lastIndexOf(':') + 1);
  return [account, { account: ownerId, group: ownerId && group, balance }];
}

/**
 * Returns when an event was recorded. The states before and after an event are both computed for this time. At a later
 * time, the state before a payment would already count the bill as missed.
 */
export const readRecordingTime = (sequence: number, { models }: VisibleLog): Instant =>
  eventAt(sequence, models).event.recordedAt;

export const factKinds = Object.values(factsOfFigure).flat();

/** Participation, savings and reliability of all members, or of one. */
export function indicatorsOfAllTimes(log: VisibleLog, enterpriseId?: string | null): Replayed {
  const { models } = log;
  const subject = enterpriseId ? { enterprise: enterpriseId as EnterpriseId } : {};
  return {
    events: (page) => models.indicators.sources(factKinds, subject, page),
    totals: (upTo) => sumUpResults(subject, upTo, log),
    async around(sequence, { asOf, upTo }) {
      const time = await models.indicators.time();
      const rulesAtEvent = await loadRulesAt(sequence, log);
      const pastFigures = new PastFigures();
      const obligations: RecordedFact[] = [];
      const addFact = (fact: RecordedFact): void => {
        pastFigures.take(fact);
        if ('obligation' in fact) obligations.push(fact);
      };
      const stateAt = (moment: Instant, rules = rulesAtEvent) => {
        const figures = sumUpFigures(pastFigures.at(moment));
        const reliabilityState = foldFacts(folds.reliability, obligations);
        const records = reliability.view(reliabilityState, findJudgingTime(moment, time), rules);
        return { ...figures, reliability: toReliabilityRows(records) };
      };

      // The facts of earlier events give the state before, and the event's own facts then give the state after.
      const facts = await factsUpTo(sequence, models.indicators.facts(subject, asOf));
      for (const [index, fact] of facts.entries()) {
        if (fact.since < sequence) addFact(fact);
        if (index % foldedAtOnce === 0) await nextTurn();
      }
      const recordedAt = readRecordingTime(sequence, log);
      const before = stateAt(recordedAt);
      facts.filter(({ since }) => since === sequence).forEach(addFact);
      await nextTurn();
      const after = stateAt(recordedAt);
      const isAtEvent = recordedAt === asOf && sequence === upTo;
      return { before, after, atMoment: isAtEvent ? after : stateAt(asOf, await loadRulesAt(upTo, log)) };
    },
  };
}

/** The rules for reliability that held after an event. Before the founding, any rules will do. */
async function loadRulesAt(upTo: number, log: VisibleLog) {
  const { after } = await foldStream(associationStream(log.models.association), upTo, log);
  const { rules } = after as Partial<ActiveAssociation>;
  return reliabilityRules(rules ?? (await log.models.indicators.time()).rules);
}

/**
 * A member's trust at a moment, commitment by commitment. It weighs all earlier months of all joint actions, so it is
 * null under a permit that hides some of them.
 * @throws Fault BAD_USER_INPUT if there are too many facts
 */
export async function explainTrustAt(enterpriseId: string, { asOf, upTo }: ReplayMoment, log: VisibleLog) {
  const { scope, models } = log;
  if (scope.actions || scope.start) return null;
  const enterprise = enterpriseId as EnterpriseId;
  const facts = await factsUpTo(upTo, models.indicators.facts({ enterprise }, asOf));
  const obligations = foldFacts(folds.reliability, facts)[enterprise] ?? {};
  const time = await models.indicators.time();
  const judgedAt = findJudgingTime(asOf, time);
  const recordTime = { asOf: judgedAt, midday: findMidday(judgedAt, time.timeZone) };
  return { ...explainTrust(enterprise, obligations, recordTime, await loadRulesAt(upTo, log)), asOf };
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
    const stageNames = ['estimated', 'contracted', 'realised', 'verified'] as const;
    const amounts = Object.fromEntries(stageNames.map((stage) => [stage, stages[stage]?.saving]));
    return [`${basis} ${proof} ${currency}`, { basis, proof, ...amounts }] as const;
  });
  return {
    jointActions: participation.actions,
    membersInvolved: members.length,
    membersTakenPart: members.filter(({ tookPart }) => tookPart > 0).length,
    savings: new Map(rows),
  };
}

/** A ratio is written as `k` of `n`: here, the commitments that were kept, of those that were observed. */
const toReliabilityRows = (records: ReturnType<typeof reliability.view>) =>
  new Map(
    records.map(({ enterpriseId, commitments: { k, n }, expected }) => [
      enterpriseId,
      { kept: k, observed: n, expected },
    ]),
  );
