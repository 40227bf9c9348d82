import { oilPressers, type OilPresser } from './oil-pressers';
import { rules, type AssociationPlan, type MemberPlan } from './plan';

/** What delegates may do for their enterprises. */
const scopes = ['PLEDGE', 'VOTE'];

/** Fifty oil pressers who found a company, modelled on the oil producers in UNIDO's case study. */
export const founders: AssociationPlan<OilPresser> = {
  association: {
    id: 'pressers',
    name: 'Oil pressers of Addis Ababa',
    currency: 'ETB',
    timeZone: 'Africa/Addis_Ababa',
    rules: rules('ETB', { directAwardLimit: '100000.00' }),
  },
  cluster: {
    name: 'Oil pressers of Addis Ababa',
    sector: 'Edible oil',
    territory: 'Addis Ababa',
    stage: 'PRE_CLUSTER',
  },
  officers: {
    coordinator: 'Almaz Tekle',
    approver: 'Berhanu Dessalegn',
    treasurer: 'Chaltu Bedada',
    cashier: 'Dawit Asrat',
    verifier: 'Eleni Gizaw',
    inspector: 'Fikre Wolde',
    agent: 'Gelila Shiferaw',
  },
  suppliers: {},
  members: oilPressers,
  memberKind: 'FIRM',
  scopes,
  // Each person's login and each company's registration number begin with these.
  logins: 'pressers-',
  registration: 'AA/PLC',
};

const firm = (name: string, delegate: string): MemberPlan => ({ name, delegate, size: 'SMALL' });

/** Seventeen suppliers of car parts who found an association, modelled on UNIDO's case of Samara. */
export const carParts: AssociationPlan = {
  association: {
    id: 'samara',
    name: 'Suppliers of car parts in Samara',
    currency: 'RUB',
    timeZone: 'Europe/Samara',
    rules: rules('RUB', { directAwardLimit: '500000.00' }),
  },
  cluster: { name: 'Car parts of Samara', sector: 'Car parts', territory: 'Samara', stage: 'UNDERPERFORMING' },
  officers: {
    coordinator: 'Olga Antonova',
    approver: 'Pavel Belov',
    treasurer: 'Irina Chernova',
    cashier: 'Oleg Danilov',
    verifier: 'Elena Egorova',
    inspector: 'Sergei Fomin',
    agent: 'Anna Gromova',
  },
  suppliers: {},
  members: [
    firm('Volga Plast', 'Igor Ivanov'),
    firm('Samara Stamping', 'Nina Kuznetsova'),
    firm('Zhiguli Rubber', 'Viktor Lebedev'),
    firm('Togliatti Springs', 'Maria Morozova'),
    firm('Avtosteklo', 'Andrei Nikitin'),
    firm('Kinel Fasteners', 'Tatiana Orlova'),
    firm('Sok Wiring', 'Roman Petrov'),
    firm('Chapayevsk Paint', 'Vera Romanova'),
    firm('Precision Samara', 'Dmitri Sokolov'),
    firm('Syzran Casting', 'Larisa Titova'),
    firm('Bezymyanka Tools', 'Yuri Ushakov'),
    firm('Otradny Filters', 'Galina Vasilieva'),
    firm('Novo Seats', 'Maxim Yakovlev'),
    firm('Volzhsky Gaskets', 'Zoya Zaitseva'),
    firm('Krasny Yar Bearings', 'Boris Abramov'),
    firm('Samara Mirrors', 'Ksenia Bogdanova'),
    firm('Povolzhye Brakes', 'Lev Grishin'),
  ],
  memberKind: 'FIRM',
  scopes,
  logins: 'samara-',
  registration: 'RU/SAM',
};

/** Shoemakers of the Medina who guarantee each other's debts, modelled on UNIDO's case of Dakar. */
export const shoemakers: AssociationPlan = {
  association: {
    id: 'medina',
    name: 'Shoemakers of the Medina',
    currency: 'XOF',
    timeZone: 'Africa/Dakar',
    rules: rules('XOF', { directAwardLimit: '1000000' }),
  },
  cluster: { name: 'Shoes of the Medina', sector: 'Shoes', territory: 'Dakar', stage: 'UNDERPERFORMING' },
  officers: {
    coordinator: 'Aminata Ba',
    approver: 'Cheikh Cissé',
    treasurer: 'Fatou Diagne',
    cashier: 'Ibrahima Diop',
    verifier: 'Khady Fall',
    inspector: 'Moussa Gueye',
    agent: 'Ndèye Kane',
  },
  suppliers: { bank: 'Crédit Mutuel de Dakar' },
  members: [
    firm('Atelier Mbaye', 'Abdou Mbaye'),
    firm('Cuir de Médina', 'Astou Mbengue'),
    firm('Sandales Ndiaye', 'Babacar Ndiaye'),
    firm('Chaussures Niang', 'Coumba Niang'),
    firm('Atelier Sarr', 'Demba Sarr'),
    firm('Babouches Seck', 'Diarra Seck'),
    firm('Atelier Sow', 'Lamine Sow'),
    firm('Talons Sy', 'Mariama Sy'),
    firm('Semelles Thiam', 'Ousmane Thiam'),
    firm('Atelier Wade', 'Penda Wade'),
  ],
  memberKind: 'ARTISAN',
  scopes: [...scopes, 'COMMIT'],
  logins: 'medina-',
  registration: 'SN/DKR',
};

/**
 * Builds the statutes of a consortium. By default each member has one vote, half of the members are a quorum, and more
 * than half of the votes are a majority. `ownRules` adds or replaces rules. The numbers of the clauses are invented.
 */
export const statutes = (ownRules: Readonly<Record<string, string>>) =>
  Object.entries({
    FEWEST_MEMBERS: '2',
    VOTES_BY_SHARES: '0',
    NOTICE_DAYS: '14',
    QUORUM: '1/2',
    SECOND_QUORUM: '1/4',
    MAJORITY: '1/2',
    PROXIES: '2',
    EXIT_NOTICE_DAYS: '30',
    EXIT_PAID_DAYS: '90',
    ...ownRules,
  }).map(([rule, value], place) => ({ rule, value, clause: `Statutes, art. ${place + 3}` }));
