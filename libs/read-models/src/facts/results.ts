// Reads the dated lines that all results are sums of.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sql } from 'kysely';
import {
  commitmentLines,
  FoldInParts,
  folds,
  linesOfFacts,
  resultLines,
  type Period,
  type ReliabilityState,
  type ResultLine,
} from '@jointly/indicators';
import {
  earliest,
  oncePerState,
  type ActionRef,
  type EnterpriseId,
  type Instant,
  type ResultFact,
} from '@jointly/kernel';
import { allOf, type Reader } from '../reader';
import type { facts } from './projection';
import { IndicatorQueries, type Scope } from './queries';
import { cacheVersion, everyMember, type ResultTimes } from './result-tables';

type Subject = Pick<Scope, 'action' | 'enterprise'>;

/** Only what had been recorded by this time, and up to the event of this number. */
interface KnowledgeLimit {
  readonly asOf?: Instant | undefined;
  readonly upTo?: number | undefined;
}

type Times = KnowledgeLimit & { readonly period?: Period | undefined };

const pageSize = 2_000;

/** `flat` takes many times as long for long lists. */
const concatLines = (lists: readonly (readonly ResultLine[])[]) => ([] as ResultLine[]).concat(...lists);

/** These two compute their result once for each list of facts. */
const buildLinesOnce = oncePerState(linesOfFacts);

const buildAccountOnce = oncePerState((recorded: readonly ResultFact[]) => ({
  items: new Map(recorded.filter((fact) => fact.fact === 'item').map((item) => [item.id, item])),
  changesByDisputes: recorded.filter((fact) => fact.fact === 'disputed'),
}));

/** @throws NothingRecorded for an association without events */
export class ResultQueries {
  private readonly indicators: IndicatorQueries;

  constructor(
    private readonly reader: Reader<typeof facts>,
    private readonly limit: KnowledgeLimit = {},
  ) {
    this.indicators = new IndicatorQueries(reader);
  }

  /** The same queries, whose `lines` know only what had been recorded by then. */
  knownAt(limit: KnowledgeLimit): ResultQueries {
    return new ResultQueries(this.reader, limit);
  }

  /** The lines of what happened in a period, or at any time. */
  async lines({ action, enterprise }: Subject = {}, { period, ...requestedLimit }: Times = {}): Promise<ResultLine[]> {
    const lines = enterprise
      ? await this.linesOfMember(enterprise, action, { ...requestedLimit, ...this.limit })
      : concatLines(await this.linesByAction(action, { period, ...requestedLimit }));
    return period ? lines.filter(({ at }) => at >= period.from && at < period.until) : lines;
  }

  /**
   * Those of these joint actions, or of all, in which anybody was involved.
   * @param from leaves out those that had ended before then. Their results no longer changed.
   */
  async actions(actionId?: Scope['action'], from?: Instant): Promise<ActionRef[]> {
    const actions = await this.reader.find('resultTimes', { actionId }, sql`AND "lastAt" >= ${from ?? ''}`);
    return actions.map(({ actionId: id, kind }) => ({ id, kind }));
  }

  /** The facts behind a member's results: its bills and credits as they stand, by id, and what disputes changed. */
  async account(enterprise: EnterpriseId) {
    return buildAccountOnce(await this.factsOfMember(enterprise, {}));
  }

  /** Returns the same list until the member has new facts. Facts are only added, so their number shows a change. */
  private async factsOfMember(enterprise: EnterpriseId, known: KnowledgeLimit): Promise<readonly ResultFact[]> {
    const factCount = await this.reader.count('resultFacts', { enterprise: [enterprise, everyMember] });
    const read = () => this.resultFacts({ enterprise }, known);
    return this.reader.cached(['resultFacts', enterprise, known], read, `${factCount}`);
  }

  /** Reads no other member's facts. */
  private async linesOfMember(
    enterprise: EnterpriseId,
    action: Scope['action'],
    known: KnowledgeLimit,
  ): Promise<ResultLine[]> {
    const now = await this.judgedAt(known);
    const lines = [
      ...buildLinesOnce(await this.factsOfMember(enterprise, known)),
      ...commitmentLines(await this.obligations({ enterprise }, known), now),
    ];
    const wanted = action === undefined ? undefined : new Set([action].flat());
    return lines.filter((line) => line.enterprise === enterprise && (!wanted || wanted.has(line.action.id)));
  }

  /**
   * All lines of each joint action, as the same list until it changes. Reads nothing of those that had ended before the
   * period began, or that were not known yet.
   */
  async linesByAction(
    actionId?: Scope['action'],
    { period, ...requestedLimit }: Times = {},
  ): Promise<(readonly ResultLine[])[]> {
    const known = { ...requestedLimit, ...this.limit };
    // "Z" sorts after every time.
    const within = sql`AND "lastAt" >= ${period?.from ?? ''} AND since <= ${known.asOf ?? 'Z'}`;
    const actions = await this.reader.find('resultTimes', { actionId }, within);
    const now = await this.judgedAt(known);
    const lines: ResultLine[][] = [];
    for (const action of actions) lines.push(await this.linesOfAction(action, known, now));
    return lines;
  }

  /** A payment changes one joint action, so only that one is read again. Other requests are answered before each. */
  private linesOfAction({ actionId, sequence, asOf, lastAt }: ResultTimes, known: KnowledgeLimit, now: Instant) {
    const isAllKnown = asOf <= (known.asOf ?? asOf) && sequence <= (known.upTo ?? sequence);
    const limit = isAllKnown ? {} : known;
    const read = async () => {
      await nextTurn();
      const lines = await this.read({ action: actionId }, limit, now);
      // An event that arrived meanwhile may be in a part of what was read.
      const isUnchanged = (await this.reader.get('resultTimes', actionId))?.sequence === sequence;
      return isUnchanged || !isAllKnown ? lines : this.read({ action: actionId }, { upTo: sequence }, now);
    };
    return this.reader.cached(['resultLines', actionId, limit], read, cacheVersion({ sequence, lastAt }, now));
  }

  /** The time at which obligations are judged. It is never after the association's last event. */
  private async judgedAt({ asOf }: KnowledgeLimit): Promise<Instant> {
    const { asOf: lastEventAt } = await this.indicators.time();
    return earliest(asOf ?? lastEventAt, lastEventAt);
  }

  private async read(subject: Subject, known: KnowledgeLimit, now: Instant): Promise<ResultLine[]> {
    return resultLines(await this.resultFacts(subject, known), await this.obligations(subject, known), now);
  }

  private async resultFacts({ action, enterprise }: Subject, { asOf, upTo }: KnowledgeLimit): Promise<ResultFact[]> {
    const place = sql<number>`rowid`;
    const query = this.reader
      .from('resultFacts', { actionId: action, enterprise: enterprise && [enterprise, everyMember] })
      .select(['body', place.as('place')])
      .where(allOf([asOf && sql`"asOf" <= ${asOf}`, upTo !== undefined && sql`sequence <= ${upTo}`]))
      .orderBy(place)
      .limit(pageSize);
    const storedFacts: ResultFact[] = [];
    let after = 0;
    for (;;) {
      const page = await query.where(place, '>', after).execute();
      storedFacts.push(...page.map(({ body }) => JSON.parse(body) as ResultFact));
      const last = page[pageSize - 1];
      if (!last) return storedFacts;
      after = last.place;
      await nextTurn();
    }
  }

  private async obligations(subject: Subject, { asOf, upTo = Infinity }: KnowledgeLimit): Promise<ReliabilityState> {
    if (!asOf && upTo === Infinity) return this.indicators.state('reliability', subject);
    const folded = new FoldInParts(folds.reliability);
    for await (const page of this.indicators.facts(subject, asOf))
      for (const fact of page) if (fact.since <= upTo) folded.take(fact);
    return folded.state;
  }
}
