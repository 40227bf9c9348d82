// The comparisons of the auditor's review, over all kinds of joint actions and all books. They show money that never
// came in: bills that were not raised, and better prices for officers. They also show baselines that inflate savings.
// A "supply" is one member's part in a joint action or in dues. `KnownRows` counts the rows that it reads. Above its
// limit it `isExhausted`: the last read may lack rows and is dropped, and the result is marked as incomplete.
import { hash } from 'node:crypto';
import { orderBy } from 'es-toolkit';
import { listComparisons, resultsFormulaVersion } from '@jointly/indicators';
import type { Instant } from '@jointly/kernel';
import { toReviewBounds, type ReviewPeriod } from '../../accounts/outflows/queries';
import type { MandateDocument } from '../../parties/documents';
import type { Reader } from '../../reader';
import type { facts } from '../projection';
import { checkBaselines } from './baselines';
import { compareBilling } from './billing';
import { valueAtBookedTime } from './booked-time';
import type { BilledSupply, BookMembership } from './documents';
import { findReclassified, groupRuns, listDues } from './dues';
import { KnownRows, type Knowledge } from './known-rows';
import { subjects, type DuesRun, type Offices, type Reclassification, type Supply } from './notes/note';
import {
  compareOfficerPrices,
  createOfficerTest,
  listOfficersMandates,
  toPriceRows,
  type OfficerTest,
} from './officer-prices';
import { addOverdue, type Overdue } from './overdue';
import { listSupplies } from './supplies';

interface Request {
  readonly period: ReviewPeriod;
  readonly knowledge: Knowledge;
  /** The time at which it is judged whether a bill is late. */
  readonly now: Instant;
  readonly overdue: Overdue;
  readonly mandates: readonly MandateDocument[];
  readonly loadMemberships: (book: string) => Promise<readonly BookMembership[]>;
}

export class ComparisonQueries {
  constructor(private readonly reader: Reader<typeof facts>) {}

  /**
   * Finds the firms of all who ever held an office. A firm still counts after the officer's mandate for it has ended.
   */
  async officersFirms(mandates: readonly MandateDocument[]) {
    const offices = await new KnownRows(this.reader, {}).notes<Offices>(subjects.offices);
    const lasting = listOfficersMandates(offices, mandates).map((mandate) => ({
      ...mandate,
      end: null,
      endedAt: null,
    }));
    return {
      firmIds: lasting.map(({ enterpriseId }) => enterpriseId),
      isOfFirm: createOfficerTest(offices, lasting),
      mandates: lasting,
    };
  }

  async ofPeriod(request: Request) {
    const rows = new KnownRows(this.reader, request.knowledge);
    const offices = await rows.notes<Offices>(subjects.offices);
    const isOfOfficer = createOfficerTest(offices, request.mandates);
    const dues = await readDues(rows, request);
    const version = hash('sha256', JSON.stringify([request.period, offices, request.mandates]), 'base64');
    const actions = await readActions(rows, request.period, isOfOfficer, version);
    const prices = [...compareOfficerPrices(dues, isOfOfficer), ...actions.flatMap((action) => action.prices)];
    const supplies = [...dues, ...actions.flatMap((action) => action.supplies)];
    const baselines = actions.flatMap((action) => action.baselines);
    const { members, gaps } = compareBilling(supplies, request.now);
    return {
      members: addOverdue(members, request.overdue, isOfOfficer),
      gaps,
      officerPrices: toPriceRows(prices),
      baselines: orderBy(baselines, ['isMarked', 'saving'], ['desc', 'desc']),
      isComplete: !rows.isExhausted,
    };
  }
}

function createPeriodTest(period: ReviewPeriod) {
  const { start, end } = toReviewBounds(period);
  return ({ at }: { readonly at: Instant }) => start <= at && at < end;
}

async function readDues(rows: KnownRows, { period, loadMemberships }: Request): Promise<BilledSupply[]> {
  const isInPeriod = createPeriodTest(period);
  const reclassifications = await rows.notes<Reclassification>(subjects.classes);
  const dues: BilledSupply[] = [];
  for (const { main, runs } of groupRuns(await rows.notes<DuesRun>(subjects.dues))) {
    if (!isInPeriod(main)) continue;
    const withFacts = await Promise.all(runs.map(async (run) => ({ ...run, facts: await rows.facts(run.id) })));
    if (rows.isExhausted) break;
    const reclassified = findReclassified(main, reclassifications);
    for (const supply of listDues(main, withFacts, await loadMemberships(main.book)))
      dues.push({ ...supply, isReclassified: reclassified.has(supply.enterprise) });
  }
  return dues;
}

/** @param version changes with the period and the officers */
async function readActions(rows: KnownRows, period: ReviewPeriod, isOfOfficer: OfficerTest, version: string) {
  const actions = [];
  for (const id of await rows.actionIds(toReviewBounds(period))) {
    const action = await rows.ofAction(id, version, (ownRows) => compareAction(ownRows, id, period, isOfOfficer));
    if (!action || rows.isExhausted) break;
    actions.push(action);
  }
  return actions;
}

async function compareAction(rows: KnownRows, actionId: string, period: ReviewPeriod, isOfOfficer: OfficerTest) {
  const isInPeriod = createPeriodTest(period);
  const notes = await rows.notes<Supply>(actionId);
  const standingFacts = await rows.facts(actionId);
  if (rows.isExhausted) return undefined;
  const supplies = listSupplies(actionId, notes, standingFacts).filter(isInPeriod);
  // Joint runs have no baselines.
  const kind = supplies.find((supply) => supply.kind !== 'RUN')?.kind;
  return {
    baselines: kind
      ? checkBaselines(actionId, kind, listComparisons(standingFacts, resultsFormulaVersion).filter(isInPeriod))
      : [],
    prices: compareOfficerPrices(supplies, isOfOfficer),
    // Bills are compared without their lines, which would take most of the memory.
    supplies: valueAtBookedTime(supplies, isOfOfficer).map((supply): BilledSupply => ({ ...supply, lines: [] })),
  };
}
