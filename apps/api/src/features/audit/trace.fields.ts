// Traces a saving back to its sources, for auditors. The association's saving is split by joint action, and a joint
// action's saving is split by member. For one joint action, the events and papers behind the saving are listed too.
import { ID } from '@nestjs/graphql';
import { Type } from '@sinclair/typebox';
import { mapAsync, mapValues, orderBy, sortBy, uniq } from 'es-toolkit';
import { allEvents } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import {
  calculateSaving,
  FoldInParts,
  folds,
  savingsFigures,
  type SavingLine,
  type SavingsState,
} from '@jointly/indicators';
import {
  type Instant,
  addMoney,
  described,
  enumSchema,
  groupBy,
  idsOf,
  ifSet,
  moneySchema,
  nullable,
  orThrow,
  type EnterpriseId,
} from '@jointly/kernel';
import { defineDocument, facts, type EventFilter, type Scope, type TitledDocument } from '@jointly/read-models';
import { OptionalArg } from '../../core/fields/arg-decorators';
import { forbidden, notFound } from '../../core/http/fault';
import { defineField } from '../../core/fields/define-field';
import { inspectAll, inspectOnce } from '../../core/rights/inspect';
import type { Viewer } from '../../core/rights/viewer';
import { loadLogEntries, requireEvent, type VisibleLog } from './log-entries';
import { logEntryShape, subjectShape, underPermit } from './log-entry-shapes';
import { waitsFor } from './log.fields';
import { isJointAction, loadNames } from './names';
import { backingField } from '../accounts/saving-backing';
import { tracedResultFields, traceResults } from './traced-results';
import { isLasting } from '../../core/rights/sight';
import { listLateSequences, loadPermittedScope } from '../../core/rights/late-entries';

/** A realised saving of the joint action or the member with this id. */
type Realised = Pick<SavingLine, 'basis' | 'class' | 'baselineCost' | 'jointCost'> & { readonly id: string };

/**
 * Reads the realised savings by joint action or, within one joint action, by member. Without any filter, they come from
 * stored totals.
 */
async function readRealised(subject: Scope, { indicators }: ReadModels): Promise<Realised[]> {
  const isWholeAssociation = !subject.action && !subject.enterprise;
  if (isWholeAssociation) {
    const storedTotals = await indicators.savingsByAction();
    return storedTotals.flatMap(({ actionId, sums }) =>
      savingsFigures(sums).flatMap(({ realised, ...comparison }) =>
        realised ? { ...comparison, ...realised, id: actionId } : [],
      ),
    );
  }
  return listRealised(await indicators.state('savings', subject), subject);
}

const listRealised = (savings: SavingsState, subject: Scope): Realised[] =>
  Object.values(savings)
    .filter(({ stage }) => stage === 'REALISED')
    .map((line) => ({ ...line, id: subject.action ? line.enterprise : line.action.id }));

/** Reads what each member had realised in one joint action by a time, with the late entries that the permit covers. */
async function readRealisedUntil(end: Instant, subject: Scope, { scope, models }: VisibleLog): Promise<Realised[]> {
  const lateSequences = new Set(listLateSequences(scope));
  const savings = new FoldInParts(folds.savings);
  for await (const page of models.indicators.facts(subject))
    for (const fact of page) if (fact.recordedAt <= end || lateSequences.has(fact.since)) savings.take(fact);
  return listRealised(savings.state, subject);
}

/** Groups the savings that may be added up, called a "comparison": those with the same basis, class and currency. */
const comparisonKey = ({ basis, class: proof, baselineCost }: Realised) => `${proof} ${basis} ${baselineCost.currency}`;

const sumLines = (lines: readonly Realised[]) => ({
  baselineCost: lines.map((line) => line.baselineCost).reduce(addMoney),
  jointCost: lines.map((line) => line.jointCost).reduce(addMoney),
  saving: lines.map(calculateSaving).reduce(addMoney),
});

/** One total for each comparison, with the joint actions or members that it consists of, the largest first. */
async function sumByComparison(lines: readonly Realised[], log: VisibleLog) {
  const names = await loadNames(uniq(idsOf(lines)), log.scope, log.models);
  const comparisons = groupBy(sortBy(lines, [comparisonKey]), comparisonKey);
  return [...comparisons.values()].map((linesOfComparison) => {
    const linesById = groupBy(linesOfComparison, ({ id }) => id);
    const parts = [...linesById].map(([id, linesOfPart]) => ({
      of: { id, name: names.get(id) ?? null },
      ...sumLines(linesOfPart),
    }));
    // All lines of one comparison have the same basis and class.
    const firstLine = orThrow(linesOfComparison[0], 'the first line of a comparison');
    return {
      basis: firstLine.basis,
      isHard: firstLine.class === 'HARD',
      ...sumLines(linesOfComparison),
      parts: orderBy(parts, [(part) => part.saving.minor], ['desc']),
    };
  });
}

class TraceArgs {
  @OptionalArg(ID, 'A joint action. Absent for all of them, which needs a full permit.')
  actionId?: string | null;

  @OptionalArg(ID, 'Only the part of this member.')
  enterpriseId?: string | null;
}

const maxSources = 30;

const sourceShape = defineDocument('SavingSource', 'The events behind one step of a saving.', {
  step: described(
    enumSchema('SavingStep', 'A step from the price alone to what a member paid.', {
      BASELINE: 'What it would have cost alone.',
      OFFER: 'The offers, and the choice among them.',
      DELIVERY: 'What arrived, and what was accepted.',
      INVOICE: 'Invoices and other costs.',
      SHARE: 'The part of the member that was asked for.',
      OTHER: 'Other events that cite a paper.',
    }),
    'The part of the calculation that this source supports.',
  ),
  entries: described(Type.Array(logEntryShape), `Its last ${maxSources} events, also rejected and voided ones.`),
  hasMore: described(Type.Boolean(), 'Whether there are earlier ones, which `logEntries` lists.'),
});

const amounts = {
  baselineCost: described(moneySchema, 'What it would have cost alone or, of a sale, brought.'),
  jointCost: described(moneySchema, 'What it cost together or, of a sale, brought.'),
  saving: described(moneySchema, 'The realised saving or gain. It can be negative.'),
};

const partShape = defineDocument('SavingPart', 'What one joint action, or one member in it, adds to a saving.', {
  of: described(subjectShape, 'The joint action or the member.'),
  ...amounts,
});

const totalShape = defineDocument(
  'SavingTotal',
  'The realised saving on one basis, of one class and in one currency.',
  {
    basis: described(Type.String(), 'What it is compared with, as in `Savings.basis`.'),
    isHard: described(Type.Boolean(), 'Whether that price was quoted or paid independently of the offers.'),
    ...amounts,
    parts: described(Type.Array(partShape), 'What adds up to it, the largest first: joint actions, or members in one.'),
  },
);

const traceShape = defineDocument('SavingTrace', 'A saving, and what it follows from.', {
  within: nullable(subjectShape, 'The joint action that was asked for. Null for the whole association.'),
  ...tracedResultFields,
  totals: described(
    Type.Array(totalShape),
    'The savings against each basis, which are never added up. Empty until something is realised.',
  ),
  sources: described(Type.Array(sourceShape), 'The events and papers of the joint action. Empty without one.'),
});

/** @throws Fault FORBIDDEN, NOT_FOUND */
export const savingTrace = defineField('Query', 'savingTrace', {
  description: `The association’s saving by joint action, or that of one joint action by member and with its papers. ${underPermit}`,
  type: traceShape,
  args: TraceArgs,
  cost: 8_000,
  waitsFor: [...waitsFor, facts],
  async answer(viewer, { actionId, enterpriseId }, models) {
    // Both `inspect…` functions check the permit, record an auditor's look in the log, and return what may be seen.
    const look = { at: 'FIGURES', view: 'TRACE', about: actionId } as const;
    const { actions, end: permitEnd } = await (actionId
      ? inspectOnce(viewer, look, models)
      : inspectAll(viewer, look, models));
    // A joint action that touches the permit's period is read whole. Only a lasting one is cut off at the period's end.
    // Shared assets, consortia and quality marks are lasting.
    const end = actionId && isLasting(actionId) ? permitEnd : undefined;
    const { lateEvents } = end ? await loadPermittedScope(viewer, models) : {};
    const scope = ifSet({ actions, end, lateEvents });
    const results = end
      ? models.results.knownAt({ asOf: end, lateSequences: listLateSequences(scope) })
      : models.results;
    const log = { scope, models: { ...models, results } };
    const action = actionId ? await requireAction(viewer, actionId, models) : undefined;
    const subject = ifSet({ action: action?.id, enterprise: (enterpriseId || null) as EnterpriseId | null });
    const realised = await (end ? readRealisedUntil(end, subject, log) : readRealised(subject, models));
    return {
      within: action && { id: action.id, name: action.title },
      ...(await traceResults(subject, log)),
      totals: await sumByComparison(realised, log),
      sources: action ? await findSources(action, enterpriseId ?? null, log) : [],
    };
  },
});

export const tracedBacking = defineField(traceShape, 'savingBacking', {
  ...backingField,
  resolve: (trace: Awaited<ReturnType<typeof traceResults>>) => trace.loadBacking(),
});

/** @throws Fault FORBIDDEN, NOT_FOUND */
export async function requireAction(viewer: Viewer, id: string, { history }: ReadModels): Promise<TitledDocument> {
  const [action] = (await history.events.titledById([id])).filter(isJointAction);
  if (!action) throw notFound('joint action');
  const { seesMembers, isAuditing } = await viewer.within(id);
  if (seesMembers || isAuditing) return action;
  throw forbidden('This joint action is outside the period of your permit.');
}

const typesLike = (pattern: RegExp): string[] => allEvents.map(({ type }) => type).filter((type) => pattern.test(type));

/** The types of event at each step, by the words that all kinds of joint action use for them. */
const typesOfStep = {
  BASELINE: typesLike(/BaselineDeclared$|RoundComparedAgain/),
  OFFER: typesLike(
    /OfferRecorded$|PaperBidEntered|(Award|Contract|SupplyTerms)Proposed|TariffSet|RoundOrder(Placed|Corrected)/,
  ),
  DELIVERY: typesLike(/Delivery(Recorded|Inspected)$|HandOutRecorded|ReceiptRecorded|SaleDelivered|LotJudged/),
  INVOICE: typesLike(/(Invoice|Cost)(Recorded|Voided)$|LotBilledAgain|JointActionRecorded/),
  SHARE: typesLike(/Member\w*(Allocated|Shared|Billed)$|UsageBilled|SalesReported/),
};

/** Lists the latest events of a joint action for each step of its saving. Steps without events are left out. */
async function findSources(action: TitledDocument, forMember: string | null, log: VisibleLog) {
  const terms = await findTermsOfRound(action, log);
  const typesInSteps = Object.values(typesOfStep).flat();
  const otherPapers = {
    type: allEvents.map(({ type }) => type).filter((type) => !typesInSteps.includes(type)),
    hasPaper: true,
  };
  const filters = { ...mapValues(typesOfStep, (type) => ({ type })), OTHER: otherPapers };
  const late = { sequences: listLateSequences(log.scope), end: undefined };
  const sources = await mapAsync(Object.entries<EventFilter>(filters), async ([step, filter]) => {
    const { entries, hasNextPage: hasMore } = await log.models.history.events.find(
      { owner: action.id, forMember, end: log.scope.end, late, ...filter },
      { first: maxSources, backward: true },
    );
    // The approved terms of a round have both the prices alone and the supplier's prices.
    const eventsOfTerms = step === 'BASELINE' || step === 'OFFER' ? terms : [];
    return { step, hasMore, entries: await loadLogEntries([...eventsOfTerms, ...entries.toReversed()], log) };
  });
  return sources.filter(({ entries }) => entries.length > 0);
}

/**
 * For an order round, returns the number of the event that proposed the supply terms from which the round orders. The
 * list is empty for other joint actions.
 */
async function findTermsOfRound({ since }: TitledDocument, log: VisibleLog): Promise<number[]> {
  const { agreementId, version } = requireEvent(since, log.models).data;
  if (typeof agreementId !== 'string') return [];
  const filter = { owner: agreementId, type: ['SupplyTermsProposed'] };
  const page = { first: maxSources, after: since, backward: true };
  const { entries } = await log.models.history.events.find(filter, page);
  return entries.filter((sequence) => requireEvent(sequence, log.models).data['version'] === version).slice(0, 1);
}
