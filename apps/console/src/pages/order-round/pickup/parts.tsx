// A very long pickup sheet is printed in parts. The address of a later part says how many members the earlier parts
// had (`printed`), and how many the whole sheet had then (`total`).
import { sumBy } from 'es-toolkit';
import { loadUntil } from '../../../api/all';
import { Notice } from '../../../components';
import { useMemberVisit, type MemberVisit } from '../../../visit';
import { sheetDocument, type Pickup } from './query';

/** A part of the sheet ends soon after this many lines, which keeps it below 500 kB. */
const mostLines = 6_000;

const countLines = ({ baskets }: Pickup): number => sumBy(baskets, ({ lines }) => lines.length);

interface Part {
  readonly pickups: readonly Pickup[];
  readonly total: number;
  readonly nextCursor: string | null;
}

/** Loads the members of one part of the sheet. Nearly every sheet has only one part. */
export async function loadPart(visit: MemberVisit, sheet: { roundIds: string[]; place: string | null }): Promise<Part> {
  const { rows: pickups, ...part } = await loadUntil(
    async (after) => (await visit.query(sheetDocument, { ...sheet, after })).pickupSheet,
    (rows) => sumBy(rows, countLines) >= mostLines,
    visit.address.searchParams.get('after'),
  );
  return { pickups, ...part };
}

/** Without a start, the link leads to the first part. */
function linkToPart({ address }: MemberVisit, start?: { after: string; printed: number; total: number }): string {
  const query = new URLSearchParams(address.search);
  for (const name of ['after', 'printed', 'total'] as const) {
    if (start) query.set(name, String(start[name]));
    else query.delete(name);
  }
  return `?${query}`;
}

/** Says which members a part has, also on paper. It warns if the parts don't add up, since somebody may be missed. */
export function PartNotice({ part: { pickups, total, nextCursor } }: { readonly part: Part }) {
  const visit = useMemberVisit();
  const { t, address } = visit;
  if (pickups.length === total) return null;
  const printed = Number(address.searchParams.get('printed')) || 0;
  const earlierTotal = Number(address.searchParams.get('total')) || total;
  const last = printed + pickups.length;
  if (total !== earlierTotal || (!nextCursor && last !== total))
    return (
      <Notice tone="bad">
        {t('pickup.changed')} <a href={linkToPart(visit)}>{t('pickup.printAgain')}</a>
      </Notice>
    );
  return (
    <Notice tone="wait">
      {t('pickup.part', { first: printed + 1, last, total })}{' '}
      {nextCursor && (
        <a href={linkToPart(visit, { after: nextCursor, printed: last, total })} class="no-print">
          {t('pickup.nextPart')}
        </a>
      )}
    </Notice>
  );
}
