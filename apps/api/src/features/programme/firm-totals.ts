// The totals of what a cluster's firms reported, in a form that reveals no single firm.
import { Type, type Static } from '@sinclair/typebox';
import { practiceSchema, reportYearSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { described, idsOf, money, moneySchema, nullable, orThrow } from '@jointly/kernel';
import { defineDocument, wholeList } from '@jointly/read-models';
import { countBy, mapValues, orderBy, sum } from 'es-toolkit';
import { smallestGroup } from './training.fields';

const nullIfFewFirms = 'Null if fewer than three firms have a part in it.';
/** Declares a field that counts people. */
const peopleField = (text: string) => nullable(Type.Integer(), `${text} ${nullIfFewFirms}`);

/** The figures of a report, each with the description of the field that counts the firms that gave it. */
const figures = {
  jobs: 'The firms that reported their jobs.',
  women: 'Those that reported the women among them.',
  young: 'Those that reported the people under 35.',
  sales: 'Those that reported their sales.',
  exports: 'Those that reported their exports.',
};

export const firmTotalsShape = defineDocument(
  'FirmTotals',
  'The published totals of what a cluster’s firms reported about a year.',
  {
    year: reportYearSchema,
    firms: described(Type.Integer(), 'The firms that reported.'),
    members: described(
      Type.Integer(),
      'The firms that could have reported: the cluster’s members now, and those that reported and have left it since.',
    ),
    answers: described(
      defineDocument(
        'FirmAnswers',
        'How many firms gave each figure.',
        mapValues(figures, (text) => described(Type.Integer(), text)),
      ),
      'On how many firms each total rests.',
    ),
    jobs: peopleField('The people who worked in them at the end of the year.'),
    women: peopleField('The women among them.'),
    young: peopleField('Those under 35 among them.'),
    sales: nullable(moneySchema, `Their sales in the year. ${nullIfFewFirms}`),
    exports: nullable(moneySchema, `The part of the sales that went abroad. ${nullIfFewFirms}`),
    practices: described(
      Type.Array(
        defineDocument('PracticeCount', 'How many firms have adopted a practice.', {
          practice: described(practiceSchema, 'What they do.'),
          firms: described(Type.Integer(), 'The firms that reported it.'),
        }),
      ),
      'The practices that at least three firms have adopted, the most common first.',
    ),
  },
);
export type FirmTotals = Static<typeof firmTotalsShape>;

/**
 * Adds up the firms' values. Returns null if fewer than three firms have a part in the sum, since the sum would reveal
 * their own figures.
 */
function sumUnlessFew(values: readonly (number | undefined)[]): number | null {
  const reportedValues = values.filter((value) => value !== undefined);
  const positiveValues = reportedValues.filter((value) => value > 0);
  // A zero does not help to hide the other values. So firms that report zero count towards the three only if all report
  // zero.
  const areAllZero = positiveValues.length === 0;
  const firmCount = areAllZero ? reportedValues.length : positiveValues.length;
  return firmCount >= smallestGroup ? sum(positiveValues) : null;
}

export async function sumFirmReports(clusterId: string, year: number, { directory }: ReadModels): Promise<FirmTotals> {
  const { currency } = orThrow(await directory.association(), 'the association');
  const reports = await directory.firmReports(clusterId, year);
  const { entries } = await directory.enterprises(wholeList, { clusterId, membership: 'MEMBER' });
  const sumPeopleField = (name: 'jobs' | 'women' | 'young') => sumUnlessFew(reports.map((report) => report[name]));
  const sumMoneyField = (name: 'sales' | 'exports') => {
    const minor = sumUnlessFew(reports.map((report) => report[name]?.minor));
    return minor === null ? null : money(minor, currency);
  };
  const firmsByPractice = countBy(
    reports.flatMap(({ practices }) => practices),
    (practice) => practice,
  );
  const commonPractices = Object.entries(firmsByPractice)
    .map(([practice, firms]) => ({ practice: practice as keyof typeof firmsByPractice, firms }))
    .filter(({ firms }) => firms >= smallestGroup);
  const practices = orderBy(commonPractices, ['firms'], ['desc']);
  const answers = mapValues(figures, (_, name) => reports.filter((report) => report[name] !== undefined).length);
  return {
    year,
    firms: reports.length,
    members: new Set([...idsOf(entries), ...reports.map(({ enterpriseId }) => enterpriseId)]).size,
    answers,
    jobs: sumPeopleField('jobs'),
    women: sumPeopleField('women'),
    young: sumPeopleField('young'),
    sales: sumMoneyField('sales'),
    exports: sumMoneyField('exports'),
    practices,
  };
}
