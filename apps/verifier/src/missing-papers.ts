// A "paper" is a document that an event names as evidence by its SHA-256 hash, such as a receipt. If the auditor's
// files lack one, the verifier's report says why: it is a sealed bid, was erased, was lost, or is kept outside Jointly.
import type { NamedPaper } from '@jointly/audit';
import { localDay } from '@jointly/kernel';
import type { Translate } from './translate';

/**
 * Names a missing paper, with the reason if that is known.
 * @param missingPapers an archive's list of the papers that it lacks, which has a line for each
 */
export function describeMissingPaper(paper: NamedPaper, missingPapers: string, t: Translate): string {
  const { sha256, sequence, recordedAt } = paper;
  const day = `${localDay(recordedAt, 'UTC')} UTC`;
  const name = t('verifier.missing.paper', { sequence, day, hash: sha256.slice(0, 12) });
  if (paper.isSealedBid) return `${name} ${t('verifier.missing.bid')}`;
  const start = missingPapers.indexOf(sha256);
  if (start === -1) return name;
  // The line of an erased paper has no address. The address of an uploaded paper ends with its hash.
  const [, address] = /^.*Its address is (.*)/.exec(missingPapers.slice(start)) ?? [];
  if (address === undefined) return `${name} ${t('audit.entry.paperErased')}`;
  const wasUploaded = address.endsWith(`:${sha256}`) || address === 'unknown';
  return `${name} ${wasUploaded ? t('verifier.missing.lost') : t('audit.entry.paperElsewhere', { uri: address })}`;
}
