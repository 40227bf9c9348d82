import type { Translate } from '@jointly/languages';

/** The options of a field that asks whom a person or an institution stands for. */
export const getStakeholderOptions = (t: Translate) => ({
  '': '–',
  ...t.labels('programme.bodies.stakeholders', [
    'ENTERPRISES',
    'AUTHORITIES',
    'SERVICES',
    'FINANCE',
    'EDUCATION',
    'DONORS',
  ]),
});
