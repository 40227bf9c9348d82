import { noReference } from '../../parts/money/reference';
import { visitBy } from '../../shown-pages.fixture';
import { describeEntry } from './entry-parts';

it.each(['DeliveryRecorded', 'PaymentReported', 'SaleLotSent', 'SaleWaybillCorrected'])(
  'The history shows a dash that somebody typed as the reference of %s',
  (type) => {
    const values = [
      { field: 'reference', text: noReference },
      { field: 'deliveries_length', text: '1' },
    ];
    const entry = { type, values, decisions: [] };
    expect(describeEntry(visitBy(['AUDITOR']), entry as never)).toContain(`“${noReference}”`);
  },
);
