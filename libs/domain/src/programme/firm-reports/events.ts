// What a firm reports about a year: jobs, sales and practices. Each firm's reports have a stream of their own.
import { Type } from '@sinclair/typebox';
import { defineEvent, described, enumSchema, moneySchema, optional, type EventOf } from '@jointly/kernel';
import { enterpriseIdSchema, idSchema, integerBetween } from '../../framework/schemas';
import { consentSchema } from '../../parts/evidence';

export const practiceSchema = enumSchema(
  'FirmPractice',
  'A social or environmental practice that a firm has adopted.',
  {
    WRITTEN_CONTRACTS: 'Its workers have written contracts.',
    SOCIAL_INSURANCE: 'Its workers have social insurance.',
    SAFETY: 'It has rules and equipment for safety at work.',
    EQUAL_PAY: 'It pays women and men the same for the same work.',
    NO_CHILD_LABOUR: 'It checks that no children work for it or its suppliers.',
    SAVING_ENERGY: 'It measures and lowers its use of energy.',
    SAVING_WATER: 'It saves water, or treats its waste water.',
    RECYCLING: 'It sorts and recycles its waste.',
    SAFE_CHEMICALS: 'It stores and disposes of chemicals safely.',
  },
);

export const reportYearSchema = described(integerBetween(2000, 2200), 'The calendar year, such as 2025.');

const headcountField = (text: string) => optional(integerBetween(0, 100_000), text);

export const firmFigureFields = {
  jobs: headcountField('The people who worked in it at the end of the year, including owners.'),
  women: headcountField('The women among them.'),
  young: headcountField('Those under 35 among them.'),
  sales: optional(moneySchema, 'Its sales in the year, in the association’s currency.'),
  exports: optional(moneySchema, 'The part of the sales that went abroad.'),
  practices: described(
    Type.Array(practiceSchema, { maxItems: 20, uniqueItems: true, default: [] }),
    'The practices that it has adopted.',
  ),
};

const reportFields = {
  clusterId: idSchema,
  enterpriseId: enterpriseIdSchema,
  year: reportYearSchema,
  consent: consentSchema,
};

export const firmReportEvents = [
  defineEvent(
    'FirmFiguresReported',
    'A member reported its figures of a year. They replace its earlier report of that year.',
    {
      ...reportFields,
      ...firmFigureFields,
    },
  ),
  defineEvent('FirmReportWithdrawn', 'A member withdrew its report of a year.', reportFields),
] as const;
export type FirmReportEvent = EventOf<typeof firmReportEvents>;

export const FirmTotalsPublished = defineEvent(
  'FirmTotalsPublished',
  'The totals of the firms’ reports of a year were published for a cluster. Later reports don’t count.',
  { clusterId: idSchema, year: reportYearSchema },
);
