import type { Policy } from '@jointly/kernel';
import { refusal } from '../../framework/refusals';

/** The fields that only one kind of entry has, with the beginning of its ids. */
const prefixByField = {
  institution: 'supplier_',
  isBuyer: 'supplier_',
  registrationNumber: 'enterprise_',
  memberNumber: 'enterprise_',
};

export const hasTheseDetails: Policy<{ readonly id: string }, unknown, unknown> = ({ data }) => {
  for (const [field, prefix] of Object.entries(prefixByField)) {
    if (field in data && !data.id.startsWith(prefix)) return refusal('NO_SUCH_TEXT', { field });
  }
  return undefined;
};
