// Checks a member's payment record for a lender, and shows the signed figures, which the lender compares with the
// paper.
import { hash } from 'node:crypto';
import { checkEvent, formatNoteKey, parseNoteKey, type NoteKey } from '@jointly/audit';
import type { IssuedRecord } from '@jointly/domain';
import { canonicalJson } from '@jointly/kernel';
import { Unusable } from './kept';
import type { Report } from './report';
import type { Translate } from './translate';

type Figures = IssuedRecord['data']['figures'];

interface RecordFile {
  readonly identity: Readonly<Record<'association' | 'member' | 'registrationNumber' | 'memberNumber', string>>;
  readonly figures: Figures;
  /** Absent in files of earlier versions. */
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
] as const;

/** The number of the record's event, if the key signed for exactly this name and these figures. */
function findProvenEntry({ identity, figures, proof }: RecordFile, key: NoteKey): number | undefined {
  try {
    const { sequence, event } = checkEvent(proof, key).entry;
    if (!event) return undefined;
    const signed = [event.type, event.data['identityHash'], event.data['figures']];
    const stated = ['PaymentRecordIssued', hash('sha256', canonicalJson(identity), 'hex'), figures];
    return canonicalJson(signed) === canonicalJson(stated) ? sequence : undefined;
  } catch {
    // A changed proof can fail in many ways, and each of them means that it proves nothing.
    return undefined;
  }
}

/** A proof under the file's own key is only weak, since anybody can sign a file with a key of their own. */
function judgeProof(entry: number | undefined, trustedKey: NoteKey | undefined) {
  if (!entry) return 'bad';
  return trustedKey ? 'good' : 'weak';
}

/**
 * @param trustedKey the key that the lender got from the association. The one in the file proves nothing by itself.
 * @throws Unusable
 */
export function reportOnRecord(text: string, trustedKey: NoteKey | undefined, t: Translate): Report {
  const file = JSON.parse(text) as RecordFile;
  const key = trustedKey ?? (file.key ? parseNoteKey(file.key) : undefined);
  if (!key) throw new Unusable('noKey', '');
  const entry = findProvenEntry(file, key);
  const outcome = judgeProof(entry, trustedKey);
  const verdict = {
    title: t('verifier.checked'),
    lines: [t(`verifier.record.says.${outcome}`, { key: formatNoteKey(key) })],
  };
  const sections = entry ? [verdict, ...describeContents(file, entry, t)] : [verdict];
  return { outcome, title: t(`verifier.record.outcome.${outcome}`), sections };
}

function describeContents({ identity, figures }: RecordFile, entry: number, t: Translate): Report['sections'] {
  const { bills, daysLate, reliability = 'none', issuedAt } = figures;
  const { association, member } = identity;
  const number = identity.registrationNumber ?? identity.memberNumber ?? '–';
  const amounts = totals.flatMap((name) =>
    figures[name] ? `${t(`record.totals.${name}`)}: ${figures[name]} ${figures.currency}` : [],
  );
  // The text has a line for each value.
  const about = t('verifier.record.about', {
    association,
    number,
    entry,
    reliability,
    daysLate,
    day: issuedAt.slice(0, 10),
  }).split('\n');
  return [
    { title: t('record.lender.of', { member }), lines: [...about, ...amounts] },
    {
      title: t('record.lender.bills'),
      lines: bills.map(({ amount, unpaid, daysPastDue }) => t('verifier.record.bill', { amount, unpaid, daysPastDue })),
    },
  ];
}
