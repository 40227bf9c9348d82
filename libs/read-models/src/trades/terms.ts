// The terms by which a record is compared with other joint actions.
import { omit, pick } from 'es-toolkit';
import { calculateRecordTotal, splitTitle, readRecordCurrency, type RecordStatement } from '@jointly/domain';
import { ifSet } from '@jointly/kernel';

const comparedFields = ['kind', 'happenedAt', 'supplierId', 'partyName', 'reference', 'machineId'] as const;

/** Only records have a title, rows and a settlement. */
export interface TradeTerms
  extends
    Pick<RecordStatement, (typeof comparedFields)[number]>,
    Partial<Pick<RecordStatement, 'title' | 'rows' | 'settlement' | 'splitBy' | 'isDebtOnly'>> {
  /** The total, in minor units. */
  readonly minor: number;
  /** The amount without costs and tax, in minor units. Where it is absent, the total stands for it. */
  readonly goods?: number;
  /** The SHA-256 of the invoice's file. */
  readonly paper?: string;
}

export function toTradeTerms(
  record: RecordStatement & { readonly evidence?: { readonly sha256: string } },
): TradeTerms {
  const currency = readRecordCurrency(record);
  return {
    ...pick(record, [...comparedFields, 'rows', 'settlement', 'splitBy', 'isDebtOnly']),
    // All splits have the same neutral title.
    ...((!record.splitBy || record.title !== splitTitle) && { title: record.title }),
    minor: calculateRecordTotal(record, currency).minor,
    goods: calculateRecordTotal(omit(record, ['costs', 'tax']), currency).minor,
    ...ifSet({ paper: record.evidence?.sha256 }),
  };
}

/** A title without case, Latin accents, punctuation and blanks. Null if nothing is left. */
export const toTitleKey = (title = ''): string | null =>
  title
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[\u0300-\u036f]|[\p{P}\s]/gu, '') || null;
