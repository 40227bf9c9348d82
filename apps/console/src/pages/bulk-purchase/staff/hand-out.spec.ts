import { toForm } from '../../../forms/requests';
import { declaredForms } from '../..';
import { noMore, shown, visitBy } from '../../../shown-pages.fixture';

const participants = Array.from({ length: 250 }, (_, place) => ({
  enterprise: { id: `enterprise_${place}`, name: `Press ${place}` },
  acceptedQuantity: { value: '10', unit: 'kg' },
  isHandedOut: place === 200,
}));

const bulkPurchase = {
  item: { unit: 'kg' },
  waiting: [],
  viewerActions: [{ command: 'recordHandOut', refusal: null }],
  participants: { nodes: participants, pageInfo: noMore },
};

/** The quantities that the form would send, by the member's place. */
async function quantitiesAfter(sent?: Record<string, string>) {
  const form = sent && new FormData();
  for (const [name, value] of Object.entries(sent ?? {})) form!.set(name, value);
  const page = await shown(
    visitBy(['COORDINATOR'], () => ({ bulkPurchase }), { form }),
    'purchases',
    'purchase_1',
    'hand-out',
  );
  const fields = page.match(/<input[^>]*name="members\.\d+\.quantity\.value"[^>]*>/g)!;
  return new Map(
    fields.map((field) => [Number(/members\.(\d+)/.exec(field)![1]), /\svalue="([^"]*)/.exec(field)?.[1] ?? '']),
  );
}

describe('The hand-out form for 250 members', () => {
  it('shows 100 members at a time, and keeps the earlier quantities of the others', async () => {
    const quantities = await quantitiesAfter();
    expect([quantities.size, quantities.get(99), quantities.get(200)]).toEqual([101, '', '10']);
  });

  it('uses the recorded quantities, not unsaved input, as the original values of a correction', async () => {
    const form = toForm([['members.200.quantity.value', '7']]);
    const onForm = jest.fn();
    const visit = visitBy(['COORDINATOR'], () => ({ bulkPurchase }), { form, forms: declaredForms, onForm });
    await shown(visit, 'purchases', 'purchase_1', 'hand-out');
    const recorded = expect.objectContaining({ name: 'members.200.quantity.value', value: '10' });
    expect(onForm).toHaveBeenCalledWith(expect.arrayContaining([recorded]));
  });

  it('carries what was typed to the next page', async () => {
    const quantities = await quantitiesAfter({
      page: '1',
      do: 'recordHandOut',
      purchaseId: 'purchase_1',
      isSignedList: 'true',
      'members.3.quantity.value': '7',
    });
    expect([quantities.size, quantities.get(3), quantities.get(100)]).toEqual([102, '7', '']);
  });
});
