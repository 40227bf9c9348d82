// Reads result lines. A line is something that counts for one member in one joint action on one day, such as a saving.
// Every result is a sum of such lines. Lines are computed from stored facts, and are cached: the third argument of
// `reader.cached` is a version, and an answer is kept until it changes. `await nextTurn()` lets other requests run.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { sql } from 'kysely';
import { findJudgingTime } from '@jointly/domain';
import {
  commitmentLines,
  findVersionBefore,
  FoldInParts,
  folds,
  followStock,
  linesOfFacts,
  resultLines,
  resultsFormulaVersion,
  type LineOptions,
  type Period,
  type ReliabilityState,
  type ResultLine,
} from '@jointly/indicators';
import {
  earliest,
  later,
  oncePerState,
  type ActionRef,
  type EnterpriseId,
  type Instant,
  type ResultFact,
} from '@jointly/kernel';
import { allOf, jsonList, type Reader } from '../reader';
import { splitByBacking, type BackingRequest } from './backing/split';
import { KnownRows } from './comparisons/known-rows';
import type { facts } from './projection';
import { IndicatorQueries, type Scope } from './queries';
import { cacheVersion, everyMember, stockFacts, type ResultTimes } from './result-tables';

type Subject = Pick<Scope, 'action' | 'enterprise'>;

/** Limits a query to the facts that were recorded by the time `asOf`, and up to the event with the number `upTo`. */
interface KnowledgeLimit {
  readonly asOf?: Instant | undefined;
  readonly upTo?: number | undefined;
  /** The numbers of events after `asOf` whose amounts count too. */
  readonly lateSequences?: readonly number[];
  /** Judges obligations at this time, even if the last event was earlier. */
  readonly judgedAt?: Instant;
}

type Times = KnowledgeLimit & Pick<LineOptions, 'version'> & { readonly period?: Period | undefined };

// Times are compared as texts.
const beforeAllTimes = '';
const afterAllTimes = 'Z';

/** Joins lists of lines into one. `Array.flat` takes many times as long for long lists. */
const concatLines = (lists: readonly (readonly ResultLine[])[]) => ([] as ResultLine[]).concat(...lists);

/** `oncePerState` remembers a function's result for each list of facts, for as long as that same list is in use. */
const buildLinesOnce = oncePerState((recordedFacts: readonly ResultFact[]) => linesOfFacts(recordedFacts));

const buildAccountOnce = oncePerState((recordedFacts: readonly ResultFact[]) => ({
  items: new Map(recordedFacts.filter((fact) => fact.fact === 'item').map((item) => [item.id, item])),
  changesByDisputes: recordedFacts.filter((fact) => fact.fact === 'disputed'),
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

  /** Returns a copy of these queries whose lines use only the facts within the limit. */
  knownAt(limit: KnowledgeLimit): ResultQueries {
    return new ResultQueries(this.reader, limit);
  }

  /** The version of the formula for a quarter: the one at its end, or the present one while it runs. */
  async versionOfQuarter({ until }: Period, now: Instant): Promise<number> {
    if (until > now) return resultsFormulaVersion;
    return findVersionBefore(until, (await this.reader.get('times'))?.formulaChanges);
  }

  /** The lines of what happened in a period, or at any time. */
  async lines(
    { action, enterprise }: Subject = {},
    { period, version, ...requestedLimit }: Times = {},
  ): Promise<ResultLine[]> {
    const lines = enterprise
      ? await this.linesOfMember(enterprise, action, { ...requestedLimit, ...this.limit }, version)
      : concatLines(await this.linesByAction(action, { period, version, ...requestedLimit }));
    return period ? lines.filter(({ at }) => at >= period.from && at < period.until) : lines;
  }

  /**
   * Lists the joint actions in which anybody was involved. With `actionId`, only the named joint actions are looked at.
   * @param from leaves out joint actions whose results had stopped changing before this time
   */
  async actions(actionId?: Scope['action'], from?: Instant): Promise<ActionRef[]> {
    const actions = await this.reader.find('resultTimes', { actionId }, sql`AND "lastAt" >= ${from ?? beforeAllTimes}`);
    return actions.map(({ actionId: id, kind }) => ({ id, kind }));
  }

  /** The facts behind a member's results: its bills and credits as they stand, by id, and what disputes changed. */
  async account(enterprise: EnterpriseId, knowledgeLimit: KnowledgeLimit = {}) {
    return buildAccountOnce(await this.factsOfMember(enterprise, knowledgeLimit));
  }

  /** Splits the saving of some lines by what backs it now, or did at `asOf`. */
  backing(request: BackingRequest, asOf = this.limit.asOf, lateSequences = this.limit.lateSequences ?? []) {
    return splitByBacking(request, new KnownRows(this.reader, { end: asOf && later(asOf, 1), lateSequences }));
  }

  /** Returns a member's facts. The list is cached until their number changes, since facts are only ever added. */
  private async factsOfMember(
    enterprise: EnterpriseId,
    knowledgeLimit: KnowledgeLimit,
  ): Promise<readonly ResultFact[]> {
    const factCount = await this.reader.count('resultFacts', { enterprise: [enterprise, everyMember] });
    const read = () => this.resultFacts({ enterprise: [enterprise, everyMember] }, knowledgeLimit);
    return this.reader.cached(['resultFacts', enterprise, knowledgeLimit], read, `${factCount}`);
  }

  /** Returns what each round recovers of its book's leftovers. */
  private async stockUse(knowledgeLimit: KnowledgeLimit) {
    const factCount = await this.reader.count('resultFacts', { enterprise: stockFacts });
    const read = async () => followStock(await this.resultFacts({ enterprise: [stockFacts] }, knowledgeLimit));
    return this.reader.cached(['stockUse', knowledgeLimit], read, `${factCount}`);
  }

  /** Returns the lines of one member, without reading the facts of other members. */
  private async linesOfMember(
    enterprise: EnterpriseId,
    action: Scope['action'],
    knowledgeLimit: KnowledgeLimit,
    version: LineOptions['version'],
  ): Promise<ResultLine[]> {
    const read = async () => {
      const now = await this.judgedAt(knowledgeLimit);
      const ownFacts = await this.factsOfMember(enterprise, knowledgeLimit);
      return [
        ...(version === undefined ? buildLinesOnce(ownFacts) : linesOfFacts(ownFacts, { version })),
        ...commitmentLines(await this.obligations({ enterprise }, knowledgeLimit), now),
      ].filter((line) => line.enterprise === enterprise);
    };
    if (action === undefined) return read();
    // A list of joint actions asks once for each row.
    const lines = await this.reader.cached(['linesOfMember', enterprise, knowledgeLimit, version], read);
    const wantedActionIds = new Set([action].flat());
    return lines.filter((line) => wantedActionIds.has(line.action.id));
  }

  /**
   * Returns one list of lines for each joint action. A list is the same object until its joint action changes. Joint
   * actions are skipped if they had ended before the period began, or had no facts yet at `asOf`.
   */
  async linesByAction(
    actionId?: Scope['action'],
    { period, version, ...requestedLimit }: Times = {},
  ): Promise<(readonly ResultLine[])[]> {
    const knowledgeLimit = { ...requestedLimit, ...this.limit };
    const periodStart = period?.from ?? beforeAllTimes;
    const knownUntil = knowledgeLimit.lateSequences?.length ? afterAllTimes : (knowledgeLimit.asOf ?? afterAllTimes);
    const timeCondition = sql`AND "lastAt" >= ${periodStart} AND since <= ${knownUntil}`;
    const actions = await this.reader.find('resultTimes', { actionId }, timeCondition);
    const now = await this.judgedAt(knowledgeLimit);
    const hasRounds = actions.some(({ kind }) => kind === 'orderRound');
    const options = { version, ...(hasRounds && { stockUse: await this.stockUse(knowledgeLimit) }) };
    const lines: ResultLine[][] = [];
    for (const action of actions) lines.push(await this.linesOfAction(action, knowledgeLimit, now, options));
    return lines;
  }

  /** Returns the lines of one joint action. Each joint action is cached apart, since an event changes only one. */
  private linesOfAction(
    { actionId, kind, sequence, asOf, lastAt }: ResultTimes,
    knowledgeLimit: KnowledgeLimit,
    now: Instant,
    options: LineOptions,
  ) {
    const isWithinTimeLimit = asOf <= (knowledgeLimit.asOf ?? asOf);
    const isWithinEventLimit = sequence <= (knowledgeLimit.upTo ?? sequence);
    // A limit that excludes no fact of the joint action is dropped, so that such queries share one cached answer.
    const isAllKnown = isWithinTimeLimit && isWithinEventLimit;
    const limit = isAllKnown ? {} : knowledgeLimit;
    const read = async () => {
      await nextTurn();
      const lines = await this.read(actionId, limit, now, options);
      const isUnchanged = (await this.reader.get('resultTimes', actionId))?.sequence === sequence;
      if (isUnchanged || !isAllKnown) return lines;
      // An event arrived during the reading, and only some queries may have seen it. The lines are read without it.
      return this.read(actionId, { upTo: sequence }, now, options);
    };
    const version = options.version ?? resultsFormulaVersion;
    const cacheKey = [
      'resultLines',
      actionId,
      limit,
      version,
      kind === 'orderRound' && options.stockUse?.get(actionId),
    ];
    return this.reader.cached(cacheKey, read, cacheVersion({ sequence, lastAt }, now));
  }

  /** The time at which obligations are judged. By default, it is not after the association's last event. */
  private async judgedAt({ asOf, judgedAt }: KnowledgeLimit): Promise<Instant> {
    const time = await this.indicators.time();
    return findJudgingTime(judgedAt ?? earliest(asOf ?? time.asOf, time.asOf), time);
  }

  private async read(
    actionId: string,
    knowledgeLimit: KnowledgeLimit,
    now: Instant,
    options: LineOptions,
  ): Promise<ResultLine[]> {
    return resultLines(
      await this.resultFacts({ actionId }, knowledgeLimit),
      await this.obligations({ action: actionId }, knowledgeLimit),
      now,
      options,
    );
  }

  private async resultFacts(
    filter: { actionId: string } | { enterprise: string[] },
    { asOf, upTo, lateSequences = [] }: KnowledgeLimit,
  ): Promise<ResultFact[]> {
    const isKnown = asOf && sql`("asOf" <= ${asOf} OR sequence IN ${jsonList(lateSequences)})`;
    const isEarlyEnough = upTo !== undefined && sql`sequence <= ${upTo}`;
    const limits = isKnown || isEarlyEnough ? sql`AND ${allOf([isKnown, isEarlyEnough])}` : undefined;
    const storedFacts: ResultFact[] = [];
    for await (const page of this.reader.bodies<ResultFact>('resultFacts', filter, limits)) storedFacts.push(...page);
    return storedFacts;
  }

  /** Returns the state of members' obligations. With a limit, the facts up to that limit are folded again. */
  private async obligations(subject: Subject, { asOf, upTo = Infinity }: KnowledgeLimit): Promise<ReliabilityState> {
    const hasNoLimit = !asOf && upTo === Infinity;
    if (hasNoLimit) return this.indicators.state('reliability', subject);
    const reliabilityFold = new FoldInParts(folds.reliability);
    for await (const page of this.indicators.facts(subject, asOf))
      for (const fact of page) if (fact.since <= upTo) reliabilityFold.take(fact);
    return reliabilityFold.state;
  }
}
