// Reads the dated lines that all results are sums of.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sql } from 'kysely';
import {
  FoldInParts,
  folds,
  resultLines,
  type Period,
  type ReliabilityState,
  type ResultLine,
} from '@jointly/indicators';
import { earliest, type ActionRef, type EnterpriseId, type Instant, type ResultFact } from '@jointly/kernel';
import { allOf, type Reader } from '../reader';
import type { facts } from './projection';
import { IndicatorQueries, type Scope } from './queries';
import { everyMember, type ResultTimes } from './result-tables';

type Subject = Pick<Scope, 'action' | 'enterprise'>;

/** Only what had been recorded by this time, and up to the event of this number. */
interface Known {
  readonly asOf?: Instant | undefined;
  readonly upTo?: number | undefined;
}

const pageSize = 2_000;

/** @throws NothingRecorded for an association without events */
export class ResultQueries {
  private readonly indicators: IndicatorQueries;

  constructor(
    private readonly reader: Reader<typeof facts>,
    private readonly limit: Known = {},
  ) {
    this.indicators = new IndicatorQueries(reader);
  }

  /** The same queries, whose `lines` know only what had been recorded by then. */
  knownAt(limit: Known): ResultQueries {
    return new ResultQueries(this.reader, limit);
  }

  /** The lines of what happened in a period, or at any time. */
  async lines(
    { action, enterprise }: Subject = {},
    { period, ...asked }: Known & { readonly period?: Period | undefined } = {},
  ): Promise<ResultLine[]> {
    const known = { ...asked, ...this.limit };
    const lines = enterprise
      ? await this.linesOfMember(enterprise, action, known)
      : await this.linesOfActions(action, period, known);
    return lines.filter(({ at }) => !period || (at >= period.from && at < period.until));
  }

  /** Those of these joint actions, or of all, in which anybody was involved. */
  async actions(actionId?: Scope['action']): Promise<ActionRef[]> {
    const found = await this.reader.find('resultTimes', { actionId });
    return found.map(({ actionId: id, kind }) => ({ id, kind }));
  }

  /** The facts behind a member's results: its bills and credits as they stand, by id, and what disputes changed. */
  account(enterprise: EnterpriseId) {
    return this.reader.cached(['resultAccount', enterprise], async () => {
      const recorded = await this.resultFacts({ enterprise }, {});
      return {
        items: new Map(recorded.flatMap((fact) => (fact.fact === 'item' ? [[fact.id, fact] as const] : []))),
        changesByDisputes: recorded.filter((fact) => fact.fact === 'disputed'),
      };
    });
  }

  /** Reads no other member's facts. */
  private async linesOfMember(enterprise: EnterpriseId, action: Scope['action'], known: Known): Promise<ResultLine[]> {
    const read = async () => this.read({ enterprise }, known, await this.judgedAt(known));
    const lines = await this.reader.cached(['resultLines', enterprise, known], read);
    const wanted = action === undefined ? undefined : new Set([action].flat());
    return lines.filter((line) => line.enterprise === enterprise && (!wanted || wanted.has(line.action.id)));
  }

  /** Reads nothing of joint actions that had ended before the period began. */
  private async linesOfActions(actionId: Scope['action'], period: Period | undefined, known: Known) {
    const actions = await this.reader.find('resultTimes', { actionId }, sql`AND "lastAt" >= ${period?.from ?? ''}`);
    const now = await this.judgedAt(known);
    const lines: ResultLine[][] = [];
    for (const action of actions) lines.push(await this.linesOfAction(action, known, now));
    return lines.flat();
  }

  /** A payment changes one joint action, so only that one is read again. Other requests are answered before each. */
  private linesOfAction({ actionId, sequence, asOf, lastAt }: ResultTimes, known: Known, now: Instant) {
    const isAllKnown = asOf <= (known.asOf ?? asOf) && sequence <= (known.upTo ?? sequence);
    const limit = isAllKnown ? {} : known;
    const read = async () => {
      await nextTurn();
      const lines = await this.read({ action: actionId }, limit, now);
      // An event that arrived meanwhile may be in a part of what was read.
      const isUnchanged = (await this.reader.get('resultTimes', actionId))?.sequence === sequence;
      return isUnchanged || !isAllKnown ? lines : this.read({ action: actionId }, { upTo: sequence }, now);
    };
    return this.reader.cached(['resultLines', actionId, limit], read, `${sequence} ${now > lastAt || now}`);
  }

  private async judgedAt({ asOf }: Known): Promise<Instant> {
    const { asOf: lastEventAt } = await this.indicators.time();
    return earliest(asOf ?? lastEventAt, lastEventAt);
  }

  private async read(subject: Subject, known: Known, now: Instant): Promise<ResultLine[]> {
    return resultLines(await this.resultFacts(subject, known), await this.obligations(subject, known), now);
  }

  private async resultFacts({ action, enterprise }: Subject, { asOf, upTo }: Known): Promise<ResultFact[]> {
    const place = sql<number>`rowid`;
    const query = this.reader
      .from('resultFacts', { actionId: action, enterprise: enterprise && [enterprise, everyMember] })
      .select(['body', place.as('place')])
      .where(allOf([asOf && sql`"asOf" <= ${asOf}`, upTo !== undefined && sql`sequence <= ${upTo}`]))
      .orderBy(place)
      .limit(pageSize);
    const found: ResultFact[] = [];
    for (let after = 0; ;) {
      const page = await query.where(place, '>', after).execute();
      found.push(...page.map(({ body }) => JSON.parse(body) as ResultFact));
      const last = page[pageSize - 1];
      if (!last) return found;
      after = last.place;
      await nextTurn();
    }
  }

  private async obligations(subject: Subject, { asOf, upTo = Infinity }: Known): Promise<ReliabilityState> {
    if (!asOf && upTo === Infinity) return this.indicators.state('reliability', subject);
    const folded = new FoldInParts(folds.reliability);
    for await (const page of this.indicators.facts(subject, asOf))
      for (const fact of page) if (fact.since <= upTo) folded.take(fact);
    return folded.state;
  }
}
