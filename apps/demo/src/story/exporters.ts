import { rules, type AssociationPlan, type MemberPlan } from './plan';

const workshop = (name: string, delegate: string): MemberPlan => ({ name, delegate, size: 'MICRO' });

/** Eight joiners who found an export company. */
export const joiners: AssociationPlan = {
  association: {
    id: 'joiners',
    name: 'Joiners of Nairobi',
    currency: 'KES',
    timeZone: 'Africa/Nairobi',
    rules: rules('KES', { directAwardLimit: '500000.00' }),
  },
  cluster: { name: 'Furniture of Ngong Road', sector: 'Furniture', territory: 'Nairobi', stage: 'UNDERPERFORMING' },
  officers: {
    coordinator: 'Wanjiru Kamau',
    approver: 'Otieno Ouma',
    treasurer: 'Akinyi Odhiambo',
    cashier: 'Kiprop Bett',
    verifier: 'Mwende Musyoka',
    inspector: 'Juma Salim',
    agent: 'Nafula Wekesa',
  },
  suppliers: { paints: 'Athi Paints', importer: 'Hansa Möbel', forwarder: 'Mombasa Forwarders' },
  members: [
    workshop('Njeri Joinery', 'Grace Njeri'),
    workshop('Mutua Woodworks', 'Peter Mutua'),
    workshop('Achieng Furniture', 'Mercy Achieng'),
    workshop('Karanja and Sons', 'David Karanja'),
    workshop('Chebet Crafts', 'Faith Chebet'),
    workshop('Omondi Timber', 'Brian Omondi'),
    workshop('Wambui Interiors', 'Esther Wambui'),
    workshop('Barasa Carpentry', 'Moses Barasa'),
  ],
  memberKind: 'ARTISAN',
  scopes: ['COMMIT', 'PLEDGE', 'VOTE'],
  logins: 'joiners-',
  registration: 'KE/NBO',
};

export const exportCompany = {
  title: 'Ngong Furniture Export Ltd',
  rules: { SHARE_PRICE: '25000', OFFICERS_UP_TO: '300000' },
};

/**
 * The company's purchase, which opens on `day`. Each workshop takes this many `litres`. A litre costs `alone` shillings
 * in a shop, and `together` shillings in the joint purchase.
 */
export const varnish = { title: 'Varnish', day: '2026-01-26', litres: 40, alone: '900', together: '720' };

/**
 * The company's sale, which opens on `day`. Each workshop makes `count` stools. Local traders pay `alone` shillings for
 * a stool, and the importer pays `together` shillings. The shipping and the commission are for the whole sale.
 */
export const stools = {
  title: 'Stools for Hamburg',
  day: '2026-02-16',
  count: 50,
  alone: '1800',
  together: '2600',
  shipping: '90000',
  commission: '52000',
};
