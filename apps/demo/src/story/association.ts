import { oilPressers, type OilPresser } from './oil-pressers';
import { rules, type AssociationPlan } from './plan';

export type SupplierKey = 'union' | 'gojam' | 'metema' | 'wollo';

/**
 * The association that buys seed jointly, modelled on the oil producers' association REOP plc in UNIDO's case study.
 */
export const oilProducers: AssociationPlan<OilPresser, SupplierKey> = {
  association: {
    id: 'reop',
    name: 'Right Edible Oil Producers plc',
    currency: 'ETB',
    timeZone: 'Africa/Addis_Ababa',
    rules: rules('ETB', { directAwardLimit: '4000000.00' }),
  },
  cluster: {
    name: 'Edible oil producers of Addis Ababa',
    sector: 'Edible oil',
    territory: 'Addis Ababa',
    stage: 'UNDERPERFORMING',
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
  suppliers: {
    union: 'Oromia Seed Union',
    gojam: 'Gojam Grain Traders',
    metema: 'Metema Export House',
    wollo: 'Wollo Oilseed Traders',
  },
  members: oilPressers,
  memberKind: 'FIRM',
  scopes: ['COMMIT', 'PLEDGE', 'VOTE'],
  // Each person's login and each enterprise's registration number begin with these. Logins have no prefix here.
  logins: '',
  registration: 'AA/OIL',
};
