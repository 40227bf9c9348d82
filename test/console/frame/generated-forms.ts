// The forms under "More actions", for joint actions that have every part, and filled in with made-up values.
import { declaredCommands, type Declared } from '../../../apps/console/src/api/declared';
import { forms } from '../../../apps/console/src/api/forms.generated';
import { noMore, shown, visitBy } from '../../../apps/console/src/shown-pages.fixture';
import { parse, type Element } from '../driver/dom';
import { chosenFiles } from '../driver/form';
import { paper } from '../driver';

const [at, amount] = ['2026-01-02T08:00:00Z', { amount: '10.00', currency: 'ETB' }];
const listOf = (node: object) => ({ nodes: [node], pageInfo: noMore });

const parts = {
  title: 'Any',
  currency: 'ETB',
  viewerActions: declaredCommands.map((command) => ({ command, refusal: null })),
  fundings: [{ grants: [{ id: 'grant_1', grantor: 'Ministry', amount }] }],
  deliveries: [{ id: 'delivery_1', recordedAt: at, quantity: { value: '1', unit: 'kg' } }],
  campaignCosts: [{ id: 'cost_1', line: 'Stand', amount }],
  guarantees: [{ id: 'guarantee_1', debt: amount }],
  assetCosts: listOf({ id: 'cost_1', incurredAt: at, amount }),
  maintenance: listOf({ id: 'maintenance_1', title: 'Oil' }),
  readings: listOf({ id: 'reading_1', at, reading: '1' }),
  runs: listOf({ id: 'run_1', title: 'Monday', start: at }),
  custodians: [],
  criteria: [],
  termsVersion: 1,
};

const parties = {
  association: { roles: [{ person: { id: 'person_1', name: 'Almaz' } }] },
  enterprises: listOf({ id: 'enterprise_1', name: 'Press', mandates: [] }),
  suppliers: listOf({ id: 'supplier_1', name: 'Mill', status: 'ACTIVE' }),
};

/** All other commands are about a machine. */
function kindOf(command: Declared, fields: readonly string[]): readonly [type: string, id: string] {
  if (command === 'voidCampaignCost') return ['Campaign', 'campaign_1'];
  if (fields.includes('consortiumId') || fields.includes('guaranteeId')) return ['Consortium', 'consortium_1'];
  if (fields.includes('purchaseId') || fields.includes('deliveryId')) return ['BulkPurchase', 'purchase_1'];
  if (fields.includes('markId')) return ['QualityMark', 'mark_1'];
  return fields.includes('saleId') ? ['JointSale', 'sale_1'] : ['SharedAsset', 'asset_1'];
}

/** Optional fields that pages have nothing to choose from for. */
const notAsked = ['fundingId', 'undoes', 'bookingId'];

/** The form as a coordinator gets it, and the names of the command's fields. */
export async function formOf(command: Declared): Promise<{ form: Element; fields: string[] }> {
  const fields = forms[command].map(({ name }) => name);
  const [__typename, id] = kindOf(command, fields);
  const visit = visitBy(['COORDINATOR'], () => ({ node: { ...parts, __typename }, ...parties }));
  const html = await shown(visit, 'actions', id, command);
  return {
    form: [...parse(html).querySelectorAll('form')][0]!,
    fields: fields.filter((name) => !notAsked.includes(name)),
  };
}

/** Fills in every field, and the first row of a list. Each moment is a day after the one before. */
export function fillIn(form: Element): void {
  let day = 1;
  for (const field of form.querySelectorAll('input:not([type=hidden]), select, textarea')) {
    if (/\.[1-9]\./.test(field.name)) continue;
    if (field.type === 'file') chosenFiles.set(field, [paper]);
    else if (field.type === 'checkbox') field.checked = true;
    else if (field.localName === 'select') [...field.options].at(-1)!.selected = true;
    else field.value = field.type === 'datetime-local' ? `2026-01-0${day++}T10:00` : '2';
  }
}
