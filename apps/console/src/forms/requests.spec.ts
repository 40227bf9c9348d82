import { splitIntoRequests, withAllSelected } from './requests';

const listOf = (rows: readonly (readonly [reference: string, choice?: string])[]): FormData => {
  const form = new FormData();
  form.append('idempotencyKey', 'key');
  for (const [place, [reference, choice]] of rows.entries()) {
    form.append(`each.payments.${place}.reference`, reference);
    if (choice) form.append(`each.payments.${place}.`, choice);
  }
  return form;
};

it('A form with a list sends only the selected rows, fifty in each request', () => {
  const [first, ...more] = splitIntoRequests(listOf([['CASH DEPOSIT'], ['ABAY', 'party.id=abay&obligationId=item_1']]));
  expect(more).toEqual([]);
  expect(Object.fromEntries(first!)).toEqual({
    idempotencyKey: 'key-0',
    'payments.0.reference': 'ABAY',
    'payments.0.party.id': 'abay',
    'payments.0.obligationId': 'item_1',
  });
  const many = splitIntoRequests(listOf(Array.from({ length: 60 }, (_, place) => [`${place}`, 'party.id=abay'])));
  expect(many.map((form) => form.get('payments.9.reference'))).toEqual(['9', '59']);
});

it('A form whose selected rows are plain ids sends them as one list of ids', () => {
  const form = new FormData();
  form.append('idempotencyKey', 'key');
  for (const place of [0, 1]) form.append(`each.enterpriseIds.${place}.`, `=firm_${place}`);
  expect(splitIntoRequests(form).map((request) => Object.fromEntries(request))).toEqual([
    { idempotencyKey: 'key-0', 'enterpriseIds.0': 'firm_0', 'enterpriseIds.1': 'firm_1' },
  ]);
});

it('A form without a selected row is still sent, so that the API names what is missing', () => {
  expect(splitIntoRequests(listOf([['CASH DEPOSIT']])).map((form) => Object.fromEntries(form))).toEqual([
    { idempotencyKey: 'key-0' },
  ]);
});

it('Rows that are packed as JSON into several fields are sent as one list', () => {
  const form = new FormData();
  form.append('sector', 'Oil');
  form.append('packed.members', JSON.stringify([{ name: 'Abay', phones: ['+251911000101', '+251911000102'] }]));
  form.append('packed.members', JSON.stringify([{ name: 'Adey' }]));
  expect(splitIntoRequests(form).map((request) => [...request])).toEqual([
    [
      ['sector', 'Oil'],
      ['members.0.name', 'Abay'],
      ['members.0.phones', '+251911000101'],
      ['members.0.phones', '+251911000102'],
      ['members.1.name', 'Adey'],
    ],
  ]);
});

it('An empty field is sent with its fallback value', () => {
  const sent = (typed: string) => {
    const form = new FormData();
    form.append('payments.0.reference', typed);
    form.append('else.payments.0.reference', '–');
    return splitIntoRequests(form)[0]!.get('payments.0.reference');
  };
  expect([sent(' '), sent('TT-7')]).toEqual(['–', 'TT-7']);
});

it('A box for all members keeps the tick of a former member, and sends nobody twice', () => {
  const form = new FormData();
  form.append('all.ids', '["a","b"]');
  for (const id of ['b', 'former']) form.append('ids', id);
  expect(withAllSelected(form).getAll('ids')).toEqual(['a', 'b', 'former']);
});
