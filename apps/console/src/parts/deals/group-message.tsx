import type { Deal } from '../../components';
import { useVisit } from '../../visit';
import { Share } from '../notifications/share';
import { dealInWords } from './deal';

/** The button that shares a deal in the members’ chat. */
export function GroupMessage({ deal }: { readonly deal: Deal }) {
  return <Share lines={[dealInWords(useVisit(), deal), deal.note, deal.deadline]} />;
}
