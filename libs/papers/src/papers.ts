// Stores the photos and PDFs that support claims.
import { isUtf8 } from 'node:buffer';
import { hash } from 'node:crypto';
import type { Evidence } from '@jointly/domain';
import { NamedError, type AssociationId, type PersonId } from '@jointly/kernel';
import type { SharedFiles } from '@jointly/privacy';
import { detectPaperType } from './paper-types';

export const maxPaperBytes = 10 * 1_048_576;

/** A file is neither a PDF nor a photo. */
export class UnsupportedPaper extends NamedError {}

/** References to papers that are stored here begin with this. */
export const paperScheme = 'evidence:';
/** References to lists that many members signed begin with this. Such a list shows the telephone numbers of all. */
export const listScheme = 'evidence-list:';

/**
 * Turns the reference to a paper into a reference to a signed list. Only people who run the association can look at
 * such a list. The reference to a paper that is stored elsewhere stays as it is.
 */
export const asSignedList = ({ uri, sha256 }: Evidence): Evidence =>
  uri === `${paperScheme}${sha256}` ? { uri: `${listScheme}${sha256}`, sha256 } : { uri, sha256 };

/** The reference to a paper. @throws UnsupportedPaper */
export function buildPaperReference(bytes: Buffer): Evidence {
  if (!detectPaperType(bytes)) throw new UnsupportedPaper('Evidence is a PDF or a photo: JPEG, PNG, WebP or HEIC.');
  const sha256 = hash('sha256', bytes, 'hex');
  return { uri: `${paperScheme}${sha256}`, sha256 };
}

/** Stores a paper under its hash, and returns the reference to it. @throws UnsupportedPaper */
export async function storeEvidence(files: SharedFiles, association: AssociationId, bytes: Buffer): Promise<Evidence> {
  const evidence = buildPaperReference(bytes);
  await files.write(paperFileName(association, evidence.sha256), bytes);
  return evidence;
}

/** The type of a paper that is neither a PDF nor a photo. Without a charset, the browser finds the encoding. */
export const detectListType = (bytes: Buffer): string => (isUtf8(bytes) ? 'text/plain; charset=utf-8' : 'text/plain');

/** The name of an empty file, which says that a person has uploaded or downloaded a paper. */
export const holderFileName = (association: AssociationId, sha256: string, person: PersonId): string =>
  `${association}/holders/${sha256}.${person}`;

export const paperFileName = (association: AssociationId, sha256: string): string => `${association}/${sha256}`;
