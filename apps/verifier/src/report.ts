// Puts the result of a check into words: what is wrong, what was checked, and what was not.
import type { Finding, Kept, Verdict } from '@jointly/audit';
import { platform } from '@jointly/kernel';
import { periodSection } from './period';
import type { Translate } from './translate';

export interface Result {
  readonly verdict: Verdict;
  readonly kept: readonly Kept[];
  readonly hasKey: boolean;
  /** The number of papers that events name, and of these, of those that were chosen. */
  readonly papers: { readonly named: number; readonly found: number; readonly unknown: readonly string[] };
}

export interface Report {
  /** `weak`: no fault was found, but the key or a checkpoint is missing. */
  readonly outcome: 'good' | 'weak' | 'bad' | 'unchecked';
  readonly title: string;
  readonly sections: readonly { readonly title: string; readonly lines: readonly string[] }[];
}

const some = (...lines: readonly (string | false)[]): string[] => lines.filter((line) => line !== false);

/** Every export begins with the log of the installation, which has nothing of the association. */
const associationsIn = ({ verdict }: Result) =>
  verdict.associations.filter((association) => association.association !== platform);

export function reportOf(result: Result, t: Translate): Report {
  const wrong = wrongIn(result, t);
  const isProven = result.hasKey && associationsIn(result).every(({ confirmed }) => confirmed > 0);
  const outcome = wrong.length > 0 ? 'bad' : isProven ? 'good' : 'weak';
  const sections = [
    { title: t('verifier.wrong'), lines: wrong },
    { title: t('verifier.contents'), lines: [...otherIdsIn(result, t), ...contentsOf(result, t)] },
    ...(result.verdict.period ? [periodSection(result.verdict.period, t)] : []),
    { title: t('verifier.checked'), lines: wrong.length > 0 ? [] : checkedIn(result, t) },
    { title: t('verifier.remarks'), lines: result.verdict.remarks.map((remark) => sentenceOf(remark, t)) },
    { title: t('verifier.notChecked'), lines: notCheckedIn(result, t) },
  ];
  return {
    outcome,
    title: t(`verifier.outcome.${outcome}`),
    sections: sections.filter(({ lines }) => lines.length > 0),
  };
}

const sentenceOf = ({ sequence, association, says }: Finding, t: Translate): string =>
  t('verifier.entry', { sequence, association, says: says.replace(/\.$/, '') });

function wrongIn(result: Result, t: Translate): string[] {
  const { faults, faultsInAll, unmet } = result.verdict;
  const longest = Math.max(0, ...associationsIn(result).map(({ events }) => events));
  return some(
    ...faults.map((fault) => sentenceOf(fault, t)),
    faultsInAll > faults.length && t('verifier.moreFaults', { count: faultsInAll - faults.length }),
    ...unmet,
    result.kept.some(({ size }) => size > longest) && t('verifier.newerCheckpoint'),
    ...result.papers.unknown.map((file) => t('verifier.unknownPaper', { file })),
  );
}

const otherIdsIn = ({ verdict: { otherLogIds = [] } }: Result, t: Translate): string[] =>
  otherLogIds.map((id) => t('verifier.otherId', { id }));

const contentsOf = (result: Result, t: Translate): string[] =>
  associationsIn(result).flatMap(({ association, events, first, last, root }) => [
    t('verifier.events', { association, events, first: first.slice(0, 10), last: last.slice(0, 10) }),
    t('verifier.root', { checkpoint: `${events} ${root.slice(0, 32)}` }),
  ]);

const checkedIn = (result: Result, t: Translate): string[] =>
  some(
    t('verifier.did.hashes'),
    result.hasKey && t('verifier.did.signatures'),
    ...associationsIn(result).map(({ confirmed }) => confirmed > 0 && t('verifier.did.checkpoint', { confirmed })),
    t('verifier.did.rules'),
    result.verdict.figures > 0 && t('verifier.did.figures'),
    result.papers.found > 0 && t('verifier.did.papers', { count: result.papers.found }),
  );

function notCheckedIn(result: Result, t: Translate): string[] {
  const { hasKey, kept, papers, verdict } = result;
  return some(
    !hasKey && t('verifier.not.signatures'),
    kept.length === 0 && t('verifier.not.checkpoint'),
    ...associationsIn(result).flatMap(({ confirmed, events, hidden }) => [
      confirmed > 0 && confirmed < events && t('verifier.not.later', { count: events - confirmed }),
      hidden > 0 && t('verifier.not.hidden', { count: hidden }),
    ]),
    verdict.figures === 0 && t('verifier.not.figures'),
    verdict.period !== undefined && verdict.period.start !== null && t('verifier.not.opening'),
    papers.found < papers.named && t('verifier.not.papers', { count: papers.named - papers.found }),
    t('verifier.not.truth'),
  );
}
