// Weavers of three villages grow together over two years. Members are named by their indexes in the list.
import { range } from 'es-toolkit';
import { rules, type AssociationPlan } from './plan';

const workshops = {
  'Dorze Looms': 'Abebech Anjulo',
  'Hayzo Shawls': 'Mesfin Malko',
  'Amara Cotton': 'Tigist Tona',
  'Bodo Weavers': 'Kebede Kussa',
  'Laka Textiles': 'Meseret Mada',
  'Holo Handloom': 'Yonas Yilma',
  'Bamboo House': 'Aster Asha',
  'Chencha Tibeb': 'Hirut Halala',
  'Apple Hill Cloth': 'Tesfaye Tolba',
  'Doko Scarves': 'Genet Gona',
  'Losha Looms': 'Samuel Sata',
  'Tolola Netela': 'Marta Meko',
  'Market Weavers': 'Daniel Dubale',
  'Ezo Blankets': 'Worknesh Wolde',
  'Tula Gabi': 'Elias Eyasu',
  'Shama Spinners': 'Lemlem Lema',
  'Highland Thread': 'Petros Paulos',
  'Gule Handcraft': 'Bethlehem Bassa',
  'Abaya Fabrics': 'Zerihun Zeleke',
  'Kogo Cloth': 'Roman Regassa',
  'Ochollo Looms': 'Markos Munea',
  'Zute Workshop': 'Selam Sorsa',
};

export const weavers: AssociationPlan = {
  association: {
    id: 'weavers',
    name: 'Gamo Weavers’ Association',
    currency: 'ETB',
    timeZone: 'Africa/Addis_Ababa',
    rules: rules('ETB', { directAwardLimit: '1000000.00' }),
  },
  cluster: { name: 'Weavers of the Gamo highlands', sector: 'Handloom', territory: 'Gamo', stage: 'UNDERPERFORMING' },
  officers: {
    coordinator: 'Tsehay Dola',
    approver: 'Girma Gebre',
    treasurer: 'Mulu Mamo',
    cashier: 'Tariku Tadesse',
    verifier: 'Sara Shanko',
    inspector: 'Bekele Bora',
    agent: 'Rahel Alemu',
  },
  suppliers: {},
  members: Object.entries(workshops).map(([name, delegate]) => ({ name, delegate, size: 'MICRO' })),
  memberKind: 'ARTISAN',
  scopes: ['COMMIT'],
  logins: 'weavers-',
  registration: 'GM/WV',
};

export const agencyOfficer = 'Henok Tilahun';

const dorze = range(0, 7);
const chencha = range(7, 13);
const ezo = range(13, 18);
/** These two stop after the first year. The last two of the list never take part. */
const abaya = 18;
const kogo = 19;
/** In the second year, these two also act with another village. */
const dorzeLooms = 0;
const ezoBlankets = 13;

export const yarnList = `Code;Name;Unit;Step;Price;VAT;Shop price
Y1;Cotton yarn;kg;1;310;0%;380`;

export const yarnTerms = { freight: '900.00', minimumOrder: '5000.00', ceiling: '900000.00' };

/** The agent checks the first deliveries of yarn. Later rounds run without her. */
export const agentChecksUntil = '2025-07-01';

export const yarnMills = [
  {
    supplier: 'Lakeside Spinning Mill',
    code: 'LAKE',
    agreedOn: '2024-03-01',
    rounds: [
      { on: '2024-03-04', checkedBy: 'agent', members: dorze.slice(0, 4) },
      { on: '2024-06-03', checkedBy: 'agent', members: [...dorze.slice(0, 5), abaya] },
      { on: '2024-08-05', checkedBy: 'agent', members: dorze.slice(0, 4) },
      { on: '2024-10-07', checkedBy: 'agent', members: [...chencha.slice(0, 4), kogo] },
      { on: '2025-01-13', checkedBy: 'agent', members: chencha.slice(0, 4) },
    ],
  },
  {
    supplier: 'Rift Valley Yarn',
    code: 'RIFT',
    agreedOn: '2025-05-02',
    rounds: [
      { on: '2025-05-05', checkedBy: 'agent', members: ezo },
      { on: '2025-10-06', checkedBy: 'inspector', members: [...chencha, dorzeLooms] },
      { on: '2026-02-02', checkedBy: 'inspector', members: dorze },
    ],
  },
] as const;

const dyes = { kind: 'PURCHASE', partyName: 'Sodo Dye Shop', unit: 'kg', price: 450, priceAlone: 540 };
const cloth = { kind: 'SALE', partyName: 'Entoto Crafts', unit: 'pieces', price: 900, priceAlone: 720 };

/** What members arrange among themselves. The coordinator records it. */
export const ownDeals = [
  { ...dyes, on: '2024-11-11', title: 'Indigo', members: [0, 1, 5, abaya] },
  { ...cloth, on: '2025-02-10', title: 'Scarves', members: [7, 8, 11, kogo] },
  { ...cloth, on: '2025-06-16', title: 'Shawls', members: dorze.slice(0, 5) },
  { ...dyes, on: '2025-09-08', title: 'Red dye', members: ezo.slice(0, 4) },
  { ...cloth, on: '2025-12-08', title: 'Blankets', members: ezo },
  { ...dyes, on: '2026-01-12', title: 'Green dye', members: dorze.slice(2) },
  { ...cloth, on: '2026-03-09', title: 'Hotel curtains', members: [...chencha, ezoBlankets] },
  { ...cloth, on: '2026-04-06', title: 'Easter shawls', members: dorze },
  { ...dyes, on: '2026-04-13', title: 'Yellow dye', members: [...chencha, ezoBlankets] },
];
