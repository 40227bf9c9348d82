// Leads from the association's saving to joint actions, to members, and to the events and papers behind it.
import { allEvents, isWithin } from '@jointly/domain';
import { savingOf, type SavingLine } from '@jointly/indicators';
import { addMoney, groupBy } from '@jointly/kernel';
import { facts, type EventFilter, type TitledDocument } from '@jointly/read-models';
import { Fault, notFound } from '../../core/http/fault';
import { defineQuery } from '../../core/queries/queries';
import { inspectAll, inspectOnce } from './inspect';
import { eventNumbered, logEntriesAt, type VisibleLog } from './log-entries';
import { waitsFor } from './log.queries';
import { isJointAction, namesIn } from './names';

export interface TraceAsked {
  readonly actionId?: string | null;
  readonly enterpriseId?: string | null;
}

/** Savings on different bases, of different classes or in different currencies are never added up. */
const comparisonOf = ({ basis, class: proof, baselineCost }: SavingLine) =>
  `${proof} ${basis} ${baselineCost.currency}`;

const sumsOf = (lines: readonly SavingLine[]) => ({
  baselineCost: lines.map((line) => line.baselineCost).reduce(addMoney),
  jointCost: lines.map((line) => line.jointCost).reduce(addMoney),
  saving: lines.map(savingOf).reduce(addMoney),
});

/** One total for each comparison, with the joint actions or members that it consists of, the largest first. */
async function totalsOf(lines: readonly SavingLine[], idOf: (line: SavingLine) => string, log: VisibleLog) {
  const names = await namesIn([...new Set(lines.map(idOf))], log.scope, log.models);
  const comparisons = [...groupBy(lines, comparisonOf)].sort(([one], [other]) => one.localeCompare(other));
  return comparisons.map(([, own]) => ({
    basis: own[0]!.basis,
    isHard: own[0]!.class === 'HARD',
    ...sumsOf(own),
    parts: [...groupBy(own, idOf)]
      .map(([id, part]) => ({ of: { id, name: names.get(id) ?? null }, ...sumsOf(part) }))
      .sort((one, other) => other.saving.minor - one.saving.minor),
  }));
}

/** @throws Fault FORBIDDEN, NOT_FOUND */
export const savingTrace = defineQuery({
  waitsFor: [...waitsFor, facts.name],
  answer: async (viewer, { actionId, enterpriseId }: TraceAsked, models) => {
    const { association } = viewer;
    const look = { at: 'FIGURES', view: 'TRACE', about: actionId } as const;
    const scope = actionId
      ? await inspectOnce(viewer, look, models)
      : await inspectAll(viewer, look, models).then(() => ({}));
    const log = { association, scope, models };
    const action = actionId ? await coveredAction(actionId, log) : undefined;
    const state = await models.indicators.state('savings', action ? { action: action.id } : {});
    const lines = Object.values(state).filter(
      ({ stage, enterprise }) => stage === 'REALISED' && (!enterpriseId || enterprise === enterpriseId),
    );
    return {
      within: action && { id: action.id, name: action.title },
      totals: await totalsOf(lines, (line) => (action ? line.enterprise : line.action.id), log),
      sources: action ? await sourcesOf(action, enterpriseId ?? null, log) : [],
    };
  },
});

/** A saving follows from all events of its joint action, so a permit has to cover the first and the last. */
async function coveredAction(id: string, log: VisibleLog): Promise<TitledDocument> {
  const { events } = log.models.history;
  const [action] = (await events.titledById([id])).filter(isJointAction);
  if (!action) throw notFound('joint action');
  const [last] = (await events.find({ owner: id }, { first: 1, backward: true })).entries;
  if ([action.openedAt, eventNumbered(last!, log)!.recordedAt].every((at) => isWithin(log.scope, at))) return action;
  throw new Fault('FORBIDDEN', 'A part of this joint action is outside the period of your permit. Read its history.');
}

const typesLike = (pattern: RegExp): string[] => allEvents.map(({ type }) => type).filter((type) => pattern.test(type));

/** The types of event at each step, by the words that all kinds of joint action use for them. */
const typesOfStep = {
  BASELINE: typesLike(/BaselineDeclared$/),
  OFFER: typesLike(/OfferRecorded$|PaperBidEntered|(Award|Contract|SupplyTerms)Proposed|TariffSet|RoundOrderPlaced/),
  DELIVERY: typesLike(/Delivery(Recorded|Inspected)$|HandOutRecorded|ReceiptRecorded|SaleDelivered|LotJudged/),
  INVOICE: typesLike(/(Invoice|Cost)(Recorded|Voided)$/),
  SHARE: typesLike(/Member\w*(Allocated|Shared|Billed)$|UsageBilled|SalesReported/),
};

export const mostSources = 30;

async function sourcesOf(action: TitledDocument, forMember: string | null, log: VisibleLog) {
  const { events } = log.models.history;
  const terms = await termsOfRound(action, log);
  const find = (filter: EventFilter) =>
    events.find({ owner: action.id, forMember, ...filter }, { first: mostSources, backward: true });
  const named = Object.values(typesOfStep).flat();
  const others = { type: allEvents.map(({ type }) => type).filter((type) => !named.includes(type)), hasPaper: true };
  const filters = {
    ...Object.fromEntries(Object.entries(typesOfStep).map(([step, type]) => [step, { type }])),
    OTHER: others,
  };
  const sources = await Promise.all(
    Object.entries<EventFilter>(filters).map(async ([step, filter]) => {
      const { entries, hasNextPage: hasMore } = await find(filter);
      // The approved terms of a round have both the prices alone and the supplier's prices.
      const agreed = step === 'BASELINE' || step === 'OFFER' ? terms : [];
      return { step, hasMore, entries: await logEntriesAt([...agreed, ...entries.toReversed()], log) };
    }),
  );
  return sources.filter(({ entries }) => entries.length > 0);
}

/** The event with the version of the supply agreement that a round orders from. Empty for other joint actions. */
async function termsOfRound({ since }: TitledDocument, log: VisibleLog): Promise<number[]> {
  const { agreementId, version } = eventNumbered(since, log)!.data;
  if (typeof agreementId !== 'string') return [];
  const filter = { owner: agreementId, type: ['SupplyTermsProposed'] };
  const page = { first: mostSources, after: since, backward: true };
  const { entries } = await log.models.history.events.find(filter, page);
  return entries.filter((sequence) => eventNumbered(sequence, log)!.data['version'] === version).slice(0, 1);
}
