// Puts the result of a check into words: what is wrong, what was checked, and what was not.
import type { Finding, Kept, Verdict } from '@jointly/audit';
import { platform } from '@jointly/kernel';
import { recomputedSections } from './statements';
import type { Translate } from './translate';

export interface Result {
  readonly verdict: Verdict;
  /** The checkpoints that the auditor kept from earlier days. A checkpoint's `size` is its number of events. */
  readonly kept: readonly Kept[];
  /** Whether the auditor gave the log's public key, without which no signature is checked. */
  readonly hasKey: boolean;
  readonly papers: {
    /** The number of papers that events name. */
    readonly named: number;
    /** How many of the named papers are among the auditor's files. */
    readonly found: number;
    /** The names of the auditor's files that no event names. */
    readonly unknown: readonly string[];
  };
}

export interface Report {
  /** `weak`: no fault was found, but the key or a checkpoint is missing. */
  readonly outcome: 'good' | 'weak' | 'bad' | 'unchecked';
  readonly title: string;
  readonly sections: readonly { readonly title: string; readonly lines: readonly string[] }[];
}

/** Drops the entries whose condition was false. */
const keepLines = (...lines: readonly (string | false)[]): string[] => lines.filter((line) => line !== false);

/**
 * Lists the result of each association, without the installation's own log (`platform`). A result has three counts: all
 * `events`, those that are `confirmed` by a kept checkpoint, and those that the export has `hidden`.
 */
const listAssociations = ({ verdict }: Result) =>
  verdict.associations.filter((association) => association.association !== platform);

function judgeOutcome(result: Result, hasFaults: boolean): Report['outcome'] {
  if (hasFaults) return 'bad';
  const isProven = result.hasKey && listAssociations(result).every(({ confirmed }) => confirmed > 0);
  return isProven ? 'good' : 'weak';
}

export function buildVerifierReport(result: Result, t: Translate): Report {
  const faultLines = describeFaults(result, t);
  const outcome = judgeOutcome(result, faultLines.length > 0);
  const sections = [
    { title: t('verifier.wrong'), lines: faultLines },
    { title: t('verifier.contents'), lines: [...describeOtherLogIds(result, t), ...describeContents(result, t)] },
    ...recomputedSections(result.verdict, t),
    { title: t('verifier.checked'), lines: faultLines.length > 0 ? [] : describeChecked(result, t) },
    { title: t('verifier.remarks'), lines: result.verdict.remarks.map((remark) => formatFinding(remark, t)) },
    { title: t('verifier.notChecked'), lines: describeUnchecked(result, t) },
  ];
  return {
    outcome,
    title: t(`verifier.outcome.${outcome}`),
    sections: sections.filter(({ lines }) => lines.length > 0),
  };
}

const formatFinding = ({ sequence, association, says }: Finding, t: Translate): string =>
  t('verifier.entry', { sequence, association, says: says.replace(/\.$/, '') });

function describeFaults(result: Result, t: Translate): string[] {
  const { faults, faultsInAll, unmet: checkpointMismatches } = result.verdict;
  const mostEvents = Math.max(0, ...listAssociations(result).map(({ events }) => events));
  return keepLines(
    ...faults.map((fault) => formatFinding(fault, t)),
    faultsInAll > faults.length && t('verifier.moreFaults', { count: faultsInAll - faults.length }),
    ...checkpointMismatches,
    result.kept.some(({ size }) => size > mostEvents) && t('verifier.newerCheckpoint'),
    ...result.papers.unknown.map((file) => t('verifier.unknownPaper', { file })),
  );
}

const describeOtherLogIds = ({ verdict: { otherLogIds = [] } }: Result, t: Translate): string[] =>
  otherLogIds.map((id) => t('verifier.otherId', { id }));

const describeContents = (result: Result, t: Translate): string[] =>
  listAssociations(result).flatMap(({ association, events, first, last, root }) => [
    t('verifier.events', { association, events, first: first.slice(0, 10), last: `${last.slice(0, 10)} (UTC)` }),
    t('verifier.root', { checkpoint: `${events} ${root.slice(0, 32)}` }),
  ]);

const describeChecked = (result: Result, t: Translate): string[] =>
  keepLines(
    t('verifier.did.hashes'),
    result.hasKey && t('verifier.did.signatures'),
    ...listAssociations(result).map(({ confirmed }) => confirmed > 0 && t('verifier.did.checkpoint', { confirmed })),
    t('verifier.did.rules'),
    result.verdict.figures > 0 && t('verifier.did.figures'),
    result.papers.found > 0 && t('verifier.did.papers', { count: result.papers.found }),
  );

function describeUnchecked(result: Result, t: Translate): string[] {
  const { hasKey, kept, papers, verdict } = result;
  return keepLines(
    !hasKey && t('verifier.not.signatures'),
    kept.length === 0 && t('verifier.not.checkpoint'),
    ...listAssociations(result).flatMap(({ confirmed, events, hidden, hidesVotes }) => [
      confirmed > 0 && confirmed < events && t('verifier.not.later', { count: events - confirmed }),
      hidden > 0 && t(hidesVotes ? 'verifier.not.votes' : 'verifier.not.hidden', { count: hidden }),
    ]),
    verdict.figures === 0 && t('verifier.not.figures'),
    verdict.period !== undefined && verdict.period.start !== null && t('verifier.not.opening'),
    papers.found < papers.named && t('verifier.not.papers', { count: papers.named - papers.found }),
    t('verifier.not.truth'),
  );
}
