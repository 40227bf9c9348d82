// Puts the result of a check into words: what is wrong, what was checked, and what was not.
import { partition } from 'es-toolkit';
import type { ComparedPapers, Finding, Kept, Verdict } from '@jointly/audit';
import { platform } from '@jointly/kernel';
import { describeMissingPaper } from './missing-papers';
import { recomputedSections } from './statements';
import type { Translate } from './translate';

export interface Result {
  readonly verdict: Verdict;
  /** The checkpoints that the auditor kept from earlier days. A checkpoint's `size` is its number of events. */
  readonly kept: readonly Kept[];
  /** Where the log's public key came from. Without one, no signature is checked. */
  readonly keySource: 'auditor' | 'archive' | undefined;
  /** Papers are expected in an archive, and once the auditor has chosen some. */
  readonly papers: ComparedPapers & { readonly areExpected: boolean };
  /** What an archive says about the papers that it lacks. */
  readonly missingPapers?: string | undefined;
}

interface Section {
  readonly title: string;
  readonly lines: readonly string[];
  /** Set if the lines are shown only when the reader asks for them. */
  readonly isFolded?: boolean;
}

export interface Report {
  /** `weak`: no fault was found, but the key, a checkpoint or a paper is missing. */
  readonly outcome: 'good' | 'weak' | 'bad' | 'unchecked';
  readonly title: string;
  readonly sections: readonly Section[];
}

/** A longer list of missing papers would push the rest of the report out of sight. */
const maxUnfoldedPapers = 10;

/** Drops the entries whose condition was false. */
const keepLines = (...lines: readonly (string | false)[]): string[] => lines.filter((line) => line !== false);

/**
 * Lists the result of each association, without the installation's own log (`platform`). A result has three counts: all
 * `events`, those that are `confirmed` by a kept checkpoint, and those that the export has `hidden`.
 */
const listAssociations = ({ verdict }: Result) =>
  verdict.associations.filter((association) => association.association !== platform);

const listMissingPapers = ({ papers }: Result) => (papers.areExpected ? papers.missing : []);

function judge(result: Result, hasFaults: boolean, t: Translate): Pick<Report, 'outcome' | 'title'> {
  if (hasFaults) return { outcome: 'bad', title: t('verifier.outcome.bad') };
  const count = listMissingPapers(result).length;
  if (count > 0) return { outcome: 'weak', title: t('verifier.outcome.papersMissing', { count }) };
  if (!result.keySource) return { outcome: 'weak', title: t('verifier.outcome.weak') };
  const isProven = listAssociations(result).every(({ confirmed }) => confirmed > 0);
  if (!isProven) return { outcome: 'weak', title: t('verifier.outcome.noCheckpoint') };
  return { outcome: 'good', title: t('verifier.outcome.good') };
}

export function buildVerifierReport(result: Result, t: Translate): Report {
  const faultSections = describeFaults(result, t);
  const hasFaults = faultSections.some(({ lines }) => lines.length > 0);
  const missingPapers = listMissingPapers(result).map((paper) =>
    describeMissingPaper(paper, result.missingPapers ?? '', t),
  );
  const sections = [
    ...faultSections,
    { title: t('verifier.missingPapers'), lines: missingPapers, isFolded: missingPapers.length > maxUnfoldedPapers },
    { title: t('verifier.contents'), lines: [...describeOtherLogIds(result, t), ...describeContents(result, t)] },
    ...recomputedSections(result.verdict, t),
    { title: t('verifier.checked'), lines: hasFaults ? [] : describeChecked(result, t) },
    { title: t('verifier.remarks'), lines: result.verdict.remarks.map((remark) => formatFinding(remark, t)) },
    { title: t('verifier.notChecked'), lines: describeUnchecked(result, t) },
  ];
  return { ...judge(result, hasFaults, t), sections: sections.filter(({ lines }) => lines.length > 0) };
}

const formatFinding = ({ sequence, association, says }: Finding, t: Translate): string =>
  t('verifier.entry', { sequence, association, says: says.replace(/\.$/, '') });

/** If the log is damaged, the damage is named as the cause, and what may only follow from it is folded away. */
function describeFaults(result: Result, t: Translate): Section[] {
  const { faults, faultsInAll, damage } = result.verdict;
  const list = (findings: readonly Finding[], count: number) =>
    keepLines(
      ...findings.map((fault) => formatFinding(fault, t)),
      count > findings.length && t('verifier.moreFaults', { count: count - findings.length }),
    );
  const [consequences, ownFaults] = partition(faults, ({ followsDamage }) => followsDamage === true);
  const ownLines = list(ownFaults, faultsInAll - (damage?.consequences ?? 0));
  const mismatches = describeMismatches(result, t);
  if (!damage) return [{ title: t('verifier.wrong'), lines: [...ownLines, ...mismatches] }];
  const causes = damage.causes.map(({ kind, association, sequence, lastSequence }) =>
    t(`verifier.damage.${kind}`, { association, sequence, lastSequence, count: lastSequence - sequence + 1 }),
  );
  const folded = [...list(consequences, damage.consequences), ...mismatches];
  return [
    { title: t('verifier.wrong'), lines: [...ownLines, ...causes, t('verifier.damage.advice')] },
    { title: t('verifier.damage.consequences'), lines: folded, isFolded: true },
  ];
}

/** Says which of the auditor's checkpoints and papers do not fit the log. */
function describeMismatches(result: Result, t: Translate): string[] {
  const mostEvents = Math.max(0, ...listAssociations(result).map(({ events }) => events));
  return keepLines(
    ...result.verdict.unmet,
    !result.verdict.damage && result.kept.some(({ size }) => size > mostEvents) && t('verifier.newerCheckpoint'),
    ...result.papers.unknown.map((file) => t('verifier.unknownPaper', { file })),
  );
}

const describeOtherLogIds = ({ verdict: { otherLogIds = [] } }: Result, t: Translate): string[] =>
  otherLogIds.map((id) => t('verifier.otherId', { id }));

const describeContents = (result: Result, t: Translate): string[] =>
  listAssociations(result).flatMap(({ association, events, first, last, root }) =>
    keepLines(
      t('verifier.events', { association, events, first: first.slice(0, 10), last: `${last.slice(0, 10)} (UTC)` }),
      !result.verdict.damage && t('verifier.root', { checkpoint: `${events} ${root.slice(0, 32)}` }),
    ),
  );

const describeChecked = (result: Result, t: Translate): string[] =>
  keepLines(
    t('verifier.did.hashes'),
    result.keySource === 'auditor' && t('verifier.did.signatures'),
    result.keySource === 'archive' && t('verifier.did.archiveKey'),
    ...listAssociations(result).map(({ confirmed }) => confirmed > 0 && t('verifier.did.checkpoint', { confirmed })),
    t('verifier.did.rules'),
    result.verdict.figures > 0 && t('verifier.did.figures'),
    result.papers.found.length > 0 &&
      t('verifier.did.papers', { count: result.papers.named - result.papers.missing.length }),
  );

function describeUnchecked(result: Result, t: Translate): string[] {
  const { keySource, kept, papers, verdict } = result;
  return keepLines(
    !keySource && t('verifier.not.signatures'),
    kept.length === 0 && t('verifier.not.checkpoint'),
    ...listAssociations(result).flatMap(({ confirmed, events, hidden, hidesVotes }) => [
      confirmed > 0 && confirmed < events && t('verifier.not.later', { count: events - confirmed }),
      hidden > 0 && t(hidesVotes ? 'verifier.not.votes' : 'verifier.not.hidden', { count: hidden }),
    ]),
    verdict.figures === 0 && !verdict.damage && t('verifier.not.figures'),
    verdict.period !== undefined && verdict.period.start !== null && t('verifier.not.opening'),
    !papers.areExpected && papers.named > 0 && t('verifier.not.papers', { count: papers.named }),
    t('verifier.not.truth'),
  );
}
