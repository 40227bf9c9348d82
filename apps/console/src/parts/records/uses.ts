import { joinWithCommas } from '../../texts/join';
import type { Visit } from '../../visit';

type OfMember = { readonly enterprise: { readonly id: string } | null };
type Row = OfMember & { readonly usedAt: string | null; readonly quantity: string | null };

/** Lists the days on which a member used the machine, each with its hours. */
export function listUses(
  { format }: Visit,
  { rows }: { readonly rows: readonly Row[] },
  { enterprise }: OfMember,
): string {
  const uses = rows.filter((row) => row.usedAt && row.enterprise?.id === enterprise?.id);
  const describe = (day: string, hours: string | null) => (hours ? `${day} (${format.number(hours)})` : day);
  return joinWithCommas(...uses.map(({ usedAt, quantity }) => usedAt && describe(format.shortDay(usedAt), quantity)));
}
