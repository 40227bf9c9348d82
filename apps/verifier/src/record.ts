// Checks a member's payment record for a lender. The record is a file with the member's identity, its figures, and a
// proof that the association's log has an event with exactly these contents. The report shows the proven figures, so
// that the lender can compare them with the printed record.
import { hash } from 'node:crypto';
import { checkEvent, formatNoteKey, parseNoteKey, type NoteKey } from '@jointly/audit';
import type { IssuedRecord } from '@jointly/domain';
import { canonicalJson, localDay } from '@jointly/kernel';
import { Unusable } from './kept';
import type { Report } from './report';
import type { Translate } from './translate';

type Figures = IssuedRecord['data']['figures'];

interface RecordFile {
  readonly identity: Readonly<Record<'association' | 'member' | 'registrationNumber' | 'memberNumber', string>>;
  readonly figures: Figures;
  /** The log's public key. It is absent in files of earlier versions. */
  readonly key?: string;
  readonly proof: string;
}

const totals = [
  'billed',
  'highestBalance',
  'writtenOff',
  'paidByOthers',
  'arrearsTo30',
  'arrearsTo60',
  'arrearsTo90',
  'arrearsOver90',
  'owed',
  'unconfirmed',
  'balance',
] as const;

/**
 * Checks the proof, and returns the sequence number of the record's event in the log. The result is undefined unless
 * the key signed an event with exactly the file's identity and figures.
 */
function findProvenSequence({ identity, figures, proof }: RecordFile, key: NoteKey): number | undefined {
  try {
    const { sequence, event } = checkEvent(proof, key).entry;
    if (!event) return undefined;
    const signedContent = [event.type, event.data['identityHash'], event.data['figures']];
    const statedContent = ['PaymentRecordIssued', hash('sha256', canonicalJson(identity), 'hex'), figures];
    return canonicalJson(signedContent) === canonicalJson(statedContent) ? sequence : undefined;
  } catch {
    // A changed proof can fail in many ways, and each of them means that it proves nothing.
    return undefined;
  }
}

/**
 * Rates the proof. It is weak if only the file's own key confirms it, since anybody can sign with a key of their own.
 */
function judgeProof(provenSequence: number | undefined, trustedKey: NoteKey | undefined) {
  if (!provenSequence) return 'bad';
  return trustedKey ? 'good' : 'weak';
}

/**
 * Checks the text of a record's file, and builds the report.
 * @param trustedKey the key that the lender got from the association. The one in the file proves nothing by itself.
 * @throws Unusable
 */
export function reportOnRecord(text: string, trustedKey: NoteKey | undefined, t: Translate): Report {
  const file = JSON.parse(text) as RecordFile;
  const key = trustedKey ?? (file.key ? parseNoteKey(file.key) : undefined);
  if (!key) throw new Unusable('noKey', '');
  const provenSequence = findProvenSequence(file, key);
  const outcome = judgeProof(provenSequence, trustedKey);
  const verdict = {
    title: t('verifier.checked'),
    lines: [t(`verifier.record.says.${outcome}`, { key: formatNoteKey(key) })],
  };
  const sections = provenSequence ? [verdict, ...describeContents(file, provenSequence, t)] : [verdict];
  return { outcome, title: t(`verifier.record.outcome.${outcome}`), sections };
}

function describeContents({ identity, figures }: RecordFile, provenSequence: number, t: Translate): Report['sections'] {
  const { bills, daysLate, reliability = 'none', issuedAt } = figures;
  const { association, member } = identity;
  const number = identity.registrationNumber ?? identity.memberNumber ?? '–';
  const amounts = totals.flatMap((name) =>
    figures[name] ? `${t(`record.totals.${name}`)}: ${figures[name]} ${figures.currency}` : [],
  );
  // The text has a line for each value.
  const aboutLines = t('verifier.record.about', {
    association,
    number,
    entry: provenSequence,
    reliability,
    daysLate,
    day: localDay(issuedAt, 'UTC'),
  }).split('\n');
  return [
    { title: t('record.lender.of', { member }), lines: [...aboutLines, ...amounts] },
    {
      title: t('record.lender.bills'),
      lines: bills.map(({ amount, unpaid, daysPastDue }) => t('verifier.record.bill', { amount, unpaid, daysPastDue })),
    },
  ];
}
