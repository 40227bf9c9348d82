import { toForm } from '../../../forms/requests';
import { visitBy } from '../../../shown-pages.fixture';
import { askAboutEnclosedTotal } from './accepting';

it.each([
  ['985', '57130', 0],
  ['985', '58000', 1],
  ['1000', '58000', 0],
  ['1000', '57130', 1],
])('If %s of 1,000 kg at 58 are accepted, an invoice of %s gets %i questions', async (accepted, invoiced, count) => {
  const form = toForm(
    Object.entries({
      'agreed.amount': '58000.00',
      'agreed.currency': 'ETB',
      'agreed.quantity': '1000',
      'agreed.unitPrice': '58',
      'accepted.value': accepted,
      'accepted.unit': 'kg',
      'invoice.number': 'S-1',
      'invoice.lines.0.amount.amount': invoiced,
    }),
  );
  expect(
    await askAboutEnclosedTotal(
      form,
      visitBy(['TREASURER'], () => ({})),
    ),
  ).toHaveLength(count);
});
