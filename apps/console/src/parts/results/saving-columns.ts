import type { TableColumns } from '../../components';
import type { Money } from '../../texts/formatter';

type Amounts = Readonly<Record<'baselineCost' | 'jointCost' | 'saving', Money>>;

/** The amounts alone and together, and the difference between them. */
export const savingColumns = (labels: Record<'alone' | 'together' | 'saving', string>): TableColumns<Amounts> => ({
  alone: { label: labels.alone, value: 'baselineCost', total: true },
  together: { label: labels.together, value: 'jointCost', total: true },
  saving: { label: labels.saving, value: 'saving', total: true, place: 'key' },
});
